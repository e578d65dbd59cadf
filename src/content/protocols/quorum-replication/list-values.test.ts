import { describe, expect, test } from 'vitest'
import { healAt, cutLinkAt } from '../testing/intervention-builders.ts'
import type { State } from './coordinator.ts'
import { runQuorumScenario } from './testing/harness.ts'

describe('list values', () => {
  const add = (atMs: number, client: string, value: number) => ({ atMs, client, op: 'add', key: 'guests', value })
  const adds = ['c1', 'c2'].flatMap((client, i) => [1, 2, 3].map((n) => add(100 * n, client, 10 * i + n)))
  const guests = (lists: string, workload = adds) =>
    runQuorumScenario({ clients: 2, knobs: { coordination: 'client', lists }, workload }).items('n1', 'store')

  test('concurrent adds overwrite each other unless lists are joined', () => {
    expect(guests('replace')).toEqual([expect.stringContaining('3 entries')])
    expect(guests('join')).toEqual([expect.stringContaining('6 entries')])
  })

  test('a joined list has the same order on replicas that merge it and that copy it', () => {
    const run = runQuorumScenario({
      clients: 2,
      knobs: { lists: 'join' },
      workload: [add(100, 'c2', 1), add(500, 'c1', 2)].map((op) => ({ ...op, to: 'n1' })),
      script: [cutLinkAt(0, 'n1', 'n3'), healAt(300)],
    })
    const listsAt = (ms: number) =>
      ['n1', 'n2', 'n3'].map((id) => (run.node(id, ms).state.context as State).disk?.copies['guests']?.value)
    expect(listsAt(400)).toEqual([[1], [1], undefined])
    for (const list of listsAt(1000)) expect(list).toEqual([2, 1])
  })

  test('sequential adds lose no entries', () => {
    const sequential = adds.map((op, i) => ({ ...op, atMs: 100 * (i + 1) }))
    expect(guests('replace', sequential)).toEqual([expect.stringContaining('6 entries')])
  })
})
