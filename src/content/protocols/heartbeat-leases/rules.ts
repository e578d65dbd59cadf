import { msToMicros, microsToMs, type EngineEffect, type Micros, type NodeId } from '../../../core/engine/protocol.ts'
import { hashId, sampleUniform } from '../../../core/engine/random.ts'
import { getOtherMembers } from '../../../core/protocol-kit/quorum.ts'
import { updatePhiAccrualWindow, getSuspicionDeadlines, getOverduePeers } from './failure-detector.ts'
import { heartbeatLeasesSpec } from './definitions.ts'
import type {
  HeartbeatConfig,
  HeartbeatHandlerResult as Result,
  HeartbeatInputEvent,
  HeartbeatState as State,
  HeartbeatEventOf as EventOf,
  LeasedTaskAssignment,
  LeasedTaskOwners,
  MonitoredPeer,
} from './definitions.ts'

const { note, send, startTimer, startTimerUntil, stopTimer } = heartbeatLeasesSpec

export const isAllToAllMonitoring = (_node: State, { config }: HeartbeatInputEvent): boolean =>
  config.watch === 'everyone'

export const isHeartbeatMonitor = ({ self, members }: State): boolean => members[0] === self

// Failure detection

type Peers = State['peers']

const sendHeartbeat = (to: NodeId, mono: Micros): EngineEffect => send(to, { type: 'beat', askedAt: mono })

export const broadcastHeartbeat = (state: State, { mono, config }: HeartbeatInputEvent): Result => ({
  effects: [...getOtherMembers(state).map((id) => sendHeartbeat(id, mono)), startTimer('beat', config.beatMs)],
})

/** Starts the failure detector, treating every peer as if it had just sent a heartbeat. */
export function startFailureDetector(state: State, event: EventOf<'start'>): Result {
  const { mono } = event
  const initial: MonitoredPeer = { status: 'trusted', lastHeartbeatAt: mono, via: null, probedAt: mono }
  const peers: Peers = Object.fromEntries(getOtherMembers(state).map((id) => [id, initial]))
  return { patch: { peers }, effects: [resetTimer('silence', peers, event)] }
}

/** Sets a timer for the next peer that will miss its heartbeat (`silence`) or its indirect probe (`probe`). */
function resetTimer(timer: 'silence' | 'probe', peers: Peers, { mono, config }: HeartbeatInputEvent): EngineEffect {
  const [first] = getSuspicionDeadlines(peers, timer === 'silence' ? 'trusted' : 'probed', config)
  return first ? startTimerUntil(timer, first[1], mono) : stopTimer(timer)
}

/** Records a direct heartbeat or, if `via` is set, a successful indirect probe. */
function markAlive(state: State, id: NodeId, via: NodeId | null, event: HeartbeatInputEvent): Required<Result> {
  const { mono } = event
  const previous = state.peers[id]
  const peers: Peers = {
    ...state.peers,
    [id]: {
      status: 'trusted',
      lastHeartbeatAt: mono,
      via,
      probedAt: previous?.probedAt ?? mono,
      ...updatePhiAccrualWindow(previous, via, event),
    },
  }
  const notes: readonly EngineEffect[] = previous?.status === 'dropped' ? [note('back', { peer: id })] : []
  return { patch: { peers }, effects: [...notes, resetTimer('silence', peers, event)] }
}

export const markSenderAlive = (state: State, event: EventOf<'beat'>): Result =>
  markAlive(state, event.from, null, event)

/** Declares the peers dead. The detector cannot distinguish a crash from a pause or a network fault. */
function declareDead(state: State, ids: readonly NodeId[], event: HeartbeatInputEvent): Required<Result> {
  const peers = { ...state.peers }
  const notes: EngineEffect[] = []
  for (const id of ids) {
    const peer = peers[id]
    if (!peer) continue
    peers[id] = { ...peer, status: 'dropped', via: null }
    const silentMs = Math.round(microsToMs(event.mono - peer.lastHeartbeatAt))
    const reason = peer.status === 'probed' ? 'droppedAfterProbe' : 'dropped'
    notes.push(note(reason, { peer: id, silentMs }))
  }
  return { patch: { peers }, effects: [...notes, resetTimer('silence', peers, event)] }
}

