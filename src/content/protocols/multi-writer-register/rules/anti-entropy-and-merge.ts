import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { isSameList } from '../../../../lib/lists.ts'
import { isVersionVectorAtMost, toVersionVector } from '../causal-history.ts'
import { compareWriteTimestamps, maxTimestamp, type WriteTimestamp } from '../timestamps.ts'
import { usesLogicalClock, multiWriterRegisterSpec } from '../definitions.ts'
import type {
  RegisterConfig,
  RegisterHandlerResult,
  RegisterDisk,
  RegisterEventOf,
  RegisterServerState,
} from '../definitions.ts'
import {
  versionDescendsFrom,
  isSameRegisterVersion,
  formatVersionClock,
  getWriteCausalHistory,
  formatRegisterValue,
} from '../versions.ts'
import type { RegisterVersion } from '../versions.ts'

type Versions = readonly RegisterVersion[]

const { note, sendToOthers, startTimer } = multiWriterRegisterSpec

export const startAntiEntropyTimer = (
  _: RegisterServerState,
  { config }: RegisterEventOf<'start'>,
): RegisterHandlerResult => ({
  effects: [startTimer('sync', config.syncEveryMs)],
})

/** Sends all stored versions to the other servers (anti-entropy), which repairs lost `replicate` messages. */
export function sendAntiEntropySync(
  server: RegisterServerState,
  { config }: RegisterEventOf<'syncTimeout'>,
): RegisterHandlerResult {
  const held = Object.entries(server.disk.store).flatMap(([key, versions]) =>
    versions.map((version) => ({ key, version })),
  )
  const syncs = held.length === 0 ? [] : sendToOthers(server, { type: 'sync', held })
  return { effects: [...syncs, startTimer('sync', config.syncEveryMs)] }
}

export function mergeRemoteRegisterVersions(
  server: RegisterServerState,
  { message, config }: RegisterEventOf<'replicate' | 'sync'>,
): RegisterHandlerResult {
  const received = message.type === 'sync' ? message.held : [message]
  let disk: RegisterDisk = server.disk
  const notes: EngineEffect[] = []
  for (const { key, version } of received) {
    const result = storeRegisterVersion(disk, key, version, config)
    disk = result.disk
    notes.push(...result.effects)
  }
  return disk === server.disk ? { effects: notes } : { patch: { disk }, effects: notes }
}

/** Merges a write into a server's store. Returns the new disk, whether the write won, and an explanation. */
export function storeRegisterVersion(
  disk: RegisterDisk,
  key: string,
  incoming: RegisterVersion,
  config: RegisterConfig,
) {
  const stored = disk.store[key] ?? []
  const merged = mergeRegisterVersion(stored, incoming, config)
  const store = isSameList(merged.versions, stored) ? disk.store : { ...disk.store, [key]: merged.versions }
  const updated = store === disk.store ? disk : { ...disk, store }
  return {
    disk: advanceClock(updated, incoming.stamp, config),
    outcome: merged.outcome,
    effects: getMergeNotes(key, incoming, stored, merged, config),
  }
}

/** Advances a logical clock to a received timestamp (Lamport 1978, IR2). Physical clocks are not adjusted. */
const advanceClock = (disk: RegisterDisk, stamp: WriteTimestamp, config: RegisterConfig): RegisterDisk => {
  if (!usesLogicalClock(config) || !config.rules['learn-from-messages']) return disk
  const lastTimestamp = maxTimestamp(disk.lastTimestamp, stamp)
  return lastTimestamp === disk.lastTimestamp ? disk : { ...disk, lastTimestamp }
}

/**
 * The relation of an incoming version to the stored ones. `concurrent` may apply to only some of them; `forced`
 * means that it replaced them without comparison, because `newest-wins` is off.
 */
type VersionMergeOutcome = 'same' | 'newer' | 'older' | 'tieWon' | 'tieLost' | 'concurrent' | 'forced'

interface VersionMergeResult {
  readonly versions: Versions
  readonly outcome: VersionMergeOutcome
  /** The stored version that the incoming write won or lost against. */
  readonly comparedTo?: RegisterVersion
}

export function mergeRegisterVersion(
  stored: Versions,
  incoming: RegisterVersion,
  config: RegisterConfig,
): VersionMergeResult {
  const duplicate = stored.find((version) => isSameRegisterVersion(version, incoming))
  if (duplicate) return { versions: stored, outcome: 'same', comparedTo: duplicate }
  const [first] = stored
  if (first === undefined) return { versions: [incoming], outcome: 'newer' }
  if (!config.rules['newest-wins']) return { versions: [incoming], outcome: 'forced', comparedTo: first }
  return config.order === 'version vector'
    ? mergeSiblings(stored, incoming, config)
    : lastWriteWins(stored, incoming, config)
}

function lastWriteWins(stored: Versions, incoming: RegisterVersion, config: RegisterConfig): VersionMergeResult {
  const best = stored.reduce((a, b) => (wins(b, a, config) ? b : a))
  const order = compareWriteTimestamps(incoming.stamp, best.stamp)
  const won = wins(incoming, best, config)
  const outcome = order === 0 ? (won ? 'tieWon' : 'tieLost') : won ? 'newer' : 'older'
  return { versions: [won ? incoming : best], outcome, comparedTo: best }
}

