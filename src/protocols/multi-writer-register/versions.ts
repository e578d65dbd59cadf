import { microsToMs, type Micros, type NodeId, type Value } from '#kit'

// Timestamps

/**
 * The timestamp that orders a write. For `clock`, `time` is in milliseconds and `count` orders writes within one
 * millisecond. For `counter`, `time` is the counter. For `vector`, `time` numbers the writes of one server.
 */
export interface Timestamp {
  readonly kind: 'clock' | 'counter' | 'vector'
  readonly time: number
  readonly count: number
}

/** Returns a negative number if `a` is earlier than `b`. Ignores `kind` and compares only the numbers. */
export const compareTimestamps = (a: Timestamp, b: Timestamp): number => a.time - b.time || a.count - b.count

export const maxTimestamp = (a: Timestamp | null, b: Timestamp | null): Timestamp | null =>
  a === null || (b !== null && compareTimestamps(b, a) > 0) ? b : a

export const wallClockTimestamp = (wall: Micros): Timestamp => ({
  kind: 'clock',
  time: Math.floor(microsToMs(wall)),
  count: 0,
})

/** Returns a timestamp later than `last`: the wall time, or else `last` plus one tick (Kulkarni et al. 2014, §3.2). */
export function nextMonotonicTimestamp(wall: Micros, last: Timestamp | null): Timestamp {
  const stamp = wallClockTimestamp(wall)
  if (last === null || compareTimestamps(stamp, last) > 0) return stamp
  return { ...stamp, time: last.time, count: last.count + 1 }
}

export const counterTimestamp = (time: number): Timestamp => ({ kind: 'counter', time, count: 0 })

/** Formats a timestamp: `12 ms`, `5.002 s`, `5.002 s +1` (second write in that millisecond) or `#3` (counter). */
export function formatTimestamp({ kind, time, count }: Timestamp): string {
  if (kind !== 'clock') return `#${time}`
  const clock = Math.abs(time) < 1000 ? `${time} ms` : `${(time / 1000).toFixed(3)} s`
  return count === 0 ? clock : `${clock} +${count}`
}

// Causal histories

/** The id of a write: the `n`th write to its key that was coordinated by server `by`. */
export interface CausalDot {
  readonly by: NodeId
  readonly n: number
}

/** The number of writes seen from each server. */
type VersionVector = Readonly<Record<NodeId, number>>

/**
 * A set of writes: a contiguous prefix per server (`vector`) plus individual later writes (`dots`). A plain version
 * vector cannot contain write 2 without write 1 (Preguiça et al. 2010, Dotted Version Vectors).
 */
export interface DottedVersionVector {
  readonly vector: VersionVector
  readonly dots: readonly CausalDot[]
}

export const emptyCausalHistory: DottedVersionVector = { vector: {}, dots: [] }

const isSameDot = (a: CausalDot, b: CausalDot): boolean => a.by === b.by && a.n === b.n

export const containsDot = ({ vector, dots }: DottedVersionVector, dot: CausalDot): boolean =>
  dot.n <= (vector[dot.by] ?? 0) || dots.some((other) => isSameDot(other, dot))

export function addDotToCausalHistory(history: DottedVersionVector, dot: CausalDot): DottedVersionVector {
  if (containsDot(history, dot)) return history
  if (dot.n !== (history.vector[dot.by] ?? 0) + 1) return { ...history, dots: [...history.dots, dot] }
  const grown = { ...history, vector: { ...history.vector, [dot.by]: dot.n } }
  const next = history.dots.find((other) => other.by === dot.by && other.n === dot.n + 1)
  const dots = history.dots.filter((other) => other !== next)
  return next === undefined ? grown : addDotToCausalHistory({ ...grown, dots }, next)
}

export function mergeCausalHistories(a: DottedVersionVector, b: DottedVersionVector): DottedVersionVector {
  const vector: Record<NodeId, number> = { ...a.vector }
  for (const [by, n] of Object.entries(b.vector)) vector[by] = Math.max(n, vector[by] ?? 0)
  return [...a.dots, ...b.dots].reduce<DottedVersionVector>(addDotToCausalHistory, { vector, dots: [] })
}

/** Returns the smallest version vector that covers a history. Gaps are lost: write 2 implies write 1. */
export function toVersionVector({ vector, dots }: DottedVersionVector): VersionVector {
  const plain: Record<NodeId, number> = { ...vector }
  for (const { by, n } of dots) plain[by] = Math.max(n, plain[by] ?? 0)
  return plain
}

/** Returns true if `a` ≤ `b` in every entry: `a` happened before `b` or equals it (Fidge 1988, Mattern 1989). */
export const isVersionVectorAtMost = (a: VersionVector, b: VersionVector): boolean =>
  Object.entries(a).every(([by, n]) => n <= (b[by] ?? 0))

/** Formats a set of writes as a version vector, followed by any writes that come after a gap: `{S1:2} + S2:3`. */
export function formatCausalHistory({ vector, dots }: DottedVersionVector): string {
  const entries = Object.entries(vector).map(([by, n]) => `${by}:${n}`)
  const extra = dots.map(({ by, n }) => `${by}:${n}`)
  return [`{${entries.toSorted().join(', ')}}`, ...extra.toSorted()].join(' + ')
}

// Versions

/** One write to a key, as stored on the servers. */
export interface Version {
  readonly op: string
  readonly value: Value
  readonly stamp: Timestamp
  /** The server or client that assigned the timestamp. */
  readonly by: NodeId
  /** A random number from 0 to 1, drawn by the client, that breaks timestamp ties. */
  readonly lot: number
  /** The causal context, if version vectors are used: the writes that the client had seen and this write replaces. */
  readonly seen: DottedVersionVector
}

