import { countWithNoun } from '../../../../lib/format-text.ts'
import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import {
  areSameHosts,
  assignDataPartitionsToHosts,
  createHostIncarnationId,
  coversAllDataPartitions,
  isSurvivingSideOfSplit,
  hostIdToNodeId,
} from '../membership-and-placement.ts'
import type { VoltMembership, HostIncarnationId } from '../membership-and-placement.ts'
import { createVoltPartitionReplica } from '../stored-procedures.ts'
import type { ClusterJoinRequest } from '../messages.ts'
import {
  applyVoltHostUpdates,
  initVoltHost,
  toVoltHandlerResult,
  createEmptyVoltHost,
  isPartitionLeader,
  partitionedStoreSpec,
  getHostedPartitions,
  getVoltHostPeers,
  getVoltReplicaProgress,
  type VoltConfig,
  type VoltHandlerResult as Result,
  type VoltInputEvent,
  type VoltHostState as State,
  type VoltEventOf as EventOf,
  type VoltStateWithEffects,
} from '../definitions.ts'
import {
  commitCallsInLedPartitions,
  handleVoltReplicaProgress,
  resendUnackedProcedureCalls,
  sendToHosts,
} from './replication.ts'
import { abortMultiPartitionCalls, resendFragmentMessages } from './multi-partition.ts'
import { persistVoltMembership, takeVoltSnapshotIfDue } from './durability.ts'

const { note, startTimer, stopTimer } = partitionedStoreSpec

/** Returns whether the run is just starting. Hosts that boot at time 0 form the cluster; later ones must join. */
export const isBootAtTimeZero = (_host: State, { mono }: EventOf<'start'>): boolean => mono === 0

export function formInitialCluster({ self, members }: State, { config }: EventOf<'start'>): Result {
  const { stock, splitBy } = config
  const catalog = { homes: assignDataPartitionsToHosts(members, config), stock, ...(splitBy !== 'key' && { splitBy }) }
  const cluster: VoltMembership = {
    epoch: 1,
    hosts: members.map((member) => createHostIncarnationId(member, 0)),
    catalog,
  }
  const base = { ...createEmptyVoltHost(self, members), id: createHostIncarnationId(self, 0), cluster }
  const lastContactAt = Object.fromEntries(members.map((member) => [member, 0]))
  const replicas = Object.fromEntries(
    getHostedPartitions(base).map((partition) => [partition, createVoltPartitionReplica(stock)]),
  )
  const state = persistVoltMembership({ ...base, lastContactAt, replicas }, cluster, config)
  return { patch: state, effects: [...sendHeartbeats(state), startHeartbeatTimer(config)] }
}

const startHeartbeatTimer = ({ heartbeatMs }: VoltConfig): EngineEffect => startTimer('heartbeat', heartbeatMs)

function sendHeartbeats(host: State): readonly EngineEffect[] {
  const { cluster, proposal } = host
  const standings = Object.fromEntries(
    getHostedPartitions(host).map((partition) => [partition, getVoltReplicaProgress(host, partition)]),
  )
  return sendToHosts(getVoltHostPeers(host), { type: 'heartbeat', cluster, next: proposal, standings })
}

export function handleVoltHeartbeatTimer(host: State, event: EventOf<'heartbeatTimeout'>): Result {
  const { state, effects } = applyVoltHostUpdates(takeVoltSnapshotIfDue(host, event), (saved) =>
    detectFailures(saved, event),
  )
  return { patch: state, effects: [...effects, startHeartbeatTimer(event.config)] }
}

function detectFailures(host: State, event: EventOf<'heartbeatTimeout'>): VoltStateWithEffects {
  const { mono, config } = event
  const peers = getVoltHostPeers(host)
  // A newly invited host has no contact time yet, so its timeout starts now.
  const lastContactAt = { ...Object.fromEntries(peers.map((peer) => [peer, mono])), ...host.lastContactAt }
  const silentMs = (peer: NodeId): number => (mono - (lastContactAt[peer] ?? mono)) / 1000
  const suspects = peers.filter((peer) => silentMs(peer) > config.timeoutMs)
  const state = { ...host, lastContactAt }
  if (suspects.length === 0)
    return {
      state,
      effects: [
        ...sendHeartbeats(state),
        ...resendUnackedProcedureCalls(state, event),
        ...resendFragmentMessages(state),
      ],
    }
  const effects = suspects.map((peer) => note('misses', { peer, silentMs: Math.round(silentMs(peer)) }))
  return applyVoltHostUpdates({ state, effects }, () =>
    commitCallsInLedPartitions(proposeVoltMembership(state, hostsWithout(state, suspects), event), config),
  )
}

