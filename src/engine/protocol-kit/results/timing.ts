import type { InterventionKind } from '#engine/simulator/faults/interventions.ts'
import type { Micros, NodeId } from '#engine/simulator/protocol.ts'
import type { AppliedAction, ObservedRun } from '#engine/simulator/protocol/results.ts'
import type { TraceEventOf } from '#engine/simulator/trace.ts'
import { describeLossCause, findMissing, type Wait } from './causes.ts'
import type { Context } from './context.ts'
import { getArrivals } from './messages.ts'

/** Blames the faults that stop no message, such as a slow server or a wrong clock, by running again without them. */

type Note = TraceEventOf<'note'>

/** Something that has happened to `nodes` by the time `at`. */
interface Effect<S, N extends string = string> {
  readonly nodes: readonly NodeId[]
  readonly at: Micros
  /** Returns true if another run has it too. That run ends a few seconds of playback after `at`. */
  occursIn(this: void, run: ObservedRun<S, N>): boolean
  /** Selects the faults that can only have set the stage for it. */
  readonly isInnocent?: (fault: AppliedAction) => boolean
}

/** Each suspect costs one more run. */
const MAX_SUSPECTS = 4
/** Without a fault, the same effect may show this many seconds of playback later. */
const GRACE_SECONDS = 2

/** Returns `S2’s clock is fast` or `S1 is slow`, for the latest fault of the nodes without which the effect is gone. */
export function describeTiming<S, N extends string>(
  effect: Effect<S, NoInfer<N>>,
  context: Context<S, N>,
): string | undefined {
  const fault = findTimingFault(effect, context)
  return fault && formatTimingFault(fault, context)
}

function findTimingFault<S>(effect: Effect<S>, context: Context<S>): AppliedAction | undefined {
  const { nodes, at, occursIn, isInnocent } = effect
  const { run, second, replayWithout } = context
  const isSuspect = (action: AppliedAction) =>
    action.at <= at && action.nodes.some((id) => nodes.includes(id)) && formatTimingFault(action, context) !== undefined
  const isNeeded = ({ entry }: AppliedAction) => {
    const other = replayWithout(entry, at + GRACE_SECONDS * second)
    return other !== undefined && !occursIn(other)
  }

  return run.actions
    .filter((action) => isSuspect(action) && !isInnocent?.(action))
    .slice(-MAX_SUSPECTS)
    .findLast(isNeeded)
}

/**
 * Returns the fault of the note's node or of `peers` without which the node writes no such note at about that time.
 * `keys` name the values that tell the note's subject, such as `peer` or `txn`.
 */
export function describeNoteTiming(note: Note, peers: readonly NodeId[], context: Context, ...keys: readonly string[]) {
  return describeTiming(toEffect(note, peers, context, keys), context)
}

function toEffect(note: Note, peers: readonly NodeId[], context: Context, keys: readonly string[]) {
  const earliest = note.at - GRACE_SECONDS * context.second
  const latest = note.at + context.second / 2
  const isSame = ({ node, at, values }: Note) =>
    node === note.node && at >= earliest && at <= latest && keys.every((key) => values[key] === note.values[key])

  const occursIn = (other: ObservedRun) => other.notes(note.note).some(isSame)
  return { nodes: [note.node, ...peers], at: note.at, occursIn }
}

/** Describes a fault that changes only when things happen. Returns `undefined` for any other action. */
export function formatTimingFault(action: AppliedAction, context: Context): string | undefined {
  const { entry, nodes } = action
  const { names, formatMessage } = context
  if (action.isRepair) return undefined

  const [name, receiver] = nodes.map((id) => names(id))
  const is = isUndone(action, context) ? 'was' : 'is'
  switch (entry.do) {
    case 'drift':
      return `${name}’s clock ${is} ${entry.driftPpm > 0 ? 'fast' : 'slow'}`
    case 'skew':
      return `${name}’s clock was set ${entry.offsetMs > 0 ? 'ahead' : 'back'}`
    case 'slow':
      return `${name} ${is} slow`
    case 'pause':
      return `${name} ${is} paused`
    case 'timeout':
      return `${name}’s timer fired early`
    case 'slowLink':
    case 'bandwidth':
      return `the link between ${names(...nodes)} ${is} slow`
    case 'hold':
      return `${name}’s ${formatMessage({ type: entry.type ?? 'message' })} to ${receiver} is delayed`
    default:
      return undefined
  }
}

const ENDS_OF_PAUSE: readonly InterventionKind[] = ['resume', 'crash', 'restart', 'wipe']

