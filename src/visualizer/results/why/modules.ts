import { offers } from '#engine/simulator/capabilities.ts'
import type { NodeId } from '#engine/simulator/protocol.ts'
import type { TraceEvent } from '#engine/simulator/trace.ts'
import { isFaultActiveAtEvent } from '#visualizer/scene/fault-intervals.ts'
import { isBlamable } from '../blame.ts'
import type { Result } from '../result.ts'
import { getEntry, getParent, type History, type Note } from './history.ts'
import { getNotes } from './premises.ts'

/** A module names no premises, and its guarantees name only servers. These rules take their place. */

const MAX_FAULTS_OF_STALL = 3

export const isOfModule = ({ plan }: History): boolean => offers(plan.protocol, 'derivedDisplay')

/** Returns the steps in which the servers of a violation entered their states, and last sent each other a message. */
export function findStepsOfViolators({ kind, subject: { nodes } }: Result, history: History): readonly Note[] {
  if (kind !== 'violation' || !isOfModule(history)) return []

  const entries = nodes.map((id) => findStateEntry(id, history))
  const sends = nodes.flatMap((from) => nodes.filter((to) => to !== from).map((to) => findLastSend(from, to, history)))
  return [...entries, ...sends].flatMap((event) => (event ? getNotes(event, history).slice(-1) : []))
}

/** A server that has never changed its state has only changed its fields. */
const findStateEntry = (id: NodeId, { trace, notes }: History): TraceEvent | undefined =>
  trace.findLast((event) => event.kind === 'state' && event.node === id) ?? notes.findLast(({ node }) => node === id)

/** Only a message that has arrived counts. */
function findLastSend(from: NodeId, to: NodeId, history: History): TraceEvent | undefined {
  const delivery = history.trace.findLast(
    (event) => event.kind === 'deliver' && event.messageId.from === from && event.messageId.to === to,
  )
  return delivery && getParent(delivery, history)
}

/** A stall that no comparison has blamed gets the first faults that still last, or that the module does not tolerate. */
export function findFaultsOfStall({ kind, faults }: Result, history: History): readonly TraceEvent[] {
  if (kind !== 'blocked' || faults.length > 0 || !isOfModule(history)) return []

  const lasting = history.faults.filter((fault) => isFaultActiveAtEvent(fault, history.trace.length))
  const isSuspect = (action: TraceEvent) => {
    const entry = getEntry(action, history)
    if (!entry || !isBlamable(entry)) return false

    const isTolerated = history.plan.protocol.tolerates.some((tolerated) => tolerated === entry.do)
    return !isTolerated || lasting.some(({ startedBy }) => startedBy === action.id)
  }
  return history.actions.filter(isSuspect).slice(0, MAX_FAULTS_OF_STALL)
}
