import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import {
  areSameHosts,
  placePartitions,
  createHostId,
  coversAllPartitions,
  isSurvivingSide,
  getHostNode,
} from '../cluster.ts'
import type { ClusterMembership, HostId } from '../cluster.ts'
import { createPartitionReplica } from '../table.ts'
import type { JoinRequest } from '../messages.ts'
import {
  chainHostUpdate,
  initStoreHost,
  toHostDecision,
  createEmptyHost,
  isPartitionLeader,
  partitionedStoreSpec,
  getHostedPartitions,
  getHostPeers,
  getReplicaProgress,
} from '../definitions.ts'
import type { Config, Decision, Event, StoreHost, On, HostUpdate } from '../definitions.ts'
import { commitAllPartitions, handleReplicaProgress, resendPendingCalls, sendToHosts } from './replication.ts'
import { abortMultiPartitionCalls, resendFragmentMessages } from './multi-partition.ts'
import { formatCallCount, persistMembership, snapshotIfDue } from './durability.ts'

const { note, startTimer, stopTimer } = partitionedStoreSpec

/** Returns whether the run is just starting. Hosts that boot at time 0 form the cluster; later ones must join. */
export const isInitialStart = (_host: StoreHost, { mono }: On<'start'>): boolean => mono === 0

export function createDatabase({ self, members }: StoreHost, { config }: On<'start'>): Decision {
  const cluster = createInitialCluster(members, config)
  const base = { ...createEmptyHost({ self, members }), id: createHostId(self, 0), cluster }
  const lastContactAt = Object.fromEntries(members.map((member) => [member, 0]))
  const replicas = Object.fromEntries(
    getHostedPartitions(base).map((partition) => [partition, createPartitionReplica(config.stock)]),
  )
  const state = persistMembership({ ...base, lastContactAt, replicas }, cluster, config)
  return { patch: state, effects: [...sendHeartbeats(state), startHeartbeatTimer(config)] }
}

const createInitialCluster = (members: readonly NodeId[], config: Config): ClusterMembership => ({
  epoch: 1,
  hosts: members.map((member) => createHostId(member, 0)),
  catalog: {
    homes: placePartitions(members, config),
    stock: config.stock,
    ...(config.splitBy !== 'key' && { splitBy: config.splitBy }),
  },
})

const startHeartbeatTimer = ({ heartbeatMs }: Config): EngineEffect => startTimer('heartbeat', heartbeatMs)

function sendHeartbeats(host: StoreHost): readonly EngineEffect[] {
  const { cluster, proposal } = host
  const standings = Object.fromEntries(
    getHostedPartitions(host).map((partition) => [partition, getReplicaProgress(host, partition)]),
  )
  return sendToHosts(getHostPeers(host), { type: 'heartbeat', cluster, next: proposal, standings })
}

export function handleHeartbeatTimeout(host: StoreHost, event: On<'heartbeatTimeout'>): Decision {
  const { state, effects } = chainHostUpdate(snapshotIfDue(host, event), (saved) => detectFailures(saved, event))
  return { patch: state, effects: [...effects, startHeartbeatTimer(event.config)] }
}

function detectFailures(host: StoreHost, event: On<'heartbeatTimeout'>): HostUpdate {
  const { mono, config } = event
  const peers = getHostPeers(host)
  // A newly invited host has no contact time yet, so its timeout starts now.
  const lastContactAt = { ...Object.fromEntries(peers.map((peer) => [peer, mono])), ...host.lastContactAt }
  const silentMs = (peer: NodeId): number => (mono - (lastContactAt[peer] ?? mono)) / 1000
  const suspects = peers.filter((peer) => silentMs(peer) > config.timeoutMs)
  const state = { ...host, lastContactAt }
  if (suspects.length === 0)
    return {
      state,
      effects: [...sendHeartbeats(state), ...resendPendingCalls(state, event), ...resendFragmentMessages(state)],
    }
  const effects = suspects.map((peer) => note('misses', { peer, silentMs: Math.round(silentMs(peer)) }))
  return chainHostUpdate({ state, effects }, () =>
    commitAllPartitions(proposeMembership(state, hostsWithout(state, suspects), event), config),
  )
}

