import { expect, test } from 'vitest'
import { toProgramFields } from '#engine/simulator/program/user-program.ts'
import { loadProtocolFor } from '#protocols/catalog/protocol-registry.ts'
import { benchmarkPrograms } from './programs.ts'

test.each(benchmarkPrograms)('$id loads', { tags: 'slow' }, async ({ text }) => {
  await expect(loadProtocolFor(toProgramFields(text))).resolves.toBeDefined()
})

test('ids are unique', () => {
  expect(new Set(benchmarkPrograms.map(({ id }) => id)).size).toBe(benchmarkPrograms.length)
})

test('every mutant differs from its original and from the other mutants', () => {
  const repeated = benchmarkPrograms.filter(
    (program) =>
      !program.isCorrect && benchmarkPrograms.some((other) => other !== program && other.text === program.text),
  )
  expect(repeated.map(({ id }) => id)).toEqual([])
})
