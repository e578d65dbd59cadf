import { plural } from '../../lib/format-text.ts'
import { areConnected } from '../engine/network/reachability.ts'
import type { Micros, NodeId } from '../engine/protocol.ts'
import type { ComparedResult, Result, ResultContext, UndeliveredMessage } from '../engine/protocol/results.ts'

/** The reasons for which a node waits, for the results of algorithms whose nodes wait for particular peers. */

type Context = Omit<ResultContext, 'config'>

/** Returns `S1’s ACK to S2 was lost`. */
export const describeLoss = ({ from, to, message, why }: UndeliveredMessage, { names, formatMessage }: Context) =>
  `${names(from)}’s ${formatMessage(message)} to ${names(to)} ${why === 'waiting' ? 'has not arrived' : 'was lost'}`

/** Returns why `node` cannot exchange messages with some of `peers` at a time: `S2 has crashed`. */
export function describeUnreachable(node: NodeId, peers: readonly NodeId[], at: Micros, { run, names }: Context) {
  const world = run.worldAt(at)
  const states = run.serversAt(at).filter(({ id }) => peers.includes(id))

  const crashed = states.flatMap(({ id, up }) => (up === 'down' ? id : []))
  if (crashed.length > 0) return `${names(...crashed)} ${plural(crashed.length, 'has', 'have')} crashed`

  const paused = states.flatMap(({ id, up }) => (up === 'paused' ? id : []))
  if (paused.length > 0) return `${names(...paused)} ${plural(paused.length, 'is', 'are')} paused`

  const separated = peers.filter((id) => !areConnected({ sides: world.sides, links: [] }, node, id))
  if (separated.length > 0) return `a partition separates ${names(node)} from ${names(...separated)}`

  const cutOff = peers.find((id) => !areConnected(world, node, id))
  return cutOff && `the link between ${names(node, cutOff)} is cut`
}

/** Returns `S2 has lost its memory in a crash`, if the latest action has restarted one of `nodes`. */
export function describeRestart(nodes: readonly NodeId[], { action, names }: Context): string | undefined {
  if ((action.do !== 'restart' && action.do !== 'wipe') || !nodes.includes(action.node)) return undefined
  return `${names(action.node)} ${action.do === 'wipe' ? 'has lost its disk' : 'has lost its memory in a crash'}`
}

/** Returns why `node` lacks a message from `peers`: they are unreachable, or a message was lost. */
export function describeObstacle(node: NodeId, peers: readonly NodeId[], at: Micros, context: Context) {
  const lost = context.run.undelivered.find(
    ({ from, to, at: lostAt }) =>
      lostAt <= at && ((from === node && peers.includes(to)) || (to === node && peers.includes(from))),
  )
  return describeUnreachable(node, peers, at, context) ?? (lost && describeLoss(lost, context))
}

/** Returns `S2’s clock is behind`, for the first of `nodes` whose clock differs from the true time. */
export function describeWrongClock(nodes: readonly NodeId[], at: Micros, { run, names }: Context): string | undefined {
  const node = run.worldAt(at).nodes.find(({ state, clock }) => nodes.includes(state.id) && clock.offset !== 0)
  return node && `${names(node.state.id)}’s clock is ${node.clock.offset > 0 ? 'ahead' : 'behind'}`
}

/** Adds the reason to a `delayed` result, if the latest action is a slow link. `rule` says why the algorithm waits. */
export function explainSlowLink({ fact }: ComparedResult, rule: string, { action, names }: Context) {
  if (action.do !== 'slowLink') return undefined
  return `${fact}, because the link between ${names(action.from, action.to)} is slow and ${rule}`
}

/**
 * Returns the sentence of `describe` that has been true the longest at the end of the observed time, and since when.
 * Returns `undefined` if there is none at the end.
 */
export function findLastingSentence(
  describe: (at: Micros) => readonly string[],
  { run, from }: Context,
): Pick<Result, 'at' | 'text'> | undefined {
  const changes = [...run.events, ...run.undelivered].map(({ at }) => at)
  const times = [...new Set([from, ...changes])].toSorted((a, b) => b - a)

  let lasting = describe(run.to)
  let found: Pick<Result, 'at' | 'text'> | undefined
  for (const at of lasting.length > 0 ? times : []) {
    const current = describe(at)
    lasting = lasting.filter((sentence) => current.includes(sentence))
    const [text] = lasting
    if (text === undefined) break
    found = { at, text }
  }
  return found
}
