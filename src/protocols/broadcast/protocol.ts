import {
  createRowVisual,
  defineProtocol,
  DELAY_ONLY_FAULTS,
  majorityOf,
  type ByNote,
  type InvalidKnobReason,
  type LaneLabelSpec,
  type NodeBootInfo,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
  type StateOf,
  type SystemAssumptions,
  type WorkloadGenerator,
  type WorkloadOpSpec,
} from '#kit'
import { invariants, metrics } from './invariants.ts'
import { causal, fifo, unordered, type Entry } from './process.ts'
import {
  DELIVERY_NOTES,
  formatStampOf,
  formatVector,
  isTotalOrder,
  spec,
  toleratesCrashes,
  type Config,
  type NoteName,
} from './spec.ts'
import { findSequencer, groupMember, isis, lamport, parseCounters, sequencer } from './total-order.ts'

const machines = [unordered, fifo, causal, sequencer, groupMember, lamport, isis]

export type State = StateOf<(typeof machines)[number]>

function select({ self, members, config }: NodeBootInfo<Config>) {
  if (config.order === 'sequencer') return self === findSequencer(config, members) ? sequencer : groupMember
  return { none: unordered, fifo, causal, lamport, isis }[config.order]
}

function validateSetup(config: Config, servers: readonly NodeId[]): InvalidKnobReason | undefined {
  if (config.order === 'sequencer' && findSequencer(config, servers) === undefined) {
    const expected = `the position of a node, from 1 to ${servers.length}`
    return { knob: 'sequencer', found: JSON.stringify(config.sequencer), expected }
  }
  const counters = parseCounters(config)
  const isValid =
    counters.length === servers.length && counters.every((n) => Number.isInteger(n) && n >= 0 && n <= 1_000_000)
  if (counters.length === 0 || isValid) return undefined
  const expected = `one whole number from 0 to 1,000,000 for each node, ${servers.length} in total`
  return { knob: 'counters', found: JSON.stringify(config.counters), expected }
}

function getAssumptions(config: Config, servers: number): SystemAssumptions {
  const mayCrash = toleratesCrashes(config)
  return {
    tolerates: [...DELAY_ONLY_FAULTS, 'duplicate', ...(mayCrash ? (['crash'] as const) : [])],
    reliable: true,
    fifo: config.order === 'lamport' && config.rules['fifo-links'],
    ...(mayCrash && config.reliability === 'uniform' && { maxCrashes: servers - majorityOf(servers) }),
  }
}

const getWarnings = (config: Config): readonly string[] =>
  isTotalOrder(config) && config.reliability !== 'best-effort'
    ? ['Only DATA messages are relayed, so a crash can still stop this total order algorithm.']
    : []

/** A few bursts of broadcasts, close enough to overtake each other. Some broadcasts get a reply. */
const typicalCluster: WorkloadGenerator = {
  sizes: [3, 2, 4, 5],
  clients: 0,
  createWorkload: ({ servers }, untilMs, rng) =>
    Array.from({ length: 6 }, (_, i): readonly WorkloadOpSpec[] => {
      const burstMs = rng.integer(`burst/${Math.floor(i / 3)}`, 0, Math.floor(untilMs * 0.8))
      const atMs = burstMs + rng.integer(`at/${i}`, 0, Math.min(10, Math.floor(untilMs * 0.1)))
      const value = `m${i + 1}`
      const broadcast = { atMs, op: 'broadcast', node: rng.pick(`node/${i}`, servers), value }
      const reply = { atMs, op: 'reply', node: rng.pick(`replier/${i}`, servers), key: value, value: `re ${value}` }
      return i % 3 === 0 ? [broadcast, reply] : [broadcast]
    })
      .flat()
      .toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0)),
}

// Views

/** The longest vector that fits below a node. */
const MAX_VECTOR_ON_NODE = 5

/** Returns the name and value of the variable that the delivery order depends on. */
export function getOrderVariable(node: State): readonly [name: string, value: string] | undefined {
  switch (node.order) {
    case 'none':
      return undefined
    case 'fifo':
    case 'causal':
      return ['V', formatVector(node.vector)]
    case 'sequencer':
      return ['next', String(node.disk.delivered.length + 1)]
    case 'lamport':
      return ['clock', String(node.clock)]
    case 'isis':
      return ['highest', String(node.highest)]
  }
}

