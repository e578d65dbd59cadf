import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import {
  broadcastToleratesCrashes,
  formatBroadcastTimestamp,
  formatBroadcastVector,
  formatTotalOrderTimestamp,
  getBroadcastMessageId,
} from './definitions.ts'
import type {
  BroadcastConfig,
  BroadcastEvent,
  BroadcastEventOf,
  BroadcastHandlerResult,
  BroadcastNodeState,
  BroadcastConditionName,
} from './definitions.ts'
import { broadcastDeliveryConditions, findHoldBackReason } from './delivery-conditions.ts'
import {
  adoptAgreedIsisPriority,
  collectIsisProposal,
  isNewBroadcastMessage,
  isBroadcastReplyCommand,
  receiveDuplicateBroadcast,
  receiveNewBroadcast,
  recordBroadcastAck,
  recordSequencerOrder,
  broadcastReplyAfterDelivery,
  startBroadcast,
} from './rules.ts'

const text = `
# Broadcast
to broadcast m                                    @ note:broadcasts
  seq := seq + 1; the id of m is (self, seq)      @ eval:newId
  W := V; W[self] := seq                          @ eval:newStamp only:order=causal
  clock := clock + 1; t := clock.self             @ eval:newStamp only:order=lamport
  send DATA(m) to all other nodes                 @ send:data only:!order=fifo,causal,lamport
  send DATA(seq, m) to all other nodes            @ send:data only:order=fifo
  send DATA(W, m) to all other nodes              @ send:data only:order=causal
  send DATA(t, m) to all other nodes              @ send:data only:order=lamport
  deliver m                                       @ only:order=none only:!reliability=uniform
  pending m: relayed[m] := {self}                 @ only:order=none only:reliability=uniform
  handle m as a new message from self             @ only:!order=none
on DATA(m)                                        @ on:data only:order=none only:!reliability=uniform
  if m was received before, discard it            @ eval:isDuplicate rule:discard-duplicates
  if m is new, relay it to all other nodes        @ note:relays rule:relay only:reliability=reliable
  deliver m                                       @ eval:delivered
on DATA(m) from q                                 @ on:data only:order=none only:reliability=uniform
  if m is new                                     @ eval:isNew
    pending m: relayed[m] := {self}
    relay m to all other nodes
  if m is pending, add q to relayed[m]            @ eval:relayers
on DATA with m from sender j                      @ on:data | note:broadcasts only:!order=none
  if m is new                                     @ eval:isNew
    if j ≠ self, relay it to all other nodes      @ note:relays rule:relay only:reliability=reliable
    if j ≠ self, relay it to all other nodes      @ note:relays only:reliability=uniform
    add m to the hold-back queue                  @ only:order=fifo,causal,sequencer
    the sequencer: s := s + 1; send ORDER(m, s) to all other nodes   @ eval:assignedNumber only:order=sequencer
    add m to the queue, sorted by t               @ eval:extendedQueue only:order=lamport
      break ties by node id                       @ rule:tie-break
    if j ≠ self                                   @ note:acknowledges only:order=lamport
      clock := max(clock, t) + 1                  @ eval:counter
      send ACK(clock.self) to all other nodes
    highest := highest + 1; p := highest.self     @ eval:proposal only:order=isis
    add m to the queue as tentative, sorted by p  @ eval:extendedQueue only:order=isis
      break ties by node id                       @ rule:tie-break
    send PROPOSE(m, p) to j                       @ send:propose only:order=isis
  record which nodes have relayed m               @ eval:relayers only:reliability=uniform

# Total order
on ORDER(m, s)                                    @ on:order only:order=sequencer
  record s as the number of m                     @ !note:ignores eval:recordedNumber
on ACK(t) from q                                  @ on:ack only:order=lamport
  clock := max(clock, t) + 1                      @ eval:counter
  FIFO links: all earlier messages from q have arrived   @ rule:fifo-links
on PROPOSE(m, p)                                  @ on:propose only:order=isis
  if all nodes, including self, have proposed     @ eval:hasAllProposals
    a := the highest proposal                     @ eval:agreedPriority
    send AGREED(m, a) to all other nodes, and handle it here
on AGREED(m, a)                                   @ on:agreed | note:agrees only:order=isis
  highest := max(highest, a)                      @ !note:ignores eval:counter
  mark m as agreed with priority a; sort the queue again   @ !note:ignores eval:queue

# Delivery
for a pending m                                   @ eval:subject only:order=none only:reliability=uniform
  wait until relayed[m] is a majority             @ eval:majority rule:wait-for-majority
  deliver m                                       @ eval:delivered
for a queued m from sender j                      @ eval:subject only:!order=none
  wait until seq = V[j] + 1                       @ eval:next rule:next-from-sender only:order=fifo
  wait until W[j] = V[j] + 1                      @ eval:next rule:next-from-sender only:order=causal
  wait until W[k] ≤ V[k] for all k ≠ j            @ eval:causes rule:causes-first only:order=causal
  wait until the number s of m is known           @ eval:numbered only:order=sequencer
  wait until s = next                             @ eval:turn only:order=sequencer
  wait until m is the head of the queue           @ eval:head only:order=lamport
  wait until every other node has sent a timestamp ≥ t   @ eval:later only:order=lamport
  wait until m is agreed                          @ eval:agreed only:order=isis
  wait until m is the head of the queue           @ eval:head rule:head-only only:order=isis
  wait until a majority has relayed m             @ eval:majority rule:wait-for-majority only:reliability=uniform
  deliver m, and check the queue again            @ eval:delivered
    V[j] := V[j] + 1                              @ eval:vector only:order=fifo,causal
    next := next + 1                              @ only:order=sequencer

## The application
on a request to reply to a message                @ do:broadcastReplyAfterDelivery
  broadcast the reply once that message is delivered
`

