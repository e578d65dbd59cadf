import { describe, expect, it } from 'vitest'
import { checkLinearizability } from '../linearizability/check.ts'
import {
  anaCalls,
  benCalls,
  chiCalls,
  deeCalls,
  asIndeterminateCall,
  buildTestHistory,
  adaptCheckToTestCalls,
  createTestClient,
} from '../testing/history-builder.ts'
import { checkSequentialConsistency } from './check.ts'

// Lamport: How to Make a Multiprocessor Computer That Correctly Executes Multiprocess Programs, IEEE Trans. Computers 1979.

const check = adaptCheckToTestCalls(checkSequentialConsistency)
const emptyList = { model: 'list', initial: { value: [] } } as const
const lamportsExample = [
  anaCalls.writes('x', 1),
  benCalls.writes('y', 1),
  anaCalls.reads('y', null),
  benCalls.reads('x', null),
]

describe('checkSequentialConsistency', () => {
  it('accepts a stale read that is not linearizable', () => {
    const stale = buildTestHistory([anaCalls.writes('x', 1), benCalls.writes('x', 2), chiCalls.reads('x', 1)])
    expect(checkLinearizability(stale).holds).toBe(false)
    expect(checkSequentialConsistency(stale).holds).toBe(true)
  })

  it('rejects Lamport’s example, in which each process misses the other’s write', () => {
    const history = buildTestHistory(lamportsExample)
    expect(checkSequentialConsistency(history)).toEqual({
      holds: false,
      why: 'No valid order of the operations respects each client’s program order: ana’s read of y = nothing must precede ben’s write of 1 to y, which must precede ben’s read of x = nothing, which must precede ana’s write of 1 to x, which must precede ana’s read of y = nothing.',
      culprit: history.calls[3],
      operations: ['1', '2', '3', '4'],
    })
  })

  it('accepts each key of Lamport’s example alone: the property is not local', () => {
    const history = buildTestHistory(lamportsExample)
    for (const key of ['x', 'y']) {
      const calls = history.calls.filter((call) => call.key === key)
      expect(checkSequentialConsistency({ ...history, calls }).holds).toBe(true)
    }
  })

  it('rejects a read that misses the client’s own append', () => {
    const steps = [anaCalls.appends('l', 1), anaCalls.reads('l', [])]
    expect(check(steps, emptyList)).toMatchObject({
      holds: false,
      why: 'No valid order of the operations respects each client’s program order: ana’s read of l = [] must precede ana’s append of 1 to l, which must precede ana’s read of l = [].',
      operations: ['1', '2'],
    })
  })

  it('rejects a list read that has another client’s append but not its own', () => {
    const steps = [benCalls.appends('l', 1), anaCalls.appends('l', 2), anaCalls.reads('l', [1])]
    expect(check(steps, emptyList)).toMatchObject({
      holds: false,
      why: 'No valid order of the operations respects each client’s program order: ana’s read of l = [1] must precede ana’s append of 2 to l, which must precede ana’s read of l = [1].',
    })
  })

  it('rejects two readers that see two writes in opposite orders', () => {
    const steps = [
      [anaCalls.writes('x', 1), benCalls.writes('x', 2)],
      chiCalls.reads('x', 1),
      deeCalls.reads('x', 2),
      chiCalls.reads('x', 2),
      deeCalls.reads('x', 1),
    ]
    expect(check(steps)).toMatchObject({ holds: false, culprit: { id: '6' } })
  })

  it('accepts a read of a later write, but rejects a garbage read', () => {
    expect(check([anaCalls.reads('x', 1), benCalls.writes('x', 1)]).holds).toBe(true)
    expect(check([anaCalls.reads('x', 1), benCalls.writes('x', 2), anaCalls.reads('x', 2)])).toMatchObject({
      holds: false,
      why: 'ana read x = 1 at 150 ms, but no client wrote that value.',
      culprit: { id: '1' },
    })
  })

  it('lets an indeterminate write take effect, but only in program order', () => {
    expect(check([asIndeterminateCall(anaCalls.writes('x', 1)), benCalls.reads('x', 1)]).holds).toBe(true)
    expect(check([asIndeterminateCall(anaCalls.writes('x', 1)), benCalls.reads('x', null)]).holds).toBe(true)
    const steps = [
      anaCalls.writes('y', 1),
      asIndeterminateCall(anaCalls.writes('x', 1)),
      benCalls.reads('x', 1),
      benCalls.reads('y', null),
    ]
    expect(check(steps)).toMatchObject({ holds: false, culprit: { id: '4' } })
  })

  it('searches compare-and-set histories and reports a minimal counterexample', () => {
    const steps = [
      anaCalls.writes('x', 1),
      benCalls.reads('x', 1),
      anaCalls.cas('x', [1, 2]),
      anaCalls.writes('y', 1),
      anaCalls.cas('x', [1, 3]),
      benCalls.reads('y', 1),
    ]
    expect(check(steps, { model: 'cas-register' })).toMatchObject({
      holds: false,
      why: 'No order of the operations both respects each client’s program order and explains ana’s cas of [1,2] to x and ana’s cas of [1,3] to x.',
      culprit: { id: '5' },
      operations: ['3', '5'],
    })
  })

  it('reports the first violating response', () => {
    const steps = [
      anaCalls.writes('x', 1),
      anaCalls.reads('x', null),
      anaCalls.reads('x', 1),
      benCalls.writes('y', 1),
      benCalls.reads('y', null),
    ]
    expect(check(steps)).toMatchObject({ holds: false, culprit: { id: '2' } })
  })

  it('reports the first violating response even if a later one has a shorter cycle', () => {
    for (let count = 2; count < 9; count++) {
      for (let between = 0; between < 4; between++) {
        const keys = Array.from({ length: count }, (_, i) => `k${i}`)
        const writes = keys.map((key) => anaCalls.writes(key, 1))
        const others = Array.from({ length: between }, () => chiCalls.reads('other', null))
        const reads = keys.toReversed().flatMap((key) => [...others, anaCalls.reads(key, null)])
        const result = check([...writes, ...reads])
        expect(result).toMatchObject({ culprit: { id: `${count + between + 1}`, key: keys.at(-1) } })
      }
    }
  })

  it('blames the response that makes an earlier read of a future append impossible', () => {
    const steps = [
      benCalls.reads('l', [2]),
      anaCalls.appends('l', 1),
      anaCalls.appends('l', 2),
      chiCalls.reads('l', [1]),
    ]
    expect(check(steps, emptyList)).toMatchObject({ holds: false, culprit: { id: '2' } })
  })

  it('does not reuse the outcome of a pending compare-and-set across orders', () => {
    const steps = [
      benCalls.reads('x', 2),
      benCalls.cas('x', [2, 1], false),
      anaCalls.writes('x', 2),
      anaCalls.cas('y', [null, 1], false),
    ]
    expect(check(steps, { model: 'cas-register', initial: { value: null } })).toMatchObject({
      holds: false,
      culprit: { id: '2' },
    })
  })

  it('skips the check if the history is known to be linearizable', () => {
    const history = buildTestHistory([anaCalls.writes('x', 1), benCalls.appends('x', 2)], { model: 'list' })
    expect(checkSequentialConsistency(history, 1, { holds: true }).holds).toBe(true)
  })

  it('is inconclusive for an unsupported operation or an exceeded search limit', () => {
    const mixed = buildTestHistory([anaCalls.writes('x', 1), benCalls.appends('x', 2)], { model: 'list' })
    expect(checkSequentialConsistency(mixed)).toMatchObject({
      holds: null,
      why: 'The list model has no write operation.',
    })
    const many = buildTestHistory(
      Array.from({ length: 8 }, (_, i) => createTestClient(`p${i}`).cas('x', [(7 * i) % 8, (7 * i + 1) % 8])),
      { model: 'cas-register', initial: { value: 0 } },
    )
    expect(checkSequentialConsistency(many, 5)).toMatchObject({
      holds: null,
      why: expect.stringMatching(/5 configurations/),
    })
  })
})

