import { expect, test } from 'vitest'
import { loadScenario } from '#content/scenario-registry.ts'
import { applyScenarioVariant } from '#core/engine/scenario/parser.ts'
import { loadProtocolById } from '#content/protocol-registry.ts'
import { Run } from '#runtime/run.ts'
import { createPlayer } from './player.ts'
import { isOutcomeHidden } from './spoilers.ts'

test('hides the outcome of both compared runs until the question is answered', async () => {
  const scenario = await loadScenario('E2')
  const protocol = await loadProtocolById(scenario.protocol)
  const player = createPlayer({ run: Run.create(scenario, protocol), at: 0 })
  player.addRun(Run.create(applyScenarioVariant(scenario, 'fixed'), protocol), { title: 'fixed' })
  const hiddenPerRun = () => [0, 1].map((index) => (player.show(index), isOutcomeHidden(player)))
  player.compare(0)
  expect(hiddenPerRun()).toEqual([true, true])
  const question = scenario.stops?.find(({ ask }) => ask !== undefined)
  if (question) player.answerAuthored(question, 'skip')
  expect(hiddenPerRun()).toEqual([false, false])
})

test('does not hide the outcome after a question that the user has just written', async () => {
  const scenario = await loadScenario('E2')
  const player = createPlayer({
    run: Run.create(scenario, await loadProtocolById(scenario.protocol)),
    at: 500_000,
  })
  player.annotate({ stops: [{ when: 500, say: 'Look.', ask: 'What now?' }] })
  player.step(1, 'event')
  expect(isOutcomeHidden(player)).toBe(false)
  player.seekToStart()
  expect(isOutcomeHidden(player)).toBe(true)
})
