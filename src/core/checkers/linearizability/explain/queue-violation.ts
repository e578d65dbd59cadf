import type { Value } from '#core/engine/protocol.ts'
import {
  describeCallWithoutKey,
  formatCallKeySuffix,
  abbreviateValue,
  describeCompletionTime,
  describeInvocationTime,
} from '../../history/call-text.ts'
import type { HistoryCall, HistoryModelName } from '../../history/history.ts'
import { createWingGongChecker, createFastChecker } from '../prefix-checkers.ts'
import { valueAsList, isSameCallValue, type LinearizabilityProblem } from '../problem.ts'
import type { NonLinearizableContext } from '../result.ts'

/** The maximum number of search states to visit when checking one subset of a queue's calls. */
const MAX_CONFIGURATIONS = 20_000

/**
 * Returns a small set of queue calls that cannot be linearized. Tries, in order: the known conflict `hint`, `hint` plus
 * the pending dequeues, the calls with the same value as the offending call, and all calls.
 */
export function findQueueCounterexample(
  problem: LinearizabilityProblem,
  culprit: HistoryCall,
  hint: readonly HistoryCall[] | null,
): readonly HistoryCall[] {
  const { calls, initial, model } = problem
  const pending = calls.filter(({ kind, end }) => kind === 'dequeue' && end === Infinity)
  const fails = (subset: readonly HistoryCall[], checkAs: HistoryModelName): boolean => {
    const values = new Set(subset.map((call) => JSON.stringify(valueOf(call))))
    // Calls outside the subset may have taken effect at any time.
    const others = calls.filter(
      (call) =>
        !subset.includes(call) &&
        (pending.includes(call) || (call.kind === 'enqueue' && values.has(JSON.stringify(call.input)))),
    )
    const start = (calls[0]?.start ?? 0) - others.length - 1
    const relaxed = others.map((call, i): HistoryCall => ({
      ...call,
      outcome: 'unknown',
      start: start + i,
      end: Infinity,
    }))
    const wasDequeued = (value: Value): boolean =>
      calls.some((call) => call.kind === 'dequeue' && isSameCallValue(call.output, value) && !subset.includes(call))
    const initialItems = initial === 'any' ? [] : valueAsList(initial.value).filter((value) => !wasDequeued(value))
    const subproblem = { ...problem, model: checkAs, initial: { value: initialItems }, calls: [...relaxed, ...subset] }
    const check = createFastChecker(subproblem) ?? createWingGongChecker(subproblem, { limit: MAX_CONFIGURATIONS })
    return check(Infinity).holds === false
  }
  const withCulprit = (subset: readonly HistoryCall[]) =>
    calls.filter((call) => call === culprit || subset.includes(call))
  const candidates = hint === null ? [] : [withCulprit(hint), withCulprit([...hint, ...pending])]
  const sameValue = calls.filter((call) => isSameCallValue(valueOf(call), valueOf(culprit)))
  return (
    candidates.find((subset) => fails(subset, model)) ??
    (culprit.output !== null && fails(sameValue, 'unordered-queue') ? sameValue : calls)
  )
}

export function explainQueueViolation({
  full,
  prefix,
  culprit,
  getCounterexample,
}: NonLinearizableContext): string | null {
  if (culprit.kind !== 'dequeue' || prefix.initial === 'any') return null
  const seen = culprit.output
  if (seen === null) return null
  const isInitial = valueAsList(prefix.initial.value).some((value) => isSameCallValue(value, seen))
  const enqueues = prefix.calls.filter(({ kind, input }) => kind === 'enqueue' && isSameCallValue(input, seen))
  if (enqueues.length === 0 && !isInitial) {
    const later = full.calls.find(({ kind, input }) => kind === 'enqueue' && isSameCallValue(input, seen))
    return later
      ? `${abbreviateValue(seen)} had not been enqueued yet: ${describeCallWithoutKey(later)} started ${describeInvocationTime(later)}`
      : `no client ever enqueued ${abbreviateValue(seen)}${formatCallKeySuffix(culprit)}`
  }
  const other = getCounterexample().find(
    (call) => call !== culprit && call.kind === 'dequeue' && isSameCallValue(call.output, seen),
  )
  if (other && enqueues.length + Number(isInitial) === 1)
    return `${describeCallWithoutKey(other)} had returned the same element ${describeCompletionTime(other)}, and it was enqueued only once`
  const [enqueue] = enqueues
  const before = getCounterexample().find(
    ({ kind, input, end }) => kind === 'enqueue' && !isSameCallValue(input, seen) && enqueue && end < enqueue.start,
  )
  if (prefix.model !== 'fifo-queue' || !before || !enqueue) return null
  return `${describeCallWithoutKey(before)} had completed ${describeCompletionTime(before)}, before the enqueue of ${abbreviateValue(seen)} started, and the earlier element had not been dequeued yet`
}

const valueOf = ({ kind, input, output }: HistoryCall): Value => (kind === 'enqueue' ? input : output)
