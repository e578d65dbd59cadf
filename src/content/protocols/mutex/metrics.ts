import { microsToMs, type Metric, type Micros, type NodeId } from '../../../core/engine/protocol.ts'
import { omit } from '../../../lib/omit.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import { getMutexPhase, classifyMutexTransition } from './request-and-phase-helpers.ts'

const entries = counterMetric({
  id: 'entries',
  title: 'Entries into the critical section',
  unit: 'entries',
  step: (count, _event, before, after) => count + Number(classifyMutexTransition(before, after).enters),
})

const overlappingEntries: Metric<{ inside: number; count: number }> = {
  id: 'overlappingEntries',
  title: 'Entries while another node was in the critical section',
  unit: 'entries',
  start: () => ({ inside: 0, count: 0 }),
  step(state, _event, before, after) {
    const { enters, exits } = classifyMutexTransition(before, after)
    if (enters) return { inside: state.inside + 1, count: state.count + Number(state.inside > 0) }
    return exits ? { ...state, inside: state.inside - 1 } : state
  },
  value: ({ count }) => count,
}

/** Application messages and writes to the resource are not part of the algorithm. */
const messagesPerEntry: Metric<{ messages: number; count: number }> = {
  id: 'messagesPerEntry',
  title: 'Messages per entry',
  unit: 'messages',
  start: () => ({ messages: 0, count: 0 }),
  step(state, _event, before, after, _config, effects = []) {
    const sent = effects.filter(
      ({ type, params }) => type === 'send' && !['app', 'write'].includes(params.message.type),
    )
    const { enters } = classifyMutexTransition(before, after)
    return sent.length > 0 || enters
      ? { messages: state.messages + sent.length, count: state.count + Number(enters) }
      : state
  },
  value: ({ messages, count }) => (count === 0 ? null : messages / count),
}

interface Delays {
  /** The time and step of the request of each node that is waiting or inside. */
  readonly requests: Readonly<Record<NodeId, Moment & { readonly wasAlone: boolean }>>
  readonly lastExit?: Moment
  readonly sum: Micros
  readonly count: number
}

interface Moment {
  readonly at: Micros
  readonly step: number
}

/** Averages the time from `getStart` to an entry. `getStart` returns undefined for an entry that does not count. */
const createMeanDelay = (
  id: string,
  title: string,
  getStart: (request: Delays['requests'][NodeId], lastExit: Moment | undefined) => Moment | undefined,
): Metric<Delays> => ({
  id,
  title,
  unit: 'ms',
  start: () => ({ requests: {}, sum: 0, count: 0 }),
  step(state, { node, at, step }, before, after) {
    if (getMutexPhase(before) === getMutexPhase(after)) return state
    const { enters, exits } = classifyMutexTransition(before, after)
    if (getMutexPhase(after) === 'released') {
      return { ...state, requests: omit(state.requests, node), ...(exits && { lastExit: { at, step } }) }
    }
    const request = state.requests[node] ?? { at, step, wasAlone: Object.keys(state.requests).length === 0 }
    const start = enters && getStart(request, state.lastExit)
    const requests = { ...state.requests, [node]: request }
    return { ...state, requests, ...(start && { sum: state.sum + at - start.at, count: state.count + 1 }) }
  },
  value: ({ sum, count }) => (count === 0 ? null : microsToMs(sum / count)),
})

export const mutexMetrics = [
  entries,
  overlappingEntries,
  messagesPerEntry,
  createMeanDelay(
    'clientDelayMs',
    'Client delay: from request to entry, if no other node is ahead',
    (request, lastExit) => (request.wasAlone && (!lastExit || lastExit.step < request.step) ? request : undefined),
  ),
  createMeanDelay(
    'synchronizationDelayMs',
    'Synchronization delay: from an exit to the next entry',
    (request, lastExit) => (lastExit && request.step < lastExit.step ? lastExit : undefined),
  ),
  createMeanDelay('waitingTimeMs', 'Mean waiting time: from request to entry', (request) => request),
]