export const stopVoltHeartbeats = (): Result => ({ effects: [stopTimer('heartbeat')] })

/** Returns true if a heartbeat is from this host's cluster. Ignoring others keeps two clusters from merging. */
export const isHeartbeatFromOwnCluster = (host: State, { from }: EventOf<'heartbeat'>): boolean =>
  getVoltHostPeers(host).includes(from)

export function handleVoltHeartbeat(host: State, event: EventOf<'heartbeat'>): Result {
  const { from, message, mono } = event
  const state = { ...host, lastContactAt: { ...host.lastContactAt, [from]: mono } }
  const update = applyVoltHostUpdates(catchUpEpoch(state, event), (current) =>
    message.next !== null && message.cluster.epoch === current.cluster.epoch && !current.isStopped
      ? mergeProposal(current, from, message.next, event)
      : { state: current, effects: [] },
  )
  const isSameEpoch =
    message.cluster.epoch === update.state.cluster.epoch && isClusterMember(update.state) && !update.state.isStopped
  const recorded = isSameEpoch ? applyVoltHostUpdates(update, (next) => recordAllProgress(next, event)) : update
  return toVoltHandlerResult(commitCallsInLedPartitions(recorded, event.config))
}

/** Adopts a newer membership from a heartbeat. If it excludes this host, proposes a cluster without its members. */
function catchUpEpoch(host: State, event: EventOf<'heartbeat'>): VoltStateWithEffects {
  const { cluster } = event.message
  if (cluster.epoch <= host.cluster.epoch) return { state: host, effects: [] }
  if (cluster.hosts.includes(host.id)) return enterEpoch(host, cluster, event)
  return isClusterMember(host)
    ? proposeVoltMembership(host, hostsWithout(host, cluster.hosts.map(hostIdToNodeId)), event)
    : { state: host, effects: [] }
}

const recordAllProgress = (host: State, event: EventOf<'heartbeat'>): VoltStateWithEffects =>
  Object.entries(event.message.standings).reduce<VoltStateWithEffects>(
    (update, [partition, progress]) =>
      applyVoltHostUpdates(update, (state) =>
        handleVoltReplicaProgress(state, { ...event, partition: Number(partition), progress }),
      ),
    { state: host, effects: [] },
  )

const isDiskRestart = ({ savedIn }: VoltMembership): boolean => savedIn !== undefined

/**
 * Joins `cluster` and drops the host's data. If the whole cluster restarts from disk, the host keeps each partition for
 * which its disk has the latest saved epoch.
 */
export const joinClusterAndResetData = (host: State, cluster: VoltMembership): State => ({
  ...host,
  cluster,
  replicas: Object.fromEntries(
    Object.entries(host.replicas).filter(([partition]) => host.disk?.epoch === cluster.savedIn?.[Number(partition)]),
  ),
})

export const createJoinRequest = ({ id, disk }: State): ClusterJoinRequest => ({
  type: 'join',
  host: id,
  ...(disk && { saved: { epoch: disk.epoch, partitions: Object.keys(disk.saved).map(Number) } }),
})

/** Returns whether this host is in the cluster that it knows. An invited host is not a member yet. */
export const isClusterMember = ({ cluster, id }: State): boolean => cluster.hosts.includes(id)

export const isHostStopped = (host: State): boolean => host.isStopped

export const leadsFirstDataPartition = (host: State): boolean => isPartitionLeader(host, 0)

export const isOnlyHost = ({ cluster }: State): boolean => cluster.hosts.length === 1

export const hasOtherHosts = (host: State): boolean => !isOnlyHost(host)

// Membership agreement: each host proposes the members of the next epoch and may only shrink its proposal. The epoch
// starts when all proposed members have made the same proposal.

const hostsWithout = (host: State, lost: readonly NodeId[]): readonly HostIncarnationId[] =>
  (host.proposal ?? host.cluster.hosts).filter((id) => !lost.includes(hostIdToNodeId(id)))