type Step<Event = BroadcastEvent> = PseudocodeHandledEvent<BroadcastNodeState, Event>

function handleEvent(node: BroadcastNodeState, event: BroadcastEvent): BroadcastHandlerResult {
  switch (event.type) {
    case 'op':
      return (isBroadcastReplyCommand(node, event) ? broadcastReplyAfterDelivery : startBroadcast)(node, event)
    case 'data':
      return (isNewBroadcastMessage(node, event) ? receiveNewBroadcast : receiveDuplicateBroadcast)(node, event)
    case 'order':
      return recordSequencerOrder(node, event)
    case 'ack':
      return recordBroadcastAck(node, event)
    case 'propose':
      return collectIsisProposal(node, event)
    case 'agreed':
      return adoptAgreedIsisPriority(node, event)
    default:
      return {}
  }
}

/**
 * Returns the node's state after it handled the event but before it delivered anything. `entry` is the message that the
 * event is about, and `subject` is the one whose delivery conditions are shown: the first deliverable one, if any.
 */
const getStateBeforeDelivery = memoizeWeak((step: Step) => {
  const { before, event } = step
  const node = { ...before, ...handleEvent(before, event).patch }
  const message = 'message' in event ? event.message : undefined
  const id =
    message?.type === 'data'
      ? getBroadcastMessageId(message)
      : (message ?? getNotesEmittedInStep(step, 'broadcasts')[0])?.id
  const entry = node.queue.find((queued) => queued.id === id)
  const ready = node.queue.find((queued) => !findHoldBackReason(node, queued, event.config))
  return { node, entry, subject: ready ?? (event.type === 'ack' ? node.queue[0] : entry) }
})

const evaluateCondition =
  (condition: BroadcastConditionName) =>
  (step: Step): PseudocodeLineEvaluation => {
    const { node, subject } = getStateBeforeDelivery(step)
    if (!subject) return false
    const { missing, values } = broadcastDeliveryConditions[condition](node, subject)
    return [missing === undefined, values]
  }

function describeQueue(step: Step): string {
  const { queue } = getStateBeforeDelivery(step).node
  const shown = queue.slice(0, 5).map((entry) => `“${entry.text}” ${formatBroadcastTimestamp(entry)}`)
  return `${shown.join(', ')}${queue.length > shown.length ? ', …' : ''}`
}

