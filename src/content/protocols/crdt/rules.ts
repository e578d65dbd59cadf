import { msToMicros, microsToMs } from '../../../core/engine/protocol.ts'
import type { EngineEffect, NodeId, Value } from '../../../core/engine/protocol.ts'
import { drawUniform } from '../../../core/engine/random.ts'
import { crdt, othersOf } from './definitions.ts'
import type { Config, Decision, Disk, Gossip, On, Owed, Replica } from './definitions.ts'
import { countOf, noCounts, shareOf, stepOf, stepsOf } from './types/counter.ts'
import type { Step, TallyJoin } from './types/counter.ts'
import { additionOf, elementsOf, emptySet, forget, isSameElement, joinSets, removalOf } from './types/set.ts'
import type { OrSet } from './types/set.ts'
import { stampAfter } from './types/register.ts'
import { collected, join, nothing, shownAs, shownOf, sizeOf, textOf, tombstonesOf } from './types/state.ts'
import type { State } from './types/state.ts'

const { note, send, startTimer } = crdt

// ---------------------------------------------------------------- serving

/** What a client asks for is done here and answered at once: no replica waits for another. */

type Request = On<'request'>

export function serve(replica: Replica, event: Request): Decision {
  switch (event.message.op) {
    case 'count':
      return { effects: [answer(event, countOf(counterOf(replica, event)))] }
    case 'elements':
      return { effects: [answer(event, elementsOf(setOf(replica, event)))] }
    case 'read':
      return { effects: [answer(event, readOf(replica, event))] }
    default:
      return repeated(replica, event) ?? change(replica, event)
  }
}

function change(replica: Replica, event: Request): Decision {
  switch (event.message.op) {
    case 'increment':
      return tally(replica, event, 'plus')
    case 'decrement':
      return tally(replica, event, 'minus')
    case 'add':
      return add(replica, event)
    case 'remove':
      return remove(replica, event)
    case 'write':
      return event.config.register === 'multi-value' ? writeBeside(replica, event) : write(replica, event)
    default:
      return { effects: [refuse(event)] }
  }
}

const DEFAULT_KEY = 'x'
const keyOf = ({ message }: Request): string => message.key ?? DEFAULT_KEY
const valueOf = ({ message }: Request): Value => message.value ?? null

const counterOf = ({ disk }: Replica, event: Request) => disk.state.counters[keyOf(event)] ?? noCounts
const setOf = ({ disk }: Replica, event: Request): OrSet => disk.state.sets[keyOf(event)] ?? emptySet

const answer = ({ from, message }: Request, value?: Value): EngineEffect =>
  send(from, { type: 'response', id: message.id, outcome: 'ok', ...(value !== undefined && { value }) })

const refuse = ({ from, message }: Request): EngineEffect =>
  send(from, { type: 'response', id: message.id, outcome: 'failed' })

/** Joins it, owes it to everybody and answers. The answer leaves once the disk has it. */
function done(replica: Replica, event: Request, news: State, changed: Partial<Disk> = {}): Decision {
  const state = join(replica.disk.state, news, tallyJoin(event.config))
  const sessions = sessionsWith(replica, event, 'ok')
  return {
    patch: learn(replica, { state, sessions, ...changed }, news, othersOf(replica), event.config),
    effects: [answer(event)],
  }
}

/** Changes nothing, and never will: not either when the request comes once more. */
function leave(replica: Replica, event: Request, outcome: 'ok' | 'failed', why: EngineEffect): Decision {
  const disk = { ...replica.disk, sessions: sessionsWith(replica, event, outcome) }
  return { patch: { disk }, effects: [outcome === 'ok' ? answer(event) : refuse(event), why] }
}

const sessionsWith = (
  { disk }: Replica,
  { message: { session, serial } }: Request,
  outcome: 'ok' | 'failed',
): Disk['sessions'] => ({ ...disk.sessions, [session]: { serial, outcome } })

