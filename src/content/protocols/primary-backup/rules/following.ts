import { microsToMs } from '../../../../core/engine/protocol.ts'
import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import { commonLength, epochAt, merge } from '../log.ts'
import type { Entry } from '../log.ts'
import { primaryBackup } from '../definitions.ts'
import type { Config, Decision, Disk, Event, On, Server } from '../definitions.ts'

const { note, send, startTimer } = primaryBackup

/** How a server follows a primary: takes its log, throws away what does not fit, and refuses an old one. */

type FromPrimary = On<'ship'> | On<'heartbeat'>
type FromServer = FromPrimary | On<'shipAck'> | On<'requestVote'> | On<'vote'>

/**
 * How long a standby is patient. Candidates differ in it, so that they do not stand against each other for ever (Raft
 * §5.2). Where an operator decides there is no contest, and nothing to draw.
 */
export const awaitPrimary = ({ detectMs, failover }: Config): EngineEffect =>
  startTimer('detect', detectMs, failover === 'automatic' ? detectMs * 1.5 : detectMs)

export const becomeBackup = (): Decision => ({ patch: { office: null, votes: [] } })

/** Where an operator decides, a backup says that it misses its primary, and waits. */
export function missPrimary(server: Server, event: On<'detectTimeout'>): Decision {
  const { leader } = server
  const missed = leader === null ? [] : [note('waitsForOperator', { leader, silentMs: silentMs(server, event) })]
  return { patch: { leader: null }, effects: [...missed, awaitPrimary(event.config)] }
}

export const silentMs = ({ heardAt }: Server, { mono }: Event): number => Math.round(microsToMs(mono - heardAt))

// ---------------------------------------------------------------- later epochs, and those that are over

/** Speaks for a later epoch than this server has heard of. In a dry run nobody speaks for the epoch yet. */
export const isLater = ({ disk }: Server, { message }: FromServer): boolean =>
  message.epoch > disk.epoch && !(message.type === 'requestVote' && message.dryRun)

/** Somebody in a later epoch has been heard: the server enters it, bound to nobody there. */
export const enter = (disk: Disk, epoch: number): Disk =>
  epoch > disk.epoch ? { ...disk, epoch, votedFor: null, primary: false } : disk

/** Learns of a later epoch from an answer: it no longer knows who leads. */
export const enterLater = ({ disk }: Server, { message, config }: On<'shipAck'> | On<'vote'>): Decision => ({
  patch: { disk: enter(disk, message.epoch), leader: null },
  effects: [awaitPrimary(config)],
})

/** A primary steps down when it sees a later epoch. It starts its failure detector, because the sender may never become the primary. */
export const giveWay = ({ disk }: Server, { from, message, config }: FromServer): Decision => ({
  effects: [note('gaveWay', { by: from, epoch: message.epoch, old: disk.epoch }), awaitPrimary(config)],
})

export const isFenced = ({ disk }: Server, { message, config }: FromPrimary): boolean =>
  message.epoch < disk.epoch && config.rules['fencing']

/** `fencing`: whoever speaks for an epoch that is over is told so, and obeyed in nothing. */
export const refuse = ({ disk }: Server, { from, message }: FromPrimary): Decision => ({
  effects: [
    send(from, { type: 'shipAck', epoch: disk.epoch, answer: 'refused', length: 0, lastEpoch: 0 }),
    note('fenced', { from, old: message.epoch, epoch: disk.epoch }),
  ],
})

// ---------------------------------------------------------------- taking the log

/** Takes what the primary ships if it follows what is here, and says how much of the primary's log is here now. */
export function follow(server: Server, { from, message, mono, config }: FromPrimary): Decision {
  const { epoch, length, lastEpoch } = message
  const entries = message.type === 'ship' ? message.entries : []
  const entered = enter(server.disk, epoch)
  const fits = epochAt(entered.log, length) === lastEpoch
  const { log, removed } = fits ? merge(entered.log, length, entries) : { log: entered.log, removed: [] }
  const has = fits ? length + entries.length : commonLength(log, length, lastEpoch)
  const safe = Math.max(server.safe, fits ? Math.min(message.safe, has) : 0)
  return {
    patch: {
      disk: keep(entered, log, removed),
      leader: from,
      heardAt: mono,
      safe: Math.min(safe, log.length),
    },
    effects: [
      send(from, {
        type: 'shipAck',
        epoch,
        answer: fits ? 'has' : 'differs',
        length: has,
        lastEpoch: epochAt(log, has),
      }),
      awaitPrimary(config),
      ...followingNotes(server, from, epoch, removed),
    ],
  }
}

/** The disk with another log; writes that had to make place go to the rollback, in which nobody reads. */
function keep(disk: Disk, log: Disk['log'], removed: readonly Entry[]): Disk {
  if (log === disk.log) return disk
  const writes = removed.filter(({ write }) => write !== null)
  return writes.length === 0 ? { ...disk, log } : { ...disk, log, rollback: [...disk.rollback, ...writes] }
}

function followingNotes(
  { leader: known, disk }: Server,
  leader: NodeId,
  epoch: number,
  removed: readonly Entry[],
): readonly EngineEffect[] {
  const count = removed.filter(({ write }) => write !== null).length
  return [
    ...(known === leader && disk.epoch === epoch ? [] : [note('follows', { leader, epoch }, 'routine')]),
    ...(count === 0
      ? []
      : [note('rolledBack', { leader, epoch, writes: counted(count, 'write', 'writes') }, 'surprising')]),
  ]
}

/** `1 write`, `10 writes`. */
export const counted = (count: number, one: string, many: string): string => `${count} ${count === 1 ? one : many}`
