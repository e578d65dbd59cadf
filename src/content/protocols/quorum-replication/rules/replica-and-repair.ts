import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import { getOtherMembers } from '../../../../core/protocol-kit/quorum.ts'
import { quorumSpec } from '../definitions.ts'
import type { QuorumConfig, QuorumDisk, QuorumEventOf, InFlightQuorumOp } from '../definitions.ts'
import {
  isNewerVersionTag,
  isSameVersionTag,
  mergeVersionedLists,
  findHighestVersionCopy,
  formatQuorumValue,
} from '../versioned-values.ts'
import type { VersionedValue } from '../versioned-values.ts'
import { wrapQuorumEventHandler, type QuorumHandlerDraft } from './step-builder.ts'

const { note, send, startTimer } = quorumSpec

export const handleReplicaGet = wrapQuorumEventHandler((draft, { from, message }: QuorumEventOf<'get'>) => {
  const { task, op, key } = message
  const stored = draft.node.disk?.copies[key] ?? null
  return draft.addEffects(
    send(from, { type: 'got', task, op, key, stored }),
    note('shows', { from, key, value: formatQuorumValue(stored?.value) }, 'routine'),
  )
})

/** Stores a received value if it is newer than the replica's own, and acknowledges it either way. */
export const handleReplicaPut = wrapQuorumEventHandler((draft, { from, message, config }: QuorumEventOf<'put'>) => {
  const { task, key, stored, why } = message
  const { disk } = draft.node
  if (!disk) return draft
  const next = storeCopyIfNewer(disk, key, stored, config)
  const local = disk.copies[key]
  const values = { from, key, value: formatQuorumValue(stored.value), own: formatQuorumValue(local?.value) }
  const describe = () => {
    if (next === disk) return note('isNewer', values, 'routine')
    if (local && config.lists === 'join')
      return note('joins', { ...values, all: formatQuorumValue(next.copies[key]?.value) })
    return note(isNewerVersionTag(stored.version, local?.version) ? STORE_NOTES[why] : 'takesOlder', values)
  }
  return draft
    .patch({ disk: next })
    .addEffects(send(from, { type: 'kept', task, key, version: stored.version, why }), describe())
})

const STORE_NOTES = { write: 'keeps', repair: 'isRepaired', handoff: 'catchesUp' } as const

/** Returns the disk with the copy stored, or the same disk if the copy is not newer. */
export function storeCopyIfNewer(
  disk: QuorumDisk,
  key: string,
  stored: VersionedValue,
  config: QuorumConfig,
): QuorumDisk {
  const local = disk.copies[key]
  if (local && config.lists === 'join') return storeMerged(disk, key, local, stored)
  const shouldStore =
    isNewerVersionTag(stored.version, local?.version) || (!config.rules['newest-stays'] && local !== stored)
  return shouldStore ? { ...disk, copies: { ...disk.copies, [key]: stored } } : disk
}

function storeMerged(disk: QuorumDisk, key: string, local: VersionedValue, other: VersionedValue): QuorumDisk {
  const merged = mergeVersionedLists(local, other)
  const isUnchanged =
    isSameVersionTag(merged.version, local.version) && merged.addedBy?.length === local.addedBy?.length
  return isUnchanged ? disk : { ...disk, copies: { ...disk.copies, [key]: merged } }
}

// Read repair (DeCandia et al. 2007, §5)

