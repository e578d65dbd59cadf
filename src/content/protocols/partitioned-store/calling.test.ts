import { describe, expect, test } from 'vitest'
import type { OpSpec } from '../../../core/engine/scenario.ts'
import { cut, split } from '../testing/script.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { protocol } from './protocol.ts'
import { playStores, stores } from './testing/stores.ts'

const asks = (atMs: number, op: string, to = 'n1', value?: string): OpSpec => ({
  atMs,
  client: 'c1',
  op,
  key: 'seat',
  to,
  ...(value !== undefined && { value }),
})
const buys = (atMs: number, value = 'Ana', to = 'n1'): OpSpec => asks(atMs, 'order', to, value)
const apart = split(305, 'n1 c1', 'n2')

describe('a call', () => {
  test('is run by every copy, and answered once all have', () => {
    const run = playStores({ workload: [buys(100), buys(200, 'Ben')] })
    expect(run.outcomes()).toEqual(['ok@24', 'ok@24'])
    expect(run.responses()).toEqual([1, 2])
    expect(['n1', 'n2'].map((id) => run.rows(id, 'seat'))).toEqual(['1·Ana 2·Ben', '1·Ana 2·Ben'])
  })

  test('is passed on to whoever leads its partition', () => {
    const run = playStores({ workload: [buys(100, 'Ana', 'n2')] })
    expect(run.notes('clientFollows', 'runs')).toEqual(['clientFollows c1@104', 'runs n1@106'])
    expect(run.outcomes()).toEqual(['ok@28'])
  })

  test('hangs while a copy is silent, until that one counts as failed', () => {
    const run = playStores({ workload: [buys(400)], script: [apart] })
    expect(run.notes('misses')).toContain('misses n1@1000')
    expect(run.outcomes()).toEqual(['ok@602'])
  })

  test('and whoever waits less long cannot tell what became of it', () => {
    const run = playStores({ knobs: { clientTimeoutMs: 300 }, workload: [buys(400)], script: [apart] })
    expect(run.outcomes()).toEqual(['unknown@300'])
    expect(run.rows('n1', 'seat')).toBe('1·Ana')
  })

  test('that is lost on its way, or whose confirmation is, is sent again', () => {
    const lost = (from: string, to: string, type: string) => {
      const run = playStores({ workload: [buys(100)], script: [{ atMs: 50, do: 'drop', from, to, type }] })
      return [...run.outcomes(), run.rows('n2', 'seat')]
    }
    expect(lost('n1', 'n2', 'run')).toEqual(['ok@322', '1·Ana'])
    // The next heartbeat says as much.
    expect(lost('n2', 'n1', 'ran')).toEqual(['ok@112', '1·Ana'])
  })

  test('that comes twice is done once', () => {
    const run = playStores({
      workload: [buys(100)],
      script: [{ atMs: 50, do: 'duplicate', from: 'c1', to: 'n1', type: 'request' }],
    })
    expect(run.rows('n2', 'seat')).toBe('1·Ana')
    expect(run.host('n2').copies[0]?.calls).toBe(2)
  })

  test('fails when nothing is left to be taken', () => {
    const run = playStores({ knobs: { stock: 1 }, workload: [buys(100), buys(200)] })
    expect(run.outcomes()).toEqual(['ok@24', 'failed@24'])
  })
})

test('a read is answered by the copy that is asked, which may be behind', () => {
  const run = playStores({
    clients: 2,
    workload: [
      buys(100),
      { atMs: 105, client: 'c2', op: 'read', key: 'seat', to: 'n2' },
      { atMs: 125, client: 'c2', op: 'read', key: 'seat', to: 'n2' },
    ],
  })
  expect(run.responses()).toEqual([1, [], ['Ana']])
})

test('a safe read is answered once all copies have run it, with what came before it and nothing else', () => {
  const run = playStores({
    clients: 3,
    knobs: { reads: 'safe' },
    workload: [
      buys(100),
      { atMs: 101, client: 'c2', op: 'read', key: 'seat', to: 'n2' },
      { ...buys(110, 'Ben'), client: 'c3' },
    ],
  })
  expect(run.notes('runs')).toEqual(['runs n1@102', 'runs n1@107', 'runs n1@112'])
  expect(run.outcomes()).toEqual(['ok@24', 'ok@28', 'ok@24'])
  expect(run.responses()).toEqual([1, ['Ana'], 2])
})

