import {
  appliesWithSettings,
  defineSpec,
  message,
  type ConfigOf,
  type EventOf,
  type MessageOf,
  type NodeId,
  type NoteNameOf,
} from '#kit'

/** A Lamport timestamp or an ISIS priority. `node` is a position from 1 that breaks ties, or 0 without the tie-break. */
export interface Timestamp {
  readonly time: number
  readonly node: number
}

/** An application message. `origin` and `seq` identify it, so two messages may have the same text. */
export interface Data {
  readonly origin: NodeId
  readonly seq: number
  readonly text: string
  /** Causal order only: W, the origin's vector including this message. */
  readonly vector?: readonly number[]
  /** The Lamport timestamp. In an ISIS queue, the proposed or agreed priority. */
  readonly stamp?: Timestamp
}

/** A timestamp or priority for the message with this id. */
interface Stamped {
  readonly id: string
  readonly stamp: Timestamp
}

export const getMessageId = ({ origin, seq }: Pick<Data, 'origin' | 'seq'>): string => `${origin}:${seq}`

export const compareTimestamps = (a: Timestamp, b: Timestamp): number => a.time - b.time || a.node - b.node

export const formatTimestamp = ({ time, node }: Timestamp): string => (node ? `${time}.${node}` : `${time}`)

export const formatVector = (vector: readonly number[]): string => `[${vector.join(',')}]`

/** Returns a message's vector, timestamp or priority as text, or '' if it has none. */
export function formatStampOf({ vector, stamp }: Data): string {
  if (vector) return formatVector(vector)
  return stamp ? formatTimestamp(stamp) : ''
}

const cachin = (algorithm: string) =>
  `Cachin, Guerraoui & Rodrigues 2011, Introduction to Reliable and Secure Distributed Programming, Algorithm ${algorithm}`
const BIRMAN = 'Birman, Schiper & Stephenson 1991, Lightweight Causal and Atomic Group Multicast'
const LAMPORT = 'Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System'