function view({ context: node }: NodeState<State>): NodeRoleDisplay {
  const [name, value = ''] = getOrderVariable(node) ?? []
  const variable = name === 'V' ? node.members.length <= MAX_VECTOR_ON_NODE && value : name && `${name} ${value}`
  const detail = 'lastNumber' in node ? 'sequencer' : variable
  const label = node.balance === null ? `${node.disk.delivered.length} delivered` : `balance ${node.balance}`
  return { kind: 'other', label, ...(detail && { detail }) }
}

/** Returns a queued message's number, vector, timestamp or priority, and for uniform broadcast its relays: `2/5`. */
export function formatTag(node: State, entry: Entry): string {
  const assigned = node.order === 'sequencer' ? node.numbers[entry.id] : undefined
  const number = node.order === 'fifo' ? entry.seq : assigned
  const relays = node.reliability === 'uniform' ? `${entry.relayedBy.length}/${node.members.length}` : ''
  return `${number === undefined ? formatStampOf(entry) : `#${number}`} ${relays}`.trim()
}

export const describeEntry = ({ text, origin, wait, isAgreed }: Entry): string =>
  `“${text}” from ${origin} is received but not delivered.${isAgreed ? ' Its priority is agreed.' : ''}${wait ? ` It waits for ${wait.missing}.` : ''}`

function visuals({ context: node }: NodeState<State>): readonly ProtocolVisual[] {
  const delivered = node.disk.delivered.map(({ text, origin }, i) => ({
    at: i + 1,
    text,
    state: 'confirmed' as const,
    description: `“${text}” from ${origin} is delivered.`,
  }))
  const held = node.queue.map((entry) => ({
    text: `${entry.text} ${formatTag(node, entry)}`.trim(),
    state: entry.isAgreed ? ('plain' as const) : ('open' as const),
    description: describeEntry(entry),
  }))
  // The queue comes first, because the stage may have room for only one of the two.
  return [
    ...(held.length > 0
      ? [{ is: 'collection', key: 'hold-back', as: 'box', name: 'Held back', items: held } as const]
      : []),
    createRowVisual('delivered', 'Delivered', delivered),
  ]
}

const HOLD_NOTES: readonly NoteName[] = [
  'holdsForMajority',
  'holdsForEarlier',
  'holdsForNumber',
  'holdsForTurn',
  'holdsBehind',
  'holdsForLater',
  'holdsForAgreement',
]

const laneLabels: ByNote<NoteName, LaneLabelSpec> = {
  ...Object.fromEntries(HOLD_NOTES.map((name) => [name, 'hold {text}'])),
  broadcasts: 'broadcast {text}',
  holdsForLater: 'hold {text} for {missing}',
  relays: { text: '', heading: 'DATA, relayed' },
  countsRelay: { text: '{count} of {size} have it', is: 'state' },
  numbers: '{text} is #{number}',
  agrees: '{text} gets {stamp}',
  ...Object.fromEntries(DELIVERY_NOTES.map((name) => [name, { text: 'deliver {text}', is: 'outcome' } as const])),
  deliversWithTimestamp: { text: 'deliver {text} ({stamp})', is: 'outcome' },
}

/** Broadcast to a fixed group, with any combination of a reliability and a delivery order. */
export const protocol = defineProtocol(
  spec,
  { machines, select },
  {
    id: 'broadcast',
    version: 1,
    title: 'Broadcast',
    leaderTitle: null,
    idLabels: {
      states: { fifo: 'FIFO', lamport: 'Lamport', isis: 'ISIS' },
      guards: { isHoldBackQueueEmpty: 'hold-back queue is empty' },
    },
    laneLabels,
    laneBars: [{ from: HOLD_NOTES, until: DELIVERY_NOTES, by: 'text' }],
    operations: [
      { op: 'broadcast', label: 'Broadcast', by: 'operator', takes: ['value'], template: 'broadcast “{value}”' },
      {
        op: 'reply',
        label: 'Reply to a message',
        by: 'operator',
        takes: ['key', 'value'],
        template: 'reply “{value}” to “{key}”',
      },
    ],
    invariants,
    metrics,
    view,
    visuals,
    replicates: false,
    validateSetup,
    configWarnings: getWarnings,
    assumes: getAssumptions,
    typicalCluster: () => typicalCluster,
  },
)
