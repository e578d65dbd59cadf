import { msToMicros, microsToMs } from '../../../core/engine/protocol.ts'
import type { EngineEffect, Micros, NodeId } from '../../../core/engine/protocol.ts'
import { hashId, drawUniform } from '../../../core/engine/random.ts'
import { arrivalsOf, dueFirst, overdue } from './patience.ts'
import { heartbeat, othersOf } from './definitions.ts'
import type { Config, Decision, Event, Node, On, Owners, Peer } from './definitions.ts'

const { note, send, startTimer, startTimerUntil, stopTimer } = heartbeat

/** The whole membership is watched by everyone, or by the first node alone. */
export const watchesAsAll = (_node: Node, { config }: Event): boolean => config.watch === 'everyone'

/** The first node watches and hands out work, where it alone does. */
export const isFirst = ({ self, members }: Node): boolean => members[0] === self

// ---------------------------------------------------------------- watching

/** Who gives signs of life, and what a watcher makes of silence. */

type Peers = Node['peers']

const sendBeat = (to: NodeId, mono: Micros): EngineEffect => send(to, { type: 'beat', askedAt: mono })

export const beatAll = (context: Node, { mono, config }: Event): Decision => ({
  effects: [...othersOf(context).map((id) => sendBeat(id, mono)), startTimer('beat', config.beatMs)],
})

/** Until it has heard more, a watcher that starts believes everybody to be well. */
export function beginToWatch(context: Node, { mono, config }: On<'start'>): Decision {
  const well: Peer = { standing: 'trusted', heardAt: mono, via: null, probedAt: mono }
  const peers: Peers = Object.fromEntries(othersOf(context).map((id) => [id, well]))
  return { patch: { peers }, effects: awaitSigns(peers, mono, config) }
}

/** The timer runs for the one that is due first. */
function awaitSigns(peers: Peers, mono: Micros, config: Config): readonly EngineEffect[] {
  const [first] = dueFirst(peers, 'trusted', config)
  return [first ? startTimerUntil('silence', first[1], mono) : stopTimer('silence')]
}

/** A sign of life, heard by itself or, where `via` says so, by a helper. */
function alive(context: Node, id: NodeId, via: NodeId | null, event: Event): Required<Decision> {
  const { mono, config } = event
  const known = context.peers[id]
  const peers: Peers = {
    ...context.peers,
    [id]: {
      standing: 'trusted',
      heardAt: mono,
      via,
      probedAt: known?.probedAt ?? mono,
      ...arrivalsOf(known, via, event),
    },
  }
  const told: readonly EngineEffect[] = known?.standing === 'dropped' ? [note('back', { peer: id })] : []
  return { patch: { peers }, effects: [...told, ...awaitSigns(peers, mono, config)] }
}

export const hear = (context: Node, event: On<'beat'>): Decision => alive(context, event.from, null, event)

/** From here there is no telling whether it has died, sleeps, or cannot be heard. */
function drop(context: Node, ids: readonly NodeId[], { mono, config }: Event): Required<Decision> {
  const peers = { ...context.peers }
  const told: EngineEffect[] = []
  for (const id of ids) {
    const peer = peers[id]
    if (!peer) continue
    peers[id] = { ...peer, standing: 'dropped', via: null }
    const silentMs = Math.round(microsToMs(mono - peer.heardAt))
    const reason = peer.standing === 'probed' ? 'droppedAfterProbe' : 'dropped'
    told.push(note(reason, { peer: id, silentMs }))
  }
  return { patch: { peers }, effects: [...told, ...awaitSigns(peers, mono, config)] }
}

// ---------------------------------------------------------------- probing

/** I cannot hear it: can you? (SWIM, Das et al. 2002, §3.1) */

export function missSigns(context: Node, event: On<'silenceTimeout'>): Decision {
  const silent = overdue(context, 'trusted', event)
  return isProbing(context, event.config) ? probe(context, silent, event) : drop(context, silent, event)
}

const isProbing = (context: Node, { helpers }: Config): boolean => helpers > 0 && trusted(context).length > 1