/** Proposes the next cluster membership. Stops the host if the members may be a minority or lack some data. */
export function proposeVoltMembership(
  host: State,
  proposal: readonly HostIncarnationId[],
  event: VoltInputEvent,
): VoltStateWithEffects {
  const { cluster } = host
  // A missing host may have continued alone, and have data that the other disks lack.
  if (isDiskRestart(cluster) && host.proposal !== null && proposal.length < host.proposal.length)
    return rejoinWithNewId(host, event)
  const firstProposal = host.proposal === null ? proposal : host.firstProposal
  const state = { ...host, proposal, firstProposal }
  if (isClusterMember(host)) {
    // The first proposal counts too: the other hosts may already have admitted the joining host.
    const before = [cluster.hosts, firstProposal].find((hosts) => !isSurvivingSideOfSplit(hosts, proposal))
    if (before && event.config.rules['partition-detection']) return stopAsMinority(state, before, proposal)
    if (!coversAllDataPartitions(cluster, proposal))
      return { state: { ...state, isStopped: true }, effects: [note('stopsIncomplete', {}, 'surprising')] }
  }
  const update = enterIfAgreed(state, event)
  return update.state === state ? { state, effects: sendHeartbeats(state) } : update
}

function stopAsMinority(
  host: State,
  before: readonly HostIncarnationId[],
  next: readonly HostIncarnationId[],
): VoltStateWithEffects {
  const [lowest = ''] = before
  const left = before.filter((id) => next.includes(id)).length
  const reason =
    2 * left === before.length
      ? note('stopsAsHalf', { lowest: hostIdToNodeId(lowest) }, 'surprising')
      : note('stopsAsSmaller', { left, hosts: before.length }, 'surprising')
  return { state: { ...host, isStopped: true }, effects: [reason] }
}

/** Intersects this host's membership proposal with a peer's. If the peer's omits this host, excludes the peer. */
function mergeProposal(
  host: State,
  from: NodeId,
  proposed: readonly HostIncarnationId[],
  event: VoltInputEvent,
): VoltStateWithEffects {
  const state = { ...host, peerProposals: { ...host.peerProposals, [from]: proposed } }
  const { proposal, id } = state
  const isLeftOut = !proposed.includes(id)
  const remaining = isLeftOut
    ? hostsWithout(state, [from])
    : (proposal ?? proposed).filter((hostId) => proposed.includes(hostId))
  return proposal !== null && areSameHosts(remaining, proposal)
    ? enterIfAgreed(state, event)
    : proposeVoltMembership(state, remaining, event)
}

function enterIfAgreed(host: State, event: VoltInputEvent): VoltStateWithEffects {
  const { proposal, peerProposals, cluster } = host
  if (proposal === null || !getVoltHostPeers(host).every((peer) => areSameHosts(proposal, peerProposals[peer])))
    return { state: host, effects: [] }
  return enterEpoch(host, { epoch: cluster.epoch + 1, hosts: proposal, catalog: cluster.catalog }, event)
}

/** Switches to a newly agreed membership. From now on, the host ignores hosts outside `cluster`. */
function enterEpoch(host: State, cluster: VoltMembership, event: VoltInputEvent): VoltStateWithEffects {
  const { mono } = event
  const lastContactAt = Object.fromEntries(cluster.hosts.map((id) => [hostIdToNodeId(id), mono]))
  const leaderState = Object.fromEntries(
    Object.entries(host.leaderState).map(([partition, previous]) => [partition, { ...previous, progress: {} }]),
  )
  const entered = {
    ...host,
    cluster,
    proposal: null,
    firstProposal: [],
    peerProposals: {},
    joinRequests: {},
    lastContactAt,
    leaderState,
  }
  const state = persistVoltMembership(entered, cluster, event.config)
  return applyVoltHostUpdates({ state, effects: [membershipNote(host, cluster), ...sendHeartbeats(state)] }, (next) =>
    abortMultiPartitionCalls(next, event),
  )
}

function membershipNote(before: State, { epoch, hosts }: VoltMembership): EngineEffect {
  if (isDiskRestart(before.cluster)) return note('startsFromDisks', { hosts: hosts.length, epoch })
  if (!isClusterMember(before)) return note('isTakenIn', { hosts: hosts.length, epoch })
  return hosts.length === 1 ? note('goesOnAlone', { epoch }) : note('goesOn', { hosts: hosts.length, epoch })
}

