import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { playDatabase } from './testing/database.ts'
import type { Steps } from './testing/database.ts'

/** Three sessions, 1 ms from the database, each with one transaction that is sent in one message. */
const playWhole = (knobs: object, ...txns: readonly Steps[]) =>
  playDatabase({
    knobs: { sentAs: 'whole', ...knobs },
    workload: txns.map((txn, i) => ({ atMs: 100, client: `c${i + 1}`, op: 'txn', txn })),
  })

describe('a transaction that is sent whole', () => {
  test('takes one message each way, and is told all at once', () => {
    const run = playWhole({}, [
      { do: 'read', key: '1' },
      { do: 'write', key: '1', value: ['step', 0, '+', 5] },
      { do: 'write', key: '2', value: 0, if: { step: 0, min: 11 } },
    ])
    expect(run.events('deliver').map(({ at }) => at / 1000)).toEqual([101, 102])
    expect(run.worldAt(102).operations.map(({ value }) => value)).toEqual([
      [
        ['read', '1', 10],
        ['write', '1', 15],
      ],
    ])
    expect([run.notes('skips'), run.rows()]).toEqual([['skips T1@101'], { 1: 15, 2: 20 }])
  })

  test('finds nobody in the middle of something: at no level does anybody wait, lose an update or run again', () => {
    const addOne: Steps = [
      { do: 'read', key: '1' },
      { do: 'write', key: '1', value: ['step', 0, '+', 1] },
    ]
    for (const level of ['read uncommitted', 'read committed', 'serializable']) {
      const run = playWhole({ level }, addOne, addOne, addOne)
      expect([run.notes('waits', 'abortsChanged', 'abortsPivot'), run.rows()]).toEqual([[], { 1: 13, 2: 20 }])
    }
  })

  test('waits its turn where somebody who says one thing at a time has the lock', () => {
    const setting = { atMs: 150, do: 'set', knob: 'sentAs', value: 'whole' } as const
    const run = playDatabase({
      script: [setting],
      workload: [
        {
          atMs: 100,
          client: 'c1',
          op: 'txn',
          txn: [
            { do: 'write', key: '1', value: 0 },
            { do: 'commit', atMs: 400 },
          ],
        },
        { atMs: 200, client: 'c2', op: 'txn', txn: [{ do: 'write', key: '1', value: ['+', 1] }] },
      ],
    })
    expect(run.notes('waits', 'goesOn', 'commits')).toEqual([
      'waits T2@201',
      'commits T1@401',
      'goesOn T2@401',
      'commits T2@401',
    ])
    expect([run.outcomes(), run.rows()]).toEqual([['ok', 'ok'], { 1: 1, 2: 20 }])
  })

  test('may be forgotten after a crash, if a commit need not be on disk', () => {
    const left = (rulesOff: readonly string[]) =>
      playDatabase({
        rulesOff,
        knobs: { sentAs: 'whole' },
        workload: [{ atMs: 100, client: 'c1', op: 'write', key: '1', value: 11 }],
        script: [
          { atMs: 200, do: 'crash', node: 'n1' },
          { atMs: 300, do: 'restart', node: 'n1' },
        ],
      }).rows()
    expect([left([]), left(['commit-is-durable'])]).toEqual([
      { 1: 11, 2: 20 },
      { 1: 10, 2: 20 },
    ])
  })

  test('is done once, though the network brings it again: later than others, or after a crash', () => {
    const write = (atMs: number, value: number) => ({ atMs, client: 'c1', op: 'write', key: '1', value }) as const
    const later = Array.from({ length: 20 }, (_, i) => write(200 + 10 * i, 12 + i))
    const brought = (change: Partial<Scenario>) =>
      playDatabase({
        knobs: { sentAs: 'whole' },
        ...change,
        script: [
          { atMs: 50, do: 'duplicate', from: 'c1', to: 'n1', nth: 1 },
          { atMs: 50, do: 'hold', from: 'c1', to: 'n1', nth: 1, forMs: 1000 },
          ...(change.script ?? []),
        ],
      })
    const overtaken = brought({ workload: [write(100, 11), ...later] })
    expect([overtaken.notes('commits').length, overtaken.rows()]).toEqual([21, { 1: 31, 2: 20 }])
    const outlived = brought({
      workload: [write(100, 11), { ...write(400, 12), client: 'c2' }],
      script: [
        { atMs: 200, do: 'crash', node: 'n1' },
        { atMs: 300, do: 'restart', node: 'n1' },
      ],
    })
    expect([outlived.notes('commits').length, outlived.rows()]).toEqual([2, { 1: 12, 2: 20 }])
  })

  test('may end by undoing what it did', () => {
    const run = playWhole({}, [{ do: 'write', key: '1', value: 0 }, { do: 'abort' }])
    expect([run.outcomes(), run.rows()]).toEqual([['failed'], { 1: 10, 2: 20 }])
  })
})