// Indirect probes (SWIM, Das et al. 2002, §3.1)

export function suspectOverduePeers(state: State, event: EventOf<'silenceTimeout'>): Result {
  const silent = getOverduePeers(state, 'trusted', event)
  return canProbe(state, event.config) ? probeIndirectly(state, silent, event) : declareDead(state, silent, event)
}

const canProbe = (state: State, { helpers }: HeartbeatConfig): boolean =>
  helpers > 0 && getTrustedPeers(state).length > 1

const getTrustedPeers = ({ peers }: State): readonly NodeId[] =>
  Object.entries(peers).flatMap(([id, peer]) => (peer.status === 'trusted' ? [id] : []))

function probeIndirectly(state: State, silent: readonly NodeId[], event: HeartbeatInputEvent): Result {
  const { mono, config } = event
  const random = event.random()
  const helpers = getTrustedPeers(state)
    .filter((id) => !silent.includes(id))
    .toSorted((a, b) => sampleUniform(random, a) - sampleUniform(random, b))
    .slice(0, config.helpers)
  if (helpers.length === 0) return declareDead(state, silent, event)
  const peers = { ...state.peers }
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
    patch: { peers, probeCount: state.probeCount + helpers.length * silent.length },
    effects: [...effects, resetTimer('silence', peers, event), resetTimer('probe', peers, event)],
  }
}

const countProbeMessage = ({ probeCount }: State, effect: EngineEffect): Result => ({
  patch: { probeCount: probeCount + 1 },
  effects: [effect],
})

export const relayIndirectProbe = (state: State, { from, message }: EventOf<'probe'>): Result =>
  countProbeMessage(state, send(message.target, { type: 'ping', asker: from }))

export const handleHeartbeatProbePing = (state: State, { from, message }: EventOf<'ping'>): Result =>
  countProbeMessage(state, send(from, { type: 'pong', asker: message.asker }))

export const relayPongToProber = (state: State, { from, message }: EventOf<'pong'>): Result =>
  countProbeMessage(state, send(message.asker, { type: 'reached', target: from }))

/** Marks a suspected peer as alive because another node reached it, and routes requests through that node. */
export function handleIndirectProbeSuccess(state: State, event: EventOf<'reached'>): Result {
  const { from, message } = event
  const { target } = message
  if (state.peers[target]?.status !== 'probed') return {}
  const { patch, effects } = markAlive(state, target, from, event)
  const reached = note('reachedThrough', { peer: target, helper: from })
  return { patch, effects: [reached, ...effects, resetTimer('probe', patch.peers ?? state.peers, event)] }
}

export function handleHeartbeatProbeTimeout(state: State, event: EventOf<'probeTimeout'>): Result {
  const { patch, effects } = declareDead(state, getOverduePeers(state, 'probed', event), event)
  return { patch, effects: [...effects, resetTimer('probe', patch.peers ?? state.peers, event)] }
}

// Monitor: assigns tasks and grants leases

export function startHeartbeatMonitor(state: State, event: EventOf<'start'>): Result {
  const { mono, config } = event
  const workers = getOtherMembers(state)
  const detector = startFailureDetector(state, event)
  const disk = state.disk ?? assignRoundRobin(workers, config.tasks)
  // After a crash the time of the last grant is unknown, so assume that it was just now.
  const grantedAt = Object.fromEntries(workers.map((id) => [id, mono]))
  return { ...detector, patch: { ...detector.patch, grantedAt, disk } }
}

const assignRoundRobin = (workers: readonly NodeId[], tasks: number): LeasedTaskOwners =>
  Object.fromEntries(
    Array.from({ length: workers.length === 0 ? 0 : tasks }, (_, i) => [
      `${i + 1}`,
      { node: workers[i % workers.length] as NodeId, term: 1 },
    ]),
  )

const ownersOf = ({ disk }: State): LeasedTaskOwners => disk ?? {}