const trusted = ({ peers }: Node): readonly NodeId[] =>
  Object.entries(peers).flatMap(([id, peer]) => (peer.standing === 'trusted' ? [id] : []))

function probe(context: Node, silent: readonly NodeId[], event: Event): Decision {
  const { mono, config } = event
  const random = event.random()
  const helpers = trusted(context)
    .filter((id) => !silent.includes(id))
    .toSorted((a, b) => drawUniform(random, a) - drawUniform(random, b))
    .slice(0, config.helpers)
  if (helpers.length === 0) return drop(context, silent, event)
  const peers = { ...context.peers }
  const effects: EngineEffect[] = []
  for (const id of silent) {
    const peer = peers[id]
    if (!peer) continue
    peers[id] = { ...peer, standing: 'probed', probedAt: mono }
    const silentMs = Math.round(microsToMs(mono - peer.heardAt))
    effects.push(note('probes', { peer: id, silentMs, helpers: helpers.join(', ') }))
    effects.push(...helpers.map((helper) => send(helper, { type: 'probe', target: id })))
  }
  return {
    patch: { peers, probeMessages: context.probeMessages + helpers.length * silent.length },
    effects: [...effects, ...awaitSigns(peers, mono, config), ...awaitHelpers(peers, mono, config)],
  }
}

function awaitHelpers(peers: Node['peers'], mono: Micros, config: Config): readonly EngineEffect[] {
  const [first] = dueFirst(peers, 'probed', config)
  return [first ? startTimerUntil('probe', first[1], mono) : stopTimer('probe')]
}

const one = ({ probeMessages }: Node, effect: EngineEffect): Decision => ({
  patch: { probeMessages: probeMessages + 1 },
  effects: [effect],
})

export const tryTarget = (context: Node, { from, message }: On<'probe'>): Decision =>
  one(context, send(message.target, { type: 'ping', asker: from }))

export const answerPing = (context: Node, { from, message }: On<'ping'>): Decision =>
  one(context, send(from, { type: 'pong', asker: message.asker }))

export const passOn = (context: Node, { from, message }: On<'pong'>): Decision =>
  one(context, send(message.asker, { type: 'reached', target: from }))

/** It is there, and can be talked to through the helper. What has been heard meanwhile, or dropped, stays as it is. */
export function believeHelper(context: Node, event: On<'reached'>): Decision {
  const { from, message } = event
  const { target } = message
  if (context.peers[target]?.standing !== 'probed') return {}
  const { patch, effects } = alive(context, target, from, event)
  return {
    patch,
    effects: [
      note('reachedThrough', { peer: target, helper: from }),
      ...effects,
      ...awaitHelpers(patch.peers ?? context.peers, event.mono, event.config),
    ],
  }
}

export function giveUpProbe(context: Node, event: On<'probeTimeout'>): Decision {
  const { mono, config } = event
  const { patch, effects } = drop(context, overdue(context, 'probed', event), event)
  return { patch, effects: [...effects, ...awaitHelpers(patch.peers ?? context.peers, mono, config)] }
}

// ---------------------------------------------------------------- lending

/** The first node watches the others, hands out tasks, and gives those of a silent worker to another. */

export function beginToLend(context: Node, event: On<'start'>): Decision {
  const { mono, config } = event
  const workers = othersOf(context)
  const watching = beginToWatch(context, event)
  const disk = context.disk ?? deal(workers, config.tasks)
  // After a crash it does not know when it last granted a lease: it may have been just now.
  const grantedAt = Object.fromEntries(workers.map((id) => [id, mono]))
  return { ...watching, patch: { ...watching.patch, grantedAt, disk } }
}

const deal = (workers: readonly NodeId[], tasks: number): Owners =>
  Object.fromEntries(
    Array.from({ length: workers.length === 0 ? 0 : tasks }, (_, i) => [
      `${i + 1}`,
      { node: workers[i % workers.length] as NodeId, term: 1 },
    ]),
  )

const ownersOf = ({ disk }: Node): Owners => disk ?? {}

