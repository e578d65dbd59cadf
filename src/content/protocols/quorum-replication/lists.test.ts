import { describe, expect, test } from 'vitest'
import type { Node } from './definitions.ts'
import { playCluster } from './testing/cluster.ts'

describe('a list', () => {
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
    playCluster({ clients: 2, knobs: { coordination: 'client', lists }, workload }).items('n1', 'store')

  test('that is written back replaces what others have added meanwhile, unless lists are joined', () => {
    expect(guests('replace')).toEqual([expect.stringContaining('3 entries')])
    expect(guests('join')).toEqual([expect.stringContaining('6 entries')])
  })

  test('that is joined has one order, also at a replica that takes it whole', () => {
    const add = (atMs: number, client: string, value: number) => ({
      atMs,
      client,
      op: 'add',
      key: 'guests',
      value,
      to: 'n1',
    })
    const run = playCluster({
      clients: 2,
      knobs: { lists: 'join' },
      workload: [add(100, 'c2', 1), add(500, 'c1', 2)],
      script: [
        { atMs: 0, do: 'cut', from: 'n1', to: 'n3' },
        { atMs: 300, do: 'heal' },
      ],
    })
    const held = (ms: number) =>
      ['n1', 'n2', 'n3'].map((id) => (run.node(id, ms).state.context as Node).disk?.copies['guests']?.value)
    expect(held(400)).toEqual([[1], [1], undefined])
    expect(held(1000)).toEqual([
      [2, 1],
      [2, 1],
      [2, 1],
    ])
  })

  test('grows by one where people take turns', () => {
    const inTurn = adds.map((add, i) => ({ ...add, atMs: 100 * (i + 1) }))
    expect(guests('replace', inTurn)).toEqual([expect.stringContaining('6 entries')])
  })
})
