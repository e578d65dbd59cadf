import { isFault, isRepair, type Intervention } from '#core/engine/faults/interventions.ts'
import { msToMicros, type Micros } from '#core/engine/protocol.ts'
import { resultLabels, type Result, type ResultRules } from '#core/engine/protocol/results.ts'
import { ignoreScenarioError } from '#core/engine/scenario/errors.ts'
import { getEditInterventions, type UserScriptEdit } from '#core/engine/scenario/user-edits.ts'
import { findSmallestSubset } from '#lib/smallest-subset.ts'
import type { Run } from '#runtime/run.ts'
import { humanizeIdsAndTimes, toSentence } from '#view-model/scene/text/event-sentences.ts'
import { formatList, formatTime } from '#view-model/scene/text/format.ts'
import { describeIntervention } from '#view-model/scene/text/intervention-labels.ts'
import { createComparison, getUserActions, stopAfter, withoutEntries, type Comparison } from './comparison.ts'
import { withDelayRemark } from './delay.ts'
import { withRepairedFault } from './repair.ts'
import { findUnrelatedViolation } from './safety.ts'
import { findResults, formatResult, MILD_KINDS, selectResults, type FoundResult } from './selection.ts'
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

/**
 * Returns what a fault or a repair of the user causes, by comparing the run with the same run without the user's faults.
 * Returns `undefined` if there is no such run. Simulates up to two minutes of playback beyond the last request. The
 * user's faults after `lastEdit` are left out.
 */
export function findFaultAnswer(
  run: Run,
  edit: UserScriptEdit,
  rules: ResultRules | undefined,
  lastEdit: UserScriptEdit = edit,
): FaultAnswer | undefined {
  return ignoreScenarioError(() => {
    const action = getEditInterventions(edit).at(-1) ?? edit.intervention
    const comparison = createComparison(stopAfter(run, lastEdit.intervention), action, rules)
    const until = comparison.run.to
    const noOp = findNoOp(edit, comparison)
    if (noOp) return { results: [toShownResult(noOp, comparison)], blamed: [], until }

    const own = selectResults(findResults(comparison), comparison)
    const caused = comparison.isRepair ? withRepairedFault(own, comparison) : withDelayRemark(own, comparison)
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
  const smallest = findSmallestSubset(faults, isEnough)
  const [only] = smallest
  if (!only || smallest.length > 1 || only === action || isRepair(action)) return smallest

  // On its own, another fault may have a worse result, which the comparison from the time of `action` cannot see.
  const others = faults.filter((fault) => fault !== only)
  const alone = createComparison(withoutEntries(run, others), only, rules)
  return selectResults(findResults(alone), alone).at(-1)?.kind === result.kind ? smallest : []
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
  return { ...result, detail: result.detail ? `${remark} ${toSentence(result.detail)}` : remark }
}
