import type { HandledNodeEvent, NodeId } from '#engine/simulator/protocol.ts'

/**
 * Derives the happened-before relation from the steps and deliveries of a run, so that an invariant does not have to
 * trust the clocks that it checks (Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978).
 */

/** One step of one node. */
export interface CausalEvent {
  readonly node: NodeId
  readonly step: number
  /** The latest step of each node that happened before this event or is this event. */
  readonly past: Readonly<Record<NodeId, number>>
  readonly previous: CausalEvent | undefined
}

/** The latest event of each node. A run starts with `{}`. */
export type LatestEventByNode = Readonly<Record<NodeId, CausalEvent>>

/** Returns the history with one more step, which becomes the latest event of its node. Pass every step of the run. */
export function recordCausalEvent(
  history: LatestEventByNode,
  { node, step, from, sentInStep = 0 }: HandledNodeEvent,
): LatestEventByNode {
  const previous = history[node]

  // The step in which the sender sent the message that this step receives, if it receives one.
  let send = from === undefined ? undefined : history[from]
  while (send && send.step > sentInStep) send = send.previous

  const past: Record<NodeId, number> = { ...previous?.past, [node]: step }
  for (const [id, latest] of Object.entries(send?.past ?? {})) past[id] = Math.max(latest, past[id] ?? 0)

  return { ...history, [node]: { node, step, past, previous } }
}

export const happenedBefore = (a: CausalEvent, b: CausalEvent): boolean =>
  a.step < b.step && (b.past[a.node] ?? -1) >= a.step
