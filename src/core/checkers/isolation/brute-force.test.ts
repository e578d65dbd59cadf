import fc from 'fast-check'
import { describe, expect, it, vi } from 'vitest'
import type { Value } from '../../engine/protocol.ts'
import type { Call, History } from '../history.ts'
import { allowsLevel, checkIsolation } from './check.ts'
import { hasSerialOrder } from './testing/brute-force.ts'
import { played } from './testing/histories.ts'
import type { Plan, Tampering } from './testing/histories.ts'

/** Adya 1999, theorem 1: with the versions' order known, serializable is without cycles; here against every order there is. */

const plan: fc.Arbitrary<Plan> = fc.record({
  steps: fc.array(fc.record({ reads: fc.boolean(), key: fc.constantFrom('x', 'y') }), {
    minLength: 1,
    maxLength: 4,
  }),
  outcome: fc.constantFrom<Call['outcome'][]>('ok', 'ok', 'ok', 'ok', 'unknown', 'failed'),
  process: fc.nat(2),
  start: fc.nat(20),
  length: fc.integer({ min: 1, max: 12 }),
})
const tampering: fc.Arbitrary<Tampering> = fc.record({ read: fc.nat(), by: fc.integer({ min: -2, max: 2 }) })
const hidden = (model: 'list-append' | 'rw-register', each = plan) =>
  fc
    .tuple(fc.array(each, { minLength: 2, maxLength: 5 }), fc.array(tampering, { maxLength: 2 }))
    .map(([plans, changes]) => played(model, plans, changes))

const inTime = (first: Call, second: Call): boolean => second.end > first.start
const inSession = (first: Call, second: Call): boolean => second.process !== first.process || inTime(first, second)
const runs = { numRuns: 500 }
vi.setConfig({ testTimeout: 60_000 })

describe('against every serial order', () => {
  it('lists: what reads tell is enough', () => {
    fc.assert(
      fc.property(hidden('list-append'), ({ history }) => {
        const isolation = checkIsolation(history)
        expect(allowsLevel(isolation, 'serializable')).toBe(hasSerialOrder(history))
        const strong = hasSerialOrder(history, { mayPrecede: inSession })
        expect(allowsLevel(isolation, 'strong-session-serializable')).toBe(strong)
        expect(allowsLevel(isolation, 'strict-serializable')).toBe(hasSerialOrder(history, { mayPrecede: inTime }))
      }),
      runs,
    )
  })

  it.each(['list-append', 'rw-register'] as const)('%s: where the versions are known', (model) => {
    fc.assert(
      fc.property(hidden(model), ({ history, versions }) => {
        const isolation = checkIsolation(history, { versions })
        expect(allowsLevel(isolation, 'serializable')).toBe(hasSerialOrder(history, { versions }))
        const strict = hasSerialOrder(history, { versions, mayPrecede: inTime })
        expect(allowsLevel(isolation, 'strict-serializable')).toBe(strict)
      }),
      runs,
    )
  })

  it('registers: what reads tell is enough, though nobody saw the order of the writes', () => {
    fc.assert(
      fc.property(hidden('rw-register'), ({ history }) => {
        const isolation = checkIsolation(history)
        expect(allowsLevel(isolation, 'serializable')).toBe(hasSerialOrder(history))
        const session = hasSerialOrder(history, { mayPrecede: inSession })
        expect(allowsLevel(isolation, 'strong-session-serializable')).toBe(session)
        expect(allowsLevel(isolation, 'strict-serializable')).toBe(hasSerialOrder(history, { mayPrecede: inTime }))
      }),
      runs,
    )
  })

  it.each(['list-append', 'rw-register'] as const)(
    '%s: what every order of the versions rules out is ruled out, and no more',
    (model) => {
      const committed = plan.map((each): Plan => ({ ...each, outcome: 'ok' }))
      fc.assert(
        fc.property(hidden(model, committed), ({ history, versions }) => {
          fc.pre([...versions.values()].every(({ length }) => length < 5))
          const isolation = checkIsolation(history)
          const orders = ordersOf([...versions]).filter((order) => model === 'rw-register' || fits(history, order))
          const judged = orders.map((order) => checkIsolation(history, { versions: order }))
          for (const level of ['consistent-view', 'snapshot-isolation', 'repeatable-read'] as const)
            expect(allowsLevel(isolation, level)).toBe(judged.some((one) => allowsLevel(one, level)))
        }),
        { numRuns: 200 },
      )
    },
  )
})

type Versions = ReadonlyMap<string, readonly Value[]>

/** Each key's versions in every order, with every order of the other keys'. */
function ordersOf([first, ...others]: readonly (readonly [string, readonly Value[]])[]): readonly Versions[] {
  if (!first) return [new Map()]
  const [key, values] = first
  return permutations(values).flatMap((order) => ordersOf(others).map((rest) => new Map([[key, order], ...rest])))
}

const permutations = (values: readonly Value[]): readonly (readonly Value[])[] =>
  values.length < 2
    ? [values]
    : values.flatMap((value, place) => permutations(values.toSpliced(place, 1)).map((rest) => [value, ...rest]))

/** Every list that was read begins the order. */
const fits = ({ calls }: History, versions: Versions): boolean =>
  calls.every(({ output }) =>
    (output as readonly (readonly [string, string, Value])[]).every(
      ([does, key, value]) =>
        does !== 'read' || (value as readonly Value[]).every((one, place) => versions.get(key)?.[place] === one),
    ),
  )