/** The same request again, by the network or by a client that heard no answer. */
function repeated({ disk }: Replica, event: Request): Decision | undefined {
  const { session, serial } = event.message
  const last = disk.sessions[session]
  if (last === undefined || serial > last.serial) return undefined
  if (serial < last.serial) return {}
  return { effects: [last.outcome === 'ok' ? answer(event) : refuse(event)] }
}

// ---------------------------------------------------------------- counters

/** In which all would count, were it not for the rule. */
const SHARED_ENTRY = 'all'

function tally(replica: Replica, event: Request, side: Step['side']): Decision {
  const { from: client, message, config } = event
  const key = keyOf(event)
  const by = message.value ?? 1
  if (typeof by !== 'number' || !Number.isSafeInteger(by) || by < 0) return { effects: [refuse(event)] }
  const counter = counterOf(replica, event)
  const entry = config.rules['own-entry'] ? replica.disk.entry : SHARED_ENTRY
  const has = { none: by, local: countOf(counter), share: shareOf(counter, entry) }[config.limit]
  if (side === 'minus' && by > has) {
    return leave(replica, event, 'failed', note('refusedLimit', { client, asked: by, key, has }))
  }
  const step = stepOf(counter, { side, entry, by, op: message.id }, tallyJoin(config))
  return done(replica, event, { ...nothing, counters: { [key]: step } })
}

// ---------------------------------------------------------------- sets

function add(replica: Replica, event: Request): Decision {
  const { dot, dots } = nextDot(replica)
  const addition = additionOf(dot, valueOf(event), event.message.id)
  return done(replica, event, inSet(event, addition), { dots })
}

const inSet = (event: Request, set: OrSet) => ({ ...nothing, sets: { [keyOf(event)]: set } })

function nextDot({ disk }: Replica): { readonly dot: string; readonly dots: number } {
  const dots = disk.dots + 1
  return { dot: `${disk.entry}#${dots}`, dots }
}

function remove(replica: Replica, event: Request): Decision {
  const { from: client, wall, config } = event
  const element = valueOf(event)
  const set = setOf(replica, event)
  const removal = removalOf(set, (each) => isSameElement(each, element), wall)
  if (Object.keys(removal.removed).length === 0) {
    const values = { element: String(element), key: keyOf(event), client }
    return leave(replica, event, 'ok', note('cannotRemove', values))
  }
  if (config.rules['tombstones']) return done(replica, event, inSet(event, removal))
  const { state } = replica.disk
  const left = { ...state, sets: { ...state.sets, [keyOf(event)]: forget(set, removal) } }
  return done(replica, event, nothing, { state: left })
}

// ---------------------------------------------------------------- registers

function write(replica: Replica, event: Request): Decision {
  const key = keyOf(event)
  const at = stampAfter(replica.disk.state.registers[key], event.wall)
  const written = { value: valueOf(event), op: event.message.id, at, entry: replica.disk.entry }
  return done(replica, event, { ...nothing, registers: { [key]: written } })
}

/** A register of several values is a set: a write removes all that it has seen and adds its own. */
function writeBeside(replica: Replica, event: Request): Decision {
  const { message, wall } = event
  const { dot, dots } = nextDot(replica)
  const removal = removalOf(siblingsOf(replica, event), () => true, wall)
  const written = joinSets(removal, additionOf(dot, valueOf(event), message.id))
  return done(replica, event, { ...nothing, siblings: { [keyOf(event)]: written } }, { dots })
}

const siblingsOf = ({ disk }: Replica, event: Request): OrSet => disk.state.siblings[keyOf(event)] ?? emptySet

function readOf(replica: Replica, event: Request): Value {
  if (event.config.register === 'last-writer') return replica.disk.state.registers[keyOf(event)]?.value ?? null
  return shownAs(siblingsOf(replica, event))
}

// ---------------------------------------------------------------- knowing

/** What a replica knows, and who has yet to hear of it. */

const tallyJoin = (config: Config): TallyJoin => (config.rules['larger-wins'] ? 'larger' : 'sum')