function wins(incoming: RegisterVersion, stored: RegisterVersion, { ties }: RegisterConfig): boolean {
  const order = compareWriteTimestamps(incoming.stamp, stored.stamp)
  if (order !== 0) return order > 0
  switch (ties) {
    case 'keep':
      return false
    case 'take':
      return true
    case 'value': {
      const [a, b] = [formatRegisterValue(incoming.value), formatRegisterValue(stored.value)]
      return a > b || (a === b && winsAtRandom(incoming, stored))
    }
    case 'lot':
      return winsAtRandom(incoming, stored)
  }
}

/** Returns true if write `a` beats `b` in a timestamp tie: by its random number, then by operation id. */
const winsAtRandom = (a: RegisterVersion, b: RegisterVersion): boolean =>
  a.lot > b.lot || (a.lot === b.lot && a.op > b.op)

/** Keeps every version that no other version supersedes (Dynamo, §4.4), in the same order on all servers. */
function mergeSiblings(stored: Versions, incoming: RegisterVersion, config: RegisterConfig): VersionMergeResult {
  const successor = stored.find((version) => supersedes(version, incoming, config))
  if (successor) return { versions: stored, outcome: 'older', comparedTo: successor }
  const rest = stored.filter((version) => !supersedes(incoming, version, config))
  const versions = [...rest, incoming].toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
  const comparedTo = rest[0] ?? stored[0]
  return { versions, outcome: rest.length > 0 ? 'concurrent' : 'newer', ...(comparedTo && { comparedTo }) }
}

/** Returns true if write `a` replaces `b`. With the `dots` rule off, concurrent writes can seem ordered. */
const supersedes = (a: RegisterVersion, b: RegisterVersion, config: RegisterConfig): boolean =>
  config.rules['dots']
    ? versionDescendsFrom(a, b)
    : isVersionVectorAtMost(toVersionVector(getWriteCausalHistory(b)), toVersionVector(getWriteCausalHistory(a)))

const sortKey = ({ by, stamp, op }: RegisterVersion): string => `${by} ${stamp.time} ${op}`

/** Formats an incoming and a stored version of a key, for the text that explains which one wins. */
export const formatCompetingVersions = (key: string, incoming: RegisterVersion, stored: RegisterVersion) => ({
  what: formatRegisterAssignment(key, incoming),
  stamp: formatVersionClock(incoming),
  held: formatRegisterAssignment(key, stored),
  heldStamp: formatVersionClock(stored),
})

export const formatRegisterAssignment = (key: string, { value }: RegisterVersion): string =>
  `${key} = ${formatRegisterValue(value)}`

function getMergeNotes(
  key: string,
  incoming: RegisterVersion,
  stored: Versions,
  { outcome, comparedTo, versions }: VersionMergeResult,
  config: RegisterConfig,
): readonly EngineEffect[] {
  if (comparedTo === undefined) return []
  const values = formatCompetingVersions(key, incoming, comparedTo)
  const isVector = config.order === 'version vector'
  switch (outcome) {
    case 'same':
      return []
    case 'newer':
      return [isVector ? supersededNote(key, incoming, stored, versions) : note('replaces', values)]
    case 'older':
      if (!isVector) return [note('drops', values, 'routine')]
      return [note(versionDescendsFrom(comparedTo, incoming) ? 'superseded' : 'seemsOlder', values, 'routine')]
    case 'tieWon':
    case 'tieLost':
      return [note(getTieNoteId(outcome, config, values.what === values.held), values)]
    case 'concurrent':
      return [note('keepsBoth', values)]
    case 'forced':
      return [note('takesLast', values)]
  }
}

/** Explains to the user which stored versions the write `incoming` replaced. */
function supersededNote(key: string, incoming: RegisterVersion, stored: Versions, remaining: Versions): EngineEffect {
  const replaced = stored.filter((version) => !remaining.includes(version))
  const isSeen = replaced.every((version) => versionDescendsFrom(incoming, version))
  return note(isSeen ? 'supersedes' : 'seemsNewer', {
    what: formatRegisterAssignment(key, incoming),
    stamp: formatVersionClock(incoming),
    gone: replaced
      .map((version) => `${formatRegisterAssignment(key, version)} ${formatVersionClock(version)}`)
      .join(' and '),
  })
}

/** Picks the sentence that explains how a tie between two equal timestamps was broken. */
function getTieNoteId(outcome: 'tieWon' | 'tieLost', { ties }: RegisterConfig, isEqual: boolean) {
  switch (isEqual && ties === 'value' ? 'lot' : ties) {
    case 'keep':
      return 'tieKeeps'
    case 'take':
      return 'tieTakes'
    case 'value':
      return outcome === 'tieWon' ? 'tieByValueWon' : 'tieByValueLost'
    case 'lot':
      return outcome === 'tieWon' ? 'tieByLotWon' : 'tieByLotLost'
  }
}
