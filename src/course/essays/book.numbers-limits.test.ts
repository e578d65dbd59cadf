import { expect, test } from 'vitest'
import type { State } from '#protocols/ben-or/server.ts'
import type { FigureTestDriver } from './testing/figure-driver.ts'
import { checkProseNumbers, phraseIf, type PhraseBuilder } from './testing/prose-numbers.ts'

/** Returns the round of each node's decision. The metric `decidingRound` has only the first. */
const getDecisionRounds = ({ snapshot: { run, moment } }: FigureTestDriver) =>
  run.timeline.worldAt(moment).nodes.map(({ state }) => (state.context as State).decision?.round)

const getPhrases: PhraseBuilder = async (figure) => {
  const cinema = await figure('cinema')
  const stalemate = await figure('stalemate')
  const coin = await figure('coin')
  const coins = await figure('coins')
  const threeRounds = cinema({ run: 'longer' })
  const rounds = `f + ${threeRounds.count('decidingRound') - threeRounds.scenarioNumber('knobs.f')} rounds`
  const pub = String(cinema({ run: 'two' }).metric('n4.label')).replace('decided ', '')
  const stuck = stalemate({ watch: 990 })
  const estimates = stuck.snapshot.run.timeline
    .worldAt(stuck.snapshot.moment)
    .nodes.map(({ state }) => stuck.snapshot.run.plan.protocol.view(state).detail?.replace('x = ', ''))
  const [fallback, , proposal] = estimates
  const isDecidedAfterLastFlip = coin().count('decidingRound') === coin().count('coinFlips') + 1
  return [
    `the cinema, written ${cinema().count('decidedValue')}, and the pub, written ${pub}`,
    `tolerates f crashes with ${rounds}`,
    `takes ${rounds}`,
    phraseIf(stuck.metric('decidingRound') === null, `The inputs are ${estimates.join(', ')}`),
    `A message takes ${stuck.scenarioNumber('network.delayMs.0')} ms`,
    `some of them to ${stuck.scenarioNumber('network.links.0.delayMs.0')} ms`,
    `falls back to ${fallback}`,
    `only S3 proposes ${proposal}`,
    phraseIf(
      getDecisionRounds(stalemate({ schedule: 'kind' })).join() === '3,3,2',
      'S3 decides in the second round, the others in the third',
    ),
    phraseIf(isDecidedAfterLastFlip, `As soon as S1 flips ${coin().count('decidedValue')}`),
    `match once in ${2 ** (coins().scenarioNumber('nodes') - 1)} rounds`,
    phraseIf(coins().snapshot.figure.over === 40, 'summarizes forty runs'),
  ]
}

test('limits-of-consensus has correct numbers', async () => {
  expect(await checkProseNumbers('limits-of-consensus', getPhrases)).toEqual([])
})
