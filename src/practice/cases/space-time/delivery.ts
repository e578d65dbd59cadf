import { getConvention, getEventGraph, type DiagramEvent, type SpaceTimeCase } from './model.ts'

/** The order in which processes deliver messages. A message is identified by its send event. */

export type DeliveryOrder = 'fifo' | 'causal' | 'total'
type HoldBackRule = 'none' | 'fifo' | 'causal'

/** Two deliveries of a process, by their receive events. A message that it does not receive is named by its send. */
export type DeliveryPair = readonly [first: string, second: string]

/** A violation, with the send events of its two messages. */
export interface OrderViolation {
  readonly process: number
  readonly sends: readonly [first: string, second: string]
  /** For total order, a process that delivers the two messages in the opposite order. */
  readonly witness?: number
}

export interface HoldBackResult {
  readonly order: HoldBackRule
  /** `until` is the receive that releases the message, or `null` if it stays in the queue. */
  readonly held: readonly { readonly receive: string; readonly until: string | null }[]
  /** For each process, the sends of the messages that it delivers, in order. */
  readonly delivered: Readonly<Record<string, readonly string[]>>
  /** For each send, the number of each process's messages in its causal past, including itself. */
  readonly vectors: Readonly<Record<string, readonly number[]>>
}

export const findReceive = (send: DiagramEvent, process: number): DiagramEvent | undefined =>
  send.outgoing.find(({ receive }) => receive?.process === process)?.receive

/** Returns whether a message is addressed to every process, including its sender. */
export function isBroadcast(diagram: SpaceTimeCase, send: DiagramEvent): boolean {
  const rule = getConvention(diagram, 'broadcasts')
  if (rule !== 'complete') return rule === 'all'
  const reached = send.outgoing.filter(({ receive }) => receive && receive.process !== send.process).length
  return send.inline?.isBroadcast === true || (reached > 0 && reached === diagram.processes.length - 1)
}

interface ProcessState {
  /** A process that draws the receipt of any of its own messages is taken to draw all of them. */
  readonly deliversAtSend: boolean
  /** The messages for this process that it has not delivered yet. */
  readonly missing: DiagramEvent[]
  readonly queue: DiagramEvent[]
  readonly delivered: DiagramEvent[]
  vector: readonly number[]
}

/** Runs the diagram with a hold-back queue at each process. A message's causal past has only what its sender delivered. */
function deliverMessages(diagram: SpaceTimeCase, rule: HoldBackRule) {
  const { rows, causalOrder } = getEventGraph(diagram)
  const sends = causalOrder.filter(({ outgoing }) => outgoing.length > 0)
  const broadcasts = new Set(sends.filter((send) => isBroadcast(diagram, send)))
  const processes = rows.map((row, process): ProcessState => ({
    deliversAtSend: row.every(({ incoming }) => incoming?.send.process !== process),
    missing: sends.filter((send) => broadcasts.has(send) || findReceive(send, process)),
    queue: [],
    delivered: [],
    vector: rows.map(() => 0),
  }))
  const vectors = new Map<DiagramEvent, readonly number[]>()
  const releases = new Map<DiagramEvent | undefined, DiagramEvent>()

  const precedes = (a: DiagramEvent, b: DiagramEvent) =>
    a !== b && (vectors.get(a)?.[a.process] ?? Infinity) <= (vectors.get(b)?.[a.process] ?? 0)
  const mustWaitFor = (send: DiagramEvent, other: DiagramEvent) =>
    precedes(other, send) && (rule === 'causal' || other.process === send.process)

  function releaseReadyMessages(state: ProcessState, event: DiagramEvent): void {
    const { missing, queue } = state
    const isReady = (send: DiagramEvent) => rule === 'none' || !missing.some((other) => mustWaitFor(send, other))
    // Only a delivery can release a waiting message.
    for (let send = queue.slice(-1).find(isReady); send; send = queue.find(isReady)) {
      queue.splice(queue.indexOf(send), 1)
      deliver(state, send)
      releases.set(findReceive(send, event.process), event)
      const sent = vectors.get(send)
      state.vector = state.vector.map((count, p) => Math.max(count, sent?.[p] ?? 0))
    }
  }

  function recordSend(state: ProcessState, send: DiagramEvent): void {
    state.vector = state.vector.with(send.process, (state.vector[send.process] ?? 0) + 1)
    vectors.set(send, state.vector)
    if (state.deliversAtSend && broadcasts.has(send)) deliver(state, send)
  }

  for (const event of causalOrder) {
    const state = processes[event.process] as ProcessState
    if (event.incoming) state.queue.push(event.incoming.send)
    releaseReadyMessages(state, event)
    if (event.outgoing.length > 0) recordSend(state, event)
  }
  return { processes, vectors, releases, precedes }
}

