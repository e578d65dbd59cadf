import { msToMicros, microsToMs } from '../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { hashId, sampleUniform } from '../../../core/engine/random.ts'
import { getOtherMembers } from '../../../core/protocol-kit/quorum.ts'
import { updateArrivalWindow, getPeerSuspicionDeadlines, getOverduePeers } from './failure-detector.ts'
import { heartbeatLeasesSpec } from './definitions.ts'
import type { Config, Decision, Event, HeartbeatNodeState, On, TaskOwners, MonitoredPeer } from './definitions.ts'

const { note, send, startTimer, startTimerUntil, stopTimer } = heartbeatLeasesSpec

export const isAllToAllMonitoring = (_node: HeartbeatNodeState, { config }: Event): boolean =>
  config.watch === 'everyone'

export const isHeartbeatMonitor = ({ self, members }: HeartbeatNodeState): boolean => members[0] === self

// Failure detection

type Peers = HeartbeatNodeState['peers']

const sendHeartbeat = (to: NodeId, mono: Micros): EngineEffect => send(to, { type: 'beat', askedAt: mono })

export const broadcastHeartbeat = (context: HeartbeatNodeState, { mono, config }: Event): Decision => ({
  effects: [...getOtherMembers(context).map((id) => sendHeartbeat(id, mono)), startTimer('beat', config.beatMs)],
})

/** Starts by trusting every peer, as if it had just sent a heartbeat. */
export function startFailureDetector(context: HeartbeatNodeState, { mono, config }: On<'start'>): Decision {
  const initial: MonitoredPeer = { status: 'trusted', lastHeartbeatAt: mono, via: null, probedAt: mono }
  const peers: Peers = Object.fromEntries(getOtherMembers(context).map((id) => [id, initial]))
  return { patch: { peers }, effects: resetSilenceTimer(peers, mono, config) }
}

/** Sets the timer to the earliest deadline of any trusted peer. */
function resetSilenceTimer(peers: Peers, mono: Micros, config: Config): readonly EngineEffect[] {
  const [first] = getPeerSuspicionDeadlines(peers, 'trusted', config)
  return [first ? startTimerUntil('silence', first[1], mono) : stopTimer('silence')]
}

/** Records a direct heartbeat or, if `via` is set, a successful indirect probe. */
function markAlive(context: HeartbeatNodeState, id: NodeId, via: NodeId | null, event: Event): Required<Decision> {
  const { mono, config } = event
  const previous = context.peers[id]
  const peers: Peers = {
    ...context.peers,
    [id]: {
      status: 'trusted',
      lastHeartbeatAt: mono,
      via,
      probedAt: previous?.probedAt ?? mono,
      ...updateArrivalWindow(previous, via, event),
    },
  }
  const notes: readonly EngineEffect[] = previous?.status === 'dropped' ? [note('back', { peer: id })] : []
  return { patch: { peers }, effects: [...notes, ...resetSilenceTimer(peers, mono, config)] }
}

export const markSenderAlive = (context: HeartbeatNodeState, event: On<'beat'>): Decision =>
  markAlive(context, event.from, null, event)

/** Declares the peers dead. The detector cannot distinguish a crash from a pause or a network fault. */
function declareDead(context: HeartbeatNodeState, ids: readonly NodeId[], { mono, config }: Event): Required<Decision> {
  const peers = { ...context.peers }
  const notes: EngineEffect[] = []
  for (const id of ids) {
    const peer = peers[id]
    if (!peer) continue
    peers[id] = { ...peer, status: 'dropped', via: null }
    const silentMs = Math.round(microsToMs(mono - peer.lastHeartbeatAt))
    const reason = peer.status === 'probed' ? 'droppedAfterProbe' : 'dropped'
    notes.push(note(reason, { peer: id, silentMs }))
  }
  return { patch: { peers }, effects: [...notes, ...resetSilenceTimer(peers, mono, config)] }
}

// Indirect probes (SWIM, Das et al. 2002, §3.1)

export function suspectOverduePeers(context: HeartbeatNodeState, event: On<'silenceTimeout'>): Decision {
  const silent = getOverduePeers(context, 'trusted', event)
  return canProbe(context, event.config) ? probeIndirectly(context, silent, event) : declareDead(context, silent, event)
}

const canProbe = (context: HeartbeatNodeState, { helpers }: Config): boolean =>
  helpers > 0 && getTrustedPeers(context).length > 1

