import { plural } from '#lib/format-text.ts'
import { areConnected } from '#core/engine/network/reachability.ts'
import type { Micros, NodeId } from '#core/engine/protocol.ts'
import type { UndeliveredMessage } from '#core/engine/protocol/results.ts'
import type { Context } from './context.ts'

/**
 * Describes the faults that a run shows. Each function returns a clause, or `undefined` if there is no such fault. A
 * fault that the run repairs is in the past tense, because the sentence stays after the repair.
 */

type LinkEnds = Pick<UndeliveredMessage, 'from' | 'to'>

// Nodes

/** Returns `S2 has crashed` or `S2 and S3 are paused`, for those of `ids` that are not running. */
export function describeStopped(ids: readonly NodeId[], at: Micros, { run, names }: Context): string | undefined {
  const states = run.worldAt(at).nodes.flatMap(({ state }) => (ids.includes(state.id) ? state : []))
  const runsAgain = (id: NodeId) => run.worldAt(run.to).nodes.some(({ state }) => state.id === id && state.up === 'up')

  const crashed = states.flatMap(({ id, up }) => (up === 'down' ? id : []))
  if (crashed.some(runsAgain)) return `${names(...crashed)} ${plural(crashed.length, 'was', 'were')} down`
  if (crashed.length > 0) return `${names(...crashed)} ${plural(crashed.length, 'has', 'have')} crashed`

  const paused = states.flatMap(({ id, up }) => (up === 'paused' ? id : []))
  if (paused.some(runsAgain)) return `${names(...paused)} ${plural(paused.length, 'was', 'were')} paused`
  return paused.length > 0 ? `${names(...paused)} ${plural(paused.length, 'is', 'are')} paused` : undefined
}

/** Returns `S2 has lost its disk`, if the latest action has wiped one of `ids`. */
export const describeWipe = (ids: readonly NodeId[], { action, names }: Context): string | undefined =>
  action.do === 'wipe' && ids.includes(action.node) ? `${names(action.node)} has lost its disk` : undefined

/** Returns `S2 has lost its memory in a crash`, or its disk, if the latest action has restarted one of `ids`. */
export function describeRestart(ids: readonly NodeId[], context: Context): string | undefined {
  const { action, names } = context
  if (action.do !== 'restart') return describeWipe(ids, context)
  return ids.includes(action.node) ? `${names(action.node)} has lost its memory in a crash` : undefined
}

/** Returns `S2’s clock is behind`, for the first of `nodes` whose clock differs from the true time. */
export function describeWrongClock(nodes: readonly NodeId[], at: Micros, { run, names }: Context): string | undefined {
  const node = run.worldAt(at).nodes.find(({ state, clock }) => nodes.includes(state.id) && clock.offset !== 0)
  return node && `${names(node.state.id)}’s clock is ${node.clock.offset > 0 ? 'ahead' : 'behind'}`
}

// Links

/** Returns why `node` cannot exchange messages with some of `peers`: they have stopped, or a partition or a cut. */
export function describeUnreachable(
  node: NodeId,
  peers: readonly NodeId[],
  at: Micros,
  context: Context,
): string | undefined {
  const { run, names } = context
  const stopped = describeStopped(peers, at, context)
  if (stopped) return stopped

  const world = run.worldAt(at)
  const isHealed = (id: NodeId) => areConnected(run.worldAt(run.to), node, id)
  const separated = peers.filter((id) => !areConnected({ sides: world.sides, links: [] }, node, id))
  const separates = separated.some(isHealed) ? 'separated' : 'separates'
  if (separated.length > 0) return `a partition ${separates} ${names(node)} from ${names(...separated)}`

  const peer = peers.find((id) => !areConnected(world, node, id))
  if (peer === undefined) return undefined

  const cuts = world.links.filter((link) => link.cut && isBetween(link, node, peer))
  const direction = cuts.length === 1 ? ' in one direction' : ''
  return `the link between ${names(node, peer)} ${isHealed(peer) ? 'was' : 'is'} cut${direction}`
}

const isBetween = ({ from, to }: LinkEnds, a: NodeId, b: NodeId): boolean =>
  (from === a && to === b) || (from === b && to === a)

export const formatSlowLink = ({ from, to }: LinkEnds, { names }: Context): string =>
  `the link between ${names(from, to)} is slow`

/** Returns `the link between S1 and S2 is slow` if a message has crossed a slow link since the fault. */
export function describeSlowLink(at: Micros, context: Context): string | undefined {
  const { run } = context
  const isUsed = (from: NodeId, to: NodeId) =>
    run.events.some(
      (event) => event.kind === 'send' && event.at <= at && event.node === from && event.messageId.to === to,
    )

  const link = run.worldAt(at).links.find(({ from, to, slowUs }) => slowUs > 0 && isUsed(from, to))
  return link && formatSlowLink(link, context)
}

// Messages