export const spec = defineSpec({
  messages: {
    data: message<Data>('DATA', (data) => `${data.text} ${formatStampOf(data)}`.trim()),
    order: message<{ id: string; number: number }>('ORDER', ({ number }) => `ORDER ${number}`),
    ack: message<Stamped>('ACK', ({ stamp }) => `ACK ${formatTimestamp(stamp)}`),
    propose: message<Stamped>('PROPOSE', ({ stamp }) => `PROPOSE ${formatTimestamp(stamp)}`),
    agreed: message<Stamped>('AGREED', ({ stamp }) => `AGREED ${formatTimestamp(stamp)}`),
  },
  timers: [],
  settings: {
    reliability: {
      kind: 'choice',
      isFixed: true,
      default: 'best-effort',
      choices: ['best-effort', 'reliable', 'uniform'],
      label: 'Reliability',
      help: 'Best-effort sends one copy to each node. Reliable also relays each new message. Uniform also delays delivery until a majority has relayed the message.',
    },
    order: {
      kind: 'choice',
      isFixed: true,
      default: 'none',
      choices: ['none', 'fifo', 'causal', 'sequencer', 'lamport', 'isis'],
      choiceLabels: {
        fifo: 'FIFO',
        sequencer: 'total (sequencer)',
        lamport: 'total (Lamport timestamps)',
        isis: 'total (ISIS)',
      },
      label: 'Delivery order',
      help: 'A message waits in the hold-back queue until this order allows its delivery.',
    },
    sequencer: {
      kind: 'text',
      isFixed: true,
      default: '',
      example: '1',
      only: { order: ['sequencer'] },
      label: 'Sequencer',
      help: 'The position of the node that numbers the messages, counting from 1. By default, it is the first node.',
    },
    counters: {
      kind: 'text',
      isFixed: true,
      default: '',
      example: '0, 4, 2',
      only: { order: ['lamport', 'isis'] },
      label: 'Initial counters',
      help: 'Each node’s initial Lamport clock, or its highest ISIS priority so far. By default, all are 0.',
    },
    balance: {
      kind: 'number',
      isFixed: true,
      default: 0,
      min: 0,
      max: 1_000_000,
      step: 1,
      unit: 'euros',
      label: 'Initial balance',
      help: 'Above 0, each node keeps a replica of an account, and applies messages such as “add 100” and “add 10%” when it delivers them.',
    },
  },
  safety: {
    relay: {
      only: { reliability: ['reliable'] },
      title: 'A node relays each new message to all other nodes',
      why: 'If the sender crashes during a broadcast, some correct nodes deliver the message and others never do.',
      source: cachin('3.3'),
    },
    'discard-duplicates': {
      only: { order: ['none'], reliability: ['reliable', 'best-effort'] },
      title: 'A node discards a message that it has received before',
      why: 'A node delivers the message once for each copy that arrives.',
      source: cachin('3.3'),
    },
    'wait-for-majority': {
      only: { reliability: ['uniform'] },
      title: 'A node delivers a message only after a majority has relayed it',
      why: 'A node can deliver a message and then crash, so that no correct node ever receives it.',
      source: cachin('3.5'),
    },
    'next-from-sender': {
      only: { order: ['fifo', 'causal'] },
      title: 'A node delivers only the next message from each sender',
      why: 'A message that overtakes an earlier one from the same sender is delivered first.',
      source: BIRMAN,
    },
    'causes-first': {
      only: { order: ['causal'] },
      title: 'A node delivers a message only after all messages that its sender had delivered',
      why: 'A reply can be delivered before the message that it replies to.',
      source: BIRMAN,
    },
    'tie-break': {
      only: { order: ['lamport', 'isis'] },
      title: 'The node id breaks ties between equal timestamps or priorities',
      why: 'Two nodes can put messages with equal numbers in different orders.',
      source: LAMPORT,
    },
    'fifo-links': {
      only: { order: ['lamport'] },
      title: 'FIFO links: messages between two nodes arrive in the order they were sent',
      why: 'An ACK can overtake a message with an earlier timestamp, so the receiver delivers a later message first.',
      source: LAMPORT,
    },
    'head-only': {
      only: { order: ['isis'] },
      title: 'A node delivers only the message at the head of its queue',
      why: 'A node delivers an agreed message although a tentative one ahead of it can still get a lower agreed priority.',
      source: 'Coulouris, Dollimore, Kindberg & Blair 2011, Distributed Systems: Concepts and Design, §15.4',
    },
  },
  sentences: {
    broadcasts: '{node} broadcasts “{text}”, its message number {seq}.',
    awaitsMessage: '{node} will broadcast “{text}” as soon as it delivers “{to}”.',
    awaitsAnyMessage: '{node} will broadcast “{text}” as soon as it delivers a message from another node.',
    relays: '{node} receives “{text}” for the first time, so it relays the message to all other nodes.',
    countsRelay: '{node} receives “{text}” from {from}, so it knows that {count} of {size} nodes have the message.',
    discards: '{node} has received message {id} before, so it discards “{text}” from {from}.',
    ignores: '{node} is not waiting for this {type} from {from}, so it ignores the message.',
    numbers: '{node} is the sequencer, so it gives “{text}” the next sequence number, {number}.',
    acknowledges:
      '{node} receives “{text}” with timestamp {stamp}, so it advances its clock to {clock} and sends an ACK to all other nodes.',
    proposes:
      'The highest priority proposed or agreed at {node} is {highest}, so it proposes priority {stamp} for “{text}”.',
    agrees: '{node} has all proposals for “{text}” ({proposals}), so the agreed priority is the highest, {stamp}.',
    holdsForMajority: '{node} holds back “{text}” until a majority has relayed it: {values}.',
    holdsForEarlier: '{node} holds back “{text}”, because it has not delivered message {missing} yet: {values}.',
    holdsForNumber: '{node} holds back “{text}” until the sequencer’s ORDER arrives.',
    holdsForTurn: '{node} holds back “{text}”, because it has not delivered {missing} yet.',
    holdsBehind: '{node} holds back “{text}”, because {missing} is ahead of it in the queue.',
    holdsForLater: '{node} holds back “{text}” until it has a timestamp of {stamp} or later from {missing}.',
    holdsForAgreement: '{node} holds back “{text}”, because its priority is only tentative.',
    delivers: '{node} delivers “{text}”, message {seq} from {origin}.',
    deliversWithVector: '{node} delivers “{text}” with W = {stamp}. Its own vector is now {vector}.',
    deliversWithNumber: '{node} delivers “{text}”, which has the next sequence number, {stamp}.',
    deliversWithTimestamp:
      '{node} has a timestamp of {stamp} or later from every other node, so it delivers “{text}” from the head of its queue.',
    deliversWithPriority: '{node} delivers “{text}”, which has the agreed priority {stamp}.',
  },
})

export type Config = ConfigOf<typeof spec>
export type NoteName = NoteNameOf<typeof spec>

export const DELIVERY_NOTES: readonly NoteName[] = [
  'delivers',
  'deliversWithVector',
  'deliversWithNumber',
  'deliversWithTimestamp',
  'deliversWithPriority',
]

export const isDeliveryNote = (note: string): boolean => DELIVERY_NOTES.some((name) => name === note)
export type Message = MessageOf<typeof spec>
export type On<Type = string> = EventOf<typeof spec, Type>

/** Returns true if the safety rule belongs to the selected algorithm and is switched off. */
export const isRuleOff = (config: Config, rule: keyof Config['rules']): boolean =>
  !config.rules[rule] && appliesWithSettings(spec.safety[rule], config)

export const isTotalOrder = ({ order }: Pick<Config, 'order'>): boolean =>
  order === 'sequencer' || order === 'lamport' || order === 'isis'

/** Returns true if the algorithm still delivers the messages of correct nodes after another node has crashed. */
export const toleratesCrashes = (config: Config): boolean =>
  config.order === 'none' || (!isTotalOrder(config) && config.reliability !== 'best-effort')

export const isRelaying = (config: Config): boolean =>
  config.reliability !== 'best-effort' && !isRuleOff(config, 'relay')
