import { microsToMs, msToMicros } from '../../../core/engine/protocol.ts'
import type {
  EngineEffect,
  HandledNodeEvent,
  Invariant,
  InvariantViolation,
  Metric,
  Micros,
  NodeId,
  NodeState,
} from '../../../core/engine/protocol.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getNotesEmittedInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import { counterMetric } from '../../../core/protocol-kit/counter-metric.ts'
import { formatCacheValue, getOriginServerValue } from './definitions.ts'
import type { CacheConfig, CacheMessage, CacheNodeState } from './definitions.ts'

type Node = NodeState<CacheNodeState>
type Effects = readonly EngineEffect[] | undefined

const isOrigin = ({ context: { role } }: Node): boolean => role === 'server' || role === 'database'

const getNotes = (effects: Effects = [], ...names: readonly string[]) =>
  getNotesEmittedInStep({ effects }, ...names).map(({ key, value }) => ({ key: String(key), value: String(value) }))

const getCurrentValue = (origin: Node | undefined, key: string): string =>
  formatCacheValue(origin ? getOriginServerValue(origin.context, key) : null)

/** Returns the write that the server or database received in this step, if any. */
function getArrivedWrite({ message }: HandledNodeEvent, node: Node) {
  const received = message as CacheMessage | ClientServerMessage | undefined
  const isDirect = received?.type === 'request' && received.op === 'write' && node.context.role === 'server'
  if (!isDirect && received?.type !== 'write') return undefined
  return { id: received.id, key: received.key ?? 'x', value: formatCacheValue(received.value ?? null) }
}

interface ReplacedValues {
  readonly origin: Node | undefined
  readonly maxTermMs: number
  /** The time at which each key's earlier values were last replaced, for about one TTL. */
  readonly replaced: readonly { readonly key: string; readonly value: string; readonly at: Micros }[]
}

const boundedStaleness: Invariant<ReplacedValues, CacheNodeState> = {
  id: 'bounded-staleness',
  title: 'Bounded staleness: a cache never returns a value that was replaced more than one TTL ago',
  only: { mode: ['ttl'] },
  start: (nodes, config) => ({ origin: nodes.find(isOrigin), maxTermMs: (config as CacheConfig).termMs, replaced: [] }),
  step(previous, { at }, before, after, config, effects) {
    const { mode, termMs } = config as CacheConfig
    if (mode !== 'ttl') return { state: previous }
    const maxTermMs = Math.max(previous.maxTermMs, termMs)
    const recent = previous.replaced.filter((entry) => at - entry.at <= msToMicros(maxTermMs))
    const replaced = getNotes(effects, 'stores').map(({ key }) => ({ key, value: getCurrentValue(before, key), at }))
    const origin = isOrigin(after) ? after : previous.origin
    const state = { origin, maxTermMs, replaced: [...recent, ...replaced] }
    const [hit] = getNotes(effects, 'hit')
    if (!hit || hit.value === getCurrentValue(origin, hit.key)) return { state }
    if (recent.some(({ key, value }) => key === hit.key && value === hit.value)) return { state }
    const why = `${after.id} returned ${hit.key} = ${hit.value}, which ${origin?.id} no longer has and did not replace within the last ${maxTermMs} ms.`
    return { state, violation: { why, nodes: [after.id] } }
  },
}

interface WriteWaits {
  /** The writes that the server has received and not stored, with their arrival time on its clock. */
  readonly open: readonly {
    readonly node: NodeId
    readonly key: string
    readonly value: string
    readonly since: Micros
  }[]
  readonly longest: Micros
}

const NO_WAITS: WriteWaits = { open: [], longest: 0 }

function trackWriteWaits(state: WriteWaits, event: HandledNodeEvent, node: Node, effects: Effects): WriteWaits {
  if (!isOrigin(node)) return state
  if (node.up === 'down') return { ...state, open: [] }
  const arrived = getArrivedWrite(event, node)
  if (!arrived && state.open.length === 0) return state
  const open = arrived ? [...state.open, { ...arrived, node: node.id, since: event.mono }] : [...state.open]
  const longest = Math.max(state.longest, event.mono - (open[0]?.since ?? event.mono))
  for (const done of getNotes(effects, 'stores', 'duplicateWrite')) {
    const index = open.findIndex(({ key, value }) => key === done.key && value === done.value)
    if (index >= 0) open.splice(index, 1)
  }
  return { open, longest }
}

const findWaitingWrite = ({ open: [write] }: WriteWaits): InvariantViolation | undefined =>
  write && { why: `The write of ${write.key} = ${write.value} is waiting at ${write.node}.`, nodes: [write.node] }

const writesComplete: Invariant<WriteWaits, CacheNodeState> = {
  id: 'writes-complete',
  title: 'Liveness: a write completes once the server can reach every holder',
  only: { mode: ['callbacks'] },
  start: () => NO_WAITS,
  step: (state, event, _before, after, _config, effects) => ({ state: trackWriteWaits(state, event, after, effects) }),
  findWaiting: findWaitingWrite,
}

