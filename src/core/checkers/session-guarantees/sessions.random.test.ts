import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Value } from '../../engine/protocol.ts'
import { sessionOf } from '../operation-strings.ts'
import type { Call, History } from '../history.ts'
import { judgeSequential } from '../sequential/check.ts'
import { answeredByOneCopy, asks, drawnHistory } from '../testing/random-history.ts'
import { judgeMonotonicReads, judgeReadYourWrites } from './own-past.ts'
import { judgeMonotonicWrites } from './monotonic-writes.ts'
import { judgeWritesFollowReads } from './writes-follow-reads.ts'

const all = [judgeReadYourWrites, judgeMonotonicReads, judgeWritesFollowReads, judgeMonotonicWrites]
const values = [1, 2, 3, 4]
const lists: readonly Value[] = [null, [], [1], [2], [1, 2], [2, 1], [3, 1], [1, 3], [1, 2, 3], [3, 2, 1]]

/** What happens, and to whom, up to so many calls. */
const draws = (mostCalls: number) => fc.array(fc.noBias(fc.nat()), { maxLength: 2 * mostCalls, size: 'max' })

describe('one copy that carries out one call at a time keeps all four', () => {
  const shares = fc.array(fc.double({ min: 0.1, max: 0.9, noNaN: true }), { minLength: 1, maxLength: 12 })
  it.each([
    ['registers', 'register', [asks('read', [null]), asks('write', values)]],
    [
      'compare and set',
      'cas-register',
      [
        asks('read', [null]),
        asks('write', values),
        asks('cas', [
          [1, 2],
          [null, 1],
        ]),
      ],
    ],
    ['lists', 'list', [asks('read', [null]), asks('append', values)]],
    ['sets', 'set', [asks('read', [null]), asks('add', values)]],
  ] as const)('%s', (_, model, kinds) => {
    fc.assert(
      fc.property(draws(12), shares, (drawn, effects) => {
        const history = answeredByOneCopy(drawnHistory(drawn, kinds, { model }), effects)
        for (const judge of all) expect(judge(history).holds).toBe(true)
      }),
      { numRuns: 300 },
    )
  })
})

/** The definitions, of lists and sets and of one key, word for word. */
function plainly(history: History, isList: boolean): readonly boolean[] {
  const { calls } = history
  const elements = ({ output }: Call): readonly Value[] => (output ?? []) as readonly Value[]
  const reads = calls.filter(({ does, outcome }) => does === 'read' && outcome === 'ok')
  const writes = calls.filter(({ does, outcome }) => does !== 'read' && outcome !== 'failed')
  const acked = writes.filter(({ outcome }) => outcome === 'ok')
  const before = (a: Call, b: Call): boolean => sessionOf(a) === sessionOf(b) && a.end < b.start
  const sole = writes.filter(({ input }) => writes.filter((other) => other.input === input).length === 1)
  const place = (read: Call, value: Value): number => elements(read).indexOf(value)
  const isIn = (read: Call, value: Value, limit: number): boolean =>
    place(read, value) >= 0 && (!isList || place(read, value) <= limit)
  const holdsBehind = (earlier: Call, later: Call): boolean =>
    elements(earlier).every((value, i) => (isList ? elements(later)[i] === value : elements(later).includes(value)))
  const none = (violations: readonly boolean[]): boolean => !violations.includes(true)
  const pairs = <A, B>(as: readonly A[], bs: readonly B[], judge: (a: A, b: B) => boolean): boolean =>
    none(as.flatMap((a) => bs.map((b) => judge(a, b))))
  const shown = (read: Call) => sole.filter(({ input }) => elements(read).includes(input))
  return [
    pairs(reads, acked, (read, write) => before(write, read) && !elements(read).includes(write.input)),
    pairs(reads, reads, (read, earlier) => before(earlier, read) && !holdsBehind(earlier, read)),
    pairs(reads, reads, (read, seen) =>
      shown(read).some(
        (write) => before(seen, write) && elements(seen).some((value) => !isIn(read, value, place(read, write.input))),
      ),
    ),
    pairs(reads, acked, (read, earlier) =>
      shown(read).some((write) => before(earlier, write) && !isIn(read, earlier.input, place(read, write.input))),
    ),
  ]
}

