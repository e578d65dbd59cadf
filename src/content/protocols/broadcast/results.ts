import {
  describeActiveObstacle,
  describeRestart,
  describeStopped,
  describeUnreachable,
  explainRuleOff,
  explainSlowLink,
  findLongestLasting,
  getField,
  getNewLosses,
  getOtherMembers,
  getReachableServers,
  getRunningServers,
  isClockFault,
  majorityOf,
  measureLateness,
  plural,
  type ComparedResult,
  type DelayedMessage,
  type Micros,
  type NodeState,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { Entry } from './process.ts'
import type { State } from './protocol.ts'
import { compareTimestamps, isRelaying, isTotalOrder, toleratesCrashes, type Config } from './spec.ts'
import { findSequencer } from './total-order.ts'

type Context = ResultContext<State, Config>
type Node = NodeState<State>
type Broadcast = Pick<Entry, 'id' | 'origin' | 'text'>

const DELIVERY_NOTES = [
  'delivers',
  'deliversWithVector',
  'deliversWithNumber',
  'deliversWithTimestamp',
  'deliversWithPriority',
]

export const results: ResultRules<State, Config> = {
  milestones: Object.fromEntries(DELIVERY_NOTES.map((note) => [note, { phrase: 'deliver “{text}”' }])),

  question: ({ config }) =>
    `Do all correct nodes still deliver every message${config.order === 'none' ? '' : ', and in order'}?`,

  clocks: () => 'these broadcast algorithms use no physical clocks or timeouts',

  find(context) {
    const broadcasts = getAffectedBroadcasts(context)
    const result =
      findBlocked(broadcasts, context) ??
      findHeldBack(context) ??
      findUnsent(context) ??
      findDelivered(broadcasts, context)
    return result ? [result] : []
  },

  explain(result, context) {
    const { kind, check, fact, nodes } = result
    if (kind === 'delayed') {
      if (findHeldBack(context)?.kind === 'delayed') return null
      const isRelayed = result.undelivered.length > 0 && isRelaying(context.config)
      if (isRelayed) return `${fact}, because a copy is missing and it has to wait for a relayed one`
      return explainSlowLink(result, 'the algorithm waits without a timeout', context)
    }
    if (kind === 'unchanged') return isClockFault(context) ? undefined : explainUnchanged(context)
    if (check === 'agreement' || check === 'uniform-agreement') return explainDisagreement(result, context) ?? null
    if (check === 'causal-order' && reordersSenders(context))
      return { kind: 'violation', text: `${fact}: FIFO order holds only per sender` }
    if (kind !== 'violation' || !isClaimed(check, context.config)) return null
    const restart = describeDowntime(nodes, context)
    return restart ? `${fact}: ${restart}` : explainRuleOff(fact, RULE_REASONS, context)
  },
}

const RULE_REASONS = {
  'discard-duplicates': 'a node does not check whether it has already delivered a message',
  'next-from-sender': 'a node does not hold back a message until the sender’s earlier ones arrive',
  'causes-first': 'a node does not hold back a message until its causes arrive',
  'tie-break': 'nothing breaks a tie between two messages in the same way on every node',
  'fifo-links': 'a later timestamp can overtake an earlier message',
  'head-only': 'a node delivers an agreed message before it heads the queue',
}

/** Every order is checked in every run, but an algorithm claims only its own. */
function isClaimed(check: string | undefined, config: Config): boolean {
  if (check === 'total-order') return isTotalOrder(config)
  if (check === 'fifo-order') return ['fifo', 'causal', 'lamport'].includes(config.order)
  return check !== 'causal-order' || ['causal', 'lamport'].includes(config.order)
}

/** Returns true if the fault is a delay that can reorder only the messages of different senders. */
const reordersSenders = ({ config, action }: Context): boolean =>
  config.order === 'fifo' && config.rules['next-from-sender'] && (action.do === 'hold' || action.do === 'slowLink')

/** A restarted node keeps its deliveries on disk, so what it lacks are the messages of its downtime. */
function describeDowntime(nodes: readonly string[], context: Context): string | undefined {
  const { action, names } = context
  if (action.do !== 'restart') return describeRestart(nodes, context)
  return nodes.includes(action.node) ? `${names(action.node)} was down, and no node resends what it missed` : undefined
}

const isSame = (a: Broadcast, b: Broadcast) => a.id === b.id && a.text === b.text
const hasDelivered = ({ context }: Node, broadcast: Broadcast) =>
  context.disk.delivered.some((other) => isSame(other, broadcast))

const getKnownBroadcasts = (at: Micros, { run }: Context): readonly Broadcast[] =>
  run.serversAt(at).flatMap(({ up, context }) => [...context.disk.delivered, ...(up === 'down' ? [] : context.queue)])

/** Returns the broadcasts with which a node deals after the action. After a repair, also those that a node lacked. */
function getAffectedBroadcasts(context: Context): readonly Broadcast[] {
  const { run, from, isRepair } = context
  const texts = new Set<unknown>([
    ...run.notes('broadcasts', ...DELIVERY_NOTES).map(({ values }) => values['text']),
    ...run.events.map((event) => 'message' in event && 'text' in event.message && event.message.text),
    ...getNewLosses(context).map(({ message }) => getField(message, 'text')),
  ])
  const wasPending = (broadcast: Broadcast) =>
    getRunningServers(from, context).some((node) =>
      isRepair ? !hasDelivered(node, broadcast) : node.context.queue.some((entry) => isSame(entry, broadcast)),
    )
  return getKnownBroadcasts(run.to, context)
    .filter((broadcast, i, all) => all.findIndex((other) => isSame(other, broadcast)) === i)
    .filter((broadcast) => texts.has(broadcast.text) || wasPending(broadcast))
}

// A node does not deliver

/** `peers` are the nodes from which the node needs a message. */
interface Wait {
  readonly text: string
  readonly peers: readonly string[]
}

function getWait({ id, context: node }: Node, entry: Entry, at: Micros, context: Context): Wait | undefined {
  const { names, config } = context
  const { members } = node
  const holds = `${names(id)} holds back “${entry.text}”`

  switch (entry.wait?.condition) {
    case 'majority':
      return {
        text: `${holds} until ${majorityOf(members.length)} of ${members.length} nodes have relayed it`,
        peers: members.filter((member) => !entry.relayedBy.includes(member)),
      }
    case 'next':
    case 'causes': {
      const earlier = getKnownBroadcasts(at, context).find((other) => other.id === entry.wait?.missing)
      const order = config.order === 'fifo' ? 'FIFO' : 'causal'
      const text = `${holds}, because ${order} order needs ${earlier ? `“${earlier.text}”` : 'an earlier message'} first`
      return { text, peers: [earlier?.origin ?? entry.origin] }
    }
    case 'numbered':
      return { text: `${holds} until the sequencer’s ORDER arrives`, peers: [findSequencer(config, members) ?? id] }
    case 'turn':
      return { text: `${holds}, because total order needs sequence ${entry.wait.missing} first`, peers: [] }
    case 'later': {
      const isBehind = (peer: string) => {
        const latest = node.order === 'lamport' ? node.latest[peer] : undefined
        return !latest || !entry.stamp || compareTimestamps(latest, entry.stamp) < 0
      }
      const text = `${holds} until every other node has sent an equal or later timestamp`
      return { text, peers: getOtherMembers(node).filter(isBehind) }
    }
    case 'agreed':
      if (entry.origin !== id)
        return { text: `${holds} until ${names(entry.origin)} sends the agreed priority`, peers: [entry.origin] }
      return {
        text: `${holds} until all ${members.length} nodes have proposed a priority`,
        peers: members.filter((member) => !entry.proposals?.[member]),
      }
    default:
      return undefined
  }
}

/** A majority can do without some nodes. So this names every obstacle, unless the network alone removes the majority. */
function describeMissingRelays(id: string, peers: readonly string[], at: Micros, context: Context): string | undefined {
  const nodes = context.run.serversAt(at)
  const select = (up: Node['up']) => peers.filter((peer) => nodes.some((node) => node.id === peer && node.up === up))
  const running = select('up')
  const network = describeActiveObstacle(id, running, at, context)

  const reached = getReachableServers(id, at, context)
  const cutOff = running.filter((peer) => !reached.includes(peer))
  if (network && nodes.length - cutOff.length < majorityOf(nodes.length)) return network

  const stopped = [select('down'), select('paused')].map((ids) => describeStopped(ids, at, context))
  return [...stopped, network].filter(Boolean).join(', and ') || undefined
}

function describeHeld(node: Node, broadcast: Broadcast, at: Micros, needsCause: boolean, context: Context) {
  const { queue } = node.context
  const own = queue.find((entry) => isSame(entry, broadcast))
  // A message behind the head of the queue waits for the same thing as the head.
  const entry = own?.wait?.condition === 'head' ? queue[0] : own
  const wait = entry && getWait(node, entry, at, context)
  if (!wait) return undefined

  const describe = entry?.wait?.condition === 'majority' ? describeMissingRelays : describeActiveObstacle
  const cause = describe(node.id, wait.peers, at, context) ?? describeDowntime([node.id, ...wait.peers], context)
  if (cause) return `${wait.text}, but ${cause}`
  return needsCause ? undefined : `${wait.text}, but a message that it needs has not arrived`
}

function describeNotReceived(node: Node, { id, origin, text }: Broadcast, at: Micros, context: Context) {
  const { names, config, run } = context
  const { queue, disk } = node.context
  if (queue.some((entry) => entry.id === id)) return undefined
  if (disk.delivered.some((other) => other.id === id))
    return `${names(node.id)} discards “${text}” as a duplicate, because ${names(origin)} lost its disk and reused a sequence number`

  // A copy that was lost before the latest action is not explained by what has happened to its sender since.
  const copy = run.undelivered.find(({ to, message }) => to === node.id && getField(message, 'text') === text)
  // Nor does the sender's crash explain a copy that has left it, and that the network holds back.
  const hasLeft = copy?.why === 'waiting' && describeStopped([origin], at, context) !== undefined
  const network = hasLeft ? describeUnreachable(copy.from, [node.id], at, context) : undefined
  const cause = copy && (network ?? describeActiveObstacle(node.id, [origin], at, context))

  const fact = `${names(node.id)} does not deliver “${text}”`
  const downtime = describeDowntime([node.id], context)
  if (!cause && downtime) return `${fact}, because ${downtime}`

  const isInFlight = run.worldAt(at).inFlight.some(({ messageId }) => messageId.to === node.id)
  if (!cause && isInFlight) return undefined
  const limit = isRelaying(config) ? 'no relayed copy arrives' : 'no other node relays it'
  return `${fact}, because ${cause ?? 'its copy was lost'}, and ${limit}`
}

/** Returns the deliveries that the running nodes never make. */
const getMissing = (broadcasts: readonly Broadcast[], context: Context) =>
  getRunningServers(context.run.to, context).flatMap((node) =>
    broadcasts.flatMap((broadcast) => (hasDelivered(node, broadcast) ? [] : { id: node.id, broadcast })),
  )

/** Like `getMissing`, but without those that the baseline lacks too. */
function getNewlyMissing(broadcasts: readonly Broadcast[], context: Context) {
  const baseline = { ...context, run: context.baseline }
  const usual = getMissing(getKnownBroadcasts(baseline.run.to, baseline), baseline)
  return getMissing(broadcasts, context).filter(
    ({ id, broadcast }) => !usual.some((other) => other.id === id && isSame(other.broadcast, broadcast)),
  )
}

function explainUnchanged(context: Context): string | undefined {
  const { run, names } = context
  const missing = getMissing(getKnownBroadcasts(run.to, context), context)
  const [first] = missing
  if (!first)
    return run.notes(...DELIVERY_NOTES).length > 0 ? undefined : 'no running node has a message left to deliver'

  const ids = missing.flatMap(({ id, broadcast }) => (isSame(broadcast, first.broadcast) ? id : []))
  return `a message that ${names(...new Set(ids))} would need to deliver “${first.broadcast.text}” is missing anyway`
}

function findBlocked(broadcasts: readonly Broadcast[], context: Context): Result | undefined {
  const { config } = context
  const missing = getNewlyMissing(broadcasts, context)

  const find = (describe: (node: Node, broadcast: Broadcast, at: Micros) => string | undefined) =>
    findLongestLasting(context, (at) => {
      const nodes = getRunningServers(at, context)
      const known = getKnownBroadcasts(at, context)
      return missing.flatMap(({ id, broadcast }) => {
        const node = nodes.find((other) => other.id === id)
        return (node && known.some((other) => isSame(other, broadcast)) && describe(node, broadcast, at)) || []
      })
    })

  const found =
    find((node, broadcast, at) => describeHeld(node, broadcast, at, true, context)) ??
    find((node, broadcast, at) => describeHeld(node, broadcast, at, false, context)) ??
    find((node, broadcast, at) => describeNotReceived(node, broadcast, at, context))
  const model = toleratesCrashes(config) ? 'a crashed node stays down' : 'no node crashes'
  const detail = `The algorithm assumes that links eventually deliver every message, and that ${model}.`
  return found && { kind: 'blocked', ...found, nodes: [...new Set(missing.map(({ id }) => id))], detail }
}

/** Explains a message that only some nodes deliver because a node has crashed, if no node is waiting. */
function explainDisagreement({ check, nodes }: ComparedResult, context: Context): Partial<Result> | undefined {
  const { run, history, config, names } = context
  const [deliverer = '', ...others] = nodes
  const delivered = run.serversAt(run.to).find(({ id }) => id === deliverer)?.context.disk.delivered ?? []
  const missing = getMissing(delivered, context).find(({ id }) => others.includes(id))
  const isWaiting = getRunningServers(run.to, context).some((node) => node.context.queue.length > 0)
  if (!missing || isWaiting) return undefined

  const { text, origin } = missing.broadcast
  const isDown = (id: string, at: Micros) => history.serversAt(at).some((node) => node.id === id && node.up === 'down')
  const isCutShort = history.undelivered.some(({ from, message, at }) => {
    const isLostAtCrash = isDown(from, at) && !isDown(from, at - 1) && isDown(from, run.to)
    return isLostAtCrash && from === origin && getField(message, 'text') === text
  })

  const fact = `${names(deliverer)} delivered “${text}”, but ${names(...others)} never will`
  if (check === 'agreement') {
    const reason = `${names(origin)} crashed while sending, and no node relays it`
    return isCutShort && !isRelaying(config) ? { kind: 'violation', text: `${fact}, because ${reason}` } : undefined
  }

  const isUniformOnly =
    isDown(deliverer, run.to) && (config.reliability !== 'uniform' || !config.rules['wait-for-majority'])
  const reason = `${names(deliverer)} did not wait for a majority to have it, and then crashed`
  const isKnown = getRunningServers(run.to, context).some((node) => hasDelivered(node, missing.broadcast))
  return isUniformOnly && !isKnown ? { kind: 'violation', text: `${fact}, because ${reason}` } : undefined
}

/** Finds a broadcast that does not happen, because its sender has crashed before it. */
function findUnsent({ run, baseline, action, names }: Context): Result | undefined {
  const note = baseline.notes('broadcasts').find(({ node }) => action.do === 'crash' && node === action.node)
  if (!note || run.notes('broadcasts').some(({ values }) => values['text'] === note.values['text'])) return undefined

  const text = `no node delivers “${note.values['text']}”, because ${names(note.node)} crashed before it could broadcast it`
  const detail = 'That violates no guarantee, because a message that was never broadcast need not be delivered.'
  return { kind: 'different-result', at: note.at, nodes: [note.node], text, detail }
}

// A message is delayed

/** Finds a message that the delayed one's receiver, or else its sender, holds back until that arrives. */
function findHeldBack(context: Context): Result | undefined {
  const { run, delayed } = context
  if (!delayed) return undefined

  const nodes = run.serversAt(delayed.at - 1)
  const ends = [delayed.to, delayed.from].flatMap((id) => nodes.find((node) => node.id === id) ?? [])
  const found = ends.flatMap((node) =>
    node.context.queue.flatMap((entry) => describeHeldBack(node, entry, delayed, context) ?? []),
  )
  return found[0]
}

function describeHeldBack(node: Node, entry: Entry, delayed: DelayedMessage, context: Context): Result | undefined {
  const { run, names } = context
  const delivery = run.notes(...DELIVERY_NOTES).find((note) => note.node === node.id && note.values['id'] === entry.id)
  const lateness = delivery && measureLateness(delivery, 'id', context)
  const wait = getWait(node, entry, delayed.at - 1, context)
  if (!delivery || !lateness || !wait) return undefined

  const { condition, missing } = entry.wait ?? {}
  const isReceiver = node.id === delayed.to
  const isOutOfOrder = condition === 'next' || condition === 'causes'
  const hasOvertaken = isReceiver && isOutOfOrder && node.context.queue.every(({ id }) => id !== missing)
  const otherEnd = isReceiver ? delayed.from : delayed.to
  const waitsForLink = wait.peers.includes(otherEnd) || (isReceiver && condition === 'turn')
  if (!hasOvertaken && !waitsForLink) return undefined

  const name = names(node.id)
  const cause = hasOvertaken ? `“${entry.text}” has overtaken it on the way to ${name}` : `${delayed.name} is delayed`
  const detail = `${name} delivers “${entry.text}” ${lateness.later}.`
  return { kind: lateness.kind, at: delivery.at, nodes: [node.id], text: `${wait.text}, and ${cause}`, detail }
}

// Every running node delivers

function isAboutDelayed({ id, text }: Broadcast, { delayed }: Context): boolean {
  return delayed !== undefined && (getField(delayed.message, 'text') === text || getField(delayed.message, 'id') === id)
}

function findDelivered(broadcasts: readonly Broadcast[], context: Context): Result | undefined {
  const { run, action, config, from, isRepair, names } = context
  const running = getRunningServers(run.to, context)
  const deliveries = run.notes(...DELIVERY_NOTES)
  const broadcast =
    broadcasts.find((candidate) => isAboutDelayed(candidate, context)) ??
    broadcasts.find(({ text }) => deliveries.some(({ values }) => values['text'] === text)) ??
    broadcasts[0]
  if (running.length === 0)
    return { kind: 'blocked', at: from, nodes: [], text: 'no node is left running that could broadcast' }
  if (!broadcast || !running.every((node) => hasDelivered(node, broadcast))) return undefined

  const last = deliveries.findLast(({ values }) => values['text'] === broadcast.text)
  const at = Math.max(from, last?.at ?? from, run.undelivered[0]?.at ?? from)
  const ids = running.map(({ id }) => id)
  const subject = ids.length > 2 ? `all ${ids.length} running nodes` : names(...ids)
  const fact = `${subject} ${plural(ids.length, 'delivers', 'deliver')} “${broadcast.text}”`
  const about = { kind: isRepair ? 'recovered' : 'tolerated', at, nodes: ids } as const

  const needsOnlyCopy = !isRelaying(config) && config.order !== 'isis' && config.order !== 'lamport'
  if (action.do === 'crash' && action.node === broadcast.origin && needsOnlyCopy) {
    const text = `${fact}, but only because every copy had already left ${names(action.node)} when it crashed`
    return { ...about, text, detail: 'A crash while sending would break agreement, because no node relays a message.' }
  }
  return { ...about, text: `${fact}, because ${explainDelivery(broadcast, ids, at, context)}` }
}

function explainDelivery({ origin, text }: Broadcast, ids: readonly string[], at: Micros, context: Context): string {
  const { run, action, config, isRepair, names } = context
  const isNew = run.notes('broadcasts').some(({ values }) => values['text'] === text)
  const { length } = run.serversAt(at)
  if (!isNew && (action.do === 'heal' || action.do === 'resume'))
    return 'the messages were only delayed, and the algorithm waits without a timeout'
  if (action.do === 'wipe')
    return `${names(action.node)} lost only its record of earlier messages, and still takes part in this broadcast`
  if (action.do === 'duplicate') return 'a node recognizes a duplicate by the message’s id and ignores it'

  const { delayed } = context
  const lastDelivery = run.notes(...DELIVERY_NOTES).findLast(({ values }) => values['text'] === text)
  if (delayed && (lastDelivery?.at ?? 0) < delayed.at) {
    if (isRelaying(config) && delayed.message.type === 'data')
      return `every node relays a new message, so no node has to wait for ${delayed.name}`
    return `no node has to wait for ${delayed.name} to deliver it`
  }

  const hasStopped = (action.do === 'crash' || action.do === 'pause') && !ids.includes(action.node)
  const needsMajority = config.reliability === 'uniform'
  const isCopyMissing = run.undelivered.some(({ to }) =>
    run.serversAt(at).some(({ id, up }) => id === to && up === 'up'),
  )
  if (isCopyMissing && isRelaying(config) && !(hasStopped && needsMajority))
    return 'every node relays a new message, so one copy is enough to receive it'
  if (isCopyMissing && config.order === 'lamport') return 'any later timestamp from a node replaces its missing ACK'
  if (ids.length === length || isRepair) return 'every message that they need for it still arrives'

  if (needsMajority) return `they need relays from only ${majorityOf(length)} of ${length} nodes, a majority`
  if (config.order === 'sequencer') return 'they need only the message and the sequencer’s ORDER'
  if (isTotalOrder(config)) return 'the stopped node had already sent what they need for it'
  if (!ids.includes(origin)) return `every copy had already left ${names(origin)} when it stopped`
  return 'each node gets its own copy from the sender, and needs nothing from the node that has stopped'
}
