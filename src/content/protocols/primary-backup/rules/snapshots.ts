import { microsToMs } from '../../../../core/engine/protocol.ts'
import { replay } from '../log.ts'
import { primaryBackup } from '../definitions.ts'
import type { Decision, Event, On, Server } from '../definitions.ts'
import { holdsOffice } from './leading.ts'

const { note, send, startTimer } = primaryBackup

/** A server keeps all as it was at one moment, apart from the log: what is written later, or deleted, does not reach it. */

/** 0: never. */
export const awaitSnapshot = (_server: Server, { config: { snapshotEveryMs } }: Event): Decision =>
  snapshotEveryMs === 0 ? {} : { effects: [startTimer('snapshot', snapshotEveryMs)] }

export function takeSnapshot(server: Server, event: On<'snapshotTimeout'>): Decision {
  const { values } = server.office?.database ?? replay(server.disk.log)
  return {
    ...awaitSnapshot(server, event),
    patch: { disk: { ...server.disk, snapshot: { takenAt: event.mono, values } } },
  }
}

// ---------------------------------------------------------------- getting back

export const isRecovery = (_server: Server, { message }: On<'request'>): boolean => message.op === 'recover'

/** The server unpacks its snapshot, and serves nobody until it has found what was asked for. */
export function unpack(server: Server, { from, message, mono, config }: On<'request'>): Decision {
  const { id, key = '' } = message
  const { snapshot } = server.disk
  if (!holdsOffice(server) || snapshot?.values[key] === undefined) {
    return {
      effects: [send(from, { type: 'response', id, outcome: 'failed' }), note('noSnapshot', { key })],
    }
  }
  return {
    patch: { office: { ...server.office, recovery: { id, client: from, key } } },
    effects: [
      startTimer('unpack', config.unpackMs),
      note('unpacks', { key, agoMs: Math.round(microsToMs(mono - snapshot.takenAt)) }),
    ],
  }
}

export const isUnpacking = ({ office }: Server): boolean => office !== null && office.recovery !== null

/** Whoever repeats what is being looked for will be answered. */
export const turnAway = ({ office }: Server, { from, message: { id } }: On<'request'>): Decision =>
  id === office?.recovery?.id ? {} : { effects: [send(from, { type: 'response', id, outcome: 'failed' })] }

export function handOver(server: Server): Decision {
  if (!holdsOffice(server) || server.office.recovery === null) return {}
  const { id, client, key } = server.office.recovery
  const value = server.disk.snapshot?.values[key] ?? null
  return {
    patch: { office: { ...server.office, recovery: null } },
    effects: [send(client, { type: 'response', id, outcome: 'ok', value })],
  }
}
