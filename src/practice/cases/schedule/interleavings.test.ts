// @module-tag slow
import { expect, it } from 'vitest'
import { createSequentialRng } from '#engine/simulator/primitives/keyed-rng.ts'
import { splitNotationLines } from '../notation.ts'
import { formatInterleaving, interleavingClasses, solveInterleavings } from './interleavings.ts'
import { lockConventions } from './notation.ts'
import { parseTxnSchedule } from './parse.ts'
import { solveTxnSchedule } from './solve.ts'

const parse = (lines: readonly string[]) => parseTxnSchedule(splitNotationLines(['schedule', ...lines].join('\n')))

const interleave = (programs: readonly (readonly string[])[]): string[][] =>
  programs.every(({ length }) => length === 0)
    ? [[]]
    : programs.flatMap(([first, ...rest], txn) =>
        first ? interleave(programs.with(txn, rest)).map((order) => [first, ...order]) : [],
      )

it('agrees with judging every interleaving by itself', () => {
  for (let seed = 0; seed < Number(process.env['SEEDS'] ?? 25); seed++) {
    const random = createSequentialRng(seed, 'interleavings')
    const hasEnds = random.chance(0.3)
    const lengths = random.pick(
      hasEnds
        ? [
            [3, 2],
            [2, 1, 1],
          ]
        : [
            [4, 3],
            [2, 2, 2],
            [3, 1, 2],
            [2, 1, 1, 2],
          ],
    )
    const programs = lengths.map((length, i) => [
      ...Array.from({ length }, () => `${random.pick(['r', 'w'])}${i + 1}(${random.pick(['x', 'x', 'y', 'z'])})`),
      ...(hasEnds ? [`${random.pick(['c', 'c', 'a'])}${i + 1}`] : []),
    ])
    const locks = `locks ${random.pick(lockConventions).value}`
    const judged = interleave(programs).map((order) => {
      const text = order.join(' ')
      const { conflictSerializable, twoPhaseLocking } = solveTxnSchedule(parse([text, locks])).fields
      const serial = programs.every((program) => text.includes(program.join(' ')))
      return { text, all: true, serial, conflictSerializable, ...twoPhaseLocking }
    })
    const parsed = parse(['interleavings', locks, ...programs.map((program, i) => `T${i + 1}: ${program.join(' ')}`)])
    const { fields, evidence } = solveInterleavings(parsed)
    for (const name of interleavingClasses) {
      const members = judged.filter((one) => one[name]).map(({ text }) => text)
      expect(fields.interleavings[name], `${name}, seed ${seed}`).toEqual({
        count: members.length,
        list: members.slice(0, 100),
      })
      const { outsider } = evidence[name]
      expect(outsider && formatInterleaving(parsed, outsider)).toBe(judged.find((one) => !one[name])?.text)
    }
  }
})

it('counts the interleavings of four transactions with four operations each', () => {
  const lines = [
    'T1: r(x) w(x) r(y) w(y)',
    'T2: r(y) w(y) r(z) w(z)',
    'T3: r(z) w(u) r(x) w(v)',
    'T4: r(u) r(v) r(x) w(z)',
  ]
  expect(solveInterleavings(parse(lines))).toMatchObject({
    fields: { interleavings: { all: { count: 63_063_000 }, serial: { count: 24 } } },
    hasGivenUp: false,
  })
})
