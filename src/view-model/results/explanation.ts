import { isFault } from '#core/engine/faults/interventions.ts'
import type { ComparedResult, Result } from '#core/engine/protocol/results.ts'
import { omit } from '#lib/omit.ts'
import { findAll } from './finding/finders.ts'
import type { Finding } from './finding/finding.ts'
import { MILD_KINDS, UNSAFE_KINDS } from './result.ts'
import type { Context } from './wording/context.ts'
import { describeFinding } from './wording/reasons.ts'
import { LASTING_STATES } from './wording/remarks.ts'

/** Puts the findings of a comparison into the protocol's words, and adds those that only the protocol can see. */

/** A result of the comparison has the fields of `ComparedResult`. One that a protocol finds does not. */
export interface FoundResult extends Result, Partial<Omit<ComparedResult, keyof Result>> {
  /** True if the baseline has it too. */
  readonly isAnyway?: boolean
  /** True if the protocol has chosen the kind. */
  readonly isNamed?: boolean
  /** True for a write that a running leader lacks. */
  readonly isServedWithout?: boolean
}

export function findResults(context: Context): readonly FoundResult[] {
  const explained = findAll(context).flatMap((finding) => explain(finding, context) ?? [])

  // A cause may precede the action.
  return [...findProtocolResults(context), ...explained].map((result) => ({
    ...result,
    at: Math.max(result.at, context.from),
  }))
}

/** Returns `undefined` if the protocol says that the finding is no result. */
export function explain(finding: Finding, context: Context): FoundResult | undefined {
  const { rules, delayed, isOtherEdit } = context
  const general = describeFinding(finding, context)
  const { fact, isAnyway = false } = finding
  const isServedWithout = fact.is === 'unavailableWrites' && fact.leader !== undefined
  const result = { ...general, isAnyway, isServedWithout }

  // If the response itself is delayed, a retry in the meantime is not the reason.
  if (result.kind === 'delayed' && result.request && result.at === delayed?.at) return result
  // A protocol's other reasons assume that the action is a fault or a repair.
  if (isOtherEdit && !UNSAFE_KINDS.has(result.kind)) return result

  const change = rules?.explain?.(general, context)
  if (change === null) return undefined
  if (typeof change === 'string') return { ...result, text: change }
  // A protocol that names the result also decides how severe it is, whatever the check guarantees.
  const keepsCheck = !change?.kind || UNSAFE_KINDS.has(change.kind)
  const checked = keepsCheck ? result : omit(result, 'check')
  // A result of another kind about other nodes is no longer about the request.
  const kept = change?.kind && change.nodes ? omit(checked, 'request') : checked
  return { ...kept, ...change, isNamed: change?.kind !== undefined }
}

/** Returns what the protocol finds, and marks the harm that the baseline's faults do anyway. */
function findProtocolResults(context: Context): readonly FoundResult[] {
  const { rules, baseline, action, isOtherEdit } = context
  const found = isOtherEdit ? [] : (rules?.find?.(context) ?? [])
  const faults = baseline.source.plan.script.filter(isFault)
  const other = faults.findLast(({ atMs }) => atMs <= action.atMs) ?? faults[0]
  if (!other || found.every(({ kind }) => MILD_KINDS.has(kind))) return found

  const runs = { run: baseline, history: baseline, previous: baseline }
  const usual = rules?.find?.({ ...context, ...runs, action: other, isRepair: false, delayed: undefined }) ?? []
  // To stop a node that was only waiting is new harm.
  const stopped = action.do === 'crash' || action.do === 'pause' ? action.node : undefined
  const isUsual = (result: Result) =>
    usual.some((candidate) =>
      result.nodes?.some((id) => id === stopped) ? candidate.text === result.text : isSameResult(candidate, result),
    )
  return found.map((result) => ({ ...result, isAnyway: !MILD_KINDS.has(result.kind) && isUsual(result) }))
}

/** A node that stays blocked for one more reason is no new result. */
export function isSameResult(a: Result, b: Result): boolean {
  if (a.kind !== b.kind || a.request?.op.id !== b.request?.op.id) return false
  if (a.text === b.text) return true
  return a.kind in LASTING_STATES && a.nodes !== undefined && a.nodes.toSorted().join() === b.nodes?.toSorted().join()
}
