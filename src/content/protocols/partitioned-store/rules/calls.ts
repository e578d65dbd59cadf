import type { EngineEffect, NodeId, Value } from '../../../../core/engine/protocol.ts'
import { holdersOf, nodeOf, partitionOf } from '../cluster.ts'
import { copied, rowsIn, run, tableOf } from '../table.ts'
import type { Call, Copy, Row } from '../table.ts'
import type { HostMessage, Standing } from '../messages.ts'
import { andThen, decided, leadingOf, leads, partitionedStore, replicasOf, standingOf } from '../definitions.ts'
import type { Config, Decision, Event, Host, Leading, On, Pending, Turn } from '../definitions.ts'
import { log, writeLog } from './saving.ts'

const { note, send } = partitionedStore

const withCopy = (host: Host, partition: number, copy: Copy): Host => ({
  ...host,
  copies: { ...host.copies, [partition]: copy },
})

const withLeading = (host: Host, partition: number, leading: Leading): Host => ({
  ...host,
  leading: { ...host.leading, [partition]: leading },
})

export const toAll = (nodes: readonly NodeId[], message: HostMessage): readonly EngineEffect[] =>
  nodes.map((node) => send(node, message))

// ---------------------------------------------------------------- leading

/** A partition’s leader puts the calls in order, and answers each once every copy has run it. */

export function serve(host: Host, event: On<'request'>): Decision {
  const { self, cluster, copies } = host
  const { from, message, config } = event
  const { id, op, key = '' } = message
  const partition = partitionOf(cluster.catalog, key)
  const copy = copies[partition]
  // Whatever copy is asked answers at once. A safe read is a call like others.
  if (op === 'read' && copy && config.reads === 'fast')
    return { effects: [send(from, { type: 'response', id, outcome: 'ok', value: valuesIn(copy, key) })] }
  const [leader] = holdersOf(cluster, partition)
  if (leader !== self || !copy) {
    const isElsewhere = leader !== undefined && leader !== self
    return { effects: [send(from, { type: 'redirect', id, ...(isElsewhere && { leader }) })] }
  }
  if (!isOpen(host, partition)) return turnAway(host, event)
  return decided(order(host, partition, copy, { call: callOf(event), client: from }, event))
}

export const turnAway = (_host: Host, { from, message }: On<'request'>): Decision => ({
  effects: [send(from, { type: 'redirect', id: message.id })],
})

/** A leader begins once it knows that no other copy is ahead of its own: an earlier leader may have sent a last call to some. */
export const isOpen = (host: Host, partition: number): boolean =>
  replicasOf(host, partition).every((replica) => {
    const known = leadingOf(host, partition).standings[replica]
    return known !== undefined && known.calls <= standingOf(host, partition).calls
  })

export function callOf({ message, wall }: On<'request'>): Call {
  const { id, op: procedure, key = '', value = null } = message
  return { id, procedure, key, value, acceptedAt: wall }
}

export function order(
  host: Host,
  partition: number,
  copy: Copy,
  { call, client }: Pick<Pending, 'call' | 'client'>,
  event: Event,
): Turn {
  const after = run(copy, call, event)
  const number = after.calls
  const known = leadingOf(host, partition)
  const pending = [...known.pending, { number, call, client, hash: after.hash, sentAt: event.mono }]
  const { epoch } = host.cluster
  const now = withCopy(withLeading(host, partition, { ...known, pending }), partition, after)
  const effects = [
    note('runs', { client, number, ...outcomeOf(after, call) }),
    ...toAll(replicasOf(host, partition), { type: 'run', epoch, partition, number, call }),
  ]
  return andThen(
    andThen({ now, effects }, (ordered) => log(ordered, partition, call, event.config)),
    (written) => answer(written, partition, event.config),
  )
}

const valuesIn = (copy: Copy, key: string, call?: number): readonly Value[] =>
  rowsIn(tableOf(copy, key), call).map(({ value }) => value)

const rowOf = (copy: Copy, { key, id }: Call): Row | undefined => tableOf(copy, key).taken.find(({ op }) => op === id)

/** For a note. */
function outcomeOf(copy: Copy, call: Call): { readonly procedure: string; readonly what: string } {
  const row = rowOf(copy, call)
  if (call.procedure === 'read')
    return { procedure: 'read', what: `${call.key} has ${valuesIn(copy, call.key).join(', ') || 'no rows'}` }
  return {
    procedure: call.procedure,
    what: row ? `${call.key} ${row.number} = ${String(row.value)}` : `no ${call.key} is left`,
  }
}