const evaluators = {
  ...Object.fromEntries(
    (Object.keys(broadcastDeliveryConditions) as BroadcastConditionName[]).map((name) => [
      name,
      evaluateCondition(name),
    ]),
  ),
  newId: (step: Step) =>
    getNotesEmittedInStep(step, 'broadcasts')
      .map((note) => `“${note['text']}” is ${note['id']}`)
      .join(', '),
  newStamp(step: Step) {
    const sends = getMessagesSentInStep<BroadcastEventOf<'data'>['message']>(step, 'data')
    const own = sends.find(({ message }) => message.origin === step.node)?.message
    return own ? `${own.vector ? 'W' : 't'} = ${formatBroadcastTimestamp(own)}` : true
  },
  isDuplicate: ({ has, event: { message } }: Step<BroadcastEventOf<'data'>>): PseudocodeLineEvaluation =>
    has('note:discards')
      ? [true, `${getBroadcastMessageId(message)} is already delivered`]
      : [false, `${getBroadcastMessageId(message)} is new`],
  isNew({ has, event }: Step): PseudocodeLineEvaluation {
    if (event.type !== 'data') return true
    const isNew = has('if:isNewBroadcastMessage')
    if (!isNew && has('note:broadcasts') && event.config.order !== 'none') return true
    return [isNew, `${getBroadcastMessageId(event.message)} ${isNew ? 'is new' : 'was received before'}`]
  },
  relayers: (step: Step) => getStateBeforeDelivery(step).entry?.relayedBy.join(', '),
  assignedNumber: (step: Step) => getNotesEmittedInStep(step, 'numbers').map((note) => `s = ${note['number']}`)[0],
  recordedNumber: ({ event: { message } }: Step<BroadcastEventOf<'order'>>) =>
    `${message.id} has number ${message.number}`,
  queue: describeQueue,
  // A reply is queued only after the delivery that triggers it, so the earlier queue would not show it.
  extendedQueue: (step: Step) =>
    getStateBeforeDelivery(step).node.queue.length === step.before.queue.length || describeQueue(step),
  counter(step: Step) {
    const [from, to] = [step.before.counter, getStateBeforeDelivery(step).node.counter]
    return from === to ? `it stays ${to}` : `it goes from ${from} to ${to}`
  },
  proposal: (step: Step) => getNotesEmittedInStep(step, 'proposes').map((note) => `p = ${note['stamp']}`)[0],
  hasAllProposals(step: Step): PseudocodeLineEvaluation {
    const { node, entry } = getStateBeforeDelivery(step)
    if (!entry || step.has('note:ignores')) return false
    const count = Object.keys(entry.proposals ?? {}).length
    return [count === node.members.length, `${count} of ${node.members.length}`]
  },
  agreedPriority(step: Step) {
    const { proposals = {}, stamp } = getStateBeforeDelivery(step).entry ?? {}
    return (
      stamp &&
      `max(${Object.values(proposals).map(formatTotalOrderTimestamp).join(', ')}) = ${formatTotalOrderTimestamp(stamp)}`
    )
  },
  subject(step: Step) {
    const { subject } = getStateBeforeDelivery(step)
    return subject && `m is “${subject.text}” from ${subject.origin}`
  },
  delivered({ before, after }: Step) {
    const delivered = after.disk.delivered.slice(before.disk.delivered.length)
    return delivered.length > 0 && delivered.map((message) => `“${message.text}”`).join(', then ')
  },
  vector: ({ before, after }: Step) =>
    `V goes from ${formatBroadcastVector(before.vector)} to ${formatBroadcastVector(after.vector)}`,
}

function describeFailures(config: BroadcastConfig): string {
  if (!broadcastToleratesCrashes(config)) return 'none; all nodes are assumed to be correct'
  const limit = config.reliability === 'uniform' ? 'fewer than half of the nodes' : 'any number of nodes'
  return `crash-stop, of ${limit}; a crashing sender may reach only some nodes`
}

export const pseudocode: Pseudocode = {
  model: (config: BroadcastConfig) => ({
    timing: 'asynchronous',
    links:
      config.order === 'lamport' && config.rules['fifo-links']
        ? 'reliable and FIFO'
        : 'reliable between correct nodes; may reorder messages',
    failures: describeFailures(config),
  }),
  text,
  evaluators,
}
