import { isFault } from '#core/engine/faults/interventions.ts'
import { createRunPlan, getInitialServerIds, type RunPlan } from '#core/engine/plan.ts'
import { getApplicableKnobs } from '#core/engine/protocol/applicable-settings.ts'
import { ANY_SERVER, type Bounds } from '#core/engine/protocol/exploration.ts'
import { countWithNoun, joinWithAnd } from '#lib/format-text.ts'
import { conclude, toStallViolation, type RunEvidence } from '#runtime/explore/report/answer.ts'
import { combineReports, type Violation } from '#runtime/explore/report/findings.ts'
import type { Counterexample, GuaranteeReport } from '#runtime/explore/report/guarantee-report.ts'
import type { Outcome, OutcomeReport } from '#runtime/explore/search/outcomes.ts'
import { createOpening, describeRequest, getRequester, type Problem } from '#runtime/explore/cases/problem.ts'
import type { RunEnd } from '#runtime/explore/report/run-end.ts'
import type { WitnessStep } from '#runtime/explore/report/witness.ts'
import type { ProgressReport } from '#runtime/fault-search/progress.ts'
import {
  CYCLE_HEADING,
  describeBlocking,
  describeFurtherCases,
  describeOtherProperties,
  describeResults,
} from '#view-model/explore/answer.ts'
import { listScenarioSteps } from '#view-model/narration/counterexample-report.ts'
import { withNodeDisplayNames } from '#view-model/scene/text/event-sentences.ts'
import { formatKnobValueWithUnit, getKnobName } from '#view-model/scene/text/intervention-labels.ts'
import { formatCountWithNoun, formatTableSection } from '../shared/output.ts'
import { toJsonProgress } from './progress-report.ts'

const boundNouns: Readonly<Record<keyof Bounds, readonly [one: string, several: string]>> = {
  timeouts: ['timeout', 'timeouts'],
  crashes: ['crash', 'crashes'],
  restarts: ['restart', 'restarts'],
  drops: ['lost message', 'lost messages'],
  duplicates: ['duplicated message', 'duplicated messages'],
  rounds: ['round', 'rounds'],
}

const MAX_LISTED_REQUESTS = 8

const toJsonCounterexample = ({ verdict, steps, cycleStart, source, isShortest, scenario }: Counterexample) => ({
  check: verdict.check,
  why: verdict.why,
  isShortest,
  steps,
  cycleStart,
  source,
  counterexample: scenario,
})

const listRulesOff = ({ config: { rules } }: RunPlan) => Object.keys(rules).filter((id) => !rules[id])

/** Durations are left out, because time does not exist in the search. */
const listKnobs = (plan: RunPlan) => getApplicableKnobs(plan).filter(([, { unit }]) => unit !== 'ms')

function toJsonCase(problem: Problem) {
  const { plan, requests } = createOpening(problem)
  return {
    protocol: plan.protocol.id,
    servers: getInitialServerIds(plan.nodes),
    knobs: Object.fromEntries(listKnobs(plan).map(([name]) => [name, plan.config[name]])),
    rulesOff: listRulesOff(plan),
    fromMs: problem.fromMs ?? 0,
    requests,
  }
}

/** A case, and the report of its search. */
export interface Searched {
  readonly problem: Problem
  readonly report: GuaranteeReport
}

type Cases = readonly [Searched, ...Searched[]]

/** The facts besides the searches for a violation. `continued` is set if they continue a run of the user's. */
interface Evidence {
  readonly outcomes: OutcomeReport | undefined
  readonly continued: RunEnd | undefined
  readonly runs: RunEvidence
  readonly progress?: ProgressReport | undefined
}

export function createAnswer(cases: Cases, { outcomes, continued, runs, progress }: Evidence) {
  const [first, ...further] = cases
  const findings = combineReports(
    cases.map(({ report }) => report),
    runs.violations,
  )
  const violation = findings.violations.find(({ isGuaranteed }) => isGuaranteed)
  const stall = toStallViolation(progress)
  const blocking = describeBlocking(first.problem, first.report, outcomes, continued)
  return {
    ...conclude(first.problem, first.report, findings, progress),
    first,
    further,
    /** The case with the counterexample, or else the first. */
    shown: cases[violation?.caseIndex ?? 0] as Searched,
    counterexample: violation?.counterexample,
    run: violation?.run,
    progress,
    stall,
    runAssumptions: runs.assumptions,
    notGuaranteed: findings.violations.filter(({ isGuaranteed }) => !isGuaranteed),
    results: describeResults(findings, (blocking ?? stall) !== undefined, first.problem.protocol),
    blocking,
    findings,
    outcomes,
  } as const
}

type Answer = ReturnType<typeof createAnswer>

