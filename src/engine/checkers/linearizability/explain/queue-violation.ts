import type { Value } from '#engine/simulator/protocol.ts'
import {
  describeCallWithoutKey,
  formatCallKeySuffix,
  abbreviateValue,
  describeCompletionTime,
  describeInvocationTime,
} from '../../history/call-text.ts'
import type { HistoryCall } from '../../history/history.ts'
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
  const { calls } = problem
  const withCulprit = (subset: readonly HistoryCall[]) =>
    calls.filter((call) => call === culprit || subset.includes(call))

  const hinted = hint ? [withCulprit(hint), withCulprit([...hint, ...calls.filter(isPendingDequeue)])] : []
  const confirmed = hinted.find((subset) => isCounterexample(subset, problem))
  if (confirmed) return confirmed
  if (culprit.output === null) return calls

  const sameValue = calls.filter((call) => isSameCallValue(valueOf(call), valueOf(culprit)))
  return isCounterexample(sameValue, { ...problem, model: 'unordered-queue' }) ? sameValue : calls
}

const isPendingDequeue = ({ kind, end }: HistoryCall): boolean => kind === 'dequeue' && end === Infinity

/** Returns true if `subset` cannot be linearized, whenever the problem's other calls take effect. */
function isCounterexample(subset: readonly HistoryCall[], problem: LinearizabilityProblem): boolean {
  const { calls, initial } = problem
  const others = calls.filter((call) => !subset.includes(call))

  const values = new Set(subset.map((call) => JSON.stringify(valueOf(call))))
  const enqueuesSameValue = ({ kind, input }: HistoryCall) => kind === 'enqueue' && values.has(JSON.stringify(input))
  const relevant = others.filter((call) => isPendingDequeue(call) || enqueuesSameValue(call))
  const start = (calls[0]?.start ?? 0) - relevant.length - 1
  const relaxed = relevant.map((call, i): HistoryCall => ({
    ...call,
    outcome: 'unknown',
    start: start + i,
    end: Infinity,
  }))

  const wasDequeued = (value: Value): boolean => others.some((call) => isDequeueOf(value, call))
  const initialItems = initial === 'any' ? [] : valueAsList(initial.value).filter((value) => !wasDequeued(value))

  const subproblem = { ...problem, initial: { value: initialItems }, calls: [...relaxed, ...subset] }
  const check = createFastChecker(subproblem) ?? createWingGongChecker(subproblem, { limit: MAX_CONFIGURATIONS })
  return check(Infinity).holds === false
}

export function explainQueueViolation(context: NonLinearizableContext): string | null {
  const { prefix, culprit } = context
  const seen = culprit.output
  if (culprit.kind !== 'dequeue' || seen === null || prefix.initial === 'any') return null

  const isInitial = valueAsList(prefix.initial.value).some((value) => isSameCallValue(value, seen))
  const enqueues = prefix.calls.filter((call) => isEnqueueOf(seen, call))
  const copies = enqueues.length + Number(isInitial)
  if (copies === 0) return explainMissingEnqueue(context)

  const counterexample = context.getCounterexample()
  const other = counterexample.find((call) => call !== culprit && isDequeueOf(seen, call))
  if (other && copies === 1)
    return `${describeCallWithoutKey(other)} had returned the same element ${describeCompletionTime(other)}, and it was enqueued only once`

  const [enqueue] = enqueues
  return enqueue && prefix.model === 'fifo-queue' ? explainOvertaking(seen, enqueue, counterexample) : null
}

function explainMissingEnqueue({ full, culprit }: NonLinearizableContext): string {
  const element = abbreviateValue(culprit.output)
  const later = full.calls.find((call) => isEnqueueOf(culprit.output, call))
  if (!later) return `no client ever enqueued ${element}${formatCallKeySuffix(culprit)}`
  return `${element} had not been enqueued yet: ${describeCallWithoutKey(later)} started ${describeInvocationTime(later)}`
}

function explainOvertaking(seen: Value, enqueue: HistoryCall, counterexample: readonly HistoryCall[]): string | null {
  const before = counterexample.find(
    ({ kind, input, end }) => kind === 'enqueue' && !isSameCallValue(input, seen) && end < enqueue.start,
  )
  if (!before) return null
  return `${describeCallWithoutKey(before)} had completed ${describeCompletionTime(before)}, before the enqueue of ${abbreviateValue(seen)} started, and the earlier element had not been dequeued yet`
}

const isEnqueueOf = (value: Value, { kind, input }: HistoryCall): boolean =>
  kind === 'enqueue' && isSameCallValue(input, value)

const isDequeueOf = (value: Value, { kind, output }: HistoryCall): boolean =>
  kind === 'dequeue' && isSameCallValue(output, value)

const valueOf = ({ kind, input, output }: HistoryCall): Value => (kind === 'enqueue' ? input : output)