describe('large histories', () => {
  it('accepts 3000 calls with reads from lagging followers', { tags: 'slow' }, () => {
    const calls = Array.from({ length: 1000 }, (_, i) => [
      anaCalls.writes('x', i),
      benCalls.reads('x', i < 3 ? null : i - 3),
      chiCalls.reads('x', i < 7 ? null : i - 7),
    ]).flat()
    expect(check(calls).holds).toBe(true)
  })

  it('accepts 1200 calls in which only a reader reveals the order of two writers', () => {
    const calls = Array.from({ length: 300 }).flatMap((_, i) => [
      anaCalls.writes('x', 2 * i),
      benCalls.writes('x', 2 * i + 1),
      chiCalls.reads('x', 2 * i + 1),
      chiCalls.reads('x', 2 * i),
    ])
    expect(checkSequentialConsistency(buildTestHistory(calls), 5000).holds).toBe(true)
  })

  it('detects a non-monotonic read at the end of 2001 calls', { tags: 'slow' }, () => {
    const elements = Array.from({ length: 1000 }, (_, i) => i)
    const calls = elements.flatMap((i) => [
      anaCalls.appends('l', i),
      benCalls.reads('l', elements.slice(0, Math.max(i - 3, 0))),
    ])
    const steps = [...calls, benCalls.reads('l', [0, 1])]
    expect(check(steps, emptyList)).toMatchObject({ holds: false, culprit: { id: '2001' } })
  })
})
