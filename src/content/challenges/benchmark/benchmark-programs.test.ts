import { expect, test } from 'vitest'
import { toScenarioProgramFields } from '../../../core/engine/user-program-types-and-errors.ts'
import { loadProtocolFor } from '../../protocol-registry.ts'
import { bugSearchBenchmarkPrograms } from './benchmark-programs.ts'

test.each(bugSearchBenchmarkPrograms)('$id loads', async ({ text }) => {
  await expect(loadProtocolFor(toScenarioProgramFields(text))).resolves.toBeDefined()
})

test('ids are unique', () => {
  expect(new Set(bugSearchBenchmarkPrograms.map(({ id }) => id)).size).toBe(bugSearchBenchmarkPrograms.length)
})

test('every mutant differs from its original and from the other mutants', () => {
  const repeated = bugSearchBenchmarkPrograms.filter(
    (program) =>
      !program.isCorrect &&
      bugSearchBenchmarkPrograms.some((other) => other !== program && other.text === program.text),
  )
  expect(repeated.map(({ id }) => id)).toEqual([])
})
