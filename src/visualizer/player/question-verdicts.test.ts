import { expect, test } from 'vitest'
import type { PausePoint, Scenario } from '#engine/simulator/scenario/schema.ts'
import { findQuestionAwaitingVerdict } from './session.ts'
import { createTestPlayer, getTestPlayheadMs, playTestPlayerFor } from './testing/test-player.ts'

const options = [{ say: 'Yes', right: true }, { say: 'No' }]
const question: PausePoint = { when: 100, say: 'Look.', ask: 'Will it work?', options }
const nextQuestion: PausePoint = { ...question, when: 350, ask: 'And now?' }
const explanation: PausePoint = { when: 500, say: 'It worked.' }
const beats = [50, 200, 300, 400].map((atMs) => ({ atMs, say: `At ${atMs} ms.` }))

function predict(scenario: Partial<Scenario>, answer: number | 'skip' = 1) {
  const player = createTestPlayer(scenario)
  player.seekToEnd()
  player.answer(answer)
  player.continueFromStop()
  return player
}

test.each<[string, Partial<Scenario>, number]>([
  ['at the next stop', { stops: [question, explanation], beats }, 500],
  ['at the last caption', { stops: [question], beats }, 400],
  ['at the last caption before the next question', { stops: [question, nextQuestion, explanation], beats }, 300],
  ['at the time that the scenario names', { stops: [{ ...question, verdictAtMs: 200 }, explanation], beats }, 200],
  ['at once if the scenario says so', { stops: [{ ...question, verdictAtMs: 0 }, explanation], beats }, 100],
  ['at once if nothing follows', { stops: [question], beats: beats.slice(0, 1) }, 100],
])('the verdict comes %s, and waits to be read', (_, scenario, atMs) => {
  const player = predict(scenario)
  playTestPlayerFor(player, 20)
  expect(player.getState()).toMatchObject({ status: 'asking', stop: { question: { answer: 1 } } })
  expect(getTestPlayheadMs(player)).toBe(atMs)
})

test('a prediction is open until its verdict has been read', () => {
  const player = predict({ stops: [question], beats })
  expect(findQuestionAwaitingVerdict(player.session())).toMatchObject({ answer: 1 })
  player.seekToEnd()
  player.continueFromStop()
  expect(findQuestionAwaitingVerdict(player.session())).toBeUndefined()
})

test('a learner who skips the question gets no verdict', () => {
  const player = predict({ stops: [question], beats }, 'skip')
  player.seekToEnd()
  expect(player.getState().status).toBe('ended')
})
