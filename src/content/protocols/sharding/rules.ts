import type { EngineEffect, NodeId } from '../../../core/engine/protocol.ts'
import { flowsBetween, nextMap, ownerOf } from './placement/map.ts'
import { byOwner, countOf, written } from './rows.ts'
import type { Rows } from './rows.ts'
import { sharding } from './definitions.ts'
import type { Decision, Disk, On, Server, Waiting } from './definitions.ts'

const { note, send, startTimer, stopTimer } = sharding

/** On disk from the first moment: whoever comes back later must not go by knobs that were turned meanwhile. */
export const begin = ({ disk }: Server): Decision => ({ patch: { disk: { ...disk } } })

// ---------------------------------------------------------------- the map

/** Its keeper changes it, one change at a time, and tells whom it concerns until they have carried it out. */

export const isKeeper = ({ self, members }: Server): boolean => members[0] === self

const shardIn = ({ op }: On<'op'>): NodeId => op.key ?? ''

/** Only a server that is there can join, and the last shard cannot leave. */
export function canChange({ members, disk: { map } }: Server, event: On<'op'>): boolean {
  const shard = shardIn(event)
  switch (event.op.op) {
    case 'join':
      return members.indexOf(shard) > 0 && !map.shards.includes(shard)
    case 'leave':
      return map.shards.includes(shard) && map.shards.length > 1
    default:
      return event.op.op === 'remap'
  }
}

export function change({ disk }: Server, event: On<'op'>): Decision {
  const { map } = disk
  const shard = shardIn(event)
  const { [event.op.op]: how = asTheyAre } = changes
  const { shards, name } = how(map.shards, shard)
  const next = nextMap(map, shards, event.config)
  const unsettled = [...new Set([...map.shards, ...shards])]
  const changing = { ...disk, map: next, previous: map, unsettled }
  return {
    patch: { disk: changing },
    effects: [
      note(name, { shard, was: map.shards.length, shards: shards.length, placement: next.placement }),
      ...announce(changing),
      startTimer('resend', event.config.resendMs),
    ],
  }
}

type Change = (
  shards: readonly NodeId[],
  shard: NodeId,
) => { readonly shards: readonly NodeId[]; readonly name: 'joins' | 'leaves' | 'remaps' }

const asTheyAre: Change = (shards) => ({ shards, name: 'remaps' })
const changes: Readonly<Record<string, Change>> = {
  join: (shards, shard) => ({ shards: [...shards, shard], name: 'joins' }),
  leave: (shards, shard) => ({ shards: shards.filter((each) => each !== shard), name: 'leaves' }),
}

const announce = ({ map, previous, unsettled }: Disk): readonly EngineEffect[] =>
  previous ? unsettled.map((shard) => send(shard, { type: 'map', map, previous })) : []

export const refuse = (_server: Server, event: On<'op'>): Decision => ({
  effects: [note('refuses', { op: event.op.op, shard: shardIn(event) || 'nobody' })],
})

export const isOfThis = ({ disk }: Server, { from, message }: On<'settled'>): boolean =>
  message.epoch === disk.map.epoch && disk.unsettled.includes(from)

export const isLast = (server: Server, event: On<'settled'>): boolean =>
  isOfThis(server, event) && server.disk.unsettled.length === 1

export const count = ({ disk }: Server, { from }: On<'settled'>): Decision => ({
  patch: { disk: { ...disk, unsettled: disk.unsettled.filter((shard) => shard !== from) } },
})

export function finish({ disk }: Server): Decision {
  const { epoch, shards } = disk.map
  return {
    patch: { disk: { ...disk, unsettled: [] } },
    effects: [stopTimer('resend'), note('settled', { epoch, shards: shards.length })],
  }
}

export const isKeeperChanging = (server: Server): boolean => isKeeper(server) && server.disk.unsettled.length > 0

export const tellAgain = ({ disk }: Server, { config }: On<'resendTimeout' | 'start'>): Decision => ({
  effects: [...announce(disk), startTimer('resend', config.resendMs)],
})

export function direct({ disk }: Server, { from, message }: On<'request'>): Decision {
  const leader = ownerOf(disk.map, message.key ?? '')
  return {
    effects: [send(from, { type: 'redirect', id: message.id, ...(leader !== undefined && { leader }) })],
  }
}

// ---------------------------------------------------------------- moving

/** A shard carries out a change of the map: it gives away what is others’ now, and gets what is its own. */

export const isNews = ({ disk }: Server, { message }: On<'map'>): boolean => message.map.epoch > disk.map.epoch

export function adopt({ self, disk }: Server, { message, config }: On<'map'>): Decision {
  const { map, previous } = message
  const flows = flowsBetween(previous, map)
  const { [self]: rows = {}, ...others } = byOwner(disk.rows, (key) => ownerOf(map, key))
  const receivers = flows.filter(({ from }) => from === self).map(({ to }) => to)
  const outgoing = { ...Object.fromEntries(receivers.map((to): [NodeId, Rows] => [to, {}])), ...others }
  const kept = config.rules['keep-until-moved'] ? outgoing : {}
  const awaited = flows.filter(({ to }) => to === self).map(({ from }) => from)
  return {
    patch: { disk: { ...disk, map, previous, rows, outgoing: kept, awaited } },
    effects: [
      tellOfMap(map.epoch, countOf(disk.rows), countOf(rows)),
      ...handOver({ map, outgoing }),
      startTimer('resend', config.resendMs),
    ],
  }
}

const tellOfMap = (epoch: number, had: number, kept: number): EngineEffect =>
  had === 0 ? note('awaitsPart', { epoch }) : note('adopts', { epoch, had, leaving: had - kept, kept })

const MOVE_BYTES = 200
const ROW_BYTES = 100

