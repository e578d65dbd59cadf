import { describe, expect, test } from 'vitest'
import type { QuorumNodeState } from './definitions.ts'
import { runQuorumScenario } from './testing/harness.ts'

describe('list values', () => {
  const adds = ['c1', 'c2'].flatMap((client, i) =>
    [1, 2, 3].map((value) => ({
      atMs: 100 * value,
      client,
      op: 'add',
      key: 'guests',
      value: 10 * i + value,
    })),
  )
  const guests = (lists: string, workload = adds) =>
    runQuorumScenario({ clients: 2, knobs: { coordination: 'client', lists }, workload }).items('n1', 'store')

  test('concurrent adds overwrite each other unless lists are joined', () => {
    expect(guests('replace')).toEqual([expect.stringContaining('3 entries')])
    expect(guests('join')).toEqual([expect.stringContaining('6 entries')])
  })

  test('a joined list has the same order on replicas that merge it and that copy it', () => {
    const add = (atMs: number, client: string, value: number) => ({
      atMs,
      client,
      op: 'add',
      key: 'guests',
      value,
      to: 'n1',
    })
    const run = runQuorumScenario({
      clients: 2,
      knobs: { lists: 'join' },
      workload: [add(100, 'c2', 1), add(500, 'c1', 2)],
      script: [
        { atMs: 0, do: 'cut', from: 'n1', to: 'n3' },
        { atMs: 300, do: 'heal' },
      ],
    })
    const listsAt = (ms: number) =>
      ['n1', 'n2', 'n3'].map((id) => (run.node(id, ms).state.context as QuorumNodeState).disk?.copies['guests']?.value)
    expect(listsAt(400)).toEqual([[1], [1], undefined])
    expect(listsAt(1000)).toEqual([
      [2, 1],
      [2, 1],
      [2, 1],
    ])
  })

  test('sequential adds lose no entries', () => {
    const sequential = adds.map((add, i) => ({ ...add, atMs: 100 * (i + 1) }))
    expect(guests('replace', sequential)).toEqual([expect.stringContaining('6 entries')])
  })
})
