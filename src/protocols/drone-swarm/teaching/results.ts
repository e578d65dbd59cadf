import { msToMicros, type NoteEvent } from '#kit'
import {
  aboutEvent,
  describeTimeoutCause,
  findNextArrival,
  getDropped,
  getNextActionTime,
  getNotesUntil,
  getTarget,
  isClockFault,
  type ObservedRun,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
} from '#result-kit'
import type { Config, NoteName, State } from '../member.ts'

type Context = ResultContext<State, Config, NoteName>
type Note = NoteEvent<NoteName>

const LEASE = { type: 'lease' }
const MAX_NAMED_DRONES = 3

export const results: ResultRules<State, Config, NoteName> = {
  question: () => 'Do the drones get new orders before their leases expire?',

  clocks: (context) =>
    getEarlyExpiries(context).length > 0
      ? undefined
      : 'each drone times its lease on its own clock, and no lease expires noticeably sooner because of this fault',

  find(context) {
    if (context.actionIsRepair) return [findNewOrder(context)]
    return [findExpiry(context) ?? findReplacedOrder(context) ?? findRenewal(context)]
  },
}

const getOrders = ({ events }: ObservedRun<State, NoteName>) =>
  events.filter((event) => event.kind === 'deliver').filter(({ message }) => message.type === 'order')

/** Returns the expiries of orders that last longer without the fault. */
function getEarlyExpiries({ run, baseline, second }: Context): readonly Note[] {
  const usual = baseline.notes('stops', 'carriesOn')
  const isUsual = ({ node, at }: Note) => usual.some((other) => other.node === node && other.at <= at + second / 4)
  return run.notes('stops', 'carriesOn').filter((note) => !isUsual(note))
}

function findExpiry(context: Context): OwnFinding | undefined {
  const { second, names } = context
  const expiries = getEarlyExpiries(context)
  const [first] = expiries
  if (!first) return undefined

  const alike = expiries.filter(({ at }) => at <= first.at + second)
  const nodes = [...new Set(alike.map(({ node }) => node))]
  const { at } = alike.at(-1) ?? first
  const labels = [{ text: first.note === 'carriesOn' ? 'went autonomous' : 'stopped', detail: 'its order expired' }]
  const about = { at, subject: LEASE, nodes, events: alike.map(({ id }) => id), labels }
  const explain = (reaction: string) => {
    const drones = nodes.length > MAX_NAMED_DRONES ? `${nodes.length} drones` : names(...nodes)
    const text = `${drones} ${reaction}, because an order is a lease that expires`
    const cause = describeMissedOrder(first, context)
    return cause ? `${text}, and ${cause}` : text
  }
  if (first.note === 'carriesOn')
    return { ...about, kind: 'diverged', describe: () => explain('began to act autonomously') }

  const resumptions = getNotesUntil(getNextActionTime(at, context), context, 'acts')
  const resumes = resumptions.some((note) => note.node === first.node && note.at > first.at)
  return { ...about, kind: resumes ? 'delayed' : 'blocked', describe: () => explain('stopped') }
}

function describeMissedOrder(note: Note, context: Context): string | undefined {
  const peer = context.run.serversAt(note.at).find(({ id }) => id === note.node)?.context.order?.from
  return peer && describeTimeoutCause({ note, peer, types: ['order'] }, context)
}

function findNewOrder({ run, previous, names }: Context): OwnFinding | undefined {
  const isUsual = ({ node, at }: Note) => previous.notes('acts').some((usual) => usual.node === node && usual.at === at)
  const note = run.notes('acts').find((other) => !isUsual(other))
  if (!note) return undefined

  const describe = () =>
    `${names(note.node)} became active again, because an order from ${names(String(note.values['controller']))} gave it a new lease`
  return { kind: 'recovered', ...aboutEvent(note, LEASE), describe }
}

/** Finds the order that replaces the one that a wiped drone has lost. */
function findReplacedOrder(context: Context): OwnFinding | undefined {
  const { action } = context
  const order = findNewOrder(context)
  return action.do === 'wipe' && order?.nodes.includes(action.node) ? { ...order, kind: 'side-effect' } : undefined
}

/** Finds an order that is given after the fault and arrives. After a drop, it must arrive on the same link. */
function findRenewal(context: Context): OwnFinding | undefined {
  const { run, baseline, from, config, names } = context
  const target = getTarget(context)
  const dropped = getDropped(context)
  const order =
    dropped?.message.type === 'order'
      ? findNextArrival(dropped, context)
      : getOrders(run).find(({ node, messageId }) => messageId.sentAt > from && node !== target)
  if (!order || isClockFault(context)) return undefined

  // A drone that never gets its lease has none that could expire.
  const active = new Set([target, ...run.notes('acts').map(({ node }) => node)])
  if (baseline.notes('acts').some(({ node }) => !active.has(node))) return undefined

  const controller = order.messageId.from
  const format = (ms: number) => context.formatDuration(msToMicros(ms))
  const describe = () =>
    target === undefined || target === controller
      ? `an order is a lease of ${format(config.orderLastsMs)}, renewed every ${format(config.orderEveryMs)}, and no lease expires noticeably sooner`
      : `each drone follows ${names(controller)}’s orders on its own, so no other drone stops because of ${names(target)}`
  return { kind: 'tolerated', ...aboutEvent(order, LEASE), describe }
}
