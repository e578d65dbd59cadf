import { chunkedAt, emptyChunkedList, chunkedPush, chunkedLast } from '../../../core/engine/chunked-list.ts'
import type { ChunkedList } from '../../../core/engine/chunked-list.ts'
import { microsToMs } from '../../../core/engine/protocol.ts'
import type {
  Config,
  StepInfo,
  Invariant,
  Metric,
  Micros,
  NodeId,
  NodeState,
  Violation,
} from '../../../core/engine/protocol.ts'
import { serverOnlyMetric } from '../../../core/protocol-kit/define-protocol.ts'
import { conditionalInvariant } from '../../../core/protocol-kit/conditional-invariant.ts'
import { listed, text } from './definitions.ts'
import type { Client, Effect, Server } from './definitions.ts'

const isServer = (node: NodeState): node is NodeState<Server> => node.role !== 'client'
const isClient = (node: NodeState): node is NodeState<Client> => node.role === 'client'

// ---------------------------------------------------------------- invariants

/** What only an observer sees: the places of messages in their streams, and which of them have been shown. */
interface Observed {
  /** By operation. */
  readonly sent: Readonly<Record<string, number>>
  /** By sender and receiver: the sequence number of the message at each place. They differ after the sender has lost its disk. */
  readonly numbers: Readonly<Record<string, ChunkedList<number>>>
  /** By sender and receiver. */
  readonly shown: Readonly<Record<string, Shown>>
}

interface Shown {
  readonly highest: number
  /** Places below it that have not been shown. */
  readonly holes: readonly number[]
}

const NOTHING_SHOWN: Shown = { highest: 0, holes: [] }

type Judge = (
  server: NodeState<Server>,
  effect: Effect,
  before: Shown,
  after: Shown,
  config: Config,
  numbers: ChunkedList<number>,
) => string | undefined

/** Watches what is sent and shown; `judge` looks at each message that is shown, and says what is wrong. */
const ofStreams = (id: string, title: string, judge: Judge): Invariant<Observed> => ({
  id,
  title,
  start: () => ({ sent: {}, numbers: {}, shown: {} }),
  step(h, event, before, after, config) {
    if (isClient(after)) return { state: withSent(h, event, before, after) }
    if (!isServer(after) || !isServer(before)) return { state: h }
    const news = newMessages(before, after)
    const [first] = news
    if (!first) return { state: h }
    // All that one step shows is of one sender.
    const stream = `${first.from}>${after.id}`
    let seen = h.shown[stream] ?? NOTHING_SHOWN
    let violation: Violation | undefined
    for (const effect of news) {
      const next = withShown(seen, h.sent[effect.id] ?? 0)
      const why = judge(after, effect, seen, next, config, h.numbers[stream] ?? emptyChunkedList())
      if (why !== undefined) violation ??= { why, nodes: [after.id], entries: [text(effect.value)] }
      seen = next
    }
    const memory = { ...h, shown: { ...h.shown, [stream]: seen } }
    return violation ? { state: memory, violation } : { state: memory }
  },
})

function withSent(h: Observed, event: StepInfo, before: NodeState, after: NodeState<Client>): Observed {
  if (event.type !== 'op' || !isClient(before)) return h
  const { sent } = after.context.disk
  const message = chunkedLast(sent)
  if (!message || sent.length === before.context.disk.sent.length) return h
  const stream = `${after.id}>${message.to}`
  const numbers = chunkedPush(h.numbers[stream] ?? emptyChunkedList<number>(), message.n)
  return {
    ...h,
    sent: { ...h.sent, [message.id]: numbers.length },
    numbers: { ...h.numbers, [stream]: numbers },
  }
}

function newMessages(before: NodeState<Server>, after: NodeState<Server>): readonly Effect[] {
  const [old, now] = [before.context.disk.effects, after.context.disk.effects]
  const found: Effect[] = []
  for (let i = old.length; i < now.length; i++) {
    const effect = chunkedAt(now, i)
    if (effect?.does === 'message') found.push(effect)
  }
  return found
}