const getTrustedPeers = ({ peers }: HeartbeatNodeState): readonly NodeId[] =>
  Object.entries(peers).flatMap(([id, peer]) => (peer.status === 'trusted' ? [id] : []))

function probeIndirectly(context: HeartbeatNodeState, silent: readonly NodeId[], event: Event): Decision {
  const { mono, config } = event
  const random = event.random()
  const helpers = getTrustedPeers(context)
    .filter((id) => !silent.includes(id))
    .toSorted((a, b) => sampleUniform(random, a) - sampleUniform(random, b))
    .slice(0, config.helpers)
  if (helpers.length === 0) return declareDead(context, silent, event)
  const peers = { ...context.peers }
  const effects: EngineEffect[] = []
  for (const id of silent) {
    const peer = peers[id]
    if (!peer) continue
    peers[id] = { ...peer, status: 'probed', probedAt: mono }
    const silentMs = Math.round(microsToMs(mono - peer.lastHeartbeatAt))
    effects.push(note('probes', { peer: id, silentMs, helpers: helpers.join(', ') }))
    effects.push(...helpers.map((helper) => send(helper, { type: 'probe', target: id })))
  }
  return {
    patch: { peers, probeCount: context.probeCount + helpers.length * silent.length },
    effects: [...effects, ...resetSilenceTimer(peers, mono, config), ...resetProbeTimer(peers, mono, config)],
  }
}

function resetProbeTimer(peers: HeartbeatNodeState['peers'], mono: Micros, config: Config): readonly EngineEffect[] {
  const [first] = getPeerSuspicionDeadlines(peers, 'probed', config)
  return [first ? startTimerUntil('probe', first[1], mono) : stopTimer('probe')]
}

const countProbeMessage = ({ probeCount }: HeartbeatNodeState, effect: EngineEffect): Decision => ({
  patch: { probeCount: probeCount + 1 },
  effects: [effect],
})

export const pingProbeTarget = (context: HeartbeatNodeState, { from, message }: On<'probe'>): Decision =>
  countProbeMessage(context, send(message.target, { type: 'ping', asker: from }))

export const handlePing = (context: HeartbeatNodeState, { from, message }: On<'ping'>): Decision =>
  countProbeMessage(context, send(from, { type: 'pong', asker: message.asker }))

export const relayPongToProber = (context: HeartbeatNodeState, { from, message }: On<'pong'>): Decision =>
  countProbeMessage(context, send(message.asker, { type: 'reached', target: from }))

/** Trusts a probed peer again and routes to it through the helper. Ignored if the peer is no longer being probed. */
export function handleProbeSuccess(context: HeartbeatNodeState, event: On<'reached'>): Decision {
  const { from, message } = event
  const { target } = message
  if (context.peers[target]?.status !== 'probed') return {}
  const { patch, effects } = markAlive(context, target, from, event)
  return {
    patch,
    effects: [
      note('reachedThrough', { peer: target, helper: from }),
      ...effects,
      ...resetProbeTimer(patch.peers ?? context.peers, event.mono, event.config),
    ],
  }
}

export function handleProbeTimeout(context: HeartbeatNodeState, event: On<'probeTimeout'>): Decision {
  const { mono, config } = event
  const { patch, effects } = declareDead(context, getOverduePeers(context, 'probed', event), event)
  return { patch, effects: [...effects, ...resetProbeTimer(patch.peers ?? context.peers, mono, config)] }
}

// Monitor: assigns tasks and grants leases

export function startHeartbeatMonitor(context: HeartbeatNodeState, event: On<'start'>): Decision {
  const { mono, config } = event
  const workers = getOtherMembers(context)
  const detector = startFailureDetector(context, event)
  const disk = context.disk ?? assignRoundRobin(workers, config.tasks)
  // After a crash the time of the last grant is unknown, so assume that it was just now.
  const grantedAt = Object.fromEntries(workers.map((id) => [id, mono]))
  return { ...detector, patch: { ...detector.patch, grantedAt, disk } }
}

const assignRoundRobin = (workers: readonly NodeId[], tasks: number): TaskOwners =>
  Object.fromEntries(
    Array.from({ length: workers.length === 0 ? 0 : tasks }, (_, i) => [
      `${i + 1}`,
      { node: workers[i % workers.length] as NodeId, term: 1 },
    ]),
  )

const ownersOf = ({ disk }: HeartbeatNodeState): TaskOwners => disk ?? {}