export const stopHeartbeats = (): Decision => ({ effects: [stopTimer('heartbeat')] })

/** Returns whether the sender is a peer. Other heartbeats are ignored, so two clusters never merge on their own. */
export const isFromPeerHost = (host: StoreHost, { from }: On<'heartbeat'>): boolean => getHostPeers(host).includes(from)

export function handleHostHeartbeat(host: StoreHost, event: On<'heartbeat'>): Decision {
  const { from, message, mono } = event
  const state = { ...host, lastContactAt: { ...host.lastContactAt, [from]: mono } }
  const update = chainHostUpdate(catchUpEpoch(state, event), (current) =>
    message.next !== null && message.cluster.epoch === current.cluster.epoch && !current.isStopped
      ? mergeProposal(current, from, message.next, event)
      : { state: current, effects: [] },
  )
  const isSameEpoch =
    message.cluster.epoch === update.state.cluster.epoch && isClusterMember(update.state) && !update.state.isStopped
  return toHostDecision(
    commitAllPartitions(
      isSameEpoch ? chainHostUpdate(update, (next) => recordAllProgress(next, event)) : update,
      event.config,
    ),
  )
}

/** Handles a heartbeat from a later epoch: enters it if this host is a member, else proposes to drop its hosts. */
function catchUpEpoch(host: StoreHost, event: On<'heartbeat'>): HostUpdate {
  const { cluster } = event.message
  if (cluster.epoch <= host.cluster.epoch) return { state: host, effects: [] }
  if (cluster.hosts.includes(host.id)) return enterEpoch(host, cluster, event)
  return isClusterMember(host)
    ? proposeMembership(host, hostsWithout(host, cluster.hosts.map(getHostNode)), event)
    : { state: host, effects: [] }
}

const recordAllProgress = (host: StoreHost, event: On<'heartbeat'>): HostUpdate =>
  Object.entries(event.message.standings).reduce<HostUpdate>(
    (update, [partition, progress]) =>
      chainHostUpdate(update, (state) =>
        handleReplicaProgress(state, { ...event, partition: Number(partition), progress }),
      ),
    { state: host, effects: [] },
  )

const isDiskRestart = ({ savedIn }: ClusterMembership): boolean => savedIn !== undefined

/** Adopts `cluster`. Keeps only replicas saved in their partition's latest epoch, and none if `cluster` is running. */
export const withRestoredReplicas = (host: StoreHost, cluster: ClusterMembership): StoreHost => ({
  ...host,
  cluster,
  replicas: Object.fromEntries(
    Object.entries(host.replicas).filter(([partition]) => host.disk?.epoch === cluster.savedIn?.[Number(partition)]),
  ),
})

export const createJoinRequest = ({ id, disk }: StoreHost): JoinRequest => ({
  type: 'join',
  host: id,
  ...(disk && { saved: { epoch: disk.epoch, partitions: Object.keys(disk.saved).map(Number) } }),
})

/** Returns whether this host is in the cluster that it knows. An invited host is not a member yet. */
export const isClusterMember = ({ cluster, id }: StoreHost): boolean => cluster.hosts.includes(id)

export const isHostStopped = (host: StoreHost): boolean => host.isStopped

export const leadsFirstPartition = (host: StoreHost): boolean => isPartitionLeader(host, 0)

export const isOnlyHost = ({ cluster }: StoreHost): boolean => cluster.hosts.length === 1

export const hasOtherHosts = (host: StoreHost): boolean => !isOnlyHost(host)

/**
 * Membership agreement: each host proposes the members of the next epoch and may only shrink its proposal. The epoch
 * starts when all proposed members have made the same proposal.
 */

const hostsWithout = (host: StoreHost, lost: readonly NodeId[]): readonly HostId[] =>
  (host.proposal ?? host.cluster.hosts).filter((id) => !lost.includes(getHostNode(id)))

