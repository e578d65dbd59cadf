import { expect, test } from 'vitest'
import type { TraceEvent } from '#engine/simulator/trace.ts'
import { Clients } from './clients.ts'
import { createRequestGenerator } from './workload.ts'

/** Runs 1,000 requests in 1 s. A client waits until the end for a silent server, and not at all for the others. */
function listReceivers(silent: readonly string[]) {
  const routes = [0, 1, 2, 3].map((i) => ({ client: `c${i + 1}`, to: `n${i}` }))
  const plan = { routes, count: 1000, durationMs: 1000, skipsRequests: true, recoveryMs: 0, finalRequests: [] }
  const clients = new Clients(plan, 'echo', 1)
  const receivers: string[] = []
  for (let now = 0; now <= 1_000_000; now += 100) {
    for (const { client, to } of clients.takeRequests(now, true)) {
      receivers.push(to)
      if (silent.includes(to)) clients.observe({ kind: 'call', node: client } as TraceEvent)
    }
  }
  return { receivers, skipped: clients.skipped }
}

test('the other clients keep up the rate while one is waiting', () => {
  const { receivers, skipped } = listReceivers(['n0'])
  expect([receivers.length, skipped, receivers.filter((to) => to === 'n0').length]).toEqual([1000, 0, 1])
})

test('while all clients are waiting, one request per client stays due and the others are skipped', () => {
  expect(listReceivers(['n0', 'n1', 'n2', 'n3'])).toMatchObject({ receivers: { length: 4 }, skipped: 992 })
})

test('every key of lin-kv gets the value 0 once and is then read, and counters get deltas of 0', () => {
  const generate = (...args: Parameters<typeof createRequestGenerator>) =>
    Array.from({ length: 600 }, (_, n) => n).map(createRequestGenerator(...args))
  const requests = generate('lin-kv', 1)
  const zeros = requests.filter(({ value }) => [value].flat().at(-1) === 0)
  const keys = new Set(requests.map(({ key }) => key))
  expect([new Set(zeros.map(({ key }) => key)), zeros.length]).toEqual([keys, keys.size])
  for (const zero of zeros) expect(requests[requests.indexOf(zero) + 1]).toEqual({ op: 'read', key: zero.key })
  expect(generate('g-counter', 1).slice(500)).toContainEqual({ op: 'add', value: 0 })
})