function withShown({ highest, holes }: Shown, place: number): Shown {
  if (place <= highest) return { highest, holes: holes.filter((each) => each !== place) }
  const skipped = Array.from({ length: place - highest - 1 }, (_, i) => highest + 1 + i)
  return { highest: place, holes: [...holes, ...skipped] }
}

const named = (places: readonly number[]): string =>
  `number${places.length === 1 ? '' : 's'} ${listed(places.map(String))}`

const toldOf = (server: NodeState<Server>, from: NodeId): readonly number[] =>
  server.context.disk.streams[from]?.missing ?? []

/** It says nothing of the last message of a stream: nothing comes after it that could betray its loss. */
const noSilentGaps = ofStreams(
  'no-silent-gaps',
  'What is missing between two messages is noticed',
  (server, { from, value }, _before, { holes }, _config, numbers) => {
    const unnoticed = holes.filter((place) => !toldOf(server, from).includes(chunkedAt(numbers, place - 1) ?? 0))
    if (unnoticed.length === 0) return undefined
    return `${server.id} showed ${text(value)} of ${from} and did not know that it lacked ${named(unnoticed)}.`
  },
)

const shownInOrder = ofStreams(
  'shown-in-order',
  'Where early messages wait, all are shown in the order in which they were sent',
  (server, { from, value }, { highest }, after, config) => {
    const jumped = after.highest > highest + 1
    if (config['early'] !== 'wait' || !jumped) return undefined
    return `${server.id} showed ${text(value)}, number ${after.highest} of ${from}, before number ${highest + 1}.`
  },
)

const shownInOrderWhereEarlyWait = conditionalInvariant(
  shownInOrder,
  () => 'No message has been shown where early ones wait.',
  (_h, _event, before, after, config) =>
    config['early'] === 'wait' && isServer(before) && isServer(after) && newMessages(before, after).length > 0,
)

export const invariants = [noSilentGaps, shownInOrderWhereEarlyWait]

// ---------------------------------------------------------------- measures

/** A number that grows as steps say. */
const counting = <State>(
  id: string,
  title: string,
  unit: string,
  growth: (before: State, after: State) => number,
): Metric<number, State> => ({
  id,
  title,
  unit,
  start: () => 0,
  step: (count, _event, before, after) => count + growth(before.context, after.context),
  value: (count) => count,
})

/** How often this has happened in the step; less than 0 where a crash has taken back what was not stored. */
function happened(does: Effect['does'], before: Server, after: Server): number {
  const [old, now] = [before.disk.effects, after.disk.effects]
  return countFrom(now, old.length, does) - countFrom(old, now.length, does)
}

function countFrom(effects: ChunkedList<Effect>, from: number, does: Effect['does']): number {
  let count = 0
  for (let i = from; i < effects.length; i++) if (chunkedAt(effects, i)?.does === does) count++
  return count
}

const delivered = counting<Server>('delivered', 'Messages delivered', 'messages', (before, after) =>
  happened('message', before, after),
)

const charges = counting<Server>('charges', 'Charges', 'charges', (before, after) => happened('charge', before, after))

/** Whoever pays twice on purpose is charged twice, and each payment once. */
const chargesOfOne: Metric<Readonly<Record<string, number>>, Server> = {
  id: 'chargesOfOne',
  title: 'Charges for one payment, at most',
  unit: 'charges',
  start: () => ({}),
  step(counts, _event, before, after) {
    const [old, now] = [before.context.disk.effects, after.context.disk.effects]
    if (old === now) return counts
    const found = { ...counts }
    for (const id of chargedFrom(now, old.length)) found[id] = (found[id] ?? 0) + 1
    // A crash has taken back what was not stored.
    for (const id of chargedFrom(old, now.length)) found[id] = (found[id] ?? 0) - 1
    return found
  },
  value: (counts) => Math.max(0, ...Object.values(counts)),
}

interface Paid {
  /** By operation. */
  readonly asked: Readonly<Record<string, number>>
  readonly taken: Readonly<Record<string, number>>
}

