import { areConnected } from '../engine/network/reachability.ts'
import type { Message, Micros, NodeId } from '../engine/protocol.ts'
import type { ComparedResult, ResultContext, UndeliveredMessage } from '../engine/protocol/results.ts'
import type { TraceEventOf } from '../engine/trace.ts'

/** Finds and describes causes in a run, for the results of protocols. */

type Context = Omit<ResultContext, 'config'>
type Note = TraceEventOf<'note'>

/** Returns why two nodes cannot communicate at a time, such as `S2 has crashed`. Returns `undefined` if they can. */
export function describeObstacle(from: NodeId, to: NodeId, at: Micros, { run, names }: Context): string | undefined {
  const world = run.worldAt(at)
  for (const id of [to, from]) {
    const up = world.nodes.find(({ state }) => state.id === id)?.state.up
    if (up === 'down') return `${names(id)} has crashed`
    if (up === 'paused') return `${names(id)} is paused`
  }
  if (areConnected(world, from, to)) return undefined

  const isCutOneWay = world.links.filter((link) => link.cut && isBetween(link, from, to)).length === 1
  return isCutOneWay
    ? `the link between ${names(from, to)} is cut in one direction`
    : `${names(to)} is cut off from ${names(from)}`
}

const isBetween = ({ from, to }: { from: NodeId; to: NodeId }, a: NodeId, b: NodeId): boolean =>
  (from === a && to === b) || (from === b && to === a)

/** Returns why a message did not arrive: the obstacle if it is still there, or else `S1’s Prepare did not reach S2`. */
export function describeLoss({ from, to, message, at, why }: UndeliveredMessage, context: Context): string {
  const { names, formatMessage } = context
  const obstacle = why === 'dropped' || why === 'lost' ? undefined : describeObstacle(from, to, at, context)
  return obstacle ?? `${names(from)}’s ${formatMessage(message)} did not reach ${names(to)}`
}

/** Returns `{fact}: {need}, but {loss}` for the first undelivered message whose type has an entry in `needs`. */
export function describeUnmetNeed(
  { fact, undelivered }: ComparedResult,
  needs: Readonly<Record<string, string>>,
  context: Context,
): string | undefined {
  const lost = undelivered.find(({ message }) => message.type in needs)
  return lost && `${fact}: ${needs[lost.message.type]}, but ${describeLoss(lost, context)}`
}

/** Returns `the link between S1 and S2 is slow` if a message has crossed a slow link since the fault. */
export function describeSlowLink(at: Micros, { run, names }: Context): string | undefined {
  const isUsed = (from: NodeId, to: NodeId) =>
    run.events.some(
      (event) => event.kind === 'send' && event.at <= at && event.node === from && event.messageId.to === to,
    )
  const link = run.worldAt(at).links.find(({ from, to, slowUs }) => slowUs > 0 && isUsed(from, to))
  return link && `the link between ${names(link.from, link.to)} is slow`
}

/** Returns a field of a message of any type. */
export const getField = (message: Message, name: string): unknown => Reflect.get(message, name)

/** Returns the message that the user's latest action has dropped. */
export const getDropped = ({ action, run }: Context): UndeliveredMessage | undefined =>
  action.do === 'drop' ? run.undelivered.find(({ why }) => why === 'dropped') : undefined

/** Returns the arrival of the next message of the same type on the same link. */
export const findNextArrival = ({ from, to, message, send }: UndeliveredMessage, { run }: Context) =>
  run.events.find(
    (event) =>
      event.kind === 'deliver' &&
      event.send > send &&
      event.node === to &&
      event.messageId.from === from &&
      event.message.type === message.type,
  )

/** Returns the latest of these notes while the result's request was open. */
export const findNoteDuring = ({ request, at }: ComparedResult, { run }: Context, ...names: readonly string[]) =>
  run.notes(...names).findLast((note) => note.at >= (request?.calledAt ?? 0) && note.at <= at)

/** Returns the notes that the run without faults does not have at the same node and time. */
export function getNewNotes({ run, healthy }: Context, ...names: readonly string[]): readonly Note[] {
  const toKey = ({ node, note, at }: Note) => `${node} ${note} ${at}`
  const expected = new Set(healthy.notes(...names).map(toKey))
  return run.notes(...names).filter((note) => !expected.has(toKey(note)))
}

/** Returns what `describe` says at the end of the observed time, and a time from which it says so, by bisection. */
export function findLasting(
  { run, from }: Context,
  describe: (at: Micros) => string | undefined,
): { readonly at: Micros; readonly text: string } | undefined {
  const text = describe(run.to)
  if (text === undefined) return undefined

  const times = [from, ...run.events.map(({ at }) => at), run.to]
  let low = -1
  let high = times.length - 1
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2)
    if (describe(times[middle] ?? run.to) === text) high = middle
    else low = middle
  }
  return { at: times[high] ?? run.to, text }
}