/** Returns `S1’s ACK to S2 was lost`. A message that is only held back is not called lost. */
export function describeLoss(
  { from, to, message, why }: UndeliveredMessage,
  { names, formatMessage }: Context,
): string {
  const subject = `${names(from)}’s ${formatMessage(message)}`
  return why === 'waiting' ? `${subject} did not reach ${names(to)}` : `${subject} to ${names(to)} was lost`
}

/** Returns `S1’s ACK to S2 is delayed`, if the latest action has delayed a message that was due by `at`. */
export function describeDelay(at: Micros, { delayed }: Context): string | undefined {
  return delayed && delayed.dueAt <= at ? `${delayed.name} is delayed` : undefined
}

/** Returns the fault of a node or a link that stopped a message, or else that the message was lost. */
export function describeLossCause(lost: UndeliveredMessage, context: Context): string {
  const { from, to, at, why } = lost
  if (why === 'dropped' || why === 'lost') return describeLoss(lost, context)

  return (
    describeStopped([from, to], at, context) ??
    describeUnreachable(from, [to], at, context) ??
    describeLoss(lost, context)
  )
}

/** Returns why `node` lacks a message from `peers`: they are unreachable, or a message was lost or delayed. */
export function describeObstacle(node: NodeId, peers: readonly NodeId[], at: Micros, context: Context) {
  const isWithPeer = (link: LinkEnds) => peers.some((peer) => isBetween(link, node, peer))
  const lost = context.run.undelivered.find((message) => message.at <= at && isWithPeer(message))

  const { delayed } = context
  const delay = delayed && isWithPeer(delayed) ? describeDelay(at, context) : undefined

  return describeUnreachable(node, peers, at, context) ?? (lost ? describeLoss(lost, context) : delay)
}

/** Like `describeObstacle`, but omits a cut that has stopped no message. What `node` lacks was then lost before the cut. */
export function describeActiveObstacle(node: NodeId, peers: readonly NodeId[], at: Micros, context: Context) {
  // A peer's own request is not what the node waits for.
  const needed = context.run.undelivered.filter(({ to, message }) => to !== node || message.type !== 'request')
  const affected = peers.filter((peer) => needed.some((lost) => isBetween(lost, node, peer)))

  return describeStopped(peers, at, context) ?? describeObstacle(node, affected, at, context)
}

/** Returns why `watcher` timed out on `peer` at `at`, such as `S2 crashed`. `signal` is what `peer` sends regularly. */
export function describeTimeoutCause(
  { watcher, peer, signal }: { readonly watcher: NodeId; readonly peer: NodeId; readonly signal: string },
  at: Micros,
  { run, delayed, names }: Context,
): string | undefined {
  const { nodes, links } = run.worldAt(at)
  const getNode = (id: NodeId) => nodes.find(({ state }) => state.id === id)
  const name = names(peer)
  const watcherName = names(watcher)

  const up = getNode(peer)?.state.up
  if (up !== 'up') return `${name} ${up === 'paused' ? 'is paused' : 'crashed'}`

  const hasRestarted = run.events.some((event) => event.kind === 'start' && event.node === peer && event.at <= at)
  if (hasRestarted) return `${name} restarted`

  const isToWatcher = ({ from, to }: LinkEnds) => from === peer && to === watcher
  const isOverdue = delayed && isToWatcher(delayed) && delayed.dueAt <= at && delayed.at > at
  const isMissing = isOverdue || run.undelivered.some((lost) => isToWatcher(lost) && lost.at <= at)
  if (isMissing) return `${name}’s ${signal} did not reach ${watcherName} in time`

  const isLinkSlow = links.some((link) => isToWatcher(link) && link.slowUs > 0)
  if (isLinkSlow) return `the slow link delayed ${name}’s ${signal}`

  if ((getNode(watcher)?.clock.driftPpm ?? 0) > 0) return `${watcherName}’s fast clock made it time out early`
  if ((getNode(peer)?.clock.driftPpm ?? 0) < 0) return `${name}’s slow clock delayed its ${signal}`
  return undefined
}

/** Returns the undelivered messages that are due to the latest action, and not to another fault. */
export function getNewLosses({ action, run, baseline, second }: Context): readonly UndeliveredMessage[] {
  const isUsual = ({ from, to, why, at }: UndeliveredMessage) => {
    const isSingle = why === 'dropped'
    const isByThen = (time: Micros) => (isSingle ? time === at : time <= at + second)
    return baseline.undelivered.some((old) => old.from === from && old.to === to && old.why === why && isByThen(old.at))
  }
  const isAffected = ({ from, to, why }: UndeliveredMessage) => {
    if (action.do === 'drop') return why === 'dropped'
    if (action.do === 'skew' || action.do === 'drift' || action.do === 'duplicate') return false
    return 'node' in action ? from === action.node || to === action.node : why !== 'refused' && why !== 'dropped'
  }
  return run.undelivered.filter((lost) => isAffected(lost) && !isUsual(lost))
}