/** Taken again, or another sum than the one that was asked for. */
const overpaid: Metric<Paid, Server | Client> = {
  id: 'overpaid',
  title: 'Charged beyond what was asked',
  unit: 'money',
  of: 'charge',
  start: () => ({ asked: {}, taken: {} }),
  step(paid, _event, before, after) {
    if (isClient(after)) {
      const { pending } = after.context.disk
      if (!pending || pending.id in paid.asked) return paid
      return { ...paid, asked: { ...paid.asked, [pending.id]: pending.amount } }
    }
    if (!isServer(before) || !isServer(after)) return paid
    const [old, now] = [before.context.disk.effects, after.context.disk.effects]
    if (old === now) return paid
    const taken = { ...paid.taken }
    const add = (effects: ChunkedList<Effect>, from: number, sign: number) => {
      for (let i = from; i < effects.length; i++) {
        const effect = chunkedAt(effects, i)
        if (effect?.does === 'charge') taken[effect.id] = (taken[effect.id] ?? 0) + sign * Number(effect.value)
      }
    }
    add(now, old.length, 1)
    // A crash has taken back what was not stored.
    add(old, now.length, -1)
    return { ...paid, taken }
  },
  value: ({ asked, taken }) =>
    Object.entries(taken).reduce((sum, [id, amount]) => sum + Math.max(0, amount - (asked[id] ?? amount)), 0),
}

function chargedFrom(effects: ChunkedList<Effect>, from: number): readonly string[] {
  const ids: string[] = []
  for (let i = from; i < effects.length; i++) {
    const effect = chunkedAt(effects, i)
    if (effect?.does === 'charge') ids.push(effect.id)
  }
  return ids
}

/** Put on the wire for the streams: messages, repetitions, acknowledgements. A crash takes a node's counter back to nothing. */
const messages = counting<Server | Client>('messages', 'Messages', 'messages', (before, after) =>
  Math.max(0, after.transmissions - before.transmissions),
)

/** Messages that a receiver saw to be missing when a later one came. */
const gapsSeen = counting<Server>('gapsSeen', 'Missing messages noticed', 'messages', (before, after) => {
  const [old, now] = [before.disk.streams, after.disk.streams]
  if (old === now) return 0
  return Object.entries(now).reduce((sum, [from, { missing }]) => {
    const known = old[from]?.missing ?? []
    return sum + missing.filter((n) => !known.includes(n)).length
  }, 0)
})

const lastDeliveredAtMs: Metric<Micros | null, Server> = {
  id: 'lastDeliveredAtMs',
  title: 'Last delivery',
  unit: 'ms',
  start: () => null,
  step: (h, { at: now }, before, after) => (happened('message', before.context, after.context) > 0 ? now : h),
  value: (h) => (h === null ? null : microsToMs(h)),
}

/** The most keys that a server has kept at once. */
const keysKept: Metric<number, Server> = {
  id: 'keysKept',
  title: 'Keys kept on one server, at most',
  unit: 'rows',
  start: () => 0,
  step: (most, _event, _before, after) => Math.max(most, after.context.keys.length),
  value: (most) => most,
}

/** By how many charges the quick count was wrong at most; null where nobody counts. */
const miscounted: Metric<number | null, Server> = {
  id: 'miscounted',
  title: 'Charges that the quick count was wrong by',
  unit: 'charges',
  start: () => null,
  step(most, _event, before, { context: { disk, live } }) {
    if (live === null || live === before.context.live) return most
    return Math.max(most ?? 0, Math.abs(countFrom(disk.effects, 0, 'charge') - live))
  },
  value: (most) => most,
}

export const measures = [
  serverOnlyMetric(delivered),
  serverOnlyMetric(gapsSeen),
  serverOnlyMetric(lastDeliveredAtMs),
  messages,
  serverOnlyMetric(charges),
  serverOnlyMetric(chargesOfOne),
  overpaid,
  serverOnlyMetric(keysKept),
  serverOnlyMetric(miscounted),
]