/** Proposes the next membership. Stops the host if `proposal` fails partition detection or lacks a partition. */
export function proposeMembership(host: StoreHost, proposal: readonly HostId[], event: Event): HostUpdate {
  const { cluster } = host
  // A missing host may have continued alone, and have data that the other disks lack.
  if (isDiskRestart(cluster) && host.proposal !== null && proposal.length < host.proposal.length)
    return rejoinWithNewId(host, event)
  const firstProposal = host.proposal === null ? proposal : host.firstProposal
  const state = { ...host, proposal, firstProposal }
  if (isClusterMember(host)) {
    // The first proposal counts too: the other hosts may already have admitted the joining host.
    const before = [cluster.hosts, firstProposal].find((hosts) => !isSurvivingSide(hosts, proposal))
    if (before && event.config.rules['partition-detection']) return stopAsMinority(state, before, proposal)
    if (!coversAllPartitions(cluster, proposal))
      return { state: { ...state, isStopped: true }, effects: [note('stopsIncomplete', {}, 'surprising')] }
  }
  const update = enterIfAgreed(state, event)
  return update.state === state ? { state, effects: sendHeartbeats(state) } : update
}

function stopAsMinority(host: StoreHost, before: readonly HostId[], next: readonly HostId[]): HostUpdate {
  const [lowest = ''] = before
  const left = before.filter((id) => next.includes(id)).length
  const reason =
    2 * left === before.length
      ? note('stopsAsHalf', { lowest: getHostNode(lowest) }, 'surprising')
      : note('stopsAsSmaller', { left, hosts: before.length }, 'surprising')
  return { state: { ...host, isStopped: true }, effects: [reason] }
}

/** Intersects a peer's proposal with this host's. If the peer's proposal excludes this host, drops the peer instead. */
function mergeProposal(host: StoreHost, from: NodeId, proposed: readonly HostId[], event: Event): HostUpdate {
  const state = { ...host, peerProposals: { ...host.peerProposals, [from]: proposed } }
  const { proposal, id } = state
  const isLeftOut = !proposed.includes(id)
  const remaining = isLeftOut
    ? hostsWithout(state, [from])
    : (proposal ?? proposed).filter((hostId) => proposed.includes(hostId))
  return proposal !== null && areSameHosts(remaining, proposal)
    ? enterIfAgreed(state, event)
    : proposeMembership(state, remaining, event)
}

function enterIfAgreed(host: StoreHost, event: Event): HostUpdate {
  const { proposal, peerProposals, cluster } = host
  if (proposal === null || !getHostPeers(host).every((peer) => areSameHosts(proposal, peerProposals[peer])))
    return { state: host, effects: [] }
  return enterEpoch(host, { epoch: cluster.epoch + 1, hosts: proposal, catalog: cluster.catalog }, event)
}

/** Starts the new epoch. From now on the host ignores hosts outside `cluster`. */
function enterEpoch(host: StoreHost, cluster: ClusterMembership, event: Event): HostUpdate {
  const { mono } = event
  const lastContactAt = Object.fromEntries(cluster.hosts.map((id) => [getHostNode(id), mono]))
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
  const state = persistMembership(entered, cluster, event.config)
  return chainHostUpdate({ state, effects: [membershipNote(host, cluster), ...sendHeartbeats(state)] }, (next) =>
    abortMultiPartitionCalls(next, event),
  )
}

function membershipNote(before: StoreHost, { epoch, hosts }: ClusterMembership): EngineEffect {
  if (isDiskRestart(before.cluster)) return note('startsFromDisks', { hosts: hosts.length, epoch })
  if (!isClusterMember(before)) return note('isTakenIn', { hosts: hosts.length, epoch })
  return hosts.length === 1 ? note('goesOnAlone', { epoch }) : note('goesOn', { hosts: hosts.length, epoch })
}

