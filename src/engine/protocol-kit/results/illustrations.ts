import type { NodeId } from '#engine/simulator/protocol.ts'
import type { Illustration, MissingMessage, UndeliveredMessage } from '#engine/simulator/protocol/results.ts'
import { findMissing, type Wait } from './causes.ts'
import { getRunningServers, type Context } from './context.ts'
import { getEvents, type Period } from './messages.ts'
import { countVotes, getRepliers, type Quorum } from './quorum.ts'

/** Turns the wait that a sentence names into what the figures draw. */

const MAX_NAMED_PEERS = 3

/** Shows that a node waits for a message of one type: `waits for REPLY`, `from S4`. */
export function illustrateWait(wait: Wait, type: string, context: Context): Illustration {
  const { node, peers } = wait
  const { names, formatMessage } = context

  const text = `waits for ${formatMessage({ type })}`
  const detail = peers.length > 0 && peers.length <= MAX_NAMED_PEERS ? `from ${names(...peers)}` : undefined
  return { labels: [{ nodes: [node], text, detail }], missing: findAwaited(wait, type, context) }
}

/** Returns the messages of a wait that were stopped, and those of one type that a stopped peer has not sent. */
export function findAwaited(wait: Wait, type: string, context: Context): readonly MissingMessage[] {
  const missing = findMissing(wait, context)
  const running = getRunningServers(wait.until, context).map(({ id }) => id)
  const sent = getEvents(wait, context).flatMap((event) => (event.kind === 'send' ? event.messageId : []))

  const hasSent = (peer: NodeId) => sent.some((id) => id.from === peer && id.to === wait.node && id.type === type)
  const silent = wait.peers.filter((peer) => !running.includes(peer) && !hasSent(peer))
  return [...missing, ...silent.map((from) => ({ from, to: wait.node, message: { type }, why: 'unsent' as const }))]
}

/** Shows what `describeMissingQuorum` says. `text` is what the node cannot do: `cannot commit x = 2`. */
export function illustrateMissingQuorum(quorum: Quorum, text: string, period: Period, context: Context): Illustration {
  const { node, voters, need } = quorum
  const repliers = getRepliers(quorum, period, context)
  const peers = voters.filter((id) => id !== node && !repliers.includes(id))

  const detail = `only ${countVotes(quorum, repliers)} of ${voters.length}, needs ${need}`
  const stopped = findMissing({ ...period, node, peers, needs: ({ sentAt }) => sentAt >= period.since }, context)
  const isRequestOrReply = ({ from, send }: UndeliveredMessage) => from === node || isReplyTo(node, send, context)
  return { labels: [{ nodes: [node], text, detail, until: period.until }], missing: stopped.filter(isRequestOrReply) }
}

function isReplyTo(node: NodeId, send: number, { history }: Context): boolean {
  const cause = history.eventAt(history.eventAt(send)?.cause ?? -1)
  return cause?.kind === 'deliver' && cause.messageId.from === node
}