describe('when the leader dies', () => {
  test('the next one gets what only a third has heard of, before it leads', () => {
    const run = playStores({
      nodes: 3,
      knobs: { kSafety: 2 },
      workload: [buys(100), buys(2500, 'Ben', 'n2')],
      script: [
        { atMs: 50, do: 'drop', from: 'n1', to: 'n2', type: 'run' },
        { atMs: 105, do: 'crash', node: 'n1' },
      ],
    })
    expect(run.rows('n2', 'seat', 500)).toBe('')
    expect(run.notes('copies')).toEqual(['copies n2@830'])
    expect(['n2', 'n3'].map((id) => run.rows(id, 'seat'))).toEqual(['1·Ana 2·Ben', '1·Ana 2·Ben'])
  })
})

describe('K-safety', () => {
  const without = (kSafety: number, ...nodes: readonly string[]) =>
    playStores({
      nodes: 5,
      knobs: { kSafety, partitions: 5 },
      script: nodes.map((node, i) => ({ atMs: 305 + 1000 * i, do: 'crash', node })),
    }).states()

  test('with K copies more than one so many may die, whoever they are', () => {
    expect(without(0, 'n3')).toEqual(['stopped', 'stopped', 'down', 'stopped', 'stopped'])
    expect(without(1, 'n3')).toEqual(['serving 4', 'serving 4', 'down', 'serving 4', 'serving 4'])
    expect(without(2, 'n3', 'n4')).toEqual(['serving 3', 'serving 3', 'down', 'down', 'serving 3'])
  })

  test('more may die if no partition was on all of them', () => {
    expect(without(1, 'n3', 'n4')).toEqual(['stopped', 'stopped', 'down', 'down', 'stopped'])
    expect(without(1, 'n3', 'n5')).toEqual(['serving 3', 'serving 3', 'down', 'serving 3', 'down'])
  })

  test('a host that has been taken in and has no data yet is no copy', () => {
    const run = playStores({
      nodes: 3,
      workload: [buys(100)],
      script: [
        { atMs: 305, do: 'crash', node: 'n2' },
        { atMs: 1505, do: 'restart', node: 'n2' },
        cut(1506, 'n1', 'n2', true),
        { atMs: 1507, do: 'heal', from: 'n1', to: 'n2' },
        { atMs: 1508, do: 'drop', from: 'n1', to: 'n2', type: 'copy' },
        { atMs: 1550, do: 'crash', node: 'n1' },
      ],
    })
    expect(run.notes('stopsEmpty')).toHaveLength(1)
    expect(run.states()).toEqual(['down', 'stopped', 'stopped'])
  })
})

test('who has been away comes back with nothing and gets all that it has missed', () => {
  const run = playStores({
    workload: [buys(100), buys(1500, 'Ben')],
    script: [
      { atMs: 305, do: 'crash', node: 'n2' },
      { atMs: 2005, do: 'restart', node: 'n2' },
    ],
  })
  expect(run.notes('comesBack', 'copies')).toEqual(['comesBack n2@2005', 'copies n2@2045'])
  expect(run.rows('n2', 'seat')).toBe('1·Ana 2·Ben')
})

test('a host keeps what lies in its own partitions: no order is lost that only others have', () => {
  const keys = ['a', 'b', 'c', 'd', 'e', 'f']
  const workload = keys.map((key, i) => ({ atMs: 100 * (i + 1), op: 'order', key }))
  const orders = (kSafety: number) =>
    finish(stores({ nodes: 3, knobs: { partitions: 3, kSafety }, workload }), protocol)
  for (const kSafety of [0, 1, 2]) {
    const { measures, verdicts } = orders(kSafety)
    expect(measures).toMatchObject({ ok: keys.length, ackedLost: 0 })
    expect(verdicts.filter(({ holds }) => holds === false)).toEqual([])
  }
})
