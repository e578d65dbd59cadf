import { plural } from '../../lib/format-text.ts'
import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import type { RequirementResult } from '../submission.ts'
import { explainFailingRun, explainUndecidedRun, type FailedRunFeedback } from './feedback.ts'
import { requirementTitles, strings } from './strings.ts'
import {
  getTestCasesInGroup,
  isLivenessGuarantee,
  testCaseGroups,
  type ChallengeRun,
  type TestCaseGroup,
} from './test-case-groups.ts'
import type { ProgramTestPlan, ProgramTestResults } from './run-program-tests.ts'
import type { ScoredTest } from './weights.ts'
import type { ProgramWorkMeter } from './work-meter.ts'

/** A requirement's result. `summary` is its outcome in one or two sentences. */
type Outcome = Omit<RequirementResult, 'id' | 'title' | 'weight'> & { readonly summary: string }

const toOutcome = (score: number | null, summary: string): Outcome => ({ score, summary, feedback: summary })

/** Turns the test results into scores and feedback. The first `counterexamples` failures are shrunk. */
export function scoreChallengeRequirements(
  { challenge, searchEvents }: ProgramTestPlan,
  { withoutFaults, combined, failures, search }: ProgramTestResults,
  weights: ReadonlyMap<ScoredTest, number>,
  meter: ProgramWorkMeter,
  counterexamples: number,
): { readonly requirements: readonly RequirementResult[]; readonly summary: string } {
  const getWeight = (tests: readonly ScoredTest[]) => tests.reduce((sum, id) => sum + (weights.get(id) ?? 0), 0)
  let explained = 0

  /** Adds the explanation of the first failing run to `lead`, or else that of the first undecided run. */
  function explain(score: number | null, lead: string, runs: readonly ChallengeRun[]): Outcome {
    const failed = runs.find(({ violation }) => violation)
    if (!failed && runs.every(({ holds }) => holds)) return toOutcome(score, lead)
    const { headline, text, link }: FailedRunFeedback = failed
      ? explainFailingRun(meter, failed, explained++ < counterexamples)
      : explainUndecidedRun(meter, runs)
    const evidence = { ...(link && { link }), ...(failed && ({ hasViolation: true } as const)) }
    return { score, summary: `${lead} ${headline}`, feedback: `${lead} ${text}`, ...evidence }
  }

  function scoreCombinedRuns(): Outcome {
    const count = (holds: boolean | null) => combined.filter((run) => run.holds === holds).length
    const counts = { passed: count(true), count: combined.length, undecided: count(null) }
    const lead = counts.undecided > 0 ? strings.runsPassedOrUndecided(counts) : strings.runsPassed(counts)
    return explain(count(false) > 0 ? 0 : counts.undecided > 0 ? null : 1, lead, combined)
  }

  function scoreSearch(): Outcome {
    if (!search)
      return toOutcome(
        all.score === null ? null : 0,
        'Not started, because the program did not pass every run of the test cases.',
      )
    const { failure, isComplete, undecidedRuns } = search
    const counts = { runs: formatNumber(search.runs), undecided: formatNumber(undecidedRuns) }
    if (failure) return explain(0, strings.searchFailed(counts), [{ ...failure, challenge }])
    if (!isComplete)
      return toOutcome(
        null,
        'The bug search reached the work limit before it finished, so the program could not be graded. It had found no bug until then.',
      )
    if (2 * undecidedRuns > search.runs) return toOutcome(null, strings.searchUndecided(counts))
    const passed = `Bug search: no bug found in ${formatNumber(search.runs - undecidedRuns)} runs.`
    return toOutcome(
      1,
      undecidedRuns > 0
        ? `${passed} ${plural(undecidedRuns, 'One more run was undecided.', `${undecidedRuns} more runs were undecided.`)}`
        : passed,
    )
  }

  function scoreGroup(group: TestCaseGroup): Outcome {
    const ids = getTestCasesInGroup(challenge, group)
    const passed = ids.filter((id) => !failures.has(id))
    const runs = ids.flatMap((id) => failures.get(id) ?? [])
    const score = runs.some(({ holds }) => holds === null) ? null : getWeight(passed) / getWeight(ids)
    const counts = { passed: passed.length, count: ids.length }
    const lead = all.score === 1 ? strings.testCasesPassed(counts) : strings.testCasesPassedSeparately(counts)
    const undecided = runs.filter(({ holds }) => holds === null)
    const isMixed = undecided.length > 0 && undecided.length < runs.length
    return explain(score, isMixed ? `${lead} ${explainUndecidedRun(meter, undecided).text}` : lead, runs)
  }

  const { holds } = withoutFaults
  const scope = challenge.guarantees.some(isLivenessGuarantee)
    ? ` Only the combined runs and the search check how a run ends, such as whether the messages stop or the logs converge.`
    : ''
  const basicLead =
    holds === null
      ? 'The run without faults could not be checked.'
      : holds
        ? 'No bug found in a run without faults.' + scope
        : 'The program fails in a run without faults.'
  const basics = explain(holds === null ? null : Number(holds), basicLead, [withoutFaults])
  const unlessBasicsFail = (score: () => Outcome) =>
    holds === false ? toOutcome(0, 'Not tested, because the program fails in a run without faults.') : score()
  // These two are explained before the groups, so that the counterexample that the challenge editor shows is shrunk.
  const all = unlessBasicsFail(scoreCombinedRuns)
  const searched = searchEvents > 0 ? unlessBasicsFail(scoreSearch) : undefined

  const toRequirement = (id: keyof typeof requirementTitles, tests: readonly ScoredTest[], outcome: Outcome) => {
    const { summary: _, ...result } = outcome
    return { id, title: requirementTitles[id](), weight: getWeight(tests), ...result }
  }
  const groups = testCaseGroups.flatMap((group) => {
    const ids = getTestCasesInGroup(challenge, group)
    return ids.length > 0
      ? [
          toRequirement(
            group,
            ids,
            unlessBasicsFail(() => scoreGroup(group)),
          ),
        ]
      : []
  })
  const reported = holds === false || (holds === null && all.score === 1) ? [basics] : [all, search && searched]
  return {
    requirements: [
      toRequirement('no-faults', ['no-faults'], basics),
      ...groups,
      toRequirement('combined', ['combined'], all),
      ...(searched ? [toRequirement('search', ['search'], searched)] : []),
    ],
    summary: reported.flatMap((outcome) => outcome?.summary ?? []).join(' '),
  }
}
