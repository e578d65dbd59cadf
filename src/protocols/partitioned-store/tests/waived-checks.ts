import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { TestRun } from '#engine/simulator/testing/test-run.ts'
import { scenarioUsesOperation, type WaivedChecksGetter } from '#testing/protocols/waived-checks.ts'

export const getWaivedChecks: WaivedChecksGetter = (scenario, replay) => [
  // `rejoin` discards the host's data, which is lost if there is no other replica.
  ...(scenarioUsesOperation(scenario, 'rejoin') && (scenario.nodes === 1 || scenario.knobs?.['kSafety'] === 0)
    ? ['acked-writes-survive']
    : []),
  // After a restart from disk, a row that was saved on no disk is free again.
  ...(hasRestartedWithoutCalls(scenario, replay) ? ['one-database', 'no-dirty-reads'] : []),
  // A fast read may return uncommitted rows, which a fault can lose.
  ...(scenario.knobs?.['reads'] !== 'safe' && scenario.script.some((intervention) => intervention.do !== 'op')
    ? ['no-dirty-reads']
    : []),
]

function hasRestartedWithoutCalls(scenario: Scenario, replay: () => TestRun): boolean {
  if (!mayLoseCalls(scenario)) return false
  return replay().notes('startsFromDisks', 'startsEmpty', 'startsPartlyEmpty').length > 0
}

/** Returns whether a restart from disk may lose calls: no synchronous log, a skipped fsync or an erased disk. */
function mayLoseCalls(scenario: Scenario): boolean {
  const { knobs, script } = scenario
  const { commandLog = 'off' } = knobs ?? {}
  const hasFault = (...kinds: readonly string[]) => script.some((intervention) => kinds.includes(intervention.do))
  const isReset = scenarioUsesOperation(scenario, 'rejoin')
  const isLogged = commandLog === 'sync' && !hasFault('wipe', 'noFsync') && !isReset
  return !isLogged && (isReset || hasFault('crash', 'wipe', 'diskFull'))
}
