import { expect, test } from 'vitest'
import {
  checkProseNumbers,
  expectedEssayPhraseIf,
  markEssayNumbersAsCited,
  measureScenarioForTest,
  type ExpectedEssayPhraseBuilder,
} from './testing/check-prose-numbers.ts'

const getPhrases: ExpectedEssayPhraseBuilder = async (figure) => {
  const coin = await figure('coin')
  const { knobs } = coin().snapshot.run.plan.scenario
  const attackerPct = Number(knobs?.['shares'])
  const [q, p] = [attackerPct / 100, 1 - attackerPct / 100]
  // Rosenfeld's formula for two confirmations. The scenario Q8 compares the simulator with it.
  const successPct = Math.round(100 * (1 - (p ** 2 - q ** 2) - 2 * (p ** 2 * q - p * q ** 2)))
  return [
    ...markEssayNumbersAsCited(
      'Lamport, Shostak and Pease, The Byzantine Generals Problem',
      'require 3m + 1 generals and m + 1 rounds',
      'with OM(m − 1)',
      'still takes m + 1 rounds',
    ),
    `need ${await measureScenarioForTest('Q2', undefined, 'messagesSent')} messages to tolerate one traitor`,
    `${await measureScenarioForTest('Q2', 'fixed', 'messagesSent')} to tolerate two`,
    ...markEssayNumbersAsCited(
      'Castro and Liskov, Practical Byzantine Fault Tolerance',
      'needs 3f + 1 replicas',
      'only 2f + 1 votes',
      'share at least f + 1 replicas',
      'waits for f + 1 matching replies',
      'takes 3f + 1 nodes',
    ),
    `one request takes ${await measureScenarioForTest('Q4', undefined, 'messagesSent')} messages`,
    `has ${attackerPct}% of the hash power`,
    expectedEssayPhraseIf(
      coin().scenarioNumber('knobs.confirmations') === 2,
      `succeeds in ${successPct}% of her attempts`,
    ),
  ]
}

test('chapter 16 (Byzantine faults) has correct numbers', async () => {
  expect(await checkProseNumbers(16, getPhrases)).toEqual([])
})