/** Returns true if this host may admit a joining node: it has the lowest id, and the node is not a member. */
export const canAdmitHost = ({ cluster: { hosts }, id, proposal }: State, { from }: EventOf<'join'>): boolean =>
  hosts[0] === id && proposal === null && !hosts.some((hostId) => hostIdToNodeId(hostId) === from)

export function admitHost(host: State, event: EventOf<'join'>): Result {
  const update = proposeVoltMembership(host, [...host.cluster.hosts, event.message.host], event)
  return { patch: update.state, effects: [note('admits', { peer: event.from }), ...update.effects] }
}

/** Restores a restarted host from disk and asks to join. The restored data is used only if all hosts restarted. */
export function recoverVoltHostFromDisk(host: State, event: EventOf<'start'>): Result {
  const { state, effects } = rejoinWithNewId(host, event)
  return { patch: state, effects: [...recoveryNotes(state), ...effects, startHeartbeatTimer(event.config)] }
}

function recoveryNotes({ disk }: State): readonly EngineEffect[] {
  if (!disk) return [note('comesBack')]
  const saved = Object.values(disk.saved)
  const snapshot = saved.reduce((sum, partition) => sum + partition.snapshot.calls, 0)
  const logged = saved.reduce((sum, partition) => sum + partition.log.length, 0)
  return [
    note('restores', { calls: countWithNoun(snapshot, 'call') }),
    ...(logged > 0 ? [note('replays', { calls: countWithNoun(logged, 'call') })] : []),
  ]
}

/** Handles the operator's `rejoin` command: discards all data and asks to join. */
export function wipeAndRejoin({ self, members }: State, event: EventOf<'op'>): Result {
  const { state, effects } = rejoinWithNewId(createEmptyVoltHost(self, members), event)
  return {
    patch: state,
    effects: [note('discards', {}, 'surprising'), ...effects, startHeartbeatTimer(event.config)],
  }
}

/** Asks to join under a new id, because messages sent under the old one may still be in flight. */
function rejoinWithNewId(host: State, { mono, config }: VoltInputEvent): VoltStateWithEffects {
  const state = { ...initVoltHost({ ...host, config }), id: createHostIncarnationId(host.self, mono) }
  return { state, effects: sendJoinRequests(state) }
}

const sendJoinRequests = (host: State): readonly EngineEffect[] =>
  sendToHosts(
    host.members.filter((member) => member !== host.self),
    createJoinRequest(host),
  )

/** Repeats the join attempt, under a new id if the inviting hosts have stopped responding. */
export function retryClusterJoin(host: State, event: EventOf<'heartbeatTimeout'>): Result {
  const { mono, config } = event
  const isAlive = (peer: NodeId): boolean => mono - (host.lastContactAt[peer] ?? -Infinity) <= config.timeoutMs * 1000
  const peers = getVoltHostPeers(host)
  const isInvited = isDiskRestart(host.cluster) ? peers.every(isAlive) : peers.some(isAlive)
  const update = isInvited
    ? { state: host, effects: sendHeartbeats(host) }
    : host.proposal === null
      ? { state: host, effects: sendJoinRequests(host) }
      : rejoinWithNewId(host, event)
  return { patch: update.state, effects: [...update.effects, startHeartbeatTimer(config)] }
}

export const isClusterInvitation = ({ id, cluster }: State, { message }: EventOf<'heartbeat'>): boolean =>
  message.cluster.epoch > cluster.epoch && !message.cluster.hosts.includes(id) && message.next?.includes(id) === true

export function acceptClusterInvitation(host: State, event: EventOf<'heartbeat'>): Result {
  const { from, message, mono } = event
  const { cluster, next } = message
  const contacts = isDiskRestart(cluster) ? (next ?? []).map(hostIdToNodeId) : [from]
  const lastContactAt = Object.fromEntries(contacts.map((node) => [node, mono]))
  const invited = { ...joinClusterAndResetData(host, cluster), proposal: null, peerProposals: {}, lastContactAt }
  return toVoltHandlerResult(mergeProposal(invited, from, next ?? [], event))
}
