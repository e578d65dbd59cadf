import { mutexSpec, type MutexEventOf, type MutexHandlerResult, type MutexNodeState } from './definitions.ts'
import { formatNodeList } from './request-and-phase-helpers.ts'

/** The central server algorithm (Coulouris et al., "Distributed Systems", 5th edition, §15.2). */

const { note, send } = mutexSpec

// A process

export const requestLockFromCoordinator = ({ coordinator }: MutexNodeState): MutexHandlerResult => ({
  effects: coordinator === null ? [] : [note('asksCoordinator'), send(coordinator, { type: 'request' })],
})

export const releaseLockToCoordinator = ({ coordinator }: MutexNodeState): MutexHandlerResult => ({
  effects: coordinator === null ? [] : [send(coordinator, { type: 'release' })],
})

// The coordinator

export const isMutexCoordinator = ({ job }: MutexNodeState): boolean => job === 'coordinator'
export const isMutexHeld = ({ disk }: MutexNodeState): boolean => disk.holder !== null
export const isMutexFree = ({ disk }: MutexNodeState): boolean => disk.holder === null
export const isFromMutexHolder = ({ disk }: MutexNodeState, { from }: MutexEventOf<'release'>): boolean =>
  from === disk.holder

export const grantMutexRequest = (_node: MutexNodeState, { from }: MutexEventOf<'request'>): MutexHandlerResult => ({
  patch: { disk: { holder: from, queue: [] } },
  effects: [note('grants', { to: from }), send(from, { type: 'grant' })],
})

export const queueMutexRequest = ({ disk }: MutexNodeState, { from }: MutexEventOf<'request'>): MutexHandlerResult => ({
  patch: { disk: { ...disk, queue: [...disk.queue, from] } },
  effects: [note('queues', { from, holder: disk.holder ?? '', position: disk.queue.length + 1 })],
})

export function grantNextMutexRequest({ disk }: MutexNodeState, { from }: MutexEventOf<'release'>): MutexHandlerResult {
  const [to = null, ...queue] = disk.queue
  return {
    patch: { disk: { holder: to, queue } },
    effects:
      to === null ? [note('becomesFree', { from })] : [note('grantsNext', { from, to }), send(to, { type: 'grant' })],
  }
}

export function recoverMutexCoordinator(
  { disk, isRestarted }: MutexNodeState,
  { config }: MutexEventOf<'start'>,
): MutexHandlerResult {
  if (!isRestarted) return {}
  if (!config.rules['durable-coordinator'])
    return { patch: { disk: { ...disk } }, effects: [note('forgets', {}, 'surprising')] }
  return { effects: [note('recovers', { holder: disk.holder ?? 'none', queue: formatNodeList(disk.queue) })] }
}
