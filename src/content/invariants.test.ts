import { describe, expect, test } from 'vitest'
import type { Intervention } from '../core/engine/interventions.ts'
import type { Scenario } from '../core/engine/scenario.ts'
import { finish } from '../runtime/verdicts.ts'
import { loadProtocol, protocolIds } from './protocol-registry.ts'
import { clusterScenario, readOp, writeOp } from './protocols/testing/scenario-builders.ts'
import { createRandomScenario } from './protocols/testing/random-faults.ts'
import { runWithChecks } from './protocols/testing/run-checks.ts'
import { cutLinkAt, fireTimerAt, partitionAt } from './protocols/testing/interventions.ts'

/** Invariants and their explanations must stay true when a rule is off or a fault breaks the assumptions of the protocol. */

async function verdictOf(id: string, check: string, change: Partial<Scenario>) {
  const protocol = await loadProtocol(id)
  const { holds, why } = finish(clusterScenario(protocol, change), protocol).verdicts.find(
    (each) => each.check === check,
  )!
  return holds === true ? 'holds' : `${holds === null ? 'open' : 'violated'}: ${why}`
}

const on = (atMs: number, kind: 'crash' | 'restart' | 'wipe', node: string): Intervention => ({
  atMs,
  do: kind,
  node,
})
const noFsync = (node: string): Intervention => ({ atMs: 0, do: 'noFsync', node, on: true })
const tamper = (from: string, to: string, type: string, patch: Record<string, unknown>): Intervention => ({
  atMs: 0,
  do: 'tamper',
  from,
  to,
  type,
  patch,
})

describe('Paxos: a proposer reuses its number', () => {
  const reused = (...script: readonly Intervention[]) =>
    verdictOf('paxos', 'one-value', {
      clients: 2,
      endMs: 400,
      rulesOff: ['promise-is-durable'],
      knobs: { retryMs: [1000, 1000] },
      workload: [
        { atMs: 100, client: 'c1', op: 'propose', value: 'red', to: 'n1' },
        { atMs: 300, client: 'c2', op: 'propose', value: 'blue', to: 'n1' },
      ],
      script: [
        { atMs: 115, do: 'cut', from: 'n1', to: 'n2', type: 'accept', oneWay: true },
        on(135, 'crash', 'n1'),
        on(200, 'restart', 'n1'),
        ...script,
        cutLinkAt(295, 'n1', 'n3'),
      ],
    })

  test('a second value with one acceptor is not chosen', async () => {
    expect(await reused()).toBe('holds')
  })

  test('a second value with a majority is reported with its own acceptors', async () => {
    expect(await reused({ atMs: 290, do: 'heal' })).toBe(
      'violated: n1 and n3 have accepted red, and n1 and n2 have accepted blue.',
    )
  })
})

test('Raft: a tampered command violates Log Matching', async () => {
  const command = { id: 'c1@500', client: 'c1', session: 'c1', serial: 1, op: 'write', key: 'x', value: 9 }
  const patch = { entries: [{ term: 1, command }] }
  const script = [fireTimerAt(10, 'n1', 'election'), { ...tamper('n1', 'n2', 'appendEntries', patch), atMs: 502 }]
  expect(await verdictOf('raft', 'log-matching', { script, workload: [writeOp(500, 1)], endMs: 700 })).toMatch(
    /^violated: n1 and n2 .* one was "write x = 1" of term 1 and the other "write x = 9"/,
  )
})

test('Byzantine generals: a commander that lost its disk is not called a liar', async () => {
  const workload = [
    { atMs: 100, op: 'attack' },
    { atMs: 500, op: 'retreat' },
  ]
  expect(await verdictOf('generals', 'order-obeyed', { nodes: 4, workload, script: [on(300, 'wipe', 'n1')] })).toMatch(
    /^violated: n1 ordered: retreat\. n\d chose to attack/,
  )
})

describe('chain replication', () => {
  test('a wiped server has no update, not another one', async () => {
    const change = { workload: [writeOp(100, 1, { to: 'n2' })], script: [on(300, 'wipe', 'n2')] }
    expect(await verdictOf('chain-replication', 'update-propagation', change)).toMatch(/in the chain, had none\.$/)
  })

  test('a value that was changed to a string is another update', async () => {
    const updates = [{ index: 1, id: 'c1@100', key: 'x', value: '1', client: 'c1' }]
    const change = {
      workload: [writeOp(100, 1, { to: 'n2' })],
      script: [tamper('n2', 'n3', 'append', { updates })],
    }
    expect(await verdictOf('chain-replication', 'update-propagation', change)).toMatch(/had another one\.$/)
  })

  test('a tail that answered a query before it was wiped is checked again', async () => {
    const workload = [writeOp(100, 1, { to: 'n2' }), readOp(800, { to: 'n3' }), readOp(1050, { to: 'n3' })]
    const change = { rulesOff: ['tail-has-lease'], workload, script: [on(1000, 'wipe', 'n3')] }
    expect(await verdictOf('chain-replication', 'queries-see-acknowledged', change)).toMatch(/^violated/)
  })

  test('a query misses an acknowledged update whose index was reused', async () => {
    const workload = [
      writeOp(100, 1, { to: 'n2' }),
      writeOp(1000, 2, { key: 'y', to: 'n2' }),
      readOp(2000, { to: 'n3' }),
    ]
    const script = [on(300, 'wipe', 'n2'), on(300, 'wipe', 'n3')]
    expect(await verdictOf('chain-replication', 'queries-see-acknowledged', { workload, script })).toBe(
      'violated: n3 answered a query without the update x = 1, which had been acknowledged.',
    )
  })
})

