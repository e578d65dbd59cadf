import { getInitialServerIds, type RunPlan } from '../../core/engine/plan.ts'
import { getApplicableKnobs } from '../../core/engine/protocol/applicable-settings.ts'
import type { Bounds } from '../../core/engine/protocol/exploration.ts'
import { countWithNoun, joinWithAnd } from '../../lib/format-text.ts'
import type { Counterexample, GuaranteeReport } from '../../runtime/explore/guarantees.ts'
import type { OutcomeReport } from '../../runtime/explore/outcomes.ts'
import { createOpening, describeRequest, getRequester, type Problem } from '../../runtime/explore/problem.ts'
import type { WitnessStep } from '../../runtime/explore/witness.ts'
import { isFailure } from '../../runtime/fault-search/found-results.ts'
import { getHeadline } from '../../view-model/explore/answer.ts'
import { withNodeDisplayNames } from '../../view-model/scene/text/event-sentences.ts'
import { formatKnobValueWithUnit, getKnobName } from '../../view-model/scene/text/intervention-labels.ts'
import { formatCountWithNoun, formatTableSection } from '../shared/output.ts'
import { formatRandomResults, type RandomSearch, type ReportedResult } from '../sim/fault-search.ts'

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

export function toJsonReport(problem: Problem, report: GuaranteeReport, outcomes: OutcomeReport | undefined) {
  const { outcome, states, whyIncomplete, checked, unchecked, assumptions, counterexample, notGuaranteed } = report
  return {
    outcome,
    search: 'exhaustive',
    states,
    bounds: problem.bounds,
    case: toJsonCase(problem),
    warnings: report.warnings,
    ...(whyIncomplete && { why: whyIncomplete }),
    checked: checked.map(({ id }) => id),
    unchecked: unchecked.map(({ id }) => id),
    assumptions,
    ...(counterexample && toJsonCounterexample(counterexample)),
    notGuaranteed: notGuaranteed.map(toJsonCounterexample),
    ...(outcomes && {
      hasAllOutcomes: outcomes.isComplete,
      outcomes: outcomes.outcomes.map(({ name, witness }) => ({ name, ...witness })),
    }),
  }
}

export function formatReport(problem: Problem, report: GuaranteeReport, outcomes: OutcomeReport | undefined) {
  const { counterexample, checked, unchecked, notGuaranteed, assumptions } = report
  const { plan, requests } = createOpening(problem)
  const listed = requests
    .slice(0, MAX_LISTED_REQUESTS)
    .map((request) => `${getRequester(request)}: ${describeRequest(request)}`)
  const rulesOff = listRulesOff(plan)
  const settings = listKnobs(plan).map(
    ([name, knob]) => `${getKnobName(knob)}: ${formatKnobValueWithUnit(knob, plan.config[name])}`,
  )
  const lines = [
    formatHeadline(report),
    ...report.warnings.map((warning) => `! ${warning}`),
    ...(counterexample ? ['', ...formatCounterexample(counterexample, plan)] : []),
    ...formatTableSection('Explored:', [
      ['Cluster', `${plan.protocol.title} with ${countWithNoun(getInitialServerIds(plan.nodes).length, 'server')}`],
      ...settings.map((setting, i) => [i === 0 ? 'Settings' : '', setting]),
      ...(rulesOff.length > 0 ? [['Rules off', rulesOff.join(', ')]] : []),
      ...(problem.fromMs === undefined
        ? []
        : [['Start', `after the first ${problem.fromMs} ms of a run without faults`]]),
      [
        'Requests',
        [...listed, ...(requests.length > listed.length ? [`${requests.length} in all`] : [])].join('; ') || 'none',
      ],
      ['Bounds', formatBounds(problem.bounds)],
    ]),
    ...formatList('Assumptions:', assumptions),
    ...formatList('Checked:', counterexample ? [] : checked.map(({ title }) => title)),
    ...formatList('Not checked by this search:', counterexample ? [] : unchecked.map(({ title }) => title)),
    ...formatList(
      'Not guaranteed with these settings, and violated in some execution (see --check):',
      notGuaranteed.map(({ verdict }) => `${verdict.title} (${verdict.check})`),
    ),
    ...formatList(
      outcomes?.isComplete ? 'Possible outcomes:' : 'Possible outcomes (there may be more):',
      outcomes?.outcomes.map(({ name, witness }) => `${name}, in ${countWithNoun(witness.steps.length, 'step')}`) ?? [],
    ),
  ]
  return lines.map((line) => withNodeDisplayNames(line, plan))
}

function formatHeadline(report: GuaranteeReport): string {
  const { outcome, states, counterexample, whyIncomplete, unchecked } = report
  const count = formatCountWithNoun(states, 'state')
  const lead = unchecked.length > 0 ? `${getHeadline(report)}.` : '✓'
  if (outcome === 'holds')
    return `${lead} The checked guarantees hold in every execution within the bounds (${count}). Larger cases were not checked.`
  if (counterexample) return `✗ Violated: ${counterexample.verdict.title} (found among ${count})`
  return `? Incomplete after ${count}, which proves nothing. ${whyIncomplete}`
}

function formatCounterexample({ steps, isShortest, verdict }: Counterexample, plan: RunPlan): readonly string[] {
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

/** A random search in place of the exhaustive one. */
export interface RandomReport extends RandomSearch {
  /** A sentence on why the exhaustive search has no answer, and the number of states that it has visited. */
  readonly reason: string
  readonly states: number
  /** The options that mean nothing to a random search. */
  readonly unused: readonly string[]
}

const listRandomAssumptions = ({ reason, unused }: RandomReport): readonly string[] => [
  `${reason} Random runs were tried instead.`,
  ...unused.map((name) => `--${name} does not apply to random runs.`),
]

const toJsonResult = ({ result, title, remark, why, scenario }: ReportedResult) => ({
  check: result.check,
  title,
  remark,
  why,
  counterexample: scenario,
})

export function toRandomJsonReport(search: RandomReport) {
  const { found, results, headline, conditions, runs, summary, states } = search
  return {
    outcome: found ? 'violated' : 'incomplete',
    search: 'random',
    states,
    bounds: { runs },
    why: found?.why ?? (headline ? `${headline}. ${summary}` : summary),
    assumptions: [...listRandomAssumptions(search), ...conditions, ...(found?.remarks ?? [])],
    ...(found && { check: found.result.check, counterexample: found.scenario }),
    violations: results.filter(({ result }) => isFailure(result)).map(toJsonResult),
    notGuaranteed: results.filter(({ result }) => !isFailure(result)).map(toJsonResult),
  }
}

export const formatRandomReport = (search: RandomReport): readonly string[] => [
  ...formatRandomResults(search, search.results),
  '',
  ...listRandomAssumptions(search),
]