export const getVersionDot = ({ by, stamp }: Version): CausalDot => ({ by, n: stamp.time })

/** Returns the causal history of a write: the write itself plus all writes that its client had seen. */
export const getWriteCausalHistory = (version: Version): DottedVersionVector =>
  addDotToCausalHistory(version.seen, getVersionDot(version))

export const getHighestTimestamp = (versions: readonly Version[]): Timestamp | null =>
  versions.reduce<Timestamp | null>((highest, { stamp }) => maxTimestamp(highest, stamp), null)

export const isSameVersion = (a: Version, b: Version): boolean =>
  a.op === b.op && a.by === b.by && compareTimestamps(a.stamp, b.stamp) === 0

/** Returns true if the writer of `a` had seen `b`. */
export const versionDescendsFrom = (a: Version, b: Version): boolean => containsDot(a.seen, getVersionDot(b))

export const formatValue = (value: Value): string =>
  Array.isArray(value) ? value.map(formatValue).join(', ') : String(value ?? 'nothing')

/** Formats the timestamp or version vector of a version: `5.002 s`, `#3`, `{S1:2, S2:1}`. */
export const formatVersionClock = (version: Version): string =>
  version.stamp.kind === 'vector' ? formatCausalHistory(getWriteCausalHistory(version)) : formatTimestamp(version.stamp)

export const formatVersion = (version: Version): string =>
  `(${formatValue(version.value)}, ${formatVersionClock(version)})`

// Conflict resolution

type Versions = readonly Version[]

interface MergeConfig {
  readonly order: string
  readonly ties: 'keep' | 'take' | 'value' | 'lot'
  readonly rules: { readonly 'newest-wins': boolean; readonly dots: boolean }
}

/**
 * The relation of an incoming version to the stored ones. `concurrent` may apply to only some of them; `forced`
 * means that it replaced them without comparison, because `newest-wins` is off.
 */
type MergeOutcome = 'same' | 'newer' | 'older' | 'tieWon' | 'tieLost' | 'concurrent' | 'forced'

export interface MergeResult {
  readonly versions: Versions
  readonly outcome: MergeOutcome
  /** The stored version that the incoming write won or lost against. */
  readonly comparedTo?: Version
}

export function mergeVersion(stored: Versions, incoming: Version, config: MergeConfig): MergeResult {
  const duplicate = stored.find((version) => isSameVersion(version, incoming))
  if (duplicate) return { versions: stored, outcome: 'same', comparedTo: duplicate }
  const [first] = stored
  if (first === undefined) return { versions: [incoming], outcome: 'newer' }
  if (!config.rules['newest-wins']) return { versions: [incoming], outcome: 'forced', comparedTo: first }
  return config.order === 'version vector'
    ? mergeSiblings(stored, incoming, config)
    : lastWriteWins(stored, incoming, config)
}

function lastWriteWins(stored: Versions, incoming: Version, config: MergeConfig): MergeResult {
  const best = stored.reduce((a, b) => (wins(b, a, config) ? b : a))
  const isTie = compareTimestamps(incoming.stamp, best.stamp) === 0
  const won = wins(incoming, best, config)
  if (won) return { versions: [incoming], outcome: isTie ? 'tieWon' : 'newer', comparedTo: best }
  return { versions: [best], outcome: isTie ? 'tieLost' : 'older', comparedTo: best }
}

function wins(incoming: Version, stored: Version, { ties }: MergeConfig): boolean {
  const order = compareTimestamps(incoming.stamp, stored.stamp)
  if (order !== 0) return order > 0
  switch (ties) {
    case 'keep':
      return false
    case 'take':
      return true
    case 'value': {
      const a = formatValue(incoming.value)
      const b = formatValue(stored.value)
      return a > b || (a === b && winsAtRandom(incoming, stored))
    }
    case 'lot':
      return winsAtRandom(incoming, stored)
  }
}

/** Returns true if write `a` beats `b` in a timestamp tie: by its random number, then by operation id. */
const winsAtRandom = (a: Version, b: Version): boolean => a.lot > b.lot || (a.lot === b.lot && a.op > b.op)

/** Keeps every version that no other version supersedes (Dynamo, §4.4), in the same order on all servers. */
function mergeSiblings(stored: Versions, incoming: Version, config: MergeConfig): MergeResult {
  const successor = stored.find((version) => supersedes(version, incoming, config))
  if (successor) return { versions: stored, outcome: 'older', comparedTo: successor }
  const rest = stored.filter((version) => !supersedes(incoming, version, config))
  const versions = [...rest, incoming].toSorted((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1))
  const comparedTo = rest[0] ?? stored[0]
  return { versions, outcome: rest.length > 0 ? 'concurrent' : 'newer', ...(comparedTo && { comparedTo }) }
}

/** Returns true if write `a` replaces `b`. With the `dots` rule off, concurrent writes can seem ordered. */
const supersedes = (a: Version, b: Version, config: MergeConfig): boolean =>
  config.rules['dots']
    ? versionDescendsFrom(a, b)
    : isVersionVectorAtMost(toVersionVector(getWriteCausalHistory(b)), toVersionVector(getWriteCausalHistory(a)))

const sortKey = ({ by, stamp, op }: Version): string => `${by} ${stamp.time} ${op}`

/** Formats an incoming and a stored version of a key, for the text that explains which one wins. */
export const formatCompetingVersions = (key: string, incoming: Version, stored: Version) => ({
  what: formatAssignment(key, incoming),
  stamp: formatVersionClock(incoming),
  held: formatAssignment(key, stored),
  heldStamp: formatVersionClock(stored),
})

export const formatAssignment = (key: string, { value }: Pick<Version, 'value'>): string =>
  `${key} = ${formatValue(value)}`