/** Whoever asked for what is now on every copy is answered; where the log is written first, on every disk. */
function answer(host: Host, partition: number, { commandLog }: Config): Turn {
  const copy = host.copies[partition]
  const known = leadingOf(host, partition)
  if (!copy || known.pending.length === 0) return { now: host, effects: [] }
  const settledBy = ({ calls, logged = calls }: Standing): number => (commandLog === 'sync' ? logged : calls)
  const others = replicasOf(host, partition).map((replica) => known.standings[replica])
  const settled = Math.min(
    settledBy(standingOf(host, partition)),
    ...others.map((standing) => (standing ? settledBy(standing) : -1)),
  )
  const isSettled = ({ number }: Pending): boolean => number <= settled
  const answered = known.pending.filter(isSettled)
  if (answered.length === 0) return { now: host, effects: [] }
  const pending = known.pending.filter((each) => !isSettled(each))
  return {
    now: withLeading(host, partition, { ...known, pending, settled }),
    effects: answered.map((each) => respond(copy, each)),
  }
}

/** Who has ordered hears which row it is, the others what was written there. */
function respond(copy: Copy, { call, client, number }: Pending): EngineEffect {
  const { id, procedure, key } = call
  if (procedure === 'read')
    return send(client, { type: 'response', id, outcome: 'ok', value: valuesIn(copy, key, number) })
  const row = rowOf(copy, call)
  if (!row) return send(client, { type: 'response', id, outcome: 'failed' })
  const value = procedure === 'order' ? row.number : row.value
  return send(client, { type: 'response', id, outcome: 'ok', value })
}

/** Those who were waited for may have been left out. */
export const answerSettled = (turn: Turn, config: Config): Turn =>
  turn.now.isStopped
    ? turn
    : Object.keys(turn.now.leading).reduce<Turn>(
        (all, partition) => andThen(all, (now) => answer(now, Number(partition), config)),
        turn,
      )

/** What was sent a while ago and not confirmed has been lost, or its confirmation has. */
export const sendAgain = (host: Host, { mono, config }: On<'heartbeatTimeout'>): readonly EngineEffect[] =>
  Object.entries(host.leading).flatMap(([name, { pending, standings }]) => {
    const partition = Number(name)
    return pending
      .filter(({ sentAt }) => mono - sentAt >= config.heartbeatMs * 1000)
      .flatMap(({ number, call }) =>
        toAll(
          replicasOf(host, partition).filter((replica) => (standings[replica]?.calls ?? -1) < number),
          { type: 'run', epoch: host.cluster.epoch, partition, number, call },
        ),
      )
  })

// ---------------------------------------------------------------- copying

/** Each copy runs each call by itself, one after the other, without a lock. Who has missed more than calls gets all. */

/** It comes from who leads the partition in this cluster. */
const isFromLeader = ({ cluster }: Host, { from, message }: On<'run' | 'copy'>): boolean =>
  message.epoch === cluster.epoch && holdersOf(cluster, message.partition)[0] === from

export function runToo(host: Host, event: On<'run'>): Decision {
  const { from, message } = event
  const { partition, number, call } = message
  const copy = host.copies[partition]
  if (!copy || !isFromLeader(host, event) || number > copy.calls + 1) return {}
  if (number <= copy.calls) return { effects: confirm(host, partition, event.config) }
  const after = run(copy, call, event)
  const { now, effects } = log(withCopy(host, partition, after), partition, call, event.config)
  const told = note('runsToo', { leader: from, ...outcomeOf(after, call) })
  return { patch: now, effects: [told, ...effects, ...confirm(now, partition, event.config)] }
}

/** Where the log is written first, that comes before the word to the leader. */
function confirm(host: Host, partition: number, { commandLog }: Config): readonly EngineEffect[] {
  const { epoch } = host.cluster
  const standing = standingOf(host, partition)
  if (commandLog === 'sync' && standing.logged !== undefined) return []
  return toAll(holdersOf(host.cluster, partition).slice(0, 1), { type: 'ran', epoch, partition, ...standing })
}