/** Responds to a worker's heartbeat with a lease on its tasks. */
export function grantLease(context: HeartbeatNodeState, event: On<'beat'>): Decision {
  const { from, message, mono } = event
  const { patch, effects } = markAlive(context, from, null, event)
  const loans = Object.entries(ownersOf(context)).flatMap(([task, { node, term }]) =>
    node === from ? [{ task, term }] : [],
  )
  return {
    patch: { ...patch, grantedAt: { ...context.grantedAt, [from]: mono } },
    effects: [...effects, send(from, { type: 'grant', askedAt: message.askedAt, loans })],
  }
}

export function dropOverdueWorkers(context: HeartbeatNodeState, event: On<'silenceTimeout'>): Decision {
  const { mono, config } = event
  const { patch, effects } = declareDead(context, getOverduePeers(context, 'trusted', event), event)
  return { patch, effects: [...effects, ...scheduleHandover({ ...context, ...patch }, mono, config)] }
}

/** Returns when a worker's tasks may be reassigned: its last grant, plus the lease, plus a margin for clock drift. */
function getHandoverTime({ grantedAt }: HeartbeatNodeState, worker: NodeId, config: Config): Micros {
  if (!config.rules['leases']) return 0
  const durationUs = Math.ceil((msToMicros(config.leaseMs) * (100 + config.clockMarginPct)) / 100)
  return (grantedAt[worker] ?? 0) + durationUs
}

const isDropped = ({ peers }: HeartbeatNodeState, id: NodeId): boolean => peers[id]?.status === 'dropped'

function scheduleHandover(context: HeartbeatNodeState, mono: Micros, config: Config): readonly EngineEffect[] {
  const times = Object.values(ownersOf(context)).flatMap(({ node }) =>
    isDropped(context, node) ? [getHandoverTime(context, node, config)] : [],
  )
  return times.length === 0 ? [] : [startTimerUntil('handover', Math.min(...times), mono)]
}

/** Moves each expired task of a dropped worker to the least loaded trusted worker. Retries later if there is none. */
export function reassignTasks(context: HeartbeatNodeState, { mono, config }: On<'handoverTimeout'>): Decision {
  const owners = { ...ownersOf(context) }
  const notes: EngineEffect[] = []
  const invited = new Set<NodeId>()
  for (const [task, { node, term }] of Object.entries(owners)) {
    if (!isDropped(context, node) || getHandoverTime(context, node, config) > mono) continue
    const next = findLeastLoaded(context, owners)
    if (next === undefined) return { effects: [startTimer('handover', config.beatMs)] }
    owners[task] = { node: next, term: term + 1 }
    invited.add(next)
    notes.push(note('handsOver', { task, old: node, next }))
  }
  const after = { ...context, disk: owners }
  if (invited.size === 0) return { effects: scheduleHandover(context, mono, config) }
  return {
    patch: { disk: owners },
    effects: [
      ...notes,
      ...[...invited].map((id) => send(id, { type: 'invite' })),
      ...scheduleHandover(after, mono, config),
    ],
  }
}

function findLeastLoaded(context: HeartbeatNodeState, owners: TaskOwners): NodeId | undefined {
  const countTasks = (id: NodeId): number => Object.values(owners).filter(({ node }) => node === id).length
  return getTrustedPeers(context).toSorted((a, b) => countTasks(a) - countTasks(b))[0]
}

// Worker: renews its lease and works on its tasks

const monitorOf = ({ members, self }: HeartbeatNodeState): NodeId => members[0] ?? self

export const requestLease = (context: HeartbeatNodeState, { mono, config }: Event): Decision => ({
  effects: [sendHeartbeat(monitorOf(context), mono), startTimer('beat', config.beatMs)],
})

/** Accepts a lease, unless the grant was overtaken by a newer one or expired in flight. */
export function acceptLeaseGrant(context: HeartbeatNodeState, { message, mono, config }: On<'grant'>): Decision {
  const { askedAt: requestedAt, loans: assignments } = message
  const since = config.rules['count-from-request'] ? requestedAt : mono
  const expiresAt = since + msToMicros(config.leaseMs)
  if (requestedAt < (context.lease?.requestedAt ?? 0) || (config.rules['leases'] && expiresAt <= mono)) return {}
  const lease = { assignments, requestedAt, expiresAt }
  const held = context.lease?.assignments ?? []
  const added = assignments.filter(({ task }) => !held.some((other) => other.task === task))
  const lost = held.filter(({ task }) => !assignments.some((other) => other.task === task))
  return {
    patch: { lease, ...(added.length > 0 && { work: recordWork(context, added) }) },
    effects: [
      startTimerUntil('lease', expiresAt, mono),
      ...added.map(({ task }) => note('takesTask', { task })),
      ...lost.map(({ task }) => note('losesTask', { task })),
      ...updateWorkTimer(assignments.length, added.length, config),
    ],
  }
}

