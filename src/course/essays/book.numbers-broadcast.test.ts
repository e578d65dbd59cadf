import { expect, test } from 'vitest'
import {
  checkProseNumbers,
  phraseIf,
  formatRoundedInteger,
  spellOutNumber,
  type PhraseBuilder,
} from './testing/prose-numbers.ts'

const getPhrases: PhraseBuilder = async (figure) => {
  const party = await figure('party')
  const lunch = await figure('lunch')
  const account = await figure('account')
  const delayMs = lunch().scenarioNumber('network.delayMs.0')
  const lucky = lunch.where('slow', (driver) => driver.count('earlyDeliveries') === 0)
  const balance = (node: string) =>
    formatRoundedInteger(Number(String(account().metric(`${node}.label`)).split(' ')[1]))
  const withoutCrash = await figure('bystander', { change: { script: [] } })
  const [sequencer, lamport, isis] = ['sequencer', 'lamport', 'isis'].map((method) => {
    const driver = withoutCrash({ method })
    return {
      messages: driver.count('messagesSent'),
      delays: spellOutNumber(driver.count('deliveryLatencyMs') / delayMs),
    }
  })
  const { run, moment } = lunch({ order: 'causal' }).snapshot
  const [, replier] = run.timeline.worldAt(moment).nodes
  return [
    `takes ${party({ mode: 'relay' }).count('messagesSent')} messages, where the plain loop took ${party().count('messagesSent')}`,
    `A message takes ${delayMs} ms`,
    `at ${lucky.at(-1)} ms or less`,
    `the vector ${replier && run.plan.protocol.view(replier.state).detail}`,
    `an account with ${formatRoundedInteger(account().scenarioNumber('knobs.balance'))} euros`,
    ...account().snapshot.run.plan.workload.map(({ value }) => `“${String(value)}”`),
    `A ends with ${balance('n1')} euros and B with ${balance('n2')}`,
    `takes ${sequencer?.messages} messages with a sequencer, ${lamport?.messages} with Lamport timestamps and ${isis?.messages} with ISIS`,
    phraseIf(
      sequencer?.delays === lamport?.delays,
      `The first two need ${lamport?.delays} message delays, and ISIS needs ${isis?.delays}`,
    ),
  ]
}

test('broadcast has correct numbers', async () => {
  expect(await checkProseNumbers('broadcast', getPhrases)).toEqual([])
})
