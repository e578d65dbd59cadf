import { describe, expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { finish } from '../../../runtime/verdicts.ts'
import { protocol } from './protocol.ts'
import { database, playDatabase } from './testing/database.ts'
import type { Steps } from './testing/database.ts'

const playTxns = (change: Partial<Scenario>, ...txns: readonly Steps[]) =>
  playDatabase({
    workload: txns.map((txn, i) => ({ atMs: 100 + i, client: `c${i + 1}`, op: 'txn', txn })),
    ...change,
  })
const values = (run: ReturnType<typeof playDatabase>) =>
  run.worldAt(run.timeline.plan.endsAt / 1000).operations.map(({ value }) => value)

describe('a transaction', () => {
  test('needs no begin and no commit to be written; a single read or write is one', () => {
    const run = playDatabase({
      workload: [
        { atMs: 100, client: 'c1', op: 'write', key: '1', value: 11 },
        { atMs: 200, client: 'c1', op: 'read', key: '1' },
      ],
    })
    expect([run.outcomes(), values(run)]).toEqual([
      ['ok', 'ok'],
      [[['write', '1', 11]], [['read', '1', 11]]],
    ])
  })

  test('sees what it has written itself, and an abort undoes it', () => {
    const run = playTxns({}, [{ do: 'write', key: '1', value: 11 }, { do: 'read', key: '1' }, { do: 'abort' }])
    expect(values(run)).toEqual([
      [
        ['write', '1', 11],
        ['read', '1', 11],
      ],
    ])
    expect([run.outcomes(), run.rows()]).toEqual([['failed'], { 1: 10, 2: 20 }])
  })

  test('a row that nobody has is empty; null takes one away', () => {
    const run = playTxns({}, [
      { do: 'read', key: '3' },
      { do: 'write', key: '3', value: ['+', 1] },
      { do: 'write', key: '2', value: null },
      { do: 'select', value: true },
    ])
    expect(values(run)).toEqual([
      [
        ['read', '3', null],
        ['read', '3', null],
        ['write', '2', null],
        ['select', true, [['1', 10]]],
      ],
    ])
    expect(run.rows()).toEqual({ 1: 10 })
  })

  test('a step may depend on what an earlier one counted', () => {
    const onlyIf = (min: number): Steps => [
      { do: 'select', value: ['>', 5] },
      { do: 'write', key: '1', value: 11, if: { step: 0, min } },
    ]
    expect(playTxns({}, onlyIf(2)).rows()).toEqual({ 1: 11, 2: 20 })
    const run = playTxns({}, onlyIf(3))
    expect([run.rows(), run.notes('skips')]).toEqual([{ 1: 10, 2: 20 }, ['skips T1@104']])
  })

  describe('may write what an earlier step read, plus something', () => {
    const addsToWhatItRead = (n: number, atMs: number): Steps => [
      { do: 'read', key: '1' },
      { do: 'write', key: '1', value: ['step', 0, '+', n], atMs },
    ]
    const both = [addsToWhatItRead(1, 200), addsToWhatItRead(5, 300)] as const

    test('Berenson et al. 1995, P4, lost update: r1[x=10] r2[x=10] w1[x=11] c1 w2[x=15] c2', () => {
      for (const level of ['read committed', 'repeatable read']) {
        const run = playTxns({ knobs: { level } }, ...both)
        expect([run.outcomes(), run.rows()]).toEqual([['ok', 'ok'], { 1: 15, 2: 20 }])
      }
    })

    test('run again, it adds to what it reads then', () => {
      const run = playTxns({ knobs: { level: 'snapshot', runsAgain: 1 } }, ...both)
      expect([run.notes('abortsChanged'), run.outcomes()]).toEqual([['abortsChanged T2@301'], ['ok', 'ok']])
      expect(run.rows()).toEqual({ 1: 16, 2: 20 })
    })

    test('without an answer, the number that was asked for counts as perhaps written', () => {
      const script = [{ atMs: 250, do: 'drop', from: 'c1', to: 'n1', nth: 1 } as const]
      const run = playTxns({ script }, addsToWhatItRead(1, 300))
      expect(values(run)).toEqual([
        [
          ['read', '1', 10],
          ['write', '1', 11],
        ],
      ])
    })
  })

  test('what the database does not understand it rolls back', () => {
    const run = playTxns({}, [{ do: 'write', value: 5 }])
    expect([run.outcomes(), run.notes('abortsMalformed')]).toEqual([['failed'], ['abortsMalformed T1@103']])
  })
})

describe('locks', () => {
  const transfer = (from: string, to: string, atMs: number): Steps => [
    { do: 'write', key: from, value: ['+', -1] },
    { do: 'write', key: to, value: ['+', 1], atMs },
  ]

  test('who closes a circle of those that wait is rolled back, and runs again', () => {
    const run = playTxns({ knobs: { runsAgain: 1 } }, transfer('1', '2', 200), transfer('2', '1', 210))
    expect(run.notes('waits', 'abortsDeadlock', 'commits')).toEqual([
      'waits T1@201',
      'abortsDeadlock T2@211',
      'commits T1@213',
      'commits T3@219',
    ])
    expect([run.outcomes(), run.rows()]).toEqual([['ok', 'ok'], { 1: 10, 2: 20 }])
  })

  test('PostgreSQL 13.2.2: a row that was only locked for update does not stop a snapshot, one that was changed does', () => {
    const guarded = (guard: Steps[number]): Steps => [guard, { do: 'read', key: '1' }, { do: 'commit', atMs: 300 }]
    const locked = guarded({ do: 'read', key: '2', value: 'for update' })
    const written = guarded({ do: 'write', key: '2', value: ['+', 1] })
    expect(playTxns({ knobs: { level: 'snapshot' } }, locked, locked).outcomes()).toEqual(['ok', 'ok'])
    expect(playTxns({ knobs: { level: 'snapshot' } }, written, written).outcomes()).toEqual(['ok', 'failed'])
    expect(playTxns({ knobs: { level: 'read committed' } }, written, written).rows()).toEqual({
      1: 10,
      2: 22,
    })
  })

  test('what a client that has died had locked is free once it counts as idle', () => {
    const run = playTxns(
      { knobs: { idleMs: 500 }, script: [{ atMs: 150, do: 'crash', node: 'c1' }] },
      [
        { do: 'write', key: '1', value: 11 },
        { do: 'commit', atMs: 9000 },
      ],
      [{ do: 'write', key: '1', value: 12 }],
    )
    expect(run.notes('waits', 'abortsIdle', 'goesOn')).toEqual(['waits T2@104', 'abortsIdle T1@603', 'goesOn T2@603'])
    expect(run.rows()).toEqual({ 1: 12, 2: 20 })
  })
})

describe('who gets no answer', () => {
  const write: Steps = [{ do: 'write', key: '1', value: 11 }]

  test('to a commit cannot tell; to anything else knows that nothing has happened', () => {
    const lost = (nth: number) => playTxns({ script: [{ atMs: 50, do: 'drop', from: 'n1', to: 'c1', nth }] }, write)
    expect([lost(3).outcomes(), lost(3).rows()]).toEqual([['unknown'], { 1: 11, 2: 20 }])
    expect([lost(2).outcomes(), lost(2).rows()]).toEqual([['failed'], { 1: 10, 2: 20 }])
  })

  test('has written something all the same: nobody is said to have read it from nowhere', () => {
    const { verdicts } = finish(
      database({
        knobs: { clientTimeoutMs: 60_000 },
        workload: [
          { atMs: 100, client: 'c1', op: 'txn', txn: [{ do: 'write', key: '1', value: ['+', 1] }] },
          { atMs: 200, client: 'c2', op: 'read', key: '1' },
        ],
        script: [{ atMs: 50, do: 'drop', from: 'n1', to: 'c1', nth: 3 }],
      }),
      protocol,
    )
    expect(verdicts.filter(({ holds }) => holds === false)).toEqual([])
  })

  test('a commit that arrives once more is not taken for a stranger’s', () => {
    const run = playTxns(
      {
        script: [
          { atMs: 50, do: 'hold', from: 'n1', to: 'c1', nth: 3, forMs: 100 },
          { atMs: 50, do: 'duplicate', from: 'c1', to: 'n1', nth: 3 },
        ],
      },
      write,
    )
    expect(run.outcomes()).toEqual(['ok'])
  })

  test('a database that was down in between knows nothing of what was under way', () => {
    const run = playTxns(
      {
        script: [
          { atMs: 150, do: 'crash', node: 'n1' },
          { atMs: 160, do: 'restart', node: 'n1' },
        ],
      },
      [...write, { do: 'write', key: '2', value: 21, atMs: 200 }],
    )
    expect([run.outcomes(), run.rows(), run.notes('isForgotten')]).toEqual([
      ['failed'],
      { 1: 10, 2: 20 },
      ['isForgotten T1@202'],
    ])
  })

  test('a client that was down in between is heard again', () => {
    const run = playDatabase({
      workload: [100, 300].map((atMs) => ({ atMs, client: 'c1', op: 'write', key: '1', value: atMs })),
      script: [
        { atMs: 200, do: 'crash', node: 'c1' },
        { atMs: 210, do: 'restart', node: 'c1' },
      ],
    })
    expect([run.outcomes(), run.rows()]).toEqual([['ok', 'ok'], { 1: 300, 2: 20 }])
  })

  test('a disk that is full stops the database, and nothing is half done', () => {
    const run = playTxns({ script: [{ atMs: 103, do: 'diskFull', node: 'n1', on: true }] }, write)
    expect([run.node('n1').state.up, run.rows(), run.outcomes()]).toEqual(['down', { 1: 10, 2: 20 }, ['unknown']])
  })
})