/** Returns whether to admit the sender. Only the lowest host admits, and only after the old incarnation is removed. */
export const canAdmitHost = ({ cluster: { hosts }, id, proposal }: StoreHost, { from }: On<'join'>): boolean =>
  hosts[0] === id && proposal === null && !hosts.some((hostId) => getHostNode(hostId) === from)

export function admitHost(host: StoreHost, event: On<'join'>): Decision {
  const update = proposeMembership(host, [...host.cluster.hosts, event.message.host], event)
  return { patch: update.state, effects: [note('admits', { peer: event.from }), ...update.effects] }
}

/** Restores a restarted host from disk and asks to join. The restored data is used only if all hosts restarted. */
export function recoverHost(host: StoreHost, event: On<'start'>): Decision {
  const { state, effects } = rejoinWithNewId(host, event)
  return { patch: state, effects: [...recoveryNotes(state), ...effects, startHeartbeatTimer(event.config)] }
}

function recoveryNotes({ disk }: StoreHost): readonly EngineEffect[] {
  if (!disk) return [note('comesBack')]
  const saved = Object.values(disk.saved)
  const snapshot = saved.reduce((sum, partition) => sum + partition.snapshot.calls, 0)
  const logged = saved.reduce((sum, partition) => sum + partition.log.length, 0)
  return [
    note('restores', { calls: formatCallCount(snapshot) }),
    ...(logged > 0 ? [note('replays', { calls: formatCallCount(logged) })] : []),
  ]
}

/** Handles the operator's `rejoin` command: discards all data and asks to join. */
export function wipeAndRejoin({ self, members }: StoreHost, event: On<'op'>): Decision {
  const { state, effects } = rejoinWithNewId(createEmptyHost({ self, members }), event)
  return {
    patch: state,
    effects: [note('discards', {}, 'surprising'), ...effects, startHeartbeatTimer(event.config)],
  }
}

/** Asks to join under a new id, because messages sent under the old one may still be in flight. */
function rejoinWithNewId(host: StoreHost, { mono, config }: Event): HostUpdate {
  const state = { ...initStoreHost({ ...host, config }), id: createHostId(host.self, mono) }
  return { state, effects: sendJoinRequests(state) }
}

const sendJoinRequests = (host: StoreHost): readonly EngineEffect[] =>
  sendToHosts(
    host.members.filter((member) => member !== host.self),
    createJoinRequest(host),
  )

/** Repeats the join attempt, under a new id if the inviting hosts have stopped responding. */
export function retryJoin(host: StoreHost, event: On<'heartbeatTimeout'>): Decision {
  const { mono, config } = event
  const isAlive = (peer: NodeId): boolean => mono - (host.lastContactAt[peer] ?? -Infinity) <= config.timeoutMs * 1000
  const peers = getHostPeers(host)
  const isInvited = isDiskRestart(host.cluster) ? peers.every(isAlive) : peers.some(isAlive)
  const update = isInvited
    ? { state: host, effects: sendHeartbeats(host) }
    : host.proposal === null
      ? { state: host, effects: sendJoinRequests(host) }
      : rejoinWithNewId(host, event)
  return { patch: update.state, effects: [...update.effects, startHeartbeatTimer(config)] }
}

export const isClusterInvitation = ({ id, cluster }: StoreHost, { message }: On<'heartbeat'>): boolean =>
  message.cluster.epoch > cluster.epoch && !message.cluster.hosts.includes(id) && message.next?.includes(id) === true

export function acceptInvitation(host: StoreHost, event: On<'heartbeat'>): Decision {
  const { from, message, mono } = event
  const { cluster, next } = message
  const contacts = isDiskRestart(cluster) ? (next ?? []).map(getHostNode) : [from]
  const lastContactAt = Object.fromEntries(contacts.map((node) => [node, mono]))
  const invited = { ...withRestoredReplicas(host, cluster), proposal: null, peerProposals: {}, lastContactAt }
  return toHostDecision(mergeProposal(invited, from, next ?? [], event))
}