function deliver({ missing, delivered }: ProcessState, send: DiagramEvent): void {
  delivered.push(...missing.splice(missing.indexOf(send), 1))
}

function findViolations({ processes, precedes }: ReturnType<typeof deliverMessages>) {
  const violations: Record<DeliveryOrder, OrderViolation[]> = { fifo: [], causal: [], total: [] }
  const ranks = processes.map(({ delivered }) => new Map(delivered.map((send, rank) => [send, rank])))
  for (const [process, { delivered, missing }] of processes.entries())
    for (const [i, first] of delivered.entries()) {
      const others = [...ranks.entries()].filter(([, rank]) => rank.has(first))
      const isOwn = !findReceive(first, process)
      for (const second of [...delivered.slice(i + 1), ...missing]) {
        const violation = { process, sends: [first.name, second.name] } as const
        const [witness] = others.find(([, rank]) => (rank.get(second) ?? Infinity) < (rank.get(first) ?? 0)) ?? []
        if (witness !== undefined && ranks[process]?.has(second)) violations.total.push({ ...violation, witness })
        if (isOwn || !precedes(second, first)) continue
        violations.causal.push(violation)
        if (first.process === second.process) violations.fifo.push(violation)
      }
    }
  return violations
}

function summarizeHoldBack(diagram: SpaceTimeCase, order: HoldBackRule): HoldBackResult {
  const { processes, vectors, releases } = deliverMessages(diagram, order)
  return {
    order,
    held: getEventGraph(diagram)
      .events.filter((event) => event.incoming && releases.get(event) !== event)
      .map((event) => ({ receive: event.name, until: releases.get(event)?.name ?? null })),
    delivered: Object.fromEntries(
      diagram.processes.map(({ name }, p) => [name, processes[p]?.delivered.map((send) => send.name) ?? []]),
    ),
    vectors: Object.fromEntries([...vectors].map(([{ name }, vector]) => [name, vector])),
  }
}

/** If receives are deliveries and violate causal order, `holdBack` says what a causal hold-back queue would do. */
export function checkDelivery(diagram: SpaceTimeCase) {
  const { byName } = getEventGraph(diagram)
  const rule = getConvention(diagram, 'hold-back')
  const violations = findViolations(deliverMessages(diagram, rule))
  const toPairs = (order: DeliveryOrder) =>
    violations[order].map(({ process, sends: [first, second] }): DeliveryPair => {
      const toName = (send: string) => findReceive(byName.get(send) as DiagramEvent, process)?.name ?? send
      return [toName(first), toName(second)]
    })
  const fifo = toPairs('fifo')
  const causal = toPairs('causal')
  const total = toPairs('total')
  const delivery = {
    fifo: fifo.length === 0,
    causal: causal.length === 0,
    total: total.length === 0,
    violations: { fifo, causal, total },
  }
  const holdBack =
    rule === 'none' && delivery.causal ? null : summarizeHoldBack(diagram, rule === 'none' ? 'causal' : rule)
  return { delivery, holdBack, violations }
}