/** With what has changed, the news of which it owes to `others`. */
function learn(
  replica: Replica,
  changed: Partial<Disk>,
  news: State,
  others: readonly NodeId[],
  config: Config,
): Pick<Replica, 'disk' | 'owed'> {
  const owed = { ...replica.owed }
  for (const id of others) owed[id] = oweMore(owed[id], news, config)
  return { disk: { ...replica.disk, ...changed }, owed }
}

const oweMore = (owed: Owed = NOTHING_OWED, news: State, config: Config): Owed => ({
  news: owed.confirmed ? news : join(owed.news, news, tallyJoin(config)),
  upTo: owed.upTo + 1,
  confirmed: false,
})

const NOTHING_OWED: Owed = { news: nothing, upTo: 0, confirmed: true }

const settle = (owed: Owed): Owed => ({ news: nothing, upTo: owed.upTo, confirmed: true })

/**
 * Without removals older than it keeps them, neither to know nor to tell: by the wall clock, so that all forget them at about the same
 * time. Undefined if there are none.
 */
function forgetOld(replica: Replica, { wall, config }: On<'gossipTimeout'>): Required<Decision> | undefined {
  const keptMs = config.tombstoneMs
  const since = wall - msToMicros(keptMs)
  const state = keptMs === 0 ? replica.disk.state : collected(replica.disk.state, since)
  if (state === replica.disk.state) return undefined
  const owed = Object.entries(replica.owed).map(([id, each]) => [id, { ...each, news: collected(each.news, since) }])
  const count = tombstonesOf(replica.disk.state) - tombstonesOf(state)
  return {
    patch: { disk: { ...replica.disk, state }, owed: Object.fromEntries(owed) },
    effects: [note('collected', { keptMs, count }, 'routine')],
  }
}

// ---------------------------------------------------------------- gossip

/** How replicas tell each other what they know: each at its own times, with nobody to ask first. */

const BYTES = 40
const BYTES_PER_ENTRY = 20

/** Takes a name if it has none, and owes everybody what it has. */
export function begin(replica: Replica, { mono, config }: On<'start'>): Decision {
  const { disk, self } = replica
  const others = othersOf(replica)
  // A replica that adds up what it hears must not be told twice: what it had to send has died with it.
  const news = tallyJoin(config) === 'larger' ? disk.state : nothing
  const owed: Record<NodeId, Owed> = {}
  for (const id of others) owed[id] = oweMore(undefined, news, config)
  const soon = startTimer('gossip', 0, config.gossipMs)
  if (disk.entry !== '') return { patch: { life: mono, owed }, effects: [soon] }
  const isFirstLife = mono === 0
  const entry = isFirstLife || !config.rules['fresh-entry'] ? self : `${self}@${Math.round(microsToMs(mono))}`
  return {
    patch: { life: mono, owed, disk: { ...disk, entry } },
    effects: [soon, ...(entry === self ? [] : [note('newEntry', { entry })])],
  }
}

export function gossip(replica: Replica, event: On<'gossipTimeout'>): Decision {
  const { config, random } = event
  const { patch = {}, effects = [] } = forgetOld(replica, event) ?? {}
  const heard = someOf(othersOf(replica), config.fanout, random())
  const told = heard.flatMap((id) => tell({ ...replica, ...patch }, id, event))
  return {
    patch:
      config.rules['repeat-until-confirmed'] || tellsAll(config)
        ? patch
        : { ...patch, owed: toldOnce(patch.owed ?? replica.owed, heard) },
    effects: [...effects, ...told, startTimer('gossip', config.gossipMs)],
  }
}

/** Again and again, with nothing to be confirmed. */
const tellsAll = (config: Config): boolean => config.gossip === 'state' && tallyJoin(config) === 'larger'

const toldOnce = (owed: Replica['owed'], heard: readonly NodeId[]): Replica['owed'] =>
  Object.fromEntries(Object.entries(owed).map(([id, each]) => [id, heard.includes(id) ? settle(each) : each]))

