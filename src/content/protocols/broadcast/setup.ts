import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import type { InvalidKnobReason } from '../../../core/engine/protocol-settings.ts'
import type { WorkloadOpSpec } from '../../../core/engine/scenario-schema.ts'
import type { SystemAssumptions, RandomWorkloadGenerator } from '../../../core/engine/system-model.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import { DELAY_ONLY_FAULTS } from '../../../core/protocol-kit/tolerated-faults.ts'
import { broadcastToleratesCrashes, isTotalOrder } from './definitions.ts'
import type { BroadcastConfig, BroadcastDisk, BroadcastNodeState } from './definitions.ts'

const findSequencer = ({ sequencer }: BroadcastConfig, servers: readonly NodeId[]): NodeId | undefined =>
  servers.find((id) => id === sequencer.trim()) ?? servers[Number(sequencer.trim() || 1) - 1]

const parseCounters = ({ order, counters }: BroadcastConfig): readonly number[] =>
  order === 'lamport' || order === 'isis' ? (counters.match(/[^\s,]+/g) ?? []).map(Number) : []

export function validateBroadcastSetup(
  config: BroadcastConfig,
  servers: readonly NodeId[],
): InvalidKnobReason | undefined {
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

/** Updates the vector and the account for a delivered message. The account understands `add 100` and `add 10%`. */
export function applyDeliveredBroadcast(
  node: BroadcastNodeState,
  { origin, text }: BroadcastDisk['delivered'][number],
): BroadcastNodeState {
  const vector = node.vector.map((count, i) => (node.members[i] === origin ? count + 1 : count))
  const [, amount, percent] = /^add (-?\d{1,9}(?:\.\d+)?) ?(%?)$/i.exec(text) ?? []
  if (node.balance === null || amount === undefined) return { ...node, vector }
  const cents = Number(amount) * (percent ? node.balance : 100)
  return { ...node, vector, balance: Math.round(100 * node.balance + cents) / 100 }
}

export function initBroadcastNode({ self, members, config, ...boot }: NodeBootInfo<BroadcastConfig>) {
  const disk = (boot.disk as BroadcastDisk | undefined) ?? { seq: 0, delivered: [] }
  const { reliability, order } = config
  const sequencer = (order === 'sequencer' && findSequencer(config, members)) || null
  const initial: BroadcastNodeState = {
    self,
    members,
    reliability,
    order,
    sequencer,
    disk,
    queue: [],
    vector: members.map(() => 0),
    counter: sequencer === self ? disk.delivered.length : (parseCounters(config)[members.indexOf(self)] ?? 0),
    numbers: {},
    latest: {},
    replies: [],
    balance: config.balance || null,
  }
  return disk.delivered.reduce(applyDeliveredBroadcast, initial)
}

export function getBroadcastAssumptions(config: BroadcastConfig, servers: number): SystemAssumptions {
  const mayCrash = broadcastToleratesCrashes(config)
  return {
    tolerates: [...DELAY_ONLY_FAULTS, 'duplicate', ...(mayCrash ? (['crash'] as const) : [])],
    reliable: true,
    fifo: config.order === 'lamport' && config.rules['fifo-links'],
    ...(mayCrash && config.reliability === 'uniform' && { maxCrashes: servers - majorityOf(servers) }),
  }
}

export const getBroadcastWarnings = (config: BroadcastConfig): readonly string[] =>
  isTotalOrder(config) && config.reliability !== 'best-effort'
    ? ['Only DATA messages are relayed, so a crash can still stop this total order algorithm.']
    : []

/** A few bursts of broadcasts, close enough to overtake each other. Some broadcasts get a reply. */
export const typicalBroadcastCluster: RandomWorkloadGenerator = {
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