/** Every beat of a worker is answered with what is its to do. */
export function grant(context: Node, event: On<'beat'>): Decision {
  const { from, message, mono } = event
  const { patch, effects } = alive(context, from, null, event)
  const loans = Object.entries(ownersOf(context)).flatMap(([task, { node, term }]) =>
    node === from ? [{ task, term }] : [],
  )
  return {
    patch: { ...patch, grantedAt: { ...context.grantedAt, [from]: mono } },
    effects: [...effects, send(from, { type: 'grant', askedAt: message.askedAt, loans })],
  }
}

export function missWorkers(context: Node, event: On<'silenceTimeout'>): Decision {
  const { mono, config } = event
  const { patch, effects } = drop(context, overdue(context, 'trusted', event), event)
  return { patch, effects: [...effects, ...awaitHandover({ ...context, ...patch }, mono, config)] }
}

/** When the tasks of a dropped worker may go to another. The granter counts from the grant, and longer than the lease lasts. */
function freeAt({ grantedAt }: Node, worker: NodeId, config: Config): Micros {
  if (!config.rules['leases']) return 0
  const lastsUs = Math.ceil((msToMicros(config.leaseMs) * (100 + config.clockMarginPct)) / 100)
  return (grantedAt[worker] ?? 0) + lastsUs
}

const isDropped = ({ peers }: Node, id: NodeId): boolean => peers[id]?.standing === 'dropped'

function awaitHandover(context: Node, mono: Micros, config: Config): readonly EngineEffect[] {
  const times = Object.values(ownersOf(context)).flatMap(({ node }) =>
    isDropped(context, node) ? [freeAt(context, node, config)] : [],
  )
  return times.length === 0 ? [] : [startTimerUntil('handover', Math.min(...times), mono)]
}

/** A task whose lease is over goes to the trusted worker that has fewest. If there is none, it waits. */
export function handOver(context: Node, { mono, config }: On<'handoverTimeout'>): Decision {
  const owners = { ...ownersOf(context) }
  const told: EngineEffect[] = []
  const invited = new Set<NodeId>()
  for (const [task, { node, term }] of Object.entries(owners)) {
    if (!isDropped(context, node) || freeAt(context, node, config) > mono) continue
    const next = idlest(context, owners)
    if (next === undefined) return { effects: [startTimer('handover', config.beatMs)] }
    owners[task] = { node: next, term: term + 1 }
    invited.add(next)
    told.push(note('handsOver', { task, old: node, next }))
  }
  const after = { ...context, disk: owners }
  if (invited.size === 0) return { effects: awaitHandover(context, mono, config) }
  return {
    patch: { disk: owners },
    effects: [
      ...told,
      ...[...invited].map((id) => send(id, { type: 'invite' })),
      ...awaitHandover(after, mono, config),
    ],
  }
}

function idlest({ peers }: Node, owners: Owners): NodeId | undefined {
  const tasksOf = (id: NodeId): number => Object.values(owners).filter(({ node }) => node === id).length
  return Object.entries(peers)
    .flatMap(([id, peer]) => (peer.standing === 'trusted' ? [id] : []))
    .toSorted((a, b) => tasksOf(a) - tasksOf(b))[0]
}

// ---------------------------------------------------------------- working

/** A worker shows that it lives, is lent tasks, and works on them for as long as it may. */

const monitorOf = ({ members, self }: Node): NodeId => members[0] ?? self

export const ask = (context: Node, { mono, config }: Event): Decision => ({
  effects: [sendBeat(monitorOf(context), mono), startTimer('beat', config.beatMs)],
})

/** An older answer may arrive after a newer one; one that was too long on its way is worth nothing. */
export function accept(context: Node, { message, mono, config }: On<'grant'>): Decision {
  const { askedAt, loans } = message
  const since = config.rules['count-from-request'] ? askedAt : mono
  const until = since + msToMicros(config.leaseMs)
  if (askedAt < (context.lease?.askedAt ?? 0) || (config.rules['leases'] && until <= mono)) return {}
  const lease = { loans, askedAt, until }
  const had = context.lease?.loans ?? []
  const fresh = loans.filter(({ task }) => !had.some((each) => each.task === task))
  const lost = had.filter(({ task }) => !loans.some((each) => each.task === task))
  return {
    patch: { lease, ...(fresh.length > 0 && { work: workOn(context, fresh) }) },
    effects: [
      startTimerUntil('lease', until, mono),
      ...fresh.map(({ task }) => note('takesTask', { task })),
      ...lost.map(({ task }) => note('losesTask', { task })),
      ...workTimer(loans.length, fresh.length, config),
    ],
  }
}