/** Responds to a worker's heartbeat with a lease on its tasks. */
export function grantWorkerTaskLease(state: State, event: EventOf<'beat'>): Result {
  const { from, message, mono } = event
  const { patch, effects } = markAlive(state, from, null, event)
  const loans = Object.entries(ownersOf(state)).flatMap(([task, { node, term }]) =>
    node === from ? [{ task, term }] : [],
  )
  return {
    patch: { ...patch, grantedAt: { ...state.grantedAt, [from]: mono } },
    effects: [...effects, send(from, { type: 'grant', askedAt: message.askedAt, loans })],
  }
}

export function dropOverdueWorkers(state: State, event: EventOf<'silenceTimeout'>): Result {
  const { mono, config } = event
  const { patch, effects } = declareDead(state, getOverduePeers(state, 'trusted', event), event)
  return { patch, effects: [...effects, ...scheduleHandover({ ...state, ...patch }, mono, config)] }
}

/** Returns when a worker's tasks may be reassigned: once its lease has expired, plus a margin for clock drift. */
export function getTaskReassignmentTime({ grantedAt }: State, worker: NodeId, config: HeartbeatConfig): Micros {
  if (!config.rules['leases']) return 0
  const durationUs = Math.ceil((msToMicros(config.leaseMs) * (100 + config.clockMarginPct)) / 100)
  return (grantedAt[worker] ?? 0) + durationUs
}

const isDropped = ({ peers }: State, id: NodeId): boolean => peers[id]?.status === 'dropped'

function scheduleHandover(state: State, mono: Micros, config: HeartbeatConfig): readonly EngineEffect[] {
  const times = Object.values(ownersOf(state)).flatMap(({ node }) =>
    isDropped(state, node) ? [getTaskReassignmentTime(state, node, config)] : [],
  )
  return times.length === 0 ? [] : [startTimerUntil('handover', Math.min(...times), mono)]
}

/** Moves tasks from dead workers whose leases have expired to the least loaded live workers, or retries later. */
export function reassignDeadWorkerTasks(state: State, { mono, config }: EventOf<'handoverTimeout'>): Result {
  const owners = { ...ownersOf(state) }
  const notes: EngineEffect[] = []
  const invited = new Set<NodeId>()
  for (const [task, { node, term }] of Object.entries(owners)) {
    if (!isDropped(state, node) || getTaskReassignmentTime(state, node, config) > mono) continue
    const next = findLeastLoaded(state, owners)
    if (next === undefined) return { effects: [startTimer('handover', config.beatMs)] }
    owners[task] = { node: next, term: term + 1 }
    invited.add(next)
    notes.push(note('handsOver', { task, old: node, next }))
  }
  if (invited.size === 0) return { effects: scheduleHandover(state, mono, config) }
  const patch = { disk: owners }
  const invites = [...invited].map((id) => send(id, { type: 'invite' }))
  return { patch, effects: [...notes, ...invites, ...scheduleHandover({ ...state, ...patch }, mono, config)] }
}

function findLeastLoaded(state: State, owners: LeasedTaskOwners): NodeId | undefined {
  const countTasks = (id: NodeId): number => Object.values(owners).filter(({ node }) => node === id).length
  return getTrustedPeers(state).toSorted((a, b) => countTasks(a) - countTasks(b))[0]
}

// Worker: renews its lease and works on its tasks

export const requestWorkerTaskLease = (state: State, { mono, config }: HeartbeatInputEvent): Result => ({
  effects: [sendHeartbeat(state.members[0] ?? state.self, mono), startTimer('beat', config.beatMs)],
})

/** Accepts a lease, unless the grant was overtaken by a newer one or expired in flight. */
export function acceptWorkerTaskLease(state: State, { message, mono, config }: EventOf<'grant'>): Result {
  const { askedAt: requestedAt, loans: assignments } = message
  const since = config.rules['count-from-request'] ? requestedAt : mono
  const expiresAt = since + msToMicros(config.leaseMs)
  if (requestedAt < (state.lease?.requestedAt ?? 0) || (config.rules['leases'] && expiresAt <= mono)) return {}
  const lease = { assignments, requestedAt, expiresAt }
  const held = state.lease?.assignments ?? []
  const added = assignments.filter(({ task }) => !held.some((other) => other.task === task))
  const lost = held.filter(({ task }) => !assignments.some((other) => other.task === task))
  return {
    patch: { lease, ...(added.length > 0 && { work: recordWork(state, added) }) },
    effects: [
      startTimerUntil('lease', expiresAt, mono),
      ...added.map(({ task }) => note('takesTask', { task })),
      ...lost.map(({ task }) => note('losesTask', { task })),
      ...updateWorkTimer(assignments.length, added.length, config),
    ],
  }
}