/** Keeps a completed read open until all replicas have replied, then repairs the stale ones. */
export const awaitLateReadReplies = (draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft =>
  task.replies.length >= draft.node.members.length ? readRepair(draft, task) : draft.putTask(task)

/** Ends a read and sends the newest copy to every replica that returned an older one. */
export function readRepair(draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft {
  const next = draft.removeTask(task)
  const newest = findHighestVersionCopy(task.replies.map(({ stored }) => stored))
  if (!newest) return next
  const { id, key } = task
  const stale = task.replies.filter(({ stored }) => isNewerVersionTag(newest.version, stored?.version))
  return stale.reduce((current, { from }) => {
    const { self, disk } = current.node
    return from === self
      ? current.patch({ disk: disk && storeCopyIfNewer(disk, key, newest, draft.event.config) })
      : current.addEffects(send(from, { type: 'put', task: id, key, stored: newest, why: 'repair' }))
  }, next)
}

// Hinted handoff (DeCandia et al. 2007, §4.6): a coordinator records which replicas missed a write, and resends its
// own copy (that write or a newer one) until they acknowledge it.

/** Keeps a completed write open until all replicas have acknowledged it, to find those that missed it. */
export const awaitLateWriteAcks = (draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft =>
  task.acks.length >= draft.node.members.length ? draft.removeTask(task) : draft.putTask(task)

/** Ends a write and records which replicas have not acknowledged it, to resend it later (hinted handoff). */
export function recordHandoffHints(draft: QuorumHandlerDraft, task: InFlightQuorumOp): QuorumHandlerDraft {
  const { members, disk } = draft.node
  const missing = members.filter((id) => !task.acks.includes(id))
  const next = draft.removeTask(task)
  if (!disk || !task.storing || missing.length === 0 || draft.event.config.handoffEveryMs === 0) return next
  const hinted = next.patch({ disk: missing.reduce((current, id) => withHint(current, id, task.key), disk) })
  return hasHints(disk) ? hinted : hinted.addEffects(scheduleHandoff(draft.event.config))
}

function withHint(disk: QuorumDisk, node: NodeId, key: string): QuorumDisk {
  const keys = disk.hints[node] ?? []
  return keys.includes(key) ? disk : { ...disk, hints: { ...disk.hints, [node]: [...keys, key] } }
}

function withoutHint(disk: QuorumDisk, node: NodeId, key: string): QuorumDisk {
  const { [node]: keys = [], ...others } = disk.hints
  const remaining = keys.filter((other) => other !== key)
  return { ...disk, hints: remaining.length === 0 ? others : { ...others, [node]: remaining } }
}

const hasHints = (disk: QuorumDisk): boolean => Object.keys(disk.hints).length > 0

const scheduleHandoff = ({ handoffEveryMs }: QuorumConfig): EngineEffect => startTimer('handoff', handoffEveryMs)

/** Starts a node: picks a new id for tagging its writes, and starts the timers that repair other replicas. */
export const startQuorumNode = wrapQuorumEventHandler((draft, { mono, config }: QuorumEventOf<'start'>) => {
  const { self, disk } = draft.node
  const started = draft.patch({ incarnation: `${self}#${mono}` })
  if (!disk) return started
  return started.addEffects(
    ...(hasHints(disk) && config.handoffEveryMs > 0 ? [scheduleHandoff(config)] : []),
    ...(config.scrubEveryMs > 0 ? [startTimer('scrub', config.scrubEveryMs)] : []),
  )
})

/** Resends writes to the replicas that missed them (hinted handoff), unless `handoffEveryMs` is 0. */
export const sendHintedHandoffs = wrapQuorumEventHandler((draft, { config }: QuorumEventOf<'handoffTimeout'>) => {
  const { disk } = draft.node
  if (!disk || !hasHints(disk) || config.handoffEveryMs === 0) return draft
  const puts = Object.entries(disk.hints).flatMap(([to, keys]) =>
    keys.flatMap((key) => {
      const stored = disk.copies[key]
      return stored ? [send(to, { type: 'put', task: stored.op, key, stored, why: 'handoff' })] : []
    }),
  )
  return draft.addEffects(...puts, scheduleHandoff(config))
})

export function handleHandoffAck(
  draft: QuorumHandlerDraft,
  { from, message }: QuorumEventOf<'kept'>,
): QuorumHandlerDraft {
  const { disk } = draft.node
  const { key, version } = message
  const local = disk?.copies[key]
  if (!disk?.hints[from]?.includes(key) || (local && isNewerVersionTag(local.version, version))) return draft
  return draft.patch({ disk: withoutHint(disk, from, key) }).addEffects(note('handedOff', { to: from, key }))
}

// Anti-entropy (DeCandia et al. 2007, §4.7)

/** Sends every copy to all other replicas. Unlike hinted handoff, this also repairs a replica that lost its disk. */
export const runAntiEntropy = wrapQuorumEventHandler((draft, { config }: QuorumEventOf<'scrubTimeout'>) => {
  const { disk } = draft.node
  if (!disk || config.scrubEveryMs === 0) return draft
  const puts = Object.entries(disk.copies).flatMap(([key, stored]) =>
    getOtherMembers(draft.node).map((to) => send(to, { type: 'put', task: stored.op, key, stored, why: 'handoff' })),
  )
  return draft.addEffects(...puts, startTimer('scrub', config.scrubEveryMs))
})
