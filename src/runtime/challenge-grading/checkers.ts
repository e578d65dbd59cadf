import { createAckedWritesChecker } from '../../core/checkers/acked-writes-survive.ts'
import { checkSafely, type Checker, type CheckInput } from '../../core/checkers/checker.ts'
import { optionalCheckers, type OptionalCheckerContext } from '../../core/checkers/optional-checkers.ts'
import { quiescenceChecker } from '../../core/checkers/eventual-consistency.ts'
import { createInvariantChecker } from '../../core/checkers/invariant-checker.ts'
import { createLinearizableChecker, createRunLinearizabilityCheck } from '../../core/checkers/linearizable.ts'
import { missingDataFinding, requireReadableData } from '../../core/checkers/missing-data.ts'
import { createDuplicateEffectsChecker } from '../../core/checkers/no-duplicate-effects.ts'
import { getStableIntervals } from '../../core/checkers/stable-intervals.ts'
import { createCheckerSuite, withOptionalReducers, type CheckerSuite } from '../../core/checkers/checker-suite.ts'
import type { Verdict } from '../../core/checkers/verdict.ts'
import { msToMicros, type Protocol } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { getReadabilityReducer } from '../../core/engine/program-readability.ts'
import { NO_ERRORS_INVARIANT_ID } from '../../core/engine/user-program.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { GuaranteeId, Challenge } from '../../content/challenges/challenge.ts'
import { inARowOf } from './clients.ts'

/**
 * What a rung asks of a run. Wherever it can, it goes by what clients were told: how a program keeps its data is its own affair, and what
 * it says of itself is not believed.
 */

export const suiteFor = memoizeWeak((protocol: Protocol): CheckerSuite =>
  withOptionalReducers(createCheckerSuite(protocol)),
)

/** Undefined: the task does not require this check of this program. */
const checks: Readonly<Record<GuaranteeId, (given: OptionalCheckerContext, rung: Challenge) => Checker | undefined>> = {
  ...optionalCheckers,
  'falls-silent': ({ stable: calm }) => withAdvice(quiescenceChecker(calm)),
  linearizable: ({ suite }, rung) => asClientsSawIt(rung, suite),
  'acked-writes-survive': ({ suite }) => noneLost(suite),
  'one-leader-per-term': ({ suite }) => invariantOf(suite, 'one-leader-per-term') ?? withoutRoleAndTerm,
  // With a fixed leader, the task does not ask for a commit count.
  'sure-entries-agree': (given, { quorum: needs }) =>
    needs === 'first' && !getReadabilityReducer(given.suite.protocol)?.hasCommitCount
      ? undefined
      : optionalCheckers['sure-entries-agree'](given),
}

/** In the order in which a failure is told: a mistake in the program first, since all else may follow from it. */
export function verdictsOf(rung: Challenge, suite: CheckerSuite, plan: Plan, facts: CheckInput): readonly Verdict[] {
  const given = {
    suite,
    stable: getStableIntervals(plan, msToMicros(rung.gracePeriodMs)),
    requests: { change: rung.requests, read: 'read' },
    availability: { ops: [rung.requests, 'read'], needs: rung.quorum, inARow: inARowOf(rung) },
  }
  const judge = (check: Checker | undefined) =>
    check ? [checkSafely(check, () => requireReadableData(check).check(facts))] : []
  const promised = rung.guarantees.flatMap((id) => judge(checks[id](given, rung)))
  const isMisread = promised.some(({ check, holds }) => check === 'linearizable' && holds === false)
  // These two go by what the program holds. They only explain a wrong answer, and only by a copy that they have seen.
  const causes = isMisread ? [noneLost(suite), createDuplicateEffectsChecker(suite.duplicates)].flatMap(judge) : []
  const unasked = [
    ...judge(withAdvice(quiescenceChecker())),
    ...causes.filter(({ evidence }) => evidence.nodes),
  ].filter(({ check, holds }) => holds === false && !promised.some((each) => each.check === check))
  return [...judge(invariantOf(suite, NO_ERRORS_INVARIANT_ID)), ...unasked, ...promised]
}

function invariantOf({ invariants }: CheckerSuite, id: string): Checker | undefined {
  const invariant = invariants.find((each) => each.id === id)
  return invariant && createInvariantChecker(invariant)
}

const withAdvice = (check: Checker): Checker => ({
  ...check,
  check(facts) {
    const finding = check.check(facts)
    const why = `${finding.why} Does a server pass on what all have heard already?`
    return finding.holds === false ? { ...finding, why } : finding
  },
})

/** The invariant exists only for a program that starts with a role or a term. */
const withoutRoleAndTerm: Checker = {
  id: 'one-leader-per-term',
  title: 'At most one leader in a term',
  check: () =>
    missingDataFinding(
      'The program starts without a role and without a term. This check needs both from the start: state.role, and disk.term or state.term.',
    ),
}

/** A run of a rung ends when its stories do, at rest or not: what is not lost by then has survived them. */
function noneLost({ copyChanges: discards, durability: fates }: CheckerSuite): Checker {
  const check = createAckedWritesChecker(discards, fates)
  return {
    ...check,
    check(facts) {
      const finding = check.check(facts)
      return finding.holds === null && !finding.isAtRisk
        ? { holds: true, why: 'No acknowledged write was lost.' }
        : finding
    },
  }
}

/** Linearizability, also of a program that does not say what it holds. An empty list may be answered with nothing. */
function asClientsSawIt({ requests }: Challenge, { protocol, initialData: given }: CheckerSuite): Checker {
  const change = requests === 'append' ? 'append' : 'write'
  const operations = (['read', change] as const).map(
    (op) => ({ op, semantics: op, label: op, by: 'client', takes: [] }) as const,
  )
  const check = createLinearizableChecker(createRunLinearizabilityCheck({ ...protocol, operations }, given))
  const withLists = (facts: CheckInput): CheckInput => ({
    ...facts,
    operations: facts.operations.map((each) => (each.op.op === 'read' ? { ...each, value: each.value ?? [] } : each)),
  })
  return {
    ...check,
    title: 'Every read tells the latest',
    check: (facts) => check.check(change === 'append' ? withLists(facts) : facts),
  }
}