test('Chandy-Lamport: a payment that arrived with another amount is not in flight', async () => {
  const workload = [
    { atMs: 100, op: 'pay', key: 'n2', value: 10, to: 'n1' },
    { atMs: 500, op: 'count', to: 'n1' },
  ]
  const script = [tamper('n1', 'n2', 'payment', { amount: 4 })]
  expect(await verdictOf('money', 'counts-all-money', { workload, script })).toMatch(/began with \d+\.$/)
})

describe('CRDTs', () => {
  const add = (atMs: number, value: string) => ({ atMs, op: 'add', key: 'x', value, to: 'n1' })

  test('expiring tombstones does not excuse other losses', async () => {
    const script = [noFsync('n1'), on(300, 'crash', 'n1')]
    const change = { knobs: { tombstoneMs: 1000 }, workload: [add(100, 'a')], script }
    expect(await verdictOf('crdt', 'nothing-is-forgotten', change)).toMatch(/^violated: n1 has forgotten a change/)
  })

  test('two adds with the same dot are not the same change', async () => {
    const script = [partitionAt(900, 'n1 c1', 'n2 n3'), on(1000, 'wipe', 'n1')]
    const change = { rulesOff: ['fresh-entry'], workload: [add(100, 'a'), add(1500, 'b')], script }
    expect(await verdictOf('crdt', 'same-effects-same-state', change)).toBe('holds')
  })
})

test('leases: a monitor that lost its disk can hand a task over safely under a lower term', async () => {
  const knobs = { watch: 'first', tasks: 1, beatMs: 100, timeoutMs: 350, leaseMs: 1060, workMs: 50 }
  const script = [on(300, 'crash', 'n2'), on(3000, 'crash', 'n3'), on(3100, 'wipe', 'n1'), on(3200, 'restart', 'n2')]
  expect(await verdictOf('heartbeat', 'one-owner-per-task', { knobs, script })).toBe('holds')
})

test('streams: a gap is found after the sender has reused a sequence number', async () => {
  const workload = ['a', 'b', 'c'].map((value, i) => ({ atMs: 100 + 400 * i, op: 'send', value }))
  expect(await verdictOf('channel', 'no-silent-gaps', { nodes: 1, workload, script: [on(300, 'wipe', 'c1')] })).toBe(
    'violated: n1 showed c of c1 and did not know that it lacked number 2.',
  )
})

test('Lamport clocks: timestamps go back after a server has lost its disk', async () => {
  const workload = [writeOp(100, 1), writeOp(200, 2), writeOp(500, 3)]
  const change = {
    nodes: 1,
    knobs: { order: 'lamport', after: 'nothing' },
    workload,
    script: [on(300, 'wipe', 'n1')],
  }
  expect(await verdictOf('register', 'stamps-rise', change)).toMatch(/^violated: n1 stamped a write #1, .* #2/)
})

test('sharding: a newer row that arrives may replace an older one', async () => {
  const keys = Array.from({ length: 12 }, (_, i) => `k${i + 1}`)
  // The old owner is not known here, so every key is written first on the joining shard and then on all others.
  const workload = ['n5', 'n2', 'n3', 'n4'].flatMap((to, i) =>
    keys.map((key, k) => writeOp(100 + 200 * i + 10 * k, i, { key, to })),
  )
  const script = [{ atMs: 1500, do: 'op', node: 'n1', op: 'join', key: 'n5' } as const]
  const change = { nodes: 5, rulesOff: ['owner-answers'], workload, script }
  expect(await verdictOf('sharding', 'newest-stays', change)).toBe('holds')
})

describe('two-phase commit', () => {
  const transfer = (atMs: number, key: string, value: number) => ({
    atMs,
    op: 'transfer',
    key,
    value,
    to: 'n1',
  })

  test('a bank that loses a committed part violates both guarantees', async () => {
    const change = { workload: [transfer(100, 'n2>n3', 100)], script: [on(500, 'wipe', 'n3')] }
    expect(await verdictOf('two-phase-commit', 'acked-transfers-survive', change)).toBe(
      'violated: n1 has answered OK to T1, and n3 has lost its part.',
    )
    expect(await verdictOf('two-phase-commit', 'all-or-nothing', change)).toMatch(/^violated: n2 has committed T1/)
  })

  test('two transfers with the same number are checked separately', async () => {
    const workload = [transfer(500, 'n2>n3', 5000), transfer(1500, 'n4>n5', 100)]
    const script = [on(100, 'wipe', 'n1'), on(1000, 'wipe', 'n1')]
    expect(await verdictOf('two-phase-commit', 'all-or-nothing', { nodes: 5, workload, script })).toBe('holds')
  })
})

test.each(protocolIds)(
  '%s: with rules off and lost disks, no explanation compares a server with itself',
  async (id) => {
    const protocol = await loadProtocol(id)
    for (let seed = 1; seed <= Number(process.env['SEEDS'] ?? 3); seed++) {
      const scenario = createRandomScenario(protocol, seed, (dice) => ({
        kinds: [...protocol.tolerates, 'wipe', 'noFsync'],
        rulesOff: protocol.rules.flatMap((rule) => dice.pick(rule.id, [[rule.id], [], []])),
      }))
      for (const { why } of runWithChecks(scenario, protocol, []).verdicts) {
        expect(why, `seed ${seed}`).not.toMatch(/\b(n\d+)(?: and|,) \1\b|\b(n\d+) .*, although \2\b|undefined|NaN/)
      }
    }
  },
)
