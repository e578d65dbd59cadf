import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { holdersOf, partitionOf } from '../cluster.ts'
import { freeRow } from '../table.ts'
import { andThen, decided, leads, partitionedStore, partitionsOf } from '../definitions.ts'
import type { Decision, Event, Host, InLine, On, Turn } from '../definitions.ts'
import { callOf, isOpen, order } from './calls.ts'

const { note, send, startTimerUntil } = partitionedStore

// ---------------------------------------------------------------- taking turns

/** Where calls take time, a partition runs one after the other, and the next ones wait in line. */

export function takesTime(host: Host, { message, config }: On<'request'>): boolean {
  const { op, key = '' } = message
  if (op === 'prices') return ownPartition(host) !== undefined
  const partition = partitionOf(host.cluster.catalog, key)
  const isCall = op !== 'read' || config.reads === 'safe'
  return config.callMs > 0 && isCall && leads(host, partition) && isOpen(host, partition)
}

/** What lies in every partition is read in any. */
const ownPartition = (host: Host): number | undefined => partitionsOf(host).find((partition) => leads(host, partition))

export function lineUp(host: Host, event: On<'request'>): Decision {
  const { from: client } = event
  const call = callOf(event)
  const ofKey = partitionOf(host.cluster.catalog, call.key)
  const partition = call.procedure === 'prices' ? (ownPartition(host) ?? ofKey) : ofKey
  const turn = begin({ ...host, line: [...host.line, { partition, call, client, until: null }] }, event)
  const hasToWait = turn.now.line.at(-1)?.until === null
  return decided({ ...turn, effects: [...(hasToWait ? [note('waits', { client })] : []), ...turn.effects] })
}

export const isReport = (_host: Host, { op }: On<'op'>): boolean => op.op === 'report'

/** It writes nothing and nobody waits for it, but each partition is busy with it. */
export function report(host: Host, event: On<'op'>): Decision {
  const call = { id: event.op.id, procedure: 'report', key: '', value: null, acceptedAt: event.wall }
  const reports = partitionsOf(host)
    .filter((partition) => leads(host, partition))
    .map((partition): InLine => ({ partition, call, client: null, until: null }))
  return decided(begin({ ...host, line: [...host.line, ...reports] }, event))
}

/** It looks at all rows: as long as so many calls. */
const REPORT = 20

/** How many calls’ time it takes in one go, and how much of it is then left. */
function shareOf({ call, left = REPORT }: InLine, { reports }: Event['config']): Share {
  if (call.procedure !== 'report') return { calls: 1 }
  return reports === 'whole' ? { calls: left, left: 0 } : { calls: 1, left: left - 1 }
}

interface Share {
  readonly calls: number
  readonly left?: number
}

export function begin(host: Host, event: Event): Turn {
  const nobody: Turn = { now: { ...host, line: [] }, effects: [] }
  const begun = host.line.reduce((earlier, each) => andThen(earlier, (now) => beginOrWait(now, each, event)), nobody)
  const until = nextEnd(begun.now)
  if (until === Infinity) return begun
  const next = startTimerUntil('call', until, event.mono)
  return { now: begun.now, effects: [...begun.effects, next] }
}

/** Behind those who came earlier. */
function beginOrWait(host: Host, each: InLine, event: Event): Turn {
  const { partition, call, client, until } = each
  const { rules, callMs } = event.config
  const isBusy = host.line.some((other) => other.partition === partition && (other.until !== null || other.stands))
  const lineUpAs = (last: InLine): Turn => ({ now: { ...host, line: [...host.line, last] }, effects: [] })
  if (until !== null || each.stands || (rules['one-at-a-time'] && isBusy)) return lineUpAs(each)
  const { calls, ...rest } = shareOf(each, event.config)
  const running = { ...each, ...rest, until: event.mono + callMs * 1000 * calls }
  const copy = host.copies[partition]
  const found = copy && freeRow(copy, call.key, event.config)
  if (rules['one-at-a-time'] || !client || call.procedure === 'prices' || found === undefined) return lineUpAs(running)
  const { now } = lineUpAs({ ...running, call: { ...call, found } })
  return { now, effects: isBusy ? [note('overlaps', { client, row: `${call.key} ${found}` })] : [] }
}

const nextEnd = ({ line }: Host): number => Math.min(...line.map(({ until }) => until ?? Infinity))

/** The call whose time is over has been run, and the next one may begin. */
export function end(host: Host, event: On<'callTimeout'>): Decision {
  const until = nextEnd(host)
  const ended = host.line.find((each) => each.until === until)
  if (!ended) return {}
  if (ended.stands === false) {
    const line = host.line.map((each) => (each === ended ? { ...each, until: null, stands: true } : each))
    const effects = tellStanding(host, ended)
    return decided(andThen({ now: { ...host, line }, effects }, (now) => begin(now, event)))
  }
  const others = host.line.filter((each) => each !== ended)
  // The next piece of a report lets those go first who have come since.
  const now = { ...host, line: ended.left ? [...others, { ...ended, until: null }] : others }
  return decided(andThen(finish(now, ended, event), (finished) => begin(finished, event)))
}

/** To whoever sees to calls for all partitions. */
export function tellStanding({ self, cluster }: Host, { partition, call }: InLine): readonly EngineEffect[] {
  const [leader] = holdersOf(cluster, 0)
  return leader === undefined || leader === self
    ? []
    : [send(leader, { type: 'stands', epoch: cluster.epoch, partition, id: call.id })]
}

function finish(host: Host, { partition, call, client }: InLine, event: Event): Turn {
  const copy = host.copies[partition]
  if (client === null || !copy) return { now: host, effects: [] }
  if (call.procedure !== 'prices') return order(host, partition, copy, { call, client }, event)
  return { now: host, effects: [send(client, { type: 'response', id: call.id, outcome: 'ok' })] }
}