/** Returns true if a later action may have ended or replaced a lasting fault. */
function isUndone(fault: AppliedAction, { run }: Context): boolean {
  const endings = fault.entry.do === 'pause' ? ENDS_OF_PAUSE : [fault.entry.do]
  const undoes = ({ entry, nodes }: AppliedAction) => {
    if (entry.do === 'heal') return entry.all === true || !('node' in fault.entry)
    return endings.includes(entry.do) && nodes.every((id) => fault.nodes.includes(id))
  }
  return run.actions.some((later) => later.at > fault.at && undoes(later))
}

/** A node has given up on `peer`. `types` are those of the heartbeats, or of the probes and their replies. */
interface Timeout {
  readonly note: Note
  readonly peer: NodeId
  readonly types: readonly string[]
  /** The time from which the peer owes signals, such as its election. Default: 0. */
  readonly owedSince?: Micros
  /** Set to say so if a slow peer has delayed its heartbeats. */
  readonly namesHeartbeats?: boolean
}

/** Returns why a node timed out: the first fault since the peer's last signal, or else a fault of timing. */
export function describeTimeoutCause(timeout: Timeout, context: Context): string | undefined {
  const { note, peer, types, owedSince = 0 } = timeout
  const lastSignal = getArrivals(note.node, { since: 0, until: note.at }, context).findLast(
    ({ id, messageId }) => id < note.id && messageId.from === peer && types.includes(messageId.type),
  )
  const since = Math.max(owedSince, lastSignal?.messageId.sentAt ?? 0)

  return describeMissingSignal(timeout, since, context) ?? describeLateSignal(timeout, lastSignal?.at ?? since, context)
}

/** Returns what has stopped the peer or its signals from the time `since` on. */
function describeMissingSignal({ note, peer, types }: Timeout, since: Micros, context: Context): string | undefined {
  const { run, names } = context
  const { node, at: until } = note

  // A single type is a heartbeat, and the node's own heartbeats do not matter to its timeout.
  const needs: Wait['needs'] = ({ message, to }) => types.includes(message.type) && (types.length > 1 || to === node)
  const missing = findMissing({ node, peers: [peer], since, until, needs }, context)
  const stop = run.actions.find(
    ({ entry, nodes, at }) => entry.do in STOPS && nodes.includes(peer) && at >= since && at <= until,
  )

  // A single lost signal, or the node's own downtime, does not explain a silence that the peer's crash has prolonged.
  const lost = missing.findLast(({ at, why }) => !stop || (at < stop.at && (why === 'blocked' || why === 'waiting')))
  if (lost) return describeLossCause(lost, context)
  return stop && `${names(peer)} ${STOPS[stop.entry.do]}`
}

function describeLateSignal(timeout: Timeout, since: Micros, context: Context): string | undefined {
  const { note, peer } = timeout

  // Giving up on another peer is not the same timeout.
  const keys = Object.keys(note.values).filter((key) => note.values[key] === peer)
  // A peer with a fast clock only sends its heartbeats sooner.
  const isInnocent = ({ entry }: AppliedAction) =>
    timeout.namesHeartbeats === true && entry.do === 'drift' && entry.driftPpm > 0 && entry.node !== note.node

  const fault = findTimingFault({ ...toEffect(note, [peer], context, keys), isInnocent }, context)
  return fault && (describeLateHeartbeats(fault, timeout, since, context) ?? formatTimingFault(fault, context))
}

/** Blames a slow peer if, without that fault, a heartbeat arrives in the silence before the timeout. */
function describeLateHeartbeats({ entry, nodes }: AppliedAction, timeout: Timeout, since: Micros, context: Context) {
  const { note, peer, types, namesHeartbeats } = timeout
  const isSlowClock = entry.do === 'drift' && entry.driftPpm < 0
  if (!namesHeartbeats || !nodes.includes(peer) || !(isSlowClock || entry.do === 'slow')) return undefined

  const history = context.replayWithout(entry, note.at)
  const arrivals = history ? getArrivals(note.node, { since: since + 1, until: note.at }, { ...context, history }) : []
  if (!arrivals.some(({ messageId }) => messageId.from === peer && types.includes(messageId.type))) return undefined

  return `${context.names(peer)}’s slow ${isSlowClock ? 'clock' : 'processing'} delayed its heartbeats`
}

const STOPS: Partial<Record<InterventionKind, string>> = {
  crash: 'crashed',
  pause: 'was paused',
  wipe: 'lost its disk',
}