function workTimer(all: number, fresh: number, { workMs }: Config): readonly EngineEffect[] {
  if (all === 0) return [stopTimer('work')]
  return fresh === 0 ? [] : [startTimer('work', workMs)]
}

function workOn({ work }: Node, loans: NonNullable<Node['lease']>['loans']): Node['work'] {
  const done = { ...work }
  for (const { task, term } of loans) done[task] = { pieces: (work[task]?.pieces ?? 0) + 1, term }
  return done
}

const isOver = ({ lease }: Node, mono: Micros, config: Config): boolean =>
  lease !== null && mono >= lease.until && config.rules['leases']

/** Whoever looks at the clock and works right after may still be asleep in between: against that only a fence helps. */
export function doWork(context: Node, event: On<'workTimeout'>): Decision {
  const { mono, config } = event
  const { lease } = context
  if (!lease || lease.loans.length === 0) return {}
  if (isOver(context, mono, config) && config.rules['look-before-work']) return stopWork(context)
  return { patch: { work: workOn(context, lease.loans) }, effects: [startTimer('work', config.workMs)] }
}

/** Fired before its time, it is set again. */
export function endLease(context: Node, { mono, config }: On<'leaseTimeout'>): Decision {
  if (isOver(context, mono, config)) return stopWork(context)
  const { until = 0 } = context.lease ?? {}
  return until > mono ? { effects: [startTimerUntil('lease', until, mono)] } : {}
}

const stopWork = ({ lease }: Node): Decision => ({
  patch: { lease: lease && { ...lease, loans: [] } },
  effects: [stopTimer('work'), ...(lease?.loans ?? []).map(({ task }) => note('leaseOver', { task }))],
})

// ---------------------------------------------------------------- asking

/** A client asks any node; the one that knows the answer may be another. */

/** A key that is a node's name is that node's to know. */
export function ownerOf(key: string, members: readonly NodeId[]): NodeId {
  if (members.includes(key)) return key
  return members[(hashId(key) >>> 0) % members.length] ?? key
}

export function serve(context: Node, { from, message }: On<'request'>): Decision {
  const { id, key = '' } = message
  const owner = ownerOf(key, context.members)
  if (owner === context.self) return { effects: [send(from, { type: 'response', id, outcome: 'ok', value: owner })] }
  if (context.peers[owner]?.standing === 'dropped') {
    return {
      effects: [send(from, { type: 'response', id, outcome: 'failed' }), note('refuses', { client: from, owner })],
    }
  }
  return { effects: [forward(context, owner, id, [from])] }
}

/** Through the helper, if it was a helper that reached the owner last. */
const forward = ({ self, peers }: Node, owner: NodeId, id: string, path: readonly NodeId[]): EngineEffect =>
  send(peers[owner]?.via ?? owner, { type: 'forward', id, owner, path: [...path, self] })

export function pass(context: Node, { message }: On<'forward'>): Decision {
  const { id, owner, path } = message
  if (owner !== context.self) return { effects: [send(owner, { ...message, path: [...path, context.self] })] }
  return { effects: [back(path, id, owner)] }
}

/** One step back on the way that the question came. */
function back(path: readonly NodeId[], id: string, value: NodeId): EngineEffect {
  const next = path.at(-1) ?? value
  return send(next, { type: 'answer', id, value, path: path.slice(0, -1) })
}

export function passBack(_context: Node, { message }: On<'answer'>): Decision {
  const { id, value, path } = message
  const [client, ...nodes] = path
  if (client === undefined) return {}
  return {
    effects: [
      nodes.length === 0 ? send(client, { type: 'response', id, outcome: 'ok', value }) : back(path, id, String(value)),
    ],
  }
}
