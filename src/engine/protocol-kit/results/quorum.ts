import { plural } from '#engine/lib/format-text.ts'
import type { NodeId } from '#engine/simulator/protocol.ts'
import type { Context } from './context.ts'
import { getArrivals, getEvents, type Arrival, type Period } from './messages.ts'

/** Counts the replies that a node has received. */

/** The replies that a node needs. Take the numbers from the function that the protocol itself tests. */
export interface Quorum {
  /** The node that waits. It counts itself if it is one of `voters`. */
  readonly node: NodeId
  readonly voters: readonly NodeId[]
  readonly need: number
  /** Selects the messages that count, such as the acknowledgements of one entry. */
  readonly isReply: (arrival: Arrival) => boolean
  /** The voters in the plural. Default: `servers`. */
  readonly noun?: string
}

/** Returns the other voters whose replies are sent, and reach the node, in a period. */
export function getRepliers({ node, voters, isReply }: Quorum, period: Period, context: Context): readonly NodeId[] {
  const replies = getArrivals(node, period, context).filter(isReply)
  const senders = new Set(replies.flatMap(({ messageId }) => (messageId.sentAt >= period.since ? messageId.from : [])))
  return voters.filter((id) => id !== node && senders.has(id))
}

export const countVotes = ({ node, voters }: Quorum, repliers: readonly NodeId[]): number =>
  repliers.length + Number(voters.includes(node))

const hasAsked = ({ node, voters }: Quorum, period: Period, context: Context): boolean =>
  getEvents(period, context).some(
    (event) => event.kind === 'send' && event.node === node && voters.includes(event.messageId.to),
  )

/**
 * Returns `S2 needs 3 of 5 servers to commit x = 2, but only S1 replies`, where `purpose` is `to commit x = 2`. Returns
 * `undefined` if the node asks no voter in the period, or gets enough replies. The period must last as long as the wait.
 */
export function describeMissingQuorum(quorum: Quorum, purpose: string, period: Period, context: Context) {
  const { node, voters, need, noun = 'servers' } = quorum
  const { names } = context
  const repliers = getRepliers(quorum, period, context)
  if (countVotes(quorum, repliers) >= need || !hasAsked(quorum, period, context)) return undefined

  const all = need === 2 ? 'both' : `all ${need}`
  const needed = need === voters.length ? all : `${need} of ${voters.length}`
  const replies =
    repliers.length > 0
      ? `only ${names(...repliers)} ${plural(repliers.length, 'replies', 'reply')}`
      : 'gets no replies'
  return `${names(node)} needs ${needed} ${noun} ${purpose}, but ${replies}`
}

/**
 * Returns `S1 and S3 replied to S2, and 3 of 5 servers are a majority`, where `name` is `a majority`. Returns `undefined`
 * unless the replies in the period make the quorum. The period must end when the node decides.
 */
export function describeQuorum(quorum: Quorum, name: string, period: Period, context: Context): string | undefined {
  const { node, voters, need, noun = 'servers' } = quorum
  const { names } = context
  const repliers = getRepliers(quorum, period, context)
  const votes = countVotes(quorum, repliers)
  if (votes < need || repliers.length === 0) return undefined

  const count = `${votes} of ${voters.length} ${noun} ${plural(votes, 'is', 'are')} ${name}`
  return `${names(...repliers)} replied to ${names(node)}, and ${count}`
}