export function toJsonReport(answer: Answer, listsOutcomes: boolean) {
  const { outcome, shown, further, findings, stall, counterexample = stall, progress, outcomes } = answer
  const { problem, report } = shown
  const isConclusive = outcome === 'holds'
  return {
    outcome: isConclusive && problem.protocol.isChanged ? 'no-violation' : outcome,
    search: 'exhaustive',
    ...(answer.results && { results: answer.results }),
    states: report.states,
    bounds: problem.bounds,
    case: toJsonCase(problem),
    warnings: report.warnings,
    ...(outcome === 'incomplete' && { why: answer.whyIncomplete }),
    checked: (isConclusive ? findings.holding : report.checked).map(({ id }) => id),
    unchecked: (isConclusive ? findings.unchecked : report.unchecked).map(({ id }) => id),
    assumptions: [...report.assumptions, ...answer.runAssumptions],
    ...(counterexample && toJsonCounterexample(counterexample)),
    ...(progress && { progress: toJsonProgress(progress) }),
    notGuaranteed: answer.notGuaranteed.map((violation) => toJsonCounterexample(violation.counterexample)),
    furtherCases: further.map((searched) => ({
      outcome: searched.report.outcome,
      states: searched.report.states,
      bounds: searched.problem.bounds,
      case: toJsonCase(searched.problem),
    })),
    ...(listsOutcomes &&
      outcomes && {
        hasAllOutcomes: outcomes.isComplete,
        outcomes: outcomes.outcomes.map(({ witness, ...rest }) => ({ ...rest, ...witness })),
      }),
  }
}

/** With `goesOn`, larger cases are still to be tried. */
export function formatReport(answer: Answer, { listsOutcomes = false, goesOn = false } = {}) {
  const { shown, findings, counterexample, run, blocking } = answer
  const { problem, report } = shown
  const { plan } = createOpening(problem)
  const outcomes = listsOutcomes ? answer.outcomes : undefined
  // The conditions of the search do not apply to a random run.
  const isRandom = run?.source === 'random'
  const conditions = isRandom ? [] : report.conditions
  const remarks = [blocking ?? [], answer.runAssumptions, conditions, report.warnings, suggestMoment(problem)]
  const lines = [
    ...(answer.results ? [`${answer.results}.`] : []),
    formatHeadline(answer, goesOn),
    ...(run ? formatRun(run, plan) : []),
    ...remarks.flat().map((text) => `! ${text}`),
    ...(counterexample && counterexample !== run ? ['', ...formatCounterexample(counterexample, plan)] : []),
    ...formatTableSection('Explored:', describeCase(problem)),
    ...formatList(
      isRandom ? 'Assumptions of the exhaustive search:' : 'Assumptions:',
      report.assumptions.filter((text) => !conditions.includes(text)),
    ),
    ...formatList(
      'Checked:',
      findings.holding.map(({ title }) => title),
    ),
    ...formatList('Other properties:', describeOtherProperties(findings, problem.guaranteeIds !== undefined)),
    ...formatList(
      'Not guaranteed with these settings, and violated in some execution (see --check):',
      answer.notGuaranteed.map(formatViolation),
    ),
    ...formatList(outcomes?.isComplete ? 'Possible outcomes:' : 'Possible outcomes (there may be more):', [
      ...(outcomes?.outcomes.map(formatOutcome) ?? []),
      ...(outcomes?.mayNotEnd ? ['Some executions never end'] : []),
    ]),
  ]
  return lines.map((line) => withNodeDisplayNames(line, plan))
}

/** Formats what the further cases have added to the first answer. */
export function formatFurtherCases(first: Answer, final: Answer): readonly string[] {
  const { further, findings } = final
  const tried = describeFurtherCases(further.map(({ report }) => report))
  if (final.counterexample !== first.counterexample)
    return ['', `${tried} One changes the answer:`, ...formatReport(final)]

  const violations = findings.violations.filter(({ caseIndex }) => caseIndex > 0)
  const holding = findings.holding.filter(({ isFurther }) => isFurther)
  const { plan } = createOpening(final.first.problem)
  const lines = [
    '',
    violations.length === 0 && further.length > 0 ? `${tried} They have shown no further violation.` : tried,
    ...formatList(
      'Violated in a further case:',
      violations.map((violation) => formatViolation(violation) + (violation.isGuaranteed ? '' : ', not guaranteed')),
    ),
    ...formatList(
      plan.protocol.isChanged ? 'Checked in a further case:' : 'Holds in a further case:',
      holding.map(({ title }) => title),
    ),
  ]
  return lines.map((line) => withNodeDisplayNames(line, plan))
}

function formatViolation({ counterexample: { verdict, isHeldBack }, run }: Violation): string {
  const remarks = [isHeldBack && ', while the faults last', run?.source === 'run' && ', in the scenario’s own run']
  return `${verdict.title} (${verdict.check})${remarks.filter(Boolean).join('')}`
}

const formatOutcome = ({ name, witness, isOutside, awaitsTimeout }: Outcome): string =>
  isOutside
    ? `${name}, in the scenario’s own run, which the search has not reached`
    : `${name}, in ${countWithNoun(witness.steps.length, 'step')}${awaitsTimeout ? ', if no further timer fires' : ''}`

