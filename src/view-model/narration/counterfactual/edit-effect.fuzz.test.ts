// @module-tag slow
import { expect, test } from 'vitest'
import { formatTime } from '#view-model/scene/text/format.ts'
import { applyRandomEdits, getTestScenarioName, pickTestScenario } from './testing/edited-runs.ts'
import { describeAppliedEdits, verifyEditedRun } from './testing/run-checks.ts'
import { libraryTestCases, defineMultiSeedTest } from './testing/fuzz-helpers.ts'

/** Returns a message for each false narration under a seed, with the edits and a link to the moment. */
function checkSeed(seed: number, name?: string): readonly string[] {
  const scenarioCase = pickTestScenario(libraryTestCases, seed, name)
  const edited = applyRandomEdits(scenarioCase, seed)
  const { plan } = edited.run
  return verifyEditedRun(edited)
    .filter(({ problems }) => problems.length > 0)
    .map(
      ({ at, text, problems }) => `Seed ${seed}, ${plan.scenario.id}: ${describeAppliedEdits(edited)}
  at ${formatTime(at, plan)} it says: ${text}
  but: ${problems.join('\n       ')}
  see it on the page: ${edited.linkTo(at)}
  pin it:             '${getTestScenarioName(scenarioCase)} ${seed}': ${JSON.stringify(problems[0])},`,
    )
}

/** Regression cases: scenario and seed, and the bug that they exposed. */
const pinned: Readonly<Record<string, string>> = {
  'F3 260': 'a write stored only on a crashed server was reported as kept',
  'D1/larger 3624': 'a write that existed only in flight was reported as kept',
  'E3/opening 470': 'a rolled-back write was reported as kept',
  'F2 3958': 'writes queued at a paused server were reported as lost',
  'H1/both-write 129': 'a violation caused by an empty new server was reported as unnoticed',
  'H1/both-write 1700319': 'a stale read with a higher version number was not counted',
  'D1/fixed 52035': 'an overwritten write was reported as reachable',
  'J4/compared 52081': 'an added server was given an empty name',
  'G3/cas 52156': 'a copy lost with a removed server was not reported',
  'H2/b-dies 52159': 'copies on a restarted server were not reported',
  'E5 9000084': 'the oracle miscounted cross-user reads',
  'C8 1797798744': 'a guarantee was said to hold without mentioning a lost write',
  'I6 77100360': 'the oracle treated an undecidable guarantee as decided',
  'K2 770000003': 'empty responses were counted before they were delivered',
  'I6/ask-the-other 88108': 'late responses were reported as unchanged',
  'C5/fixed 770000031': 'naming six servers exceeded the word limit',
  'E5 31138': 'a long title exceeded the word limit; the oracle misread rolled-back rows',
  'G4 120252': 'the oracle treated an older write as overwriting an at-risk one',
  'G6 120253': 'the oracle treated a write in a read response as recoverable',
  'I6/fixed 800098': 'the balance of an added bank hid missing money',
  'I5/guard-changed 800178': 'a sentence contained “Ana’s the transaction”',
  'C7 800219': 'an added write was described in the run that never requested it',
  'D11/overtaken 62300531': 'the oracle treated a snapshot as wrong before it was taken',
  'K8 143': 'the oracle ignored that duplicate checks were enabled mid-run',
  'F3/five 7000060': 'a write that a restart would roll back was reported as out of reach',
  'F3/five 700042': 'a response with a tampered outcome was reported as OK',
  'M7 1798520755': 'the oracle knew no liveness guarantees',
  'C1/patient 1798520935': 'the oracle read a lease’s tasks from a renamed field',
  'I15/decision-survives 1798613964': 'the leaders of the other run got the duration of this run’s split brain',
  'Q6 1798629136': 'the oracle could not replay a run whose partition names a server that was never added',
  'A6/unwatched 1798628024': 'the oracle could not count the services of an added server',
  'I12/fixed 1798636501': 'a drifting clock made a redundant heal look like a change',
  'E5/fixed 1798636741': 'the oracle expected server names in a contrast of two counts',
  'K16/fixed 1798777434': 'the time until the next message ignored that the dropped one was delayed',
}

defineMultiSeedTest('counterfactual narration agrees with the oracle under random edits', 5, checkSeed)

test.each(Object.entries(pinned))('regression %s: %s', (key) => {
  const [name, seed] = key.split(' ')
  expect(checkSeed(Number(seed), name).join('\n\n')).toBe('')
})
