import { isFault, type Intervention } from '../../../../core/engine/faults/interventions.ts'
import { msToMicros, type Micros } from '../../../../core/engine/protocol.ts'
import {
  resultLabels,
  type ComparedResult,
  type Result,
  type ResultKind,
  type ResultRules,
} from '../../../../core/engine/protocol/results.ts'
import { ignoreScenarioError } from '../../../../core/engine/scenario/errors.ts'
import { getEditInterventions, type UserScriptEdit } from '../../../../core/engine/scenario/user-edits.ts'
import { omit } from '../../../../lib/omit.ts'
import { findSmallestSubset } from '../../../../lib/smallest-subset.ts'
import type { Run } from '../../../../runtime/run.ts'
import { humanizeIdsAndTimes, toSentence } from '../../../scene/text/event-sentences.ts'
import { formatList, formatTime } from '../../../scene/text/format.ts'
import { describeIntervention } from '../../../scene/text/intervention-labels.ts'
import { createComparison, getUserActions, stopAfter, withoutEntries, type Comparison } from './comparison.ts'
import { findHarmlessResult } from './harmless.ts'
import { findMilestoneResults } from './milestones.ts'
import { findRequestResults } from './requests.ts'
import {
  findDivergence,
  findFailover,
  findLostWrites,
  findUnrelatedViolation,
  findViolations,
  getVerdict,
} from './safety.ts'
import { describeWaiting, findFirstEffectTime, findNoOp } from './waiting.ts'

/** A result as the page shows it. `text` is a whole sentence that begins with the result's name. */
export type ShownResult = Required<Result>

export interface FaultAnswer {
  /** The results in the order in which they show. Each replaces the previous one, and the first is at the fault. */
  readonly results: readonly ShownResult[]
  /** A smallest set of the user's faults that gives the last result. Empty if there is only one fault, or no harm. */
  readonly blamed: readonly Intervention[]
  /** The end of the observed time. After it, the last result may no longer describe the run. */
  readonly until: Micros
}

/** A result of the comparison has the fields of `ComparedResult`. One that a protocol finds does not. */
type FoundResult = Result & Partial<ComparedResult>

/**
 * Returns what a fault or a repair of the user causes, by comparing the run with the same run without the user's faults.
 * Returns `undefined` if there is no such run. Simulates up to two minutes of playback beyond the last request.
 */
export function findFaultAnswer(
  run: Run,
  edit: UserScriptEdit,
  rules: ResultRules | undefined,
): FaultAnswer | undefined {
  return ignoreScenarioError(() => {
    const action = getEditInterventions(edit).at(-1) ?? edit.intervention
    const comparison = createComparison(stopAfter(run, action), action, rules)
    const until = comparison.run.to
    const noOp = findNoOp(edit, comparison)
    if (noOp) return { results: [toShownResult(noOp, comparison)], blamed: [], until }

    const caused = selectResults(findResults(comparison), comparison)
    // “Tolerated” would hide a violation that has another cause.
    const unrelated = caused.every(({ kind }) => MILD_KINDS.has(kind)) ? findUnrelatedViolation(comparison) : undefined
    const found = unrelated ? [unrelated] : caused
    const waiting = showWaiting(found[0], comparison)
    const last = found.at(-1)
    const blamed = last && !unrelated ? blame(last, comparison) : []
    const explained = found.map((result) =>
      result === last && !unrelated
        ? withBlame(withClockRemark(result, blamed, comparison), blamed, comparison)
        : result,
    )
    const results = [...waiting, ...explained.map((result) => toShownResult(result, comparison))]
    return { results, blamed, until }
  })
}

/** Returns the sentences before the `first` result. Once the figure shows an effect, they no longer deny one. */
function showWaiting(first: Result | undefined, comparison: Comparison): readonly ShownResult[] {
  const effectAt = findFirstEffectTime(comparison)
  const stages = describeWaiting(first, comparison)
  const times = [...new Set([...stages.map(({ at }) => at), effectAt])].toSorted((a, b) => a - b)

  return times.flatMap((at) => {
    const stage = stages.findLast((candidate) => candidate.at <= at)
    if (!stage || at >= (first?.at ?? Infinity)) return []
    const shown = toShownResult({ ...stage, at }, comparison)
    return at < effectAt
      ? shown
      : { ...shown, text: shown.text.replace(resultLabels['no-effect-yet'], 'No result yet') }
  })
}

const finders = [
  findLostWrites,
  findViolations,
  findFailover,
  findRequestResults,
  findMilestoneResults,
  findDivergence,
  findHarmlessResult,
]

/** Returns everything that the comparison and the protocol find, in the protocol's words. */
function findResults(comparison: Comparison): readonly FoundResult[] {
  const { rules } = comparison
  const compared = finders.flatMap((find) => find(comparison))
  const explained = compared.flatMap((result) => {
    const change = rules?.explain?.(result, comparison)
    if (change === null) return []
    if (typeof change === 'string') return { ...result, text: change }
    // A protocol that names the result also decides how severe it is, whatever the check guarantees.
    return { ...(change?.kind ? omit(result, 'check') : result), ...change }
  })
  return [...(rules?.find?.(comparison) ?? []), ...explained]
}

const KINDS = Object.keys(resultLabels) as readonly ResultKind[]

/** These say that nothing worse happens, so they are never shown before another result. */
const MILD_KINDS: ReadonlySet<ResultKind> = new Set(['delayed', 'recovered', 'tolerated', 'no-effect-yet'])
/** These are worth a second sentence beside a result that is not about clients. */
const CLIENT_KINDS: ReadonlySet<ResultKind> = new Set(['blocked', 'rejected', 'outcome-unknown'])

