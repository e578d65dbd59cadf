import type { NodeId } from '../../../core/engine/protocol.ts'
import { INITIAL_PROCESS_CHECKPOINT, logicalClocksSpec } from './definitions.ts'
import type {
  LogicalClocksConfig,
  LogicalClocksEventOf as EventOf,
  ProcessCheckpoint,
  LogicalClocksDisk,
  LogicalClocksHandlerResult as Result,
  LogicalClocksNodeState as State,
  RolledBackEventRange,
} from './definitions.ts'

/** Checkpointing and rollback recovery (Elnozahy, Alvisi, Wang & Johnson, 2002). */

const { note, send, sendToOthers } = logicalClocksSpec

export const getLatestProcessCheckpoint = ({ checkpoints }: LogicalClocksDisk): ProcessCheckpoint =>
  checkpoints.at(-1) ?? INITIAL_PROCESS_CHECKPOINT

const isInRanges = (ranges: readonly RolledBackEventRange[] | undefined, serial: number): boolean =>
  ranges?.some(([after, upTo]) => after < serial && serial <= upTo) ?? false

const addCheckpoint = ({ disk }: State, number: number): Partial<State> => ({
  disk: { ...disk, checkpoints: [...disk.checkpoints, { number, serial: disk.serial }] },
})

export function takeProcessCheckpoint(process: State, { config }: { readonly config: LogicalClocksConfig }): Result {
  if (config.checkpointing === 'off') return { effects: [note('checkpointingOff')] }
  const number = getLatestProcessCheckpoint(process.disk).number + 1
  const values = { checkpoint: `C${number}` }
  return {
    patch: addCheckpoint(process, number),
    effects:
      config.checkpointing === 'coordinated'
        ? [note('startsCheckpoint', values), ...sendToOthers(process, { type: 'marker', checkpoint: number })]
        : [note('checkpoints', values)],
  }
}

/** Returns true if the sender has a newer checkpoint. A message that overtakes a marker thus acts as that marker. */
export const hasNewCheckpointNumber = ({ disk }: State, { message }: EventOf<'marker' | 'msg'>): boolean =>
  (message.checkpoint ?? 0) > getLatestProcessCheckpoint(disk).number

export function joinCoordinatedCheckpoint(
  process: State,
  { from, message: { checkpoint = 0 } }: EventOf<'marker' | 'msg'>,
): Result {
  return {
    patch: addCheckpoint(process, checkpoint),
    effects: [
      note('joinsCheckpoint', { from, checkpoint: `C${checkpoint}` }),
      ...sendToOthers(process, { type: 'marker', checkpoint }),
    ],
  }
}

export const ignoreCheckpointMarker = ({ disk }: State, { from }: EventOf<'marker'>): Result => ({
  effects: [note('hasCheckpoint', { from, checkpoint: `C${getLatestProcessCheckpoint(disk).number}` }, 'routine')],
})

/** Restores `checkpoint`. Returns the new disk, the values for a note, and the announcements to the other processes. */
function rollBack(process: State, checkpoint: ProcessCheckpoint, isRestart: boolean) {
  const { self, disk } = process
  const names = disk.events.flatMap(({ name, serial }) => (serial > checkpoint.serial ? name : []))
  const range: RolledBackEventRange = [checkpoint.serial, disk.serial]
  const undone = [...(disk.undone[self] ?? []), ...(names.length > 0 ? [range] : [])]
  return {
    disk: {
      ...disk,
      events: disk.events.slice(0, disk.events.length - names.length),
      checkpoints: disk.checkpoints.slice(0, disk.checkpoints.indexOf(checkpoint) + 1),
      undone: { ...disk.undone, [self]: undone },
    },
    values: {
      restored: checkpoint.number === 0 ? 'its initial state' : `checkpoint C${checkpoint.number}`,
      rollbackTo: `C${checkpoint.number}`,
      events: names.length === 0 ? 'no event' : `${names.length === 1 ? 'event' : 'events'} ${names.join(', ')}`,
    },
    sends: sendToOthers(process, { type: 'rollback', undone, isRestart }),
  }
}

export const mustRestoreCheckpoint = ({ isRestart }: State, { config }: EventOf<'start'>): boolean =>
  isRestart && config.checkpointing !== 'off'

export function restoreLatestCheckpoint(process: State): Result {
  const { disk, values, sends } = rollBack(process, getLatestProcessCheckpoint(process.disk), true)
  return { patch: { disk }, effects: [note('restores', values), ...sends] }
}

/** Returns the first event that received a message from `from` whose send is undone. */
const findOrphanReceive = ({ events }: LogicalClocksDisk, from: NodeId, undone: readonly RolledBackEventRange[]) =>
  events.find(({ received }) => received?.from === from && isInRanges(undone, received.serial))

export function handleCheckpointRollback(process: State, { from, message, config }: EventOf<'rollback'>): Result {
  // A process's list only grows, so a shorter one was overtaken.
  const known = process.disk.undone[from] ?? []
  const ranges = message.undone.length > known.length ? message.undone : known
  const informed = { ...process.disk, undone: { ...process.disk.undone, [from]: ranges } }
  const orphan = findOrphanReceive(informed, from, ranges)
  const cause = { from, message: orphan?.received?.message ?? '' }
  if (orphan && config.rules['roll-back-orphans']) {
    const checkpoint =
      informed.checkpoints.findLast(({ serial }) => serial < orphan.serial) ?? INITIAL_PROCESS_CHECKPOINT
    const { disk, values, sends } = rollBack({ ...process, disk: informed }, checkpoint, false)
    return { patch: { disk }, effects: [note('rollsBack', { ...cause, ...values }, 'surprising'), ...sends] }
  }
  // A process that was down may have missed earlier announcements.
  const undone = informed.undone[process.self] ?? []
  const repeat =
    message.isRestart && undone.length > 0 ? [send(from, { type: 'rollback', undone, isRestart: false })] : []
  return {
    patch: { disk: informed },
    effects: [orphan ? note('keepsOrphan', cause, 'surprising') : note('hasNoOrphan', { from }), ...repeat],
  }
}

export const isSendRolledBack = ({ disk }: State, { from, message }: EventOf<'msg'>): boolean =>
  isInRanges(disk.undone[from], message.serial)

export const discardRolledBackMessage = (_: State, { from, message }: EventOf<'msg'>): Result => ({
  effects: [note('discards', { from, message: message.name })],
})