const handOver = ({ map, outgoing }: Pick<Disk, 'map' | 'outgoing'>): readonly EngineEffect[] =>
  Object.entries(outgoing).map(([to, rows]) =>
    send(to, { type: 'move', epoch: map.epoch, rows }, MOVE_BYTES + ROW_BYTES * countOf(rows)),
  )

export const handOverAgain = ({ disk }: Server, { config }: On<'resendTimeout' | 'start'>): Decision => ({
  effects: [...handOver(disk), startTimer('resend', config.resendMs)],
})

export const isAwaited = ({ disk }: Server, { from, message }: On<'move'>): boolean =>
  message.epoch === disk.map.epoch && disk.awaited.includes(from)

/** They are this shard’s from here on; whoever waited for them is served. */
export function take(server: Server, { from, message }: On<'move'>): Decision {
  const { self, disk } = server
  const awaited = disk.awaited.filter((shard) => shard !== from)
  const arrived = { ...disk, awaited, rows: { ...disk.rows, ...message.rows } }
  const { rows, waiting, effects } = serveWaiting(server, arrived)
  return {
    patch: { disk: { ...disk, awaited, rows }, waiting },
    effects: [
      note(isBetweenOld(arrived, from, self) ? 'trades' : 'takes', {
        from,
        count: countOf(message.rows),
        has: countOf(rows),
      }),
      send(from, { type: 'moved', epoch: message.epoch }),
      ...effects,
    ],
  }
}

/** The one was a shard before and the other is one still: neither has come, neither goes. */
const isBetweenOld = ({ map, previous }: Disk, from: NodeId, to: NodeId): boolean =>
  map.shards.includes(from) && previous !== null && previous.shards.includes(to)

/** It has been taken before: only the confirmation was lost. */
export const isKnown = ({ disk }: Server, { message }: On<'move'>): boolean => message.epoch === disk.map.epoch

export const confirmAgain = (_server: Server, { from, message }: On<'move'>): Decision => ({
  effects: [send(from, { type: 'moved', epoch: message.epoch })],
})

export const isOurs = ({ disk }: Server, { from, message }: On<'moved'>): boolean =>
  message.epoch === disk.map.epoch && disk.outgoing[from] !== undefined

export function letGo({ disk }: Server, { from }: On<'moved'>): Decision {
  const { [from]: _, ...outgoing } = disk.outgoing
  return { patch: { disk: { ...disk, outgoing } } }
}

export const isSettled = ({ disk: { outgoing, awaited } }: Server): boolean =>
  awaited.length === 0 && Object.keys(outgoing).length === 0

export const isUnsettled = (server: Server): boolean => !isSettled(server)

const report = ({ members, disk }: Server): readonly EngineEffect[] =>
  members.slice(0, 1).map((keeper) => send(keeper, { type: 'settled', epoch: disk.map.epoch }))

export const settle = (server: Server): Decision => ({
  effects: [stopTimer('resend'), ...report(server)],
})

/** The keeper asks again about a change that is carried out. */
export const isCurrent = ({ disk }: Server, { message }: On<'map'>): boolean => message.map.epoch === disk.map.epoch

export const settleAgain = (server: Server): Decision => ({ effects: report(server) })

// ---------------------------------------------------------------- serving

/** A shard and those who ask it for keys. */

const WAITING_MAX = 64

/** The key was this shard’s before the change too, or has come from whose it was. */
function hasArrived(self: NodeId, { previous, awaited }: Disk, key: string): boolean {
  const before = previous && ownerOf(previous, key)
  return before === self || !awaited.includes(before ?? '')
}

export function serve(server: Server, event: On<'request'>): Decision {
  const { self, disk } = server
  const { from, message, config } = event
  const { key = '' } = message
  if (ownerOf(disk.map, key) !== self && config.rules['owner-answers']) return direct(server, event)
  if (!hasArrived(self, disk, key) && config.rules['data-first']) return keepWaiting(server, event)
  const { rows, effect } = answer(disk.rows, { from, message })
  return { ...(rows !== disk.rows && { patch: { disk: { ...disk, rows } } }), effects: [effect] }
}

/** A repetition is answered with the first; who is one too many has to ask again. */
function keepWaiting({ waiting, disk }: Server, { from, message }: On<'request'>): Decision {
  const isRepeated = waiting.some((each) => each.message.id === message.id)
  if (isRepeated || waiting.length >= WAITING_MAX) return {}
  const { key = '' } = message
  const owner = (disk.previous && ownerOf(disk.previous, key)) ?? ''
  return {
    patch: { waiting: [...waiting, { from, message }] },
    effects: [note('waitsForKey', { key, client: from, owner })],
  }
}

interface Answered {
  readonly rows: Rows
  readonly effect: EngineEffect
}

function answer(rows: Rows, { from, message }: Waiting): Answered {
  const { id, op, key = '' } = message
  if (op === 'write') {
    return { rows: written(rows, message), effect: send(from, { type: 'response', id, outcome: 'ok' }) }
  }
  const value = rows[key]?.value ?? null
  return { rows, effect: send(from, { type: 'response', id, outcome: 'ok', value }) }
}

interface Served extends Pick<Server, 'waiting'> {
  readonly rows: Rows
  readonly effects: readonly EngineEffect[]
}

/** Whoever waited for a key that is now here, in the order in which they came. */
function serveWaiting({ self, waiting }: Server, disk: Disk): Served {
  let { rows } = disk
  const effects: EngineEffect[] = []
  const isReady = ({ message }: Waiting) => hasArrived(self, disk, message.key ?? '')
  for (const each of waiting.filter(isReady)) {
    const answered = answer(rows, each)
    rows = answered.rows
    effects.push(answered.effect)
  }
  return { rows, effects, waiting: waiting.filter((each) => !isReady(each)) }
}