export function flush(host: Host, { config }: On<'flushTimeout'>): Decision {
  // A snapshot has come first, or another host’s copy.
  if (Object.keys(host.unlogged).length === 0) return decided(answerSettled({ now: host, effects: [] }, config))
  const now = writeLog(host, config)
  const confirmed = Object.keys(host.unlogged)
    .map(Number)
    .filter((partition) => config.commandLog === 'sync' && !leads(host, partition))
    .flatMap((partition) => confirm(now, partition, config))
  return decided(answerSettled({ now, effects: confirmed }, config))
}

export function count(host: Host, event: On<'ran'>): Decision {
  const { type: _, epoch, partition, ...standing } = event.message
  if (epoch !== host.cluster.epoch) return {}
  const learned = learn(host, { ...event, partition, standing })
  return decided(learned.now.isStopped ? learned : andThen(learned, (now) => answer(now, partition, event.config)))
}

interface Learned extends Pick<On<'ran'>, 'from' | 'config'> {
  readonly partition: number
  readonly standing: Standing
}

/** How far another copy has come. Who is ahead of the other, and not only by calls that are on their way, hands over all. */
export function learn(host: Host, { from, partition, standing, config }: Learned): Turn {
  const own = host.copies[partition]
  const [leader] = holdersOf(host.cluster, partition)
  const hand = (copy: Copy): readonly EngineEffect[] => [
    send(from, { type: 'copy', epoch: host.cluster.epoch, partition, copy }, bytesOf(copy)),
  ]
  if (!leads(host, partition)) {
    const isBehind = from === leader && own !== undefined && standing.calls < own.calls
    return { now: host, effects: isBehind ? hand(own) : [] }
  }
  const known = leadingOf(host, partition)
  const before = known.standings[from]
  const latest = before && isLater(before, standing) ? before : standing
  const now = withLeading(host, partition, {
    ...known,
    standings: { ...known.standings, [from]: latest },
  })
  if (!own) return { now, effects: [] }
  if (config.rules['compare-writes'] && hasParted(own, known.pending, standing)) return halt(now, from)
  return { now, effects: latest.calls < own.calls - known.pending.length ? hand(own) : [] }
}

const isLater = (one: Standing, other: Standing): boolean =>
  one.calls > other.calls || (one.calls === other.calls && (one.logged ?? one.calls) > (other.logged ?? other.calls))

const bytesOf = ({ calls }: Copy): number => 200 + 50 * calls

/** Have the two written different things up to the same call? */
function hasParted(own: Copy, pending: readonly Pending[], { calls, hash }: Standing): boolean {
  const then = calls === own.calls ? own.hash : pending.find(({ number }) => number === calls)?.hash
  return then !== undefined && then !== hash
}

function halt(host: Host, peer: NodeId): Turn {
  const { epoch, hosts } = host.cluster
  const others = hosts.map(nodeOf).filter((node) => node !== host.self)
  return {
    now: { ...host, isStopped: true },
    effects: [note('parted', { peer }, 'surprising'), ...toAll(others, { type: 'halt', epoch })],
  }
}

export const isOfThis = ({ cluster }: Host, { message }: On<'halt' | 'gather' | 'goOn'>): boolean =>
  message.epoch === cluster.epoch

export const obeyHalt = (_host: Host, { from }: On<'halt'>): Decision => ({
  effects: [note('isToldToStop', { from }, 'surprising')],
})

/** From the leader, or to a leader that an earlier one has left behind. */
export function take(host: Host, event: On<'copy'>): Decision {
  const { from, message } = event
  const { epoch, partition, copy } = message
  const isMine = leads(host, partition) && epoch === host.cluster.epoch && !isOpen(host, partition)
  if ((!isMine && !isFromLeader(host, event)) || copy.calls <= standingOf(host, partition).calls) return {}
  const { [partition]: _, ...unlogged } = host.unlogged
  const now = writeLog(withCopy({ ...host, unlogged }, partition, copied(copy)), event.config)
  return {
    patch: now,
    effects: [note('copies', { from }), ...(isMine ? [] : confirm(now, partition, event.config))],
  }
}

/** It is to lead a partition of which nobody has a copy any more. */
export const hasLostData = (host: Host): boolean =>
  host.cluster.catalog.homes.some(
    (_, partition) =>
      leads(host, partition) &&
      !host.copies[partition] &&
      replicasOf(host, partition).every((replica) => leadingOf(host, partition).standings[replica]?.calls === -1),
  )

export const stopEmpty = (): Decision => ({ effects: [note('stopsEmpty', {}, 'surprising')] })
