import type { RunPlan } from '../../core/engine/plan.ts'
import type { Bounds } from '../../core/engine/protocol/exploration.ts'
import { countWithNoun, joinWithAnd, plural } from '../../lib/format-text.ts'
import { groupBy } from '../../lib/lists.ts'
import type { Counterexample, GuaranteeReport } from '../../runtime/explore/guarantees.ts'
import type { OutcomeReport, RunPath } from '../../runtime/explore/outcomes.ts'
import type { Request } from '../../runtime/explore/problem.ts'
import { compareKnobValues } from '../narration/compare/setup-differences.ts'
import { formatNumber } from '../narration/metrics.ts'
import { getNodeName } from '../scene/text/format.ts'
import { formatRequest } from '../scene/text/requests.ts'

/** The sentences of Explore's answer. */

export const formatStates = (count: number): string => `${formatNumber(count)} ${plural(count, 'state', 'states')}`

const boundNouns: Readonly<Record<keyof Bounds, readonly [string, string]>> = {
  rounds: ['round', 'rounds'],
  timeouts: ['timeout', 'timeouts'],
  crashes: ['crash', 'crashes'],
  restarts: ['restart', 'restarts'],
  drops: ['lost message', 'lost messages'],
  duplicates: ['duplicated message', 'duplicated messages'],
}

/** Returns `no crashes` or `up to 2 crashes`. */
export function formatBound(name: keyof Bounds, count: number): string {
  const [one, several] = boundNouns[name]
  return count === 0 ? `no ${several}` : `up to ${countWithNoun(count, one, several)}`
}

/** Returns a sentence with the bounds that are not zero. */
export function describeCase(cluster: string, bounds: Bounds): string {
  const names = Object.keys(boundNouns) as (keyof Bounds)[]
  const limits = names.flatMap((name) => (bounds[name] ? formatBound(name, bounds[name]) : []))
  return `Explored with ${joinWithAnd([cluster, ...(limits.length > 0 ? limits : ['no timeouts or faults'])])}.`
}

/** Returns a sentence for each setting that a case has and the run on screen has not. */
export const describeOtherKnobs = (plan: RunPlan, shown: RunPlan): readonly string[] =>
  compareKnobValues(plan, shown).flatMap(({ label, a, b }) =>
    a === b ? [] : `“${label}” is ${a} here, and ${b} on screen.`,
  )

/** A write is shown as `x = 1` elsewhere, which needs its verb here. */
function formatWithVerb(request: Request, plan: RunPlan): string {
  const text = formatRequest(request, plan)
  return /^\S+ = /.test(text) ? `${request.op} ${text}` : text
}

const getRequesterName = ({ client, node }: Request, plan: RunPlan): string => getNodeName(plan, client ?? node ?? '')

export const describeNextRequest = (request: Request, plan: RunPlan): string =>
  `${getRequesterName(request, plan)}: ${formatWithVerb(request, plan)}`

/** Returns a sentence such as `Requests: write x = 1, read x (Ana); read x (Ben).`, or '' if there are none. */
export function describeRequests(requests: readonly Request[], plan: RunPlan): string {
  const lists = [...groupBy(requests, (request) => getRequesterName(request, plan))].map(
    ([name, own]) => `${own.map((request) => formatWithVerb(request, plan)).join(', ')} (${name})`,
  )
  return lists.length === 0 ? '' : `Requests: ${lists.join('; ')}.`
}

/** Only a finished search that has checked every guarantee says that none is violated. */
export function getHeadline({ outcome, counterexample, checked, unchecked }: GuaranteeReport): string {
  if (counterexample)
    return counterexample.verdict.isOutsideModel
      ? 'A guarantee is violated outside the system model'
      : 'An execution violates a guarantee'
  if (outcome === 'incomplete') return 'No answer: the search is incomplete'
  if (unchecked.length === 0) return 'No execution violates a guarantee'
  return `Partial answer: ${checked.length} of ${checked.length + unchecked.length} guarantees checked`
}

/** Names the guarantees that the search cannot check. `hasTests` is true in a challenge. */
export function describeUnchecked({ unchecked }: GuaranteeReport, hasTests: boolean): string {
  const names = joinWithAnd(unchecked.map(({ title }) => `“${title}”`))
  return `Not checked: ${names}.${hasTests ? ` The challenge’s tests check ${plural(unchecked.length, 'it', 'them')}.` : ''}`
}

export const describeLength = ({ steps, isShortest }: Counterexample): string =>
  `${isShortest ? 'The shortest counterexample has' : 'This counterexample has'} ${countWithNoun(steps.length, 'step')}${isShortest ? '.' : '. A shorter one may exist.'}`

/** Returns the step after which only one outcome is left. Undefined if there is none, or the run leaves the bounds. */
export function getPointOfNoReturn({ points, leavesAtMs }: RunPath) {
  const step = points.findIndex(({ outcomes }) => outcomes.length === 1)
  const point = points[step]
  return point && leavesAtMs === undefined ? { step, atMs: point.atMs, outcome: point.outcomes[0] } : undefined
}

/** Says what the dots of the state graph are. `name` is the field's term for an open state. */
export function describeOpenStates(
  { open, openCount }: OutcomeReport,
  name = 'state in which the outcome is still open',
) {
  const limit = ` Only the first ${formatNumber(open.length)} of ${formatNumber(openCount)} are drawn.`
  return `A dot is a ${name}. Select one to go there.${open.length < openCount ? limit : ''}`
}

interface RunPosition {
  /** The index of the run's last point at the playhead, or -1 if it has none. */
  readonly step: number
  /** False if the run is not, or no longer, one of the explored executions. */
  readonly isExplored: boolean
  readonly text: string
}

/** Says where a run is at the time `atMs`. `names` are those of the outcomes. */
export function getRunPosition(path: RunPath | undefined, atMs: number, names: readonly string[]): RunPosition {
  const points = path?.points ?? []
  const step = points.findLastIndex((point) => point.atMs <= atMs)
  const outcomes = points[step]?.outcomes ?? []
  if (!path || points.length === 0)
    return { step, isExplored: false, text: 'The run on screen is not one of these executions.' }
  if (atMs >= (path.leavesAtMs ?? Infinity)) {
    const text = `After step ${points.length - 1}, this run does something that no explored execution does.`
    return { step, isExplored: false, text }
  }
  const decidedAt = points.findIndex((point) => point.outcomes.length === 1)
  const text =
    step < 0
      ? 'The explored executions begin later in this run.'
      : outcomes.length === 1
        ? `Step ${decidedAt} was the point of no return. Within the bounds, one outcome is left: ${names[outcomes[0] ?? 0]}.`
        : `This run, ${describeOpenState(step, outcomes, names)}`
  return { step, isExplored: true, text }
}

/** Returns a text such as `step 3: all outcomes are still possible.` */
export function describeOpenState(step: number, outcomes: readonly number[], names: readonly string[]): string {
  const left = outcomes.map((outcome) => names[outcome]).join('; ')
  if (outcomes.length === names.length)
    return `step ${step}: ${names.length === 2 ? 'both' : 'all'} outcomes are still possible.`
  return `step ${step}: ${outcomes.length} of ${names.length} outcomes are still possible${outcomes.length === 2 ? ` (${left})` : ''}.`
}
