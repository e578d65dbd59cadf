import { expect, test } from 'vitest'
import { loadProtocolById } from '#protocols/catalog/protocol-registry.ts'
import { loadScenario, scenarioIds } from '#protocols/catalog/scenario-registry.ts'
import { getTestScenarios } from './edited-runs.ts'

export const libraryTestCases = await Promise.all(
  scenarioIds.map(async (id) => {
    const scenario = await loadScenario(id)
    return getTestScenarios(scenario, await loadProtocolById(scenario.protocol))
  }),
)

/** Defines a test that `findFailures` finds nothing for many seeds. Env vars `SEEDS` and `FIRST_SEED` pick them. */
export function defineMultiSeedTest(
  name: string,
  defaultSeeds: number,
  findFailures: (seed: number) => readonly string[],
): void {
  const seeds = Number(import.meta.env['SEEDS'] ?? defaultSeeds)
  const first = Number(import.meta.env['FIRST_SEED'] ?? 1)
  test(`${name} (${seeds} seeds from ${first})`, () => {
    const failures: string[] = []
    for (let seed = first; seed < first + seeds && failures.length < 12; seed++) failures.push(...findFailures(seed))
    expect(failures.join('\n\n')).toBe('')
  })
}
