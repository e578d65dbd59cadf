import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { scenarioCards } from '#protocols/catalog/scenario-cards.ts'
import { toScenarioId } from '#protocols/catalog/scenario-registry.ts'
import { isScenarioStep, requiredSteps, type Step } from './steps.ts'

/** Returns the ids of the scenarios in a reading's figures and links. */
function listShownScenarios({ topic, chapter }: Step): readonly string[] {
  const file = topic ? `notes/text/${topic.id}` : `chapters/${chapter?.id}`
  const text = readFileSync(`src/course/${file}.md`, 'utf8')
  const matches = text.matchAll(/scenario[:=] ?(?:scenarios\/)?([\w-]+)/g)
  return Array.from(matches, ([, name = '']) => toScenarioId(name))
}

/** Describes each scenario that one of `steps` refers to before the path has reached it. */
const listForwardReferences = (steps: readonly Step[], listIds: (step: Step) => readonly string[]) =>
  steps.flatMap((step) => {
    const ids = listIds(step)
    const later = requiredSteps.slice(requiredSteps.indexOf(step) + 1).filter(isScenarioStep)
    return later.filter(({ id = '' }) => ids.includes(id)).map(({ path }) => `${step.path} → ${path}`)
  })

test('no reading embeds or links a scenario that comes later on the path', () => {
  const readings = requiredSteps.filter(({ action }) => action === 'read')
  expect(readings.flatMap(listShownScenarios)).toContain(requiredSteps[0]?.id)
  expect(listForwardReferences(readings, listShownScenarios)).toEqual([])
})

test('no scenario needs one that comes later on the path', () => {
  const scenarios = requiredSteps.filter(isScenarioStep)
  expect(listForwardReferences(scenarios, ({ id = '' }) => scenarioCards.get(id)?.needs ?? [])).toEqual([])
})
