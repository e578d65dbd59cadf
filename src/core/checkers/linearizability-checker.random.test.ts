import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { OpSemantics, OpOutcome, Value } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world-snapshot-types.ts'
import type { CheckerInput } from './checker.ts'
import { FakeRun } from './testing/fake-run.ts'

interface TestCall {
  readonly id: string
  readonly does: OpSemantics
  readonly input: Value
  readonly output: Value
  readonly outcome: OpOutcome
  readonly start: number
  readonly end: number
}

// Compares the checker with a brute-force search on small random histories of one key.

const value = fc.constantFrom(1, 2)
const times = (count: number) =>
  fc.shuffledSubarray(
    Array.from({ length: 2 * count }, (_, i) => i),
    { minLength: 2 * count },
  )

const histories = (kinds: fc.Arbitrary<Pick<TestCall, 'does' | 'input' | 'output'>>): fc.Arbitrary<TestCall[]> =>
  fc.array(fc.record({ kind: kinds, isLost: fc.boolean() }), { minLength: 1, maxLength: 6 }).chain((drafts) =>
    times(drafts.length).map((moments) =>
      drafts.map(({ kind, ...draft }, i) => {
        const [a, b] = [moments[2 * i] as number, moments[2 * i + 1] as number]
        const isLost = draft.isLost && kind.does !== 'read'
        const end = isLost ? Infinity : Math.max(a, b)
        const output = isLost ? null : kind.output
        return { id: `${i}`, ...kind, output, outcome: isLost ? 'unknown' : 'ok', start: Math.min(a, b), end }
      }),
    ),
  )

const read = (output: fc.Arbitrary<Value>) =>
  output.map((seen) => ({ does: 'read' as const, input: null, output: seen }))
const update = (does: 'write' | 'append' | 'add') => value.map((input) => ({ does, input, output: null }))
const cas = fc.tuple(value, value, fc.constantFrom(null, false)).map(([expected, next, output]) => ({
  does: 'cas' as const,
  input: [expected, next],
  output,
}))
const someList = fc.constantFrom<Value>(null, 1, [1], [2], [1, 2], [2, 1], [1, 1])
const someSet = fc.constantFrom<Value>(null, [1], [2], [1, 2])

/** Histories of up to six calls, in which about half of the updates never return. */
const randomHistories = {
  registers: histories(fc.oneof(read(fc.constantFrom(null, 1, 2)), update('write'))),
  'compare and set': histories(fc.oneof(read(fc.constantFrom(null, 1, 2)), update('write'), cas)),
  lists: histories(fc.oneof(read(someList), update('append'))),
  sets: histories(fc.oneof(read(someSet), update('add'))),
} as const

/** Tries every order of the completed calls together with every subset of the unfinished calls. */
function bruteForce(calls: readonly TestCall[]): boolean {
  const tryAll = (remaining: readonly TestCall[], state: Value): boolean => {
    if (remaining.every(({ end }) => end === Infinity)) return true
    return remaining.some((next) => {
      if (remaining.some((other) => other.end < next.start)) return false
      const after = apply(state, next)
      return (
        after !== undefined &&
        tryAll(
          remaining.filter((other) => other !== next),
          after,
        )
      )
    })
  }
  return tryAll(calls, null)
}

function apply(state: Value, { does, input, output }: TestCall): Value | undefined {
  const same = (a: Value, b: Value): boolean => JSON.stringify(a) === JSON.stringify(b)
  const list = Array.isArray(state) ? (state as readonly Value[]) : []
  switch (does) {
    case 'read':
      return same(state, output) || (list.length > 0 && same(list.at(-1) as Value, output)) ? state : undefined
    case 'write':
      return input
    case 'append':
      return [...list, input]
    case 'add':
      return list.includes(input) ? list : [...list, input].sort((a, b) => Number(a) - Number(b))
    case 'cas': {
      const [expected, next] = input as readonly [Value, Value]
      if (output === false) return same(state, expected) ? undefined : state
      return same(state, expected) ? next : undefined
    }
  }
}

describe.each(Object.entries(randomHistories))('random histories: %s', (_name, arbitrary) => {
  it('agrees with brute force on the verdict and the time of the first violation', () => {
    fc.assert(
      fc.property(arbitrary, (calls) => {
        const run = new FakeRun(['n1'])
        const input: CheckerInput = { ...run.inputAt(0), operations: calls.map(toRecord) }
        const verdict = run.verdict('linearizable', input)
        const ends = calls.map(({ end }) => end).filter((end) => end !== Infinity)
        const prefixUntil = (end: number): readonly TestCall[] =>
          calls
            .filter(({ start, does, end: callEnd }) => start < end && (does !== 'read' || callEnd <= end))
            .map((call) => (call.end <= end ? call : open(call)))
        const failing = ends.filter((end) => !bruteForce(prefixUntil(end)))
        expect(verdict.holds).toBe(failing.length === 0)
        expect(verdict.at).toBe(failing.length === 0 ? undefined : Math.min(...failing))
      }),
      { numRuns: 300 },
    )
  })
})

const open = (call: TestCall): TestCall => ({ ...call, end: Infinity, outcome: 'unknown', output: null })

const toRecord = ({ id, does, input, output, outcome, start, end }: TestCall): OperationRecord => ({
  op: { id, op: does, key: 'k', value: input },
  client: `c${id}`,
  process: 0,
  calledAt: start,
  callId: start,
  outcome,
  ...(end !== Infinity && { returnedAt: end, returnId: end, value: output }),
})
