import { isFault } from '#core/engine/faults/interventions.ts'
import { getInitialServerIds, type RunPlan } from '#core/engine/plan.ts'
import { getApplicableKnobs } from '#core/engine/protocol/applicable-settings.ts'
import { ANY_SERVER, type Bounds } from '#core/engine/protocol/exploration.ts'
import { countWithNoun, joinWithAnd } from '#lib/format-text.ts'
import { combineReports, type Violation } from '#runtime/explore/findings.ts'
import type { Counterexample, GuaranteeReport } from '#runtime/explore/guarantee-report.ts'
import type { Outcome, OutcomeReport } from '#runtime/explore/outcomes.ts'
import { createOpening, describeRequest, getRequester, type Problem } from '#runtime/explore/problem.ts'
import type { ContinuedRun } from '#runtime/explore/run-end.ts'
import type { WitnessStep } from '#runtime/explore/witness.ts'
import {
  describeBlocking,
  describeFurtherCases,
  describeOtherProperties,
  describeResults,
} from '#view-model/explore/answer.ts'
import { withNodeDisplayNames } from '#view-model/scene/text/event-sentences.ts'
import { formatKnobValueWithUnit, getKnobName } from '#view-model/scene/text/intervention-labels.ts'
import { formatCountWithNoun, formatTableSection } from '../shared/output.ts'

const boundNouns: Readonly<Record<keyof Bounds, readonly [one: string, several: string]>> = {
  timeouts: ['timeout', 'timeouts'],
  crashes: ['crash', 'crashes'],
  restarts: ['restart', 'restarts'],
  drops: ['lost message', 'lost messages'],
  duplicates: ['duplicated message', 'duplicated messages'],
  rounds: ['round', 'rounds'],
}

const MAX_LISTED_REQUESTS = 8

const toJsonCounterexample = ({ verdict, steps, isShortest, scenario }: Counterexample) => ({
  check: verdict.check,
  why: verdict.why,
  isShortest,
  steps,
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

/** Combines the searches. `run` is set if they continue a run of the user's. */
export function createAnswer(cases: Cases, outcomes: OutcomeReport | undefined, run: ContinuedRun | undefined) {
  const [first, ...further] = cases
  const findings = combineReports([first.report, ...further.map(({ report }) => report)], run)
  const violation = findings.violations.find(({ isGuaranteed }) => isGuaranteed)
  const blocking = describeBlocking(first.problem, first.report, outcomes, run)
  return {
    outcome: violation ? 'violated' : findings.holding.length > 0 ? 'holds' : 'incomplete',
    first,
    further,
    /** The case with the counterexample, or else the first. */
    shown: cases[violation?.caseIndex ?? 0] as Searched,
    counterexample: violation?.counterexample,
    notGuaranteed: findings.violations.filter(({ isGuaranteed }) => !isGuaranteed),
    results: describeResults(findings, blocking !== undefined, first.problem.protocol),
    blocking,
    findings,
    outcomes,
  } as const
}

type Answer = ReturnType<typeof createAnswer>

export function toJsonReport(answer: Answer, listsOutcomes: boolean) {
  const { outcome, shown, further, findings, counterexample, outcomes } = answer
  const { problem, report } = shown
  const isConclusive = outcome === 'holds'
  return {
    outcome,
    search: 'exhaustive',
    ...(answer.results && { results: answer.results }),
    states: report.states,
    bounds: problem.bounds,
    case: toJsonCase(problem),
    warnings: report.warnings,
    ...(outcome === 'incomplete' && { why: report.whyIncomplete }),
    checked: (isConclusive ? findings.holding : report.checked).map(({ id }) => id),
    unchecked: (isConclusive ? findings.unchecked : report.unchecked).map(({ id }) => id),
    assumptions: report.assumptions,
    ...(counterexample && toJsonCounterexample(counterexample)),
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

export function formatReport(answer: Answer, listsOutcomes: boolean) {
  const { shown, findings, counterexample, blocking } = answer
  const { problem, report } = shown
  const { plan } = createOpening(problem)
  const outcomes = listsOutcomes ? answer.outcomes : undefined
  const lines = [
    ...(answer.results ? [`${answer.results}.`] : []),
    formatHeadline(answer),
    ...[blocking ?? [], report.conditions, report.warnings, suggestMoment(problem)].flat().map((text) => `! ${text}`),
    ...(counterexample ? ['', ...formatCounterexample(counterexample, plan)] : []),
    ...formatTableSection('Explored:', describeCase(problem)),
    ...formatList(
      'Assumptions:',
      report.assumptions.filter((text) => !report.conditions.includes(text)),
    ),
    ...formatList(
      'Checked:',
      findings.holding.map(({ title, isFurther }) => title + (isFurther ? ' (in a further case)' : '')),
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

function formatViolation({ counterexample: { verdict, isHeldBack, isOwnRun }, caseIndex }: Violation): string {
  const remarks = [
    isHeldBack && ', while the faults last',
    caseIndex > 0 && ', in a further case',
    isOwnRun && ', in the scenario’s own run',
  ]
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

function formatHeadline({ outcome, first, further, shown, findings, counterexample, results }: Answer): string {
  const count = formatCountWithNoun(shown.report.states, 'state')
  if (counterexample?.isOwnRun) return `✗ Violated in the scenario’s own run: ${counterexample.verdict.title}`
  if (counterexample) return `✗ Violated: ${counterexample.verdict.title} (found among ${count})`
  const larger = describeFurtherCases(further.map(({ report }) => report))
  if (outcome === 'incomplete' && first.report.isFinished) return `? ${first.report.whyIncomplete} (${count}) ${larger}`
  if (outcome === 'incomplete')
    return `? Incomplete after ${count}, which proves nothing. ${first.report.whyIncomplete}`

  if (first.problem.protocol.isChanged) return `No violation found within these bounds (${count}). ${larger}`

  const lead = findings.unchecked.length > 0 ? 'Partial answer. ' : results ? '' : '✓ '
  return `${lead}The checked guarantees hold in every execution within the bounds (${count}). ${larger}`
}

function formatCounterexample(counterexample: Counterexample, plan: RunPlan): readonly string[] {
  const { steps, isShortest, isOwnRun, verdict } = counterexample
  if (isOwnRun) return [verdict.why]
  const title = `${isShortest ? 'A shortest counterexample within the bounds' : 'A counterexample'}:`
  const toRow = ({ from, node, text }: WitnessStep, i: number) => [
    `${i + 1}.`,
    withNodeDisplayNames(from === undefined ? node : `${from} → ${node}`, plan),
    text,
  ]
  return [...formatTableSection(title, steps.map(toRow)).slice(1), verdict.why]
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
