import { msToMicros } from '../engine/protocol.ts'
import type { OptionalCheckId, CheckedOperations } from '../engine/optional-checks.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { answersDiffer, answersSayWhatWasAsked, enoughAnswered, type Owing } from './answers.ts'
import type { Checker, CheckInput } from './checker.ts'
import { logsOf } from './reducers/logs.ts'
import { allKnowInTheEnd, countsAddUp, fallsSilent } from './liveness.ts'
import { nobodyLeadsAlone, somebodyLeads } from './leader-liveness.ts'
import { copiesCatchUp, seenWritesSurvive, sureEntriesAgree } from './logs.ts'
import { whyNotOver } from './quiescence.ts'
import { getStableIntervals, type StableIntervals } from './stable-intervals.ts'
import type { Suite } from './suite.ts'

/**
 * Checks that are made only where they are asked for, by a scenario's `checks` or by a rung of the workshop. Most say that something
 * happens in the end, and only whoever asks knows how long that may take.
 */

export interface Given {
  /** One that `withFurtherFolds` has made. */
  readonly suite: Suite
  readonly calm: StableIntervals
  readonly requests: CheckedOperations
  readonly owing: Owing
}

export const optionalCheckers: Readonly<Record<OptionalCheckId, (given: Given) => Checker>> = {
  'answers-say-what-was-asked': () => answersSayWhatWasAsked,
  'answers-differ': ({ requests }) => answersDiffer(requests.change),
  'all-know-in-the-end': ({ requests, calm }) => allKnowInTheEnd(requests, calm),
  'counts-add-up': ({ requests, calm }) => countsAddUp(requests, calm),
  'enough-answered': ({ calm, owing }) => enoughAnswered(calm, owing),
  'nobody-leads-alone': ({ suite, calm }) => nobodyLeadsAlone(suite.roles, calm),
  'sure-entries-agree': ({ suite }) => sureEntriesAgree(logsOf(suite.protocol)),
  'somebody-leads': ({ suite, calm }) => atTheEnd(somebodyLeads(suite.roles, calm)),
  'copies-catch-up': ({ suite, calm }) => atTheEnd(copiesCatchUp(logsOf(suite.protocol), calm)),
  'seen-writes-survive': () => atTheEnd(seenWritesSurvive),
  'falls-silent': ({ calm }) => atTheEnd(fallsSilent(calm)),
}

/** What is amiss earlier may yet be mended. */
const atTheEnd = (check: Checker): Checker => ({
  ...check,
  whyUntested: (facts) => (whyNotOver(facts) === undefined ? check.whyUntested?.(facts) : undefined),
  judge(facts) {
    const why = whyNotOver(facts)
    return why === undefined ? check.judge(facts) : { holds: null, why }
  },
})

const PATIENCE_MS = 3000
const USUAL: CheckedOperations = { change: 'write', read: 'read' }

/** Those that the suite's scenario asks for, of those that its protocol can be asked for. */
export function askedChecks(suite: Suite): readonly Checker[] {
  const { also = [], patienceMs = PATIENCE_MS } = suite.asked ?? {}
  const offered = (suite.protocol.optionalChecks ?? []).filter(({ check }) => also.includes(check))
  return offered.map(({ check, requests = USUAL }) => {
    // When the servers are left alone depends on the script, and each act makes another.
    const under = memoizeWeak((plan: CheckInput['plan']) =>
      optionalCheckers[check]({
        suite,
        requests,
        calm: getStableIntervals(plan, msToMicros(patienceMs), {
          regroups: suite.protocol.takesIn !== undefined,
        }),
        owing: { ops: [requests.change, requests.read], needs: 'most', inARow: 3 },
      }),
    )
    const { id, title } = under({ script: [], nodes: [] })
    return {
      id,
      title,
      whyUntested: (facts) => under(facts.plan).whyUntested?.(facts),
      judge: (facts) => under(facts.plan).judge(facts),
    }
  })
}