/** Returns a number that is lower for a more severe result. */
function getRank({ kind, check, at, request, undelivered = [] }: FoundResult, { run }: Comparison): number {
  // That a client reaches no server says least about the algorithm.
  const isCutOff =
    kind === 'blocked' &&
    undelivered.length > 0 &&
    undelivered.every(({ from, message }) => from === request?.client && message.type === 'request')
  if (isCutOff) return KINDS.indexOf('diverged') + 0.25

  // That the replicas diverge says more than that they lack a consistency which they never promised.
  const isExpected = kind === 'violation' && check !== undefined && getVerdict(run, check, at)?.isNotGuaranteed
  return isExpected ? KINDS.indexOf('diverged') + 0.5 : KINDS.indexOf(kind)
}

/** Returns the results that the page shows in turn: each is more severe than the one before, or updates it. */
function selectResults(found: readonly FoundResult[], comparison: Comparison): readonly FoundResult[] {
  const ranked = found.map((result) => ({ result, rank: getRank(result, comparison) }))
  const worst = Math.min(...ranked.map(({ rank }) => rank))
  const candidates = ranked
    .filter(({ result, rank }) => rank === worst || !MILD_KINDS.has(result.kind))
    .toSorted((a, b) => a.result.at - b.result.at || a.rank - b.rank)

  const shown: FoundResult[] = []
  let main: (typeof ranked)[number] | undefined
  let client: FoundResult | undefined
  for (const candidate of candidates) {
    const { result, rank } = candidate
    const isUpdate = rank === main?.rank && (result.kind === 'split-brain' || result.kind === 'lost-write')
    const isMain = !main || rank < main.rank || isUpdate
    const isFirstForClient = !client && CLIENT_KINDS.has(result.kind)
    if (isMain) main = candidate
    if (isFirstForClient) client = result
    if (!main || !(isMain || (isFirstForClient && main.result.kind === 'failover'))) continue

    const detail = main.result.kind === 'failover' && client ? formatResult(client) : main.result.detail
    if (shown.at(-1)?.at === result.at) shown.pop()
    shown.push({ ...main.result, at: result.at, ...(detail !== undefined && { detail }) })
  }
  return shown
}

const formatResult = ({ kind, text }: Result): string => toSentence(`${resultLabels[kind]}: ${text}`)

function toShownResult(result: Result, { plan }: Comparison): ShownResult {
  const { kind, at, detail = '' } = result
  const text = humanizeIdsAndTimes(formatResult(result), plan)
  return { kind, at, text, detail: detail === '' ? '' : toSentence(humanizeIdsAndTimes(detail, plan)) }
}

/** Each further fault doubles the number of runs to try. */
const MAX_BLAMED_FAULTS = 12

/** Returns a smallest set of the user's faults with which the run still has `result`. Repairs stay in every run. */
function blame(result: FoundResult, { run: { run }, action, rules }: Comparison): readonly Intervention[] {
  const faults = getUserActions(run.plan).filter(isFault)
  if (MILD_KINDS.has(result.kind) || faults.length < 2 || faults.length > MAX_BLAMED_FAULTS) return []

  const isEnough = (kept: readonly Intervention[]) => {
    const others = faults.filter((fault) => !kept.includes(fault))
    const found = ignoreScenarioError(() => findResults(createComparison(withoutEntries(run, others), action, rules)))
    return found?.some((other) => isSameResult(other, result)) ?? false
  }
  return findSmallestSubset(faults, isEnough)
}

/** Another request may be blocked in the other run, but another lost write is another result. */
const isSameResult = (a: FoundResult, b: FoundResult): boolean =>
  a.kind === b.kind && a.check === b.check && (a.kind !== 'lost-write' || a.request?.op.id === b.request?.op.id)

function withBlame(result: Result, blamed: readonly Intervention[], comparison: Comparison): Result {
  if (blamed.length === 0) return result
  const detail = [describeBlame(result, blamed, comparison), result.detail && toSentence(result.detail)]
  return { ...result, detail: detail.filter(Boolean).join(' ') }
}

function describeBlame({ kind }: Result, blamed: readonly Intervention[], { action, plan }: Comparison): string {
  const labels = blamed.map((fault) => {
    const label = `“${describeIntervention(fault, plan)}”`
    return 'sentAtMs' in fault ? label : `${label} at ${formatTime(msToMicros(fault.atMs), plan)}`
  })
  const name = `the result “${resultLabels[kind].toLowerCase()}”`
  if (blamed.length > 1) return `No fewer faults give this result: ${formatList(labels)}.`
  return `${blamed[0] === action ? 'This fault' : labels[0]} alone would also give ${name}.`
}

/** Says what a wrong clock speed does to timers, if the sentence of a result that it has caused does not name the clock. */
function withClockRemark(result: Result, blamed: readonly Intervention[], { action, names }: Comparison): Result {
  const isCause = blamed.length === 0 || blamed.includes(action)
  if (action.do !== 'drift' || action.driftPpm === 0 || !isCause) return result
  if (result.kind === 'tolerated' || /clock (runs|made|delayed)|(fast|slow) clock/.test(result.text)) return result

  const [speed, timing] = action.driftPpm > 0 ? ['fast', 'early'] : ['slow', 'late']
  const remark = `${names(action.node)}’s clock is ${speed}, so its timers fire ${timing}.`
  return { ...result, detail: `${remark} ${result.detail ?? ''}`.trim() }
}
