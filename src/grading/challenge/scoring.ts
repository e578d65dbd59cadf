import { countWithNoun, plural } from '#lib/format-text.ts'
import { formatNumber } from '#view-model/narration/metrics.ts'
import type { RequirementResult } from '../submission.ts'
import { explainFailingRun, explainUndecidedRun, type FailedRunFeedback } from './feedback.ts'
import {
  getTestCasesInGroup,
  isLivenessGuarantee,
  testCaseGroups,
  type ChallengeRun,
  type TestCaseGroup,
} from './test-case-groups.ts'
import { listRuns, type ProgramTestPlan, type ProgramTestResults } from './program-tests.ts'
import type { ScoredTest } from './weights.ts'
import type { ProgramWorkMeter } from './work-meter.ts'

/** Each title names a test and not a property, because passing the crash tests does not prove crash tolerance. */
const requirementTitles = {
  'no-faults': 'Run without faults',
  values: 'Test case with edge values and repeated values',
  concurrency: 'Test cases with concurrent requests',
  crashes: 'Test cases with crashes',
  partitions: 'Test cases with partitions',
  delays: 'Test cases with delayed messages',
  elections: 'Test cases with competing candidates',
  'leader-changes': 'Test cases with leader changes',
  retries: 'Test cases with retried requests',
  'long-history': 'Test case with a long history',
  random: 'Test case with a random workload',
  combined: 'All test cases combined',
  search: 'Bug search',
}

/** A requirement's result. `summary` is its outcome in one or two sentences. */
type Outcome = Omit<RequirementResult, 'id' | 'title' | 'weight'> & { readonly summary: string }

const toOutcome = (score: number | null, summary: string): Outcome => ({ score, summary, feedback: summary })

/** Turns the test results into scores and feedback. The first `counterexamples` failures are shrunk. */
export function scoreRequirements(
  { challenge, searchEvents }: ProgramTestPlan,
  results: ProgramTestResults,
  weights: ReadonlyMap<ScoredTest, number>,
  meter: ProgramWorkMeter,
  counterexamples: number,
): { readonly requirements: readonly RequirementResult[]; readonly summary: string } {
  const { withoutFaults, combined, failures, search } = results
  // A program is known to be wrong if it has a violation. If the checks could also read its data without faults, an
  // undecided run needs no decision by a person: it is a run that did not pass.
  const isKnownWrong = withoutFaults.holds === true && listRuns(results).some(({ violation }) => violation)
  const undecidedScore = isKnownWrong ? 0 : null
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
    const undecided = count(null)
    const passed = `${count(true)} of ${countWithNoun(combined.length, 'run')} passed`
    const lead = undecided > 0 ? `${passed}, ${undecided} undecided.` : `${passed}.`
    return explain(count(false) > 0 ? 0 : undecided > 0 ? undecidedScore : 1, lead, combined)
  }

  function scoreSearch(): Outcome {
    if (!search || (!search.failure && all.score !== 1))
      return toOutcome(
        all.score === null ? null : 0,
        'No points, because the program did not pass every run of the test cases.',
      )
    const { failure, isComplete, undecidedRuns } = search
    const runs = formatNumber(search.runs)
    if (failure) return explain(0, `The bug search found a failure in its run ${runs}.`, [{ ...failure, challenge }])
    if (!isComplete)
      return toOutcome(
        null,
        'The bug search reached the work limit before it finished, so the program could not be graded. It had found no bug until then.',
      )
    if (2 * undecidedRuns > search.runs)
      return toOutcome(null, `The bug search could not check ${formatNumber(undecidedRuns)} of its ${runs} runs.`)
    const passed = `Bug search: no bug found in ${formatNumber(search.runs - undecidedRuns)} runs.`
    const more = plural(undecidedRuns, 'One more run was undecided.', `${undecidedRuns} more runs were undecided.`)
    return toOutcome(1, undecidedRuns > 0 ? `${passed} ${more}` : passed)
  }

  function scoreGroup(group: TestCaseGroup): Outcome {
    const ids = getTestCasesInGroup(challenge, group)
    const passed = ids.filter((id) => !failures.has(id))
    const runs = ids.flatMap((id) => failures.get(id) ?? [])
    const undecided = runs.filter(({ holds }) => holds === null)
    const share = getWeight(ids) > 0 ? getWeight(passed) / getWeight(ids) : passed.length / ids.length
    const score = undecided.length > 0 && !isKnownWrong ? null : share
    const tally = `${passed.length} of ${countWithNoun(ids.length, 'test case')} passed`
    const lead = all.score === 1 ? `${tally}.` : `${tally} when run ${plural(ids.length, 'on its own', 'separately')}.`
    const isMixed = undecided.length > 0 && undecided.length < runs.length
    return explain(score, isMixed ? `${lead} ${explainUndecidedRun(meter, undecided).text}` : lead, runs)
  }

  const { holds } = withoutFaults
  const scope = challenge.guarantees.some(isLivenessGuarantee)
    ? ' Only the combined runs and the search check how a run ends, such as whether the messages stop or the logs converge.'
    : ''
  const basicLead =
    holds === null
      ? 'The run without faults could not be checked.'
      : holds
        ? `No bug found in a run without faults.${scope}`
        : 'The program fails in a run without faults.'
  const basics = explain(holds === null ? null : Number(holds), basicLead, [withoutFaults])
  const unlessBasicsFail = (score: () => Outcome) =>
    holds === false ? toOutcome(0, 'Not tested, because the program fails in a run without faults.') : score()
  // These two are explained before the groups, so that the counterexample that the challenge editor shows is shrunk.
  const all = unlessBasicsFail(scoreCombinedRuns)
  const searched = searchEvents > 0 ? unlessBasicsFail(scoreSearch) : undefined

  const toRequirement = (id: keyof typeof requirementTitles, tests: readonly ScoredTest[], outcome: Outcome) => {
    const { summary: _, ...result } = outcome
    return { id, title: requirementTitles[id], weight: getWeight(tests), ...result }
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
  const reported =
    holds === false || (holds === null && all.score === 1)
      ? [basics]
      : [all, all.score === 1 || search?.failure ? searched : undefined]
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
