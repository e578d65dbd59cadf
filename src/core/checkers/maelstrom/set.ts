import { countWithNoun } from '../../../lib/format-text.ts'
import type { Value } from '../../engine/protocol.ts'
import type { HistoryCall } from '../history/history.ts'
import { valueAsList, isReadCall } from '../linearizability/problem.ts'
import { toJsonWithEdn } from '../history/edn-literals.ts'
import {
  describeHistoryCall,
  abbreviateValue,
  describeCompletionTime,
  describeInvocationTime,
} from '../history/call-text.ts'
import type { WorkloadVerdict } from './result.ts'

interface Element {
  readonly add: HistoryCall
  /** The first call whose completion proved that the element exists: its add, or a read. */
  known?: HistoryCall
  /** The last-invoked read that contained the element (`present`), and the last that did not (`absent`). */
  present?: HistoryCall
  absent?: HistoryCall
}

/**
 * Checks that an eventually consistent set loses no element: the last read must contain every element known to exist
 * before that read started. This is Jepsen's `set-full`, which Maelstrom uses for broadcast and g-set.
 */
export function checkEventualSet(calls: readonly HistoryCall[]): WorkloadVerdict {
  const { elements, unexpected } = trackElements(calls)
  const startOf = (call: HistoryCall | undefined): number => call?.start ?? -Infinity
  const missed = elements.filter(({ known, absent }) => known && known.end < startOf(absent))
  const lost = missed.filter(({ present, absent }) => startOf(present) < startOf(absent))
  const stable = elements.filter(({ present, absent }) => startOf(absent) < startOf(present))
  const [first] = lost
  if (first?.known && first.absent) {
    const { add, known, absent } = first
    const evidence = isReadCall(known) ? 'returned it' : 'was acknowledged'
    const more = lost.length > 1 ? ` ${lost.length} of ${elements.length} elements are lost.` : ''
    return {
      holds: false,
      why: `The element ${abbreviateValue(add.input)} is lost: ${describeHistoryCall(known)} ${evidence} ${describeCompletionTime(known)}, but the last read, ${describeHistoryCall(absent)} invoked ${describeInvocationTime(absent)}, does not contain it.${more}`,
      operations: [...new Set([absent.id, add.id, known.id])],
    }
  }
  if (stable.length === 0) {
    const why =
      'No element was lost, but the last read contains none of the added elements. This check requires a read after a successful add operation.'
    return { holds: null, why, operations: [] }
  }
  const unconfirmed = elements.length - stable.length
  const stale = missed.toSorted((a, b) => startOf(b.absent) - startOf(a.absent))[0]
  const sentences = [
    `No element is lost: the last read contains ${stable.length} of ${countWithNoun(elements.length, 'element')}.`,
    unconfirmed > 0 && 'The others were not acknowledged or read before that read started.',
    stale?.absent &&
      `Stale reads missed ${countWithNoun(missed.length, 'element')}; for example, ${describeHistoryCall(stale.absent)} ${describeCompletionTime(stale.absent)} lacks ${abbreviateValue(stale.add.input)}. This rule allows stale reads, but linearizability does not.`,
    unexpected &&
      `Maelstrom’s rule ignores the fact that ${describeHistoryCall(unexpected.read)} ${describeCompletionTime(unexpected.read)} contains ${abbreviateValue(unexpected.value)}, although the add for that element had not started or had failed.`,
  ]
  return { holds: true, why: sentences.filter(Boolean).join(' '), operations: [] }
}

function trackElements(calls: readonly HistoryCall[]) {
  const elements = new Map<string, Element>()
  let unexpected: { readonly read: HistoryCall; readonly value: Value } | undefined
  const events = calls.flatMap((call) => [
    ...(isReadCall(call) ? [] : [{ call, at: call.start }]),
    ...(call.outcome === 'ok' ? [{ call, at: call.end }] : []),
  ])
  for (const { call, at } of events.sort((a, b) => a.at - b.at)) {
    if (!isReadCall(call)) {
      const name = toJsonWithEdn(call.input)
      const element = elements.get(name)
      if (element && at === call.end) element.known ??= call
      // Unlike in Jepsen, adding an element again does not erase what is known about it.
      else if (!element || element.add.outcome === 'failed') elements.set(name, { ...element, add: call })
      continue
    }
    const seen = new Map(valueAsList(call.output).map((value) => [toJsonWithEdn(value), value]))
    for (const [name, value] of seen) {
      if ((elements.get(name)?.add.outcome ?? 'failed') === 'failed') unexpected ??= { read: call, value }
    }
    for (const [name, element] of elements) {
      const side = seen.has(name) ? 'present' : 'absent'
      if (side === 'present') element.known ??= call
      if ((element[side]?.start ?? -Infinity) < call.start) element[side] = call
    }
  }
  return { elements: [...elements.values()], unexpected }
}