function updateWorkTimer(total: number, added: number, { workMs }: HeartbeatConfig): readonly EngineEffect[] {
  if (total === 0) return [stopTimer('work')]
  return added === 0 ? [] : [startTimer('work', workMs)]
}

function recordWork({ work }: State, assignments: readonly LeasedTaskAssignment[]): State['work'] {
  const done = { ...work }
  for (const { task, term } of assignments) done[task] = { pieces: (work[task]?.pieces ?? 0) + 1, term }
  return done
}

const isLeaseExpired = ({ lease }: State, mono: Micros, config: HeartbeatConfig): boolean =>
  lease !== null && mono >= lease.expiresAt && config.rules['leases']

/** Does one unit of work on each of a worker's tasks, or stops if its lease has expired. */
export function workOnLeasedTasks(state: State, event: EventOf<'workTimeout'>): Result {
  const { mono, config } = event
  const { lease } = state
  if (!lease || lease.assignments.length === 0) return {}
  if (isLeaseExpired(state, mono, config) && config.rules['look-before-work']) return stopWork(state)
  return { patch: { work: recordWork(state, lease.assignments) }, effects: [startTimer('work', config.workMs)] }
}

/** Stops working if the lease has expired. Restarts the timer if it fired early. */
export function handleTaskLeaseTimeout(state: State, { mono, config }: EventOf<'leaseTimeout'>): Result {
  if (isLeaseExpired(state, mono, config)) return stopWork(state)
  const { expiresAt = 0 } = state.lease ?? {}
  return expiresAt > mono ? { effects: [startTimerUntil('lease', expiresAt, mono)] } : {}
}

const stopWork = ({ lease }: State): Result => ({
  patch: { lease: lease && { ...lease, assignments: [] } },
  effects: [stopTimer('work'), ...(lease?.assignments ?? []).map(({ task }) => note('leaseOver', { task }))],
})

// Client requests, which any node forwards to the key's owner

/** Returns the node that owns a key. A key that is a node id belongs to that node; other keys are hashed. */
export function getKeyOwner(key: string, members: readonly NodeId[]): NodeId {
  if (members.includes(key)) return key
  return members[(hashId(key) >>> 0) % members.length] ?? key
}

export function routeToKeyOwner(state: State, { from, message }: EventOf<'request'>): Result {
  const { id, key = '' } = message
  const owner = getKeyOwner(key, state.members)
  if (owner === state.self) return { effects: [send(from, { type: 'response', id, outcome: 'ok', value: owner })] }
  if (isDropped(state, owner)) {
    const failed = send(from, { type: 'response', id, outcome: 'failed' })
    return { effects: [failed, note('refuses', { client: from, owner })] }
  }
  // Go through the helper if the owner was last reached indirectly.
  const next = state.peers[owner]?.via ?? owner
  return { effects: [send(next, { type: 'forward', id, owner, path: [from, state.self] })] }
}

export function answerOrForwardToKeyOwner(state: State, { message }: EventOf<'forward'>): Result {
  const { id, owner, path } = message
  if (owner !== state.self) return { effects: [send(owner, { ...message, path: [...path, state.self] })] }
  return { effects: [sendAnswer(path, id, owner)] }
}

/** Sends the answer one hop back along the request's path. */
function sendAnswer(path: readonly NodeId[], id: string, value: NodeId): EngineEffect {
  const next = path.at(-1) ?? value
  return send(next, { type: 'answer', id, value, path: path.slice(0, -1) })
}

export function relayKeyOwnerResponse(_state: State, { message }: EventOf<'answer'>): Result {
  const { id, value, path } = message
  const [client, ...nodes] = path
  if (client === undefined) return {}
  if (nodes.length > 0) return { effects: [sendAnswer(path, id, String(value))] }
  return { effects: [send(client, { type: 'response', id, outcome: 'ok', value })] }
}
