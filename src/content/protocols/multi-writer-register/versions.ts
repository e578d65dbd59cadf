import type { NodeId, Value } from '../../../core/engine/protocol.ts'
import { formatCausalHistory, causalHistoryContainsDot, addDotToCausalHistory } from './causal-history.ts'
import type { CausalDot, DottedVersionVector } from './causal-history.ts'
import { compareWriteTimestamps, formatWriteTimestamp, maxTimestamp, type WriteTimestamp } from './timestamps.ts'

/** One write to a key, as stored on the servers. */
export interface RegisterVersion {
  readonly op: string
  readonly value: Value
  readonly stamp: WriteTimestamp
  /** The server or client that assigned the timestamp. */
  readonly by: NodeId
  /** A random number from 0 to 1, drawn by the client, that breaks timestamp ties. */
  readonly lot: number
  /** The causal context, if version vectors are used: the writes that the client had seen and this write replaces. */
  readonly seen: DottedVersionVector
}

export const getVersionDot = ({ by, stamp }: RegisterVersion): CausalDot => ({ by, n: stamp.time })

/** Returns the causal history of a write: the write itself plus all writes that its client had seen. */
export const getWriteCausalHistory = (version: RegisterVersion): DottedVersionVector =>
  addDotToCausalHistory(version.seen, getVersionDot(version))

export const getHighestVersionTimestamp = (versions: readonly RegisterVersion[]): WriteTimestamp | null =>
  versions.reduce<WriteTimestamp | null>((highest, { stamp }) => maxTimestamp(highest, stamp), null)

export const isSameRegisterVersion = (a: RegisterVersion, b: RegisterVersion): boolean =>
  a.op === b.op && a.by === b.by && compareWriteTimestamps(a.stamp, b.stamp) === 0

/** Returns true if the writer of `a` had seen `b`. */
export const versionDescendsFrom = (a: RegisterVersion, b: RegisterVersion): boolean =>
  causalHistoryContainsDot(a.seen, getVersionDot(b))

export const formatRegisterValue = (value: Value): string =>
  Array.isArray(value) ? value.map(formatRegisterValue).join(', ') : value === null ? 'nothing' : String(value)

/** Formats the timestamp or version vector of a version: `5.002 s`, `#3`, `{S1:2, S2:1}`. */
export const formatVersionClock = (version: RegisterVersion): string =>
  version.stamp.kind === 'vector'
    ? formatCausalHistory(getWriteCausalHistory(version))
    : formatWriteTimestamp(version.stamp)
