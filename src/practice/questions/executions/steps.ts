/**
 * An execution is a list of steps without times. `n1 n2 prepare 2` delivers the second Prepare that n1 has sent to n2,
 * and `n1 election` fires n1's election timer. Answers are stored and handed in as such lists, so the format is fixed.
 */
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Micros } from '#engine/simulator/protocol.ts'
import type { MessageId, TraceEvent } from '#engine/simulator/trace.ts'

export type Step = string

/** The id of an execution in a `QuestionAnswer`. It is not one of the question's fields. */
export const STEPS_FIELD = 'steps'
export const MAX_STEPS = 200

const DELIVERY = /^([cn]\d) ([cn]\d) (\w+) ([1-9]\d{0,2})$/
const TIMEOUT = /^([cn]\d) (\w+)$/

export const toDelivery = (from: string, to: string, type: string, ordinal = 1): Step =>
  `${from} ${to} ${type} ${ordinal}`

export const toTimeout = (node: string, timer: string): Step => `${node} ${timer}`

/** Returns the name of the timer that a step fires, if it fires one. */
export const getStepTimer = (step: Step): string | undefined => TIMEOUT.exec(step)?.[2]

const listDeliveries = (steps: readonly Step[], from: string, to: string, type: string): readonly Step[] =>
  steps.filter((step) => step.startsWith(`${from} ${to} ${type} `))

/** Appends the delivery of a request, unless `steps` has it, and that of its response. Every such request must get one. */
export function withRoundTrip(steps: readonly Step[], request: Step, responseType: string): readonly Step[] {
  const [from = '', to = '', type = ''] = request.split(' ')
  const all = steps.includes(request) ? steps : [...steps, request]
  return [...all, toDelivery(to, from, responseType, listDeliveries(all, from, to, type).indexOf(request) + 1)]
}

/** Returns the script entry of a step after the `earlier` ones, or `undefined` if it is malformed or delivers a message again. */
export function toIntervention(step: Step, earlier: readonly Step[], atMs: number): Intervention | undefined {
  const [, node, timer] = TIMEOUT.exec(step) ?? []
  if (node && timer) return { atMs, do: 'timeout', node, timer }
  const [, from, to, type] = DELIVERY.exec(step) ?? []
  if (!from || !to || !type || earlier.includes(step)) return undefined
  const getOrdinal = (delivery: Step) => Number(delivery.split(' ').at(-1))
  const older = listDeliveries(earlier, from, to, type).filter((other) => getOrdinal(other) < getOrdinal(step))
  return { atMs, do: 'release', from, to, type, nth: getOrdinal(step) - older.length }
}

/** Returns the steps of a trace. A message that was dropped is simply never delivered. */
export function listTraceSteps(trace: readonly TraceEvent[]): { readonly step: Step; readonly at: Micros }[] {
  const sendIds = new Map<string, number[]>()
  const getSendIds = ({ from, to, type }: MessageId) => {
    const link = `${from} ${to} ${type}`
    const ids = sendIds.get(link) ?? []
    sendIds.set(link, ids)
    return ids
  }
  return trace.flatMap((event) => {
    if (event.kind === 'send') getSendIds(event.messageId).push(event.id)
    if (event.kind === 'timer') return { step: toTimeout(event.node, event.name), at: event.at }
    if (event.kind !== 'deliver') return []
    const { from, to, type } = event.messageId
    return { step: toDelivery(from, to, type, getSendIds(event.messageId).indexOf(event.send) + 1), at: event.at }
  })
}
