import { readdirSync, readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { loadScenario, scenarioIds } from '../../content/scenario-registry.ts'
import { toProgramFields } from '../../core/engine/user-program.ts'
import { runProgram } from '../../core/sandbox/testing/run-program.ts'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { inPlace } from './substitute-program.ts'

const ladder = new URL('../../content/challenges/', import.meta.url)
const solutions = () =>
  readdirSync(ladder)
    .filter((name) => /^\d/.test(name))
    .map((name) => readFileSync(new URL(`${name}/solution.js`, ladder), 'utf8'))

const serving = (op: string) =>
  loadProtocolFor(toProgramFields(`serve('${op}', () => {})\nevery('silence', 500, () => {})`))

/** With the full table of the ladder: see `content/challenges/registry.test.ts`. */
it.runIf(process.env['LADDER'] === 'all')(
  'no solution dies in a scenario of the library, of a mistake or of its budget',
  { timeout: 600_000 },
  async () => {
    const scenarios = await Promise.all(scenarioIds.map((id) => loadScenario(id)))
    for (const text of solutions()) {
      const protocol = await loadProtocolFor(toProgramFields(text))
      for (const given of scenarios) {
        const { scenario } = inPlace(given, protocol, text.includes("'silence'") ? 'silence' : undefined) ?? {}
        const { errors: mistakes = [] } = scenario ? await runProgram(text, scenario) : {}
        expect(mistakes, given.id).toEqual([])
      }
    }
  },
)

describe('a program in Figure 8', () => {
  it('meets the same faults, with its own timer, and nothing that was written for the built-in run', async () => {
    const given = await loadScenario('F3')
    const { scenario, leftOut } = inPlace(given, await serving('append'), 'silence')!
    expect(leftOut).toBe(0)
    expect(JSON.stringify(scenario.script)).toBe(JSON.stringify(given.script).replaceAll('election', 'silence'))
    expect(scenario.question).not.toBe(given.question)
    expect(scenario.expect).toEqual([])
    for (const words of ['stops', 'beats', 'lesson', 'variants', 'model']) expect(scenario).not.toHaveProperty(words)
  })

  it('is told how many lines it does without', async () => {
    expect(inPlace(await loadScenario('F3'), await serving('append'), undefined)?.leftOut).toBe(5)
  })

  it('has no place there unless it serves what is asked', async () => {
    expect(inPlace(await loadScenario('F3'), await serving('echo'), 'silence')).toBeUndefined()
  })
})