describe.each([
  ['lists', 'list', 'append', true],
  ['sets', 'set', 'add', false],
] as const)('random answers: %s', (_, model, does, isList) => {
  it('all four agree with their definitions, both ways', () => {
    const kinds = [asks('read', [null], lists), asks(does, values)]
    const seen = new Set<string>()
    fc.assert(
      fc.property(draws(6), (drawn) => {
        const history = drawnHistory(drawn, kinds, { model, clients: ['a', 'b'] })
        const said = all.map((judge) => judge(history).holds)
        said.forEach((holds, i) => seen.add(`${i} ${holds}`))
        expect(said).toEqual(plainly(history, isList))
      }),
      { numRuns: 4000 },
    )
    expect(seen.size).toBe(8)
  })
})

/** Whether one order of all versions agrees with what every session did and saw, where each value has one writer. */
function hasOneOrder({ calls }: History): boolean {
  const writes = calls.filter(({ does, outcome }) => does === 'write' && outcome !== 'failed')
  const reads = calls.filter(({ does, outcome }) => does === 'read' && outcome === 'ok')
  const before = (a: Call, b: Call): boolean => sessionOf(a) === sessionOf(b) && a.end < b.start
  return permutations(writes).some((order) => {
    const rank = ({ does, input, output }: Call): number =>
      order.findIndex((write) => write.input === (does === 'read' ? output : input))
    return [...writes, ...reads].every((a) =>
      [...writes, ...reads].every(
        (b) => !before(a, b) || rank(a) < rank(b) || (b.does === 'read' && rank(a) === rank(b)),
      ),
    )
  })
}

const permutations = <T>(items: readonly T[]): readonly (readonly T[])[] =>
  items.length === 0
    ? [[]]
    : items.flatMap((item, i) => permutations(items.toSpliced(i, 1)).map((rest) => [item, ...rest]))

/** No value was written twice, and none was read before somebody had asked for it. */
function isPlain({ calls }: History): boolean {
  const writes = calls.filter(({ does, outcome }) => does === 'write' && outcome !== 'failed')
  const isWritten = ({ output, end }: Call): boolean =>
    output === null || writes.some(({ input, start }) => input === output && start < end)
  return (
    new Set(writes.map(({ input }) => input)).size === writes.length &&
    calls.every((call) => call.does !== 'read' || isWritten(call))
  )
}

describe('random answers: registers', () => {
  const read = asks('read', [null], [null, 1, 2, 3])
  const kinds = [read, read, asks('write', [1, 2, 3])]
  it('one of them is broken just where no order of the versions agrees with what every session did and saw', () => {
    const seen = { true: 0, false: 0 }
    fc.assert(
      fc.property(draws(7), (drawn) => {
        const history = drawnHistory(drawn, kinds, { model: 'register', clients: ['a', 'b'] })
        fc.pre(isPlain(history))
        const isKept = all.every((judge) => judge(history).holds)
        seen[`${isKept}`]++
        expect(isKept).toBe(hasOneOrder(history))
      }),
      { numRuns: 1000 },
    )
    expect(Math.min(seen.true, seen.false)).toBeGreaterThan(20)
  })
})

describe('what is sequentially consistent breaks none of them', () => {
  const keys = ['x', 'y']
  const cas = asks('cas', [[1, 2], [null, 1]], [null, false], keys) // prettier-ignore
  it.each([
    ['registers', 'register', [asks('read', [null], [null, 1, 2, 3], keys), asks('write', [1, 2, 3], [null], keys)]],
    [
      'compare and set',
      'cas-register',
      [asks('read', [null], [null, 1, 2], keys), asks('write', [1, 2], [null], keys), cas],
    ],
    ['lists', 'list', [asks('read', [null], [...lists, 1, 2, 3], keys), asks('append', values, [null], keys)]],
    ['sets', 'set', [asks('read', [null], lists, keys), asks('add', values, [null], keys)]],
  ] as const)('%s', (_, model, kinds) => {
    const seen = { true: 0, false: 0 }
    fc.assert(
      fc.property(draws(7), (drawn) => {
        const history = drawnHistory(drawn, kinds, { model, clients: ['a', 'b'] })
        const isBroken = all.some((judge) => judge(history).holds === false)
        const isSequential = judgeSequential(history, 100_000, { holds: null }).holds === true
        seen[`${isSequential}`]++
        expect(isBroken && isSequential).toBe(false)
      }),
      { numRuns: 500 },
    )
    expect(Math.min(seen.true, seen.false)).toBeGreaterThan(50)
  })
})