function updateWorkTimer(total: number, added: number, { workMs }: Config): readonly EngineEffect[] {
  if (total === 0) return [stopTimer('work')]
  return added === 0 ? [] : [startTimer('work', workMs)]
}

function recordWork(
  { work }: HeartbeatNodeState,
  assignments: NonNullable<HeartbeatNodeState['lease']>['assignments'],
): HeartbeatNodeState['work'] {
  const done = { ...work }
  for (const { task, term } of assignments) done[task] = { pieces: (work[task]?.pieces ?? 0) + 1, term }
  return done
}

const isLeaseExpired = ({ lease }: HeartbeatNodeState, mono: Micros, config: Config): boolean =>
  lease !== null && mono >= lease.expiresAt && config.rules['leases']

/** Checks the lease and does one unit of work. Only fencing would protect against a pause between the two. */
export function workOnLeasedTasks(context: HeartbeatNodeState, event: On<'workTimeout'>): Decision {
  const { mono, config } = event
  const { lease } = context
  if (!lease || lease.assignments.length === 0) return {}
  if (isLeaseExpired(context, mono, config) && config.rules['look-before-work']) return stopWork(context)
  return { patch: { work: recordWork(context, lease.assignments) }, effects: [startTimer('work', config.workMs)] }
}

/** Stops working if the lease has expired. Restarts the timer if it fired early. */
export function handleLeaseTimeout(context: HeartbeatNodeState, { mono, config }: On<'leaseTimeout'>): Decision {
  if (isLeaseExpired(context, mono, config)) return stopWork(context)
  const { expiresAt = 0 } = context.lease ?? {}
  return expiresAt > mono ? { effects: [startTimerUntil('lease', expiresAt, mono)] } : {}
}

const stopWork = ({ lease }: HeartbeatNodeState): Decision => ({
  patch: { lease: lease && { ...lease, assignments: [] } },
  effects: [stopTimer('work'), ...(lease?.assignments ?? []).map(({ task }) => note('leaseOver', { task }))],
})

// Client requests, which any node forwards to the key's owner

/** Returns the node that owns a key. A key that is a node id belongs to that node; other keys are hashed. */
export function getKeyOwner(key: string, members: readonly NodeId[]): NodeId {
  if (members.includes(key)) return key
  return members[(hashId(key) >>> 0) % members.length] ?? key
}

export function routeToKeyOwner(context: HeartbeatNodeState, { from, message }: On<'request'>): Decision {
  const { id, key = '' } = message
  const owner = getKeyOwner(key, context.members)
  if (owner === context.self) return { effects: [send(from, { type: 'response', id, outcome: 'ok', value: owner })] }
  if (context.peers[owner]?.status === 'dropped') {
    return {
      effects: [send(from, { type: 'response', id, outcome: 'failed' }), note('refuses', { client: from, owner })],
    }
  }
  return { effects: [forward(context, owner, id, [from])] }
}

/** Forwards a request to its owner, through the helper if the owner was last reached indirectly. */
const forward = (
  { self, peers }: HeartbeatNodeState,
  owner: NodeId,
  id: string,
  path: readonly NodeId[],
): EngineEffect => send(peers[owner]?.via ?? owner, { type: 'forward', id, owner, path: [...path, self] })

export function handleForwardedRequest(context: HeartbeatNodeState, { message }: On<'forward'>): Decision {
  const { id, owner, path } = message
  if (owner !== context.self) return { effects: [send(owner, { ...message, path: [...path, context.self] })] }
  return { effects: [sendAnswer(path, id, owner)] }
}

/** Sends the answer one hop back along the request's path. */
function sendAnswer(path: readonly NodeId[], id: string, value: NodeId): EngineEffect {
  const next = path.at(-1) ?? value
  return send(next, { type: 'answer', id, value, path: path.slice(0, -1) })
}

export function relayAnswerToClient(_context: HeartbeatNodeState, { message }: On<'answer'>): Decision {
  const { id, value, path } = message
  const [client, ...nodes] = path
  if (client === undefined) return {}
  return {
    effects: [
      nodes.length === 0
        ? send(client, { type: 'response', id, outcome: 'ok', value })
        : sendAnswer(path, id, String(value)),
    ],
  }
}