const boundedWriteDelay: Invariant<WriteWaits & { readonly boundMs: number }, CacheNodeState> = {
  id: 'bounded-write-delay',
  title: 'Liveness: a write waits for at most one term plus the drift margin',
  only: { mode: ['leases'] },
  start: () => ({ ...NO_WAITS, boundMs: 0 }),
  step(previous, event, _before, after, config, effects) {
    const { mode, termMs, marginMs } = config as CacheConfig
    if (mode !== 'leases' || !isOrigin(after)) return { state: previous }
    // A lease keeps the term that was set when it was granted.
    const boundMs = Math.max(previous.boundMs, Math.max(termMs, after.context.disk.maxTermMs) + marginMs)
    const state = { ...trackWriteWaits(previous, event, after, effects), boundMs }
    const [write] = state.open
    // A paused server cannot complete a write until it handles its next event.
    if (!write || !effects?.length || event.mono - write.since <= msToMicros(boundMs)) return { state }
    const why = `The write of ${write.key} = ${write.value} has waited at ${after.id} for more than ${boundMs} ms.`
    return { state, violation: { why, nodes: [after.id] } }
  },
  findWaiting: findWaitingWrite,
}

interface LookAsideContents {
  readonly origin: Node | undefined
  readonly cache: Node | undefined
  /** The stored writes whose DELETE has not reached the cache yet. */
  readonly undeleted: readonly { readonly id: string; readonly key: string }[]
}

function findStaleValue(
  { origin, cache }: LookAsideContents,
  ignored: LookAsideContents['undeleted'] = [],
): InvariantViolation | undefined {
  const stale = cache?.context.copies.find(
    ({ key, value }) =>
      formatCacheValue(value) !== getCurrentValue(origin, key) && !ignored.some((write) => write.key === key),
  )
  if (!origin || !cache || !stale) return undefined
  const { key, value } = stale
  const describe = (stored: typeof value) =>
    stored === null ? `no value for ${key}` : `${key} = ${formatCacheValue(stored)}`
  const why = `${cache.id} has ${describe(value)}, but ${origin.id} has ${describe(getOriginServerValue(origin.context, key))}.`
  return { why, nodes: [cache.id, origin.id] }
}

const noStaleValueAtRest: Invariant<LookAsideContents, CacheNodeState> = {
  id: 'no-stale-value',
  title: 'No stale value remains in the cache once every DELETE has arrived',
  only: { mode: ['look-aside'] },
  start: (nodes) => ({ origin: nodes.find(isOrigin), cache: undefined, undeleted: [] }),
  step(previous, event, _before, after, _config, effects) {
    const { role } = after.context
    if (role !== 'database' && role !== 'lookAsideCache') return { state: previous }
    const stored = getNotes(effects, 'stores').length > 0 ? getArrivedWrite(event, after) : undefined
    const message = event.message as CacheMessage | undefined
    const undeleted = previous.undeleted.filter(({ id }) => message?.type !== 'delete' || message.id !== id)
    const state = {
      ...previous,
      ...(role === 'database' ? { origin: after } : { cache: after }),
      undeleted: stored ? [...undeleted, stored] : undeleted,
    }
    const stale = findStaleValue(state, state.undeleted)
    return stale ? { state, violation: { ...stale, why: `${stale.why} No DELETE is pending.` } } : { state }
  },
  isResolved: (_violation, _before, _after, state) => findStaleValue(state) === undefined,
  whyUndecided(state) {
    const stale = findStaleValue(state)
    return stale && `${stale.why} A DELETE is still pending.`
  },
}

export const cacheInvariants = [boundedStaleness, writesComplete, boundedWriteDelay, noStaleValueAtRest]

const cacheHits = counterMetric<CacheNodeState>({
  id: 'cacheHits',
  title: 'Cache hits',
  unit: 'reads',
  step: (count, _event, _before, _after, _config, effects) => count + getNotes(effects, 'hit').length,
})

const staleHits: Metric<{ readonly origin: Node | undefined; readonly count: number }, CacheNodeState> = {
  id: 'staleHits',
  title: 'Cache hits with an outdated value',
  unit: 'reads',
  start: (nodes) => ({ origin: nodes.find(isOrigin), count: 0 }),
  step(state, _event, _before, after, _config, effects) {
    if (isOrigin(after)) return { ...state, origin: after }
    const isStale = getNotes(effects, 'hit').some(({ key, value }) => value !== getCurrentValue(state.origin, key))
    return isStale ? { ...state, count: state.count + 1 } : state
  },
  value: ({ count }) => count,
}

const serverReads = counterMetric<CacheNodeState>({
  id: 'serverReads',
  title: 'READs at the server or database',
  unit: 'reads',
  step: (count, { type }) => (type === 'read' ? count + 1 : count),
})

const writeWait: Metric<WriteWaits, CacheNodeState> = {
  id: 'writeWaitMs',
  title: 'Longest wait of a write at the server, ms',
  unit: 'ms',
  only: { mode: ['callbacks', 'leases'] },
  start: () => NO_WAITS,
  step: (state, event, _before, after, _config, effects) =>
    trackWriteWaits(state, { ...event, mono: event.at }, after, effects),
  value: ({ open: [write], longest }, at) => microsToMs(Math.max(longest, at - (write?.since ?? at))),
}

export const cacheMetrics = [cacheHits, staleHits, serverReads, writeWait]
