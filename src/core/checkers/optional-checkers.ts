import { msToMicros } from '../engine/protocol.ts'
import type { OptionalCheckId, CheckedOperationNames } from '../engine/optional-check-types.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import {
  uniqueIdsChecker,
  echoChecker,
  availabilityChecker,
  type AvailabilityRequirement,
} from './echo-and-unique-id-checkers.ts'
import type { Checker, CheckerInput } from './checker.ts'
import { getReplicatedLogReducer } from './reducers/replicated-log-changes.ts'
import { broadcastChecker, eventualCounterChecker, quiescenceChecker } from './eventual-consistency.ts'
import { noElectionWhileIsolatedChecker, eventualLeaderChecker } from './leader-liveness.ts'
import {
  logCatchUpChecker,
  observedWritesSurviveChecker,
  stateMachineSafetyChecker,
} from './replicated-log-checkers.ts'
import { whyRunNotOver } from './quiescence.ts'
import { getLivenessCheckIntervals, type LivenessCheckIntervals } from './stable-fault-intervals.ts'
import type { CheckerReducers } from './checker-reducers.ts'

/**
 * Checkers that run only if a scenario's `checks` or a challenge requests them. Most check liveness, and the acceptable
 * delay depends on the scenario.
 */

export interface OptionalCheckerContext {
  /** The run's reducers, including the extra ones that `withOptionalCheckReducers` adds. */
  readonly suite: CheckerReducers
  readonly stable: LivenessCheckIntervals
  readonly requests: CheckedOperationNames
  readonly availability: AvailabilityRequirement
}

export const optionalCheckers: Readonly<Record<OptionalCheckId, (context: OptionalCheckerContext) => Checker>> = {
  'answers-say-what-was-asked': () => echoChecker,
  'answers-differ': ({ requests }) => uniqueIdsChecker(requests.change),
  'all-know-in-the-end': ({ requests, stable }) => broadcastChecker(requests, stable),
  'counts-add-up': ({ requests, stable }) => eventualCounterChecker(requests, stable),
  'enough-answered': ({ stable, availability }) => availabilityChecker(stable, availability),
  'nobody-leads-alone': ({ suite, stable }) => noElectionWhileIsolatedChecker(suite.roles, stable),
  'sure-entries-agree': ({ suite }) => stateMachineSafetyChecker(getReplicatedLogReducer(suite.protocol)),
  'somebody-leads': ({ suite, stable }) => deferToEnd(eventualLeaderChecker(suite.roles, stable)),
  'copies-catch-up': ({ suite, stable }) =>
    deferToEnd(logCatchUpChecker(getReplicatedLogReducer(suite.protocol), stable)),
  'seen-writes-survive': () => deferToEnd(observedWritesSurviveChecker),
  'falls-silent': ({ stable }) => deferToEnd(quiescenceChecker(stable)),
}

/** Wraps a checker so that it is undecided until the end of the run, because the system may still recover. */
const deferToEnd = (checker: Checker): Checker => ({
  ...checker,
  whyVacuous: (input) => (whyRunNotOver(input) === undefined ? checker.whyVacuous?.(input) : undefined),
  check(input) {
    const why = whyRunNotOver(input)
    return why === undefined ? checker.check(input) : { holds: null, why }
  },
})

export const DEFAULT_GRACE_PERIOD_MS = 3000
const DEFAULT_OPERATIONS: CheckedOperationNames = { change: 'write', read: 'read' }

const withManualStart = ({ nodes, script }: CheckerInput['plan']): CheckerInput['plan'] => ({
  nodes,
  script: [{ atMs: 0, do: 'manual', on: true }, ...script],
})

export function getRequestedCheckers(suite: CheckerReducers): readonly Checker[] {
  const { also = [], patienceMs = DEFAULT_GRACE_PERIOD_MS } = suite.checkOptions ?? {}
  const requested = (suite.protocol.optionalChecks ?? []).filter(({ check }) => also.includes(check))
  return requested.map(({ check, requests = DEFAULT_OPERATIONS }) => {
    // The stable intervals depend on the script, and each user edit creates a new plan.
    const checkerFor = memoizeWeak((plan: CheckerInput['plan'], network?: CheckerInput['network']) =>
      optionalCheckers[check]({
        suite,
        requests,
        stable: getLivenessCheckIntervals(network?.manual ? withManualStart(plan) : plan, msToMicros(patienceMs), {
          canReconfigure: suite.protocol.admitsServers !== undefined,
        }),
        availability: { ops: [requests.change, requests.read], needs: 'majority', inARow: 3 },
      }),
    )
    const { id, title } = checkerFor({ script: [], nodes: [] })
    return {
      id,
      title,
      whyVacuous: (input) => checkerFor(input.plan, input.network).whyVacuous?.(input),
      check: (input) => checkerFor(input.plan, input.network).check(input),
    }
  })
}
