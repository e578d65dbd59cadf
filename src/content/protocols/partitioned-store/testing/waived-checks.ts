import type { Scenario } from '../../../../core/engine/scenario.ts'
import type { TestRun } from '../../../../core/engine/testing/test-run.ts'
import { isAsked } from '../../testing/waived-checks.ts'
import type { GivenUp } from '../../testing/waived-checks.ts'

export const givenUp: GivenUp = (scenario, replay) => [
  // Who begins anew throws away what it has: without another copy that is all there was.
  ...(isAsked(scenario, 'rejoin') && (scenario.nodes === 1 || scenario.knobs?.['kSafety'] === 0)
    ? ['acked-writes-survive']
    : []),
  // Where all hosts have failed and begin again from their disks, a row that is on none of these is free once more.
  ...(mayForget(scenario) && hasBegunAgain(replay()) ? ['one-database', 'no-dirty-reads'] : []),
  // A fast read shows what may go with the host.
  ...(scenario.knobs?.['reads'] !== 'safe' && scenario.script.some((line) => line.do !== 'op')
    ? ['no-dirty-reads']
    : []),
]

const hasBegunAgain = (run: TestRun): boolean => run.notes('startsFromDisks').length > 0

/** The log was written too late, a disk lied, or one was lost: no database could know what was in it. */
function mayForget({ knobs, script }: Scenario): boolean {
  const { commandLog = 'off', snapshotEveryMs = 0 } = knobs ?? {}
  const isDone = (...kinds: readonly string[]) => script.some((line) => kinds.includes(line.do))
  const isLogged = commandLog === 'sync' && !isDone('wipe', 'noFsync')
  const hasDisk = commandLog !== 'off' || snapshotEveryMs !== 0
  return hasDisk && !isLogged && isDone('crash', 'wipe', 'diskFull')
}