function suggestMoment({ scenario, fromMs }: Problem): readonly string[] {
  const fault = fromMs === undefined ? scenario.script.findLast(isFault) : undefined
  return fault ? [`To continue the run after its last fault, add --from ${fault.atMs}.`] : []
}

function describeCase(problem: Problem): readonly (readonly string[])[] {
  const { plan, requests } = createOpening(problem)
  const listed = requests.slice(0, MAX_LISTED_REQUESTS).map((request) => {
    const target = request.to === undefined ? '' : ` at ${request.to === ANY_SERVER ? 'any server' : request.to}`
    return `${getRequester(request)}: ${describeRequest(request)}${target}`
  })
  const more = requests.length > listed.length ? [`${requests.length} in all`] : []
  const rulesOff = listRulesOff(plan)
  const settings = listKnobs(plan).map(
    ([name, knob]) => `${getKnobName(knob)}: ${formatKnobValueWithUnit(knob, plan.config[name])}`,
  )
  const opening = problem.scenario.script.length === 0 ? 'a run without faults' : 'the scenario’s run'
  return [
    ['Cluster', `${plan.protocol.title} with ${countWithNoun(getInitialServerIds(plan.nodes).length, 'server')}`],
    ...settings.map((setting, i) => [i === 0 ? 'Settings' : '', setting]),
    ...(rulesOff.length > 0 ? [['Rules off', rulesOff.join(', ')]] : []),
    ...(problem.fromMs === undefined ? [] : [['Start', `after the first ${problem.fromMs} ms of ${opening}`]]),
    ['Requests', [...listed, ...more].join('; ') || 'none'],
    ['Bounds', formatBounds(problem.bounds)],
  ]
}

const sourceNames = { run: 'the scenario’s own run', test: 'a test', random: 'a random run' }

function formatHeadline(answer: Answer, goesOn: boolean): string {
  const { outcome, whyIncomplete, first, shown, findings, counterexample, run, results } = answer
  const count = formatCountWithNoun(shown.report.states, 'state')
  if (run?.source) return `✗ Violated in ${sourceNames[run.source]}: ${run.verdict.title}`
  if (counterexample) return `✗ Violated: ${counterexample.verdict.title} (found among ${count})`

  const larger = goesOn ? 'Larger cases follow below.' : describeFurtherCases([])
  if (outcome === 'incomplete' && first.report.isFinished) return `? Incomplete. ${whyIncomplete} (${count}) ${larger}`
  if (outcome === 'incomplete') return `? Incomplete after ${count}, which proves nothing. ${whyIncomplete}`

  if (first.problem.protocol.isChanged) return `No violation found within these bounds (${count}). ${larger}`

  const lead = findings.unchecked.length > 0 ? 'Partial answer. ' : results ? '' : '✓ '
  return `${lead}The checked guarantees hold in every execution within the bounds (${count}). ${larger}`
}

/** The user knows the faults of their own run. */
function formatRun({ scenario, source, verdict }: Counterexample, { protocol }: RunPlan): readonly string[] {
  if (source !== 'random') return [verdict.why]

  const entries = listScenarioSteps(createRunPlan(scenario, protocol)).map(({ time, summary }) => [time, summary])
  const title = `The run has the seed ${scenario.seed}, and ${entries.length === 0 ? 'no faults.' : 'these events:'}`
  return [title, ...formatTableSection(title, entries).slice(2), verdict.why]
}

function formatCounterexample(counterexample: Counterexample, plan: RunPlan): readonly string[] {
  const { steps, cycleStart, isShortest, verdict } = counterexample
  const title = `${isShortest ? 'A shortest counterexample within the bounds' : 'A counterexample'}:`
  const toRow = ({ from, node, text }: WitnessStep, i: number) => [
    `${i + 1}.`,
    withNodeDisplayNames(from === undefined ? node : `${from} → ${node}`, plan),
    text,
  ]
  const rows = formatTableSection(title, steps.map(toRow)).slice(2)
  const marked = cycleStart === undefined ? rows : rows.toSpliced(cycleStart, 0, `  ${CYCLE_HEADING}`)
  return [...(rows.length > 0 ? [title] : []), ...marked, verdict.why]
}

function formatBounds(bounds: Bounds): string {
  const parts = Object.entries(bounds).map(([name, count]) => ({ count, nouns: boundNouns[name as keyof Bounds] }))
  const allowed = parts.flatMap(({ count, nouns }) => (count > 0 ? countWithNoun(count, ...nouns) : []))
  const excluded = parts.flatMap(({ count, nouns }) => (count > 0 ? [] : nouns[1]))
  return [
    allowed.length > 0 && `at most ${joinWithAnd(allowed)}`,
    excluded.length > 0 && `no ${excluded.join(', no ')}`,
  ]
    .filter(Boolean)
    .join('; ')
}

const formatList = (title: string, items: readonly string[]) =>
  formatTableSection(
    title,
    items.map((item) => [item]),
  )