/** So many of them, drawn. */
function someOf(ids: readonly NodeId[], count: number, random: number): readonly NodeId[] {
  if (count >= ids.length) return ids
  const drawn = new Map(ids.map((id) => [id, drawUniform(random, id)]))
  return ids.toSorted((a, b) => (drawn.get(a) ?? 0) - (drawn.get(b) ?? 0)).slice(0, count)
}

function tell(replica: Replica, id: NodeId, { config }: On<'gossipTimeout'>): readonly EngineEffect[] {
  const { entry, state } = replica.disk
  if (tellsAll(config)) return [tellOf(id, { entry, state })]
  const owed = replica.owed[id]
  if (!owed || owed.confirmed) return []
  return [tellOf(id, { entry, state: owed.news, receipt: { life: replica.life, upTo: owed.upTo } })]
}

const tellOf = (id: NodeId, news: Omit<Gossip, 'type'>): EngineEffect =>
  send(id, { type: 'gossip', ...news }, BYTES + BYTES_PER_ENTRY * sizeOf(news.state))

/** Joins what it hears; what is new to it is news for the others too. */
export function hear(replica: Replica, event: On<'gossip'>): Decision {
  const { from, message, config } = event
  const how = tallyJoin(config)
  const known = replica.disk.state
  const state = join(known, message.state, how)
  const acquainted = meet(replica, event)
  const now = { ...replica, ...acquainted.patch }
  // Who adds up what it hears takes it from where it was counted, and from nobody else.
  const isPassedOn = how === 'larger' && config.rules['repeat-until-confirmed']
  const others = isPassedOn ? othersOf(replica).filter((id) => id !== from) : []
  const learnt = state === known ? {} : learn(now, { state }, message.state, others, config)
  return {
    patch: { ...acquainted.patch, ...learnt },
    effects: [
      ...(message.receipt ? [send(from, { type: 'gossipAck', receipt: message.receipt })] : []),
      ...acquainted.effects,
      ...tellMerge(known, state, event),
    ],
  }
}

/** Who speaks in a new name has lost its disk, with what it had confirmed: it is owed all that there is. */
function meet({ names, owed, disk }: Replica, { from, message: { entry }, config }: On<'gossip'>): Required<Decision> {
  const before = names[from]
  if (before === entry) return { patch: {}, effects: [] }
  const patch = { names: { ...names, [from]: entry } }
  if (tallyJoin(config) === 'sum' || (before === undefined && !owed[from]?.confirmed)) return { patch, effects: [] }
  return {
    patch: { ...patch, owed: { ...owed, [from]: oweMore(owed[from], disk.state, config) } },
    effects: before === undefined ? [] : [note('tellsAll', { from, entry })],
  }
}

function tellMerge(known: State, state: State, { from, message, config }: On<'gossip'>): readonly EngineEffect[] {
  const losses = config.rules['own-entry'] ? [] : overruled(known, state, message.state, from)
  const [before, after] = [shownText(known), shownText(state)]
  return losses.length > 0 || before === after ? losses : [note('merged', { from, before, after })]
}

/** Counters of which one number has no room for what both sides have counted. */
function overruled(known: State, state: State, theirs: State, from: NodeId): readonly EngineEffect[] {
  return Object.entries(theirs.counters).flatMap(([key, counter]) => {
    const own = known.counters[key] ?? noCounts
    const kept = new Set(stepsOf(state.counters[key] ?? noCounts).map(({ op }) => op))
    if ([...stepsOf(own), ...stepsOf(counter)].every(({ op }) => kept.has(op))) return []
    return [note('overruled', { from, key, own: countOf(own), theirs: countOf(counter) }, 'surprising')]
  })
}

/** `likes = 5, cart = milk, tea`. */
const shownText = (state: State): string =>
  shownOf(state)
    .map(([key, value]) => `${key} = ${textOf(value)}`)
    .join(', ') || 'nothing'

export function confirm({ life, owed }: Replica, { from, message: { receipt } }: On<'gossipAck'>): Decision {
  const open = owed[from]
  if (!open || receipt.life !== life || receipt.upTo !== open.upTo) return {}
  return { patch: { owed: { ...owed, [from]: settle(open) } } }
}
