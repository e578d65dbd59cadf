import {
  counterMetric,
  createRowVisual,
  DEFAULT_TOLERATED_FAULTS,
  defineProtocol,
  defineWriteAndRead,
  getLeaseDriftBoundPpm,
  getNotesEmittedInStep,
  microsToMs,
  msToMicros,
  type ClientServerMessage,
  type CollectionItem,
  type EngineEffect,
  type HandledNodeEvent,
  type Invariant,
  type InvariantViolation,
  type Metric,
  type Micros,
  type NodeBootInfo,
  type NodeId,
  type NodeRoleDisplay,
  type NodeState,
  type ProtocolVisual,
  type StateOf,
  type WorkloadGenerator,
} from '#kit'
import { database, lookAsideCache, webServer } from './look-aside.ts'
import { callbackServer, leaseServer, ttlServer } from './server.ts'
import { formatEntry, formatValue, getStoredValue, spec, type Config, type Message, type NoteName } from './spec.ts'
import { cache as writeThroughCache } from './write-through.ts'

const machines = [leaseServer, callbackServer, ttlServer, writeThroughCache, database, lookAsideCache, webServer]

function select({ self, members, config: { mode } }: NodeBootInfo<Config>) {
  const index = members.indexOf(self)
  if (mode === 'look-aside') return [database, lookAsideCache][index] ?? webServer
  return index === 0 ? { ttl: ttlServer, callbacks: callbackServer, leases: leaseServer }[mode] : writeThroughCache
}

export type State = StateOf<(typeof machines)[number]>
type Node = NodeState<State>
type Effects = readonly EngineEffect[] | undefined

type Origin = NodeState<Extract<State, { role: 'server' | 'database' }>>

const isOrigin = (node: Node): node is Origin => node.context.role === 'server' || node.context.role === 'database'

// Invariants

const getNotes = (effects: Effects = [], ...names: readonly NoteName[]) =>
  getNotesEmittedInStep<NoteName>({ effects }, ...names).map(({ key, value }) => ({
    key: String(key),
    value: String(value),
  }))

const getCurrentValue = (origin: Node | undefined, key: string): string =>
  formatValue(origin && isOrigin(origin) ? getStoredValue(origin.context.disk, key) : null)

/** Returns the write that the server or database received in this step, if any. */
function getArrivedWrite({ message }: HandledNodeEvent, node: Node) {
  const received = message as Message | ClientServerMessage | undefined
  const isDirect = received?.type === 'request' && received.op === 'write' && node.context.role === 'server'
  if (!isDirect && received?.type !== 'write') return undefined
  return { id: received.id, key: received.key ?? 'x', value: formatValue(received.value ?? null) }
}

interface ReplacedValues {
  readonly origin: Node | undefined
  readonly maxTermMs: number
  /** The time at which each key's earlier values were last replaced, for about one TTL. */
  readonly replaced: readonly { readonly key: string; readonly value: string; readonly at: Micros }[]
}

const boundedStaleness: Invariant<ReplacedValues, State> = {
  id: 'bounded-staleness',
  title: 'Bounded staleness: a cache never returns a value that was replaced more than one TTL ago',
  only: { mode: ['ttl'] },
  describeExceptions: ({ maxTermMs }) => `allowing values to be stale for up to ${maxTermMs} ms`,
  start: (nodes, config) => ({ origin: nodes.find(isOrigin), maxTermMs: (config as Config).termMs, replaced: [] }),
  step(previous, { at }, before, after, config, effects) {
    const { mode, termMs } = config as Config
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
    const current = origin ? [{ node: origin.id, text: `had ${hit.key} = ${getCurrentValue(origin, hit.key)}` }] : []
    const halves = [...current, { node: after.id, text: `returned ${hit.key} = ${hit.value}`, detail: 'stale' }]
    return { state, violation: { why, nodes: [after.id], halves } }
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
  if (node.up === 'down' || node.byzantine) return { ...state, open: [] }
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
  write && {
    why: `The write of ${write.key} = ${write.value} is waiting at ${write.node}.`,
    nodes: [write.node],
    halves: [{ node: write.node, text: `${write.key} = ${write.value} waits`, isWaiting: true }],
  }

const writesComplete: Invariant<WriteWaits, State> = {
  id: 'writes-complete',
  title: 'Liveness: a write completes once the server can reach every holder',
  only: { mode: ['callbacks'] },
  start: () => NO_WAITS,
  step: (state, event, _before, after, _config, effects) => ({ state: trackWriteWaits(state, event, after, effects) }),
  findWaiting: findWaitingWrite,
}

const boundedWriteDelay: Invariant<WriteWaits & { readonly boundMs: number }, State> = {
  id: 'bounded-write-delay',
  title: 'Liveness: a write waits for at most one term plus the drift margin',
  only: { mode: ['leases'] },
  start: () => ({ ...NO_WAITS, boundMs: 0 }),
  step(previous, event, _before, after, config, effects) {
    const { mode, termMs, marginMs } = config as Config
    if (mode !== 'leases' || !isOrigin(after)) return { state: previous }
    // A lease keeps the term that was set when it was granted.
    const boundMs = Math.max(previous.boundMs, Math.max(termMs, after.context.disk.maxTermMs) + marginMs)
    const state = { ...trackWriteWaits(previous, event, after, effects), boundMs }
    const [write] = state.open
    // A paused server cannot complete a write until it handles its next event.
    if (!write || !effects?.length || event.mono - write.since <= msToMicros(boundMs)) return { state }
    const why = `The write of ${write.key} = ${write.value} has waited at ${after.id} for more than ${boundMs} ms.`
    const halves = [{ node: after.id, text: `delayed ${write.key} = ${write.value}`, detail: `over ${boundMs} ms` }]
    return { state, violation: { why, nodes: [after.id], halves } }
  },
  findWaiting: findWaitingWrite,
}

interface LookAsideContents {
  readonly origin: Origin | undefined
  readonly cache: NodeState<StateOf<typeof lookAsideCache>> | undefined
  /** The stored writes whose DELETE has not reached the cache yet. */
  readonly undeleted: readonly { readonly id: string; readonly key: string }[]
}

function findStaleValue(
  { origin, cache }: LookAsideContents,
  ignored: LookAsideContents['undeleted'] = [],
): InvariantViolation | undefined {
  if (!origin || !cache || origin.byzantine || cache.byzantine) return undefined

  const isIgnored = (key: string) => ignored.some((write) => write.key === key)
  const stale = cache.context.copies.find(
    ({ key, value }) => formatValue(value) !== getCurrentValue(origin, key) && !isIgnored(key),
  )
  if (!stale) return undefined

  const { key, value } = stale
  const describe = (stored: typeof value) =>
    stored === null ? `no value for ${key}` : `${key} = ${formatValue(stored)}`
  const current = describe(getStoredValue(origin.context.disk, key))
  const why = `${cache.id} has ${describe(value)}, but ${origin.id} has ${current}.`
  const halves = [
    { node: cache.id, text: `cached ${describe(value)}`, detail: 'stale' },
    { node: origin.id, text: `had ${current}` },
  ]
  return { why, nodes: [cache.id, origin.id], halves }
}

const noStaleValueAtRest: Invariant<LookAsideContents, State> = {
  id: 'no-stale-value',
  title: 'No stale value remains in the cache once every DELETE has arrived',
  only: { mode: ['look-aside'] },
  start: (nodes) => ({ origin: nodes.find(isOrigin), cache: undefined, undeleted: [] }),
  step(previous, event, _before, after, _config, effects) {
    const { role } = after.context
    if (role !== 'database' && role !== 'lookAsideCache') return { state: previous }
    const stored = getNotes(effects, 'stores').length > 0 ? getArrivedWrite(event, after) : undefined
    const message = event.message as Message | undefined
    const undeleted = previous.undeleted.filter(({ id }) => message?.type !== 'delete' || message.id !== id)
    const state = {
      ...previous,
      ...(isOrigin(after) ? { origin: after } : { cache: after as LookAsideContents['cache'] }),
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

// Metrics

const cacheHits = counterMetric<State>({
  id: 'cacheHits',
  title: 'Cache hits',
  unit: 'reads',
  step: (count, _event, _before, _after, _config, effects) => count + getNotes(effects, 'hit').length,
})

const staleHits: Metric<{ readonly origin: Node | undefined; readonly count: number }, State> = {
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

const serverReads = counterMetric<State>({
  id: 'serverReads',
  title: 'READs at the server or database',
  unit: 'reads',
  step: (count, { type }) => (type === 'read' ? count + 1 : count),
})

const writeWait: Metric<WriteWaits, State> = {
  id: 'writeWaitMs',
  title: 'Longest wait of a write at the server, ms',
  unit: 'ms',
  only: { mode: ['callbacks', 'leases'] },
  start: () => NO_WAITS,
  step: (state, event, _before, after, _config, effects) =>
    trackWriteWaits(state, { ...event, mono: event.at }, after, effects),
  value: ({ open: [write], longest }, at) => microsToMs(Math.max(longest, at - (write?.since ?? at))),
}

// Views

function view({ context, leaf, up }: Node): NodeRoleDisplay {
  const kind = 'other'
  switch (context.role) {
    case 'server': {
      const related = [...new Set(context.holders.map(({ cache }) => cache))]
      return { kind, label: leaf.path, ...(related.length > 0 && { related }) }
    }
    case 'cache':
      return { kind, label: up === 'down' ? 'cache' : leaf.path }
    case 'database':
      return { kind, label: 'database' }
    case 'lookAsideCache': {
      const token = context.tokens.at(-1)?.token
      return { kind, label: 'look-aside', ...(token !== undefined && { detail: `token ${token}` }) }
    }
    case 'webServer':
      return { kind, label: 'web server' }
  }
}

const byKey = (a: { readonly key: string }, b: { readonly key: string }): number => (a.key < b.key ? -1 : 1)

const createQueue = (key: string, name: string, items: readonly CollectionItem[]): ProtocolVisual => ({
  is: 'collection',
  key,
  as: 'queue',
  name,
  items,
})

function visuals({ context }: Node): readonly ProtocolVisual[] {
  if (context.role === 'webServer') return []
  if (context.role === 'cache' || context.role === 'lookAsideCache') {
    const items = context.copies.toSorted(byKey).map((copy) => ({ at: copy.key, text: formatValue(copy.value) }))
    const text = context.role === 'cache' && context.mode === 'ttl' ? 'TTL' : 'lease'
    return [createRowVisual('data', 'Data', items), { is: 'countdown', key: 'term', timer: 'expiry', text }]
  }
  const stored = context.disk.data
    .toSorted(byKey)
    .map(({ id, key, value }) => ({ at: key, text: formatValue(value), op: id }))
  return [
    createRowVisual('data', 'Data', stored),
    getQueue(context),
    { is: 'countdown', key: 'recovery', timer: 'recovery', text: 'recovery' },
  ]
}

function getQueue(origin: Origin['context']): ProtocolVisual {
  if (origin.role === 'server') {
    const writes = origin.waiting.map((write) => ({ text: formatEntry(write), state: 'open' as const, op: write.id }))
    return createQueue('waiting', 'Waiting writes', writes)
  }
  const reads = origin.queries.map(({ key, from }) => ({ text: `query ${key}`, description: `A query for ${from}.` }))
  return createQueue('queries', 'Queries', reads)
}

/** Returns reads and writes of two keys. Each client mostly uses one cache or web server. */
const createWorkload =
  (firstEntry: number): WorkloadGenerator['createWorkload'] =>
  ({ servers, clients }, untilMs, rng) => {
    const entries = servers.length > firstEntry ? servers.slice(firstEntry) : servers
    return Array.from({ length: clients.length > 0 ? 40 : 0 }, (_, i) => {
      const { chance, integer, pick } = rng.scope(i)
      const index = integer('client', 0, clients.length - 1)
      return {
        atMs: integer('at', 0, untilMs - 1),
        client: clients[index] as string,
        to: chance('roams', 0.1) ? pick('to', servers) : (entries[index % entries.length] as string),
        key: chance('key', 0.8) ? 'x' : 'y',
        ...(chance('writes', 0.25) ? { op: 'write', value: i + 1 } : { op: 'read' }),
      }
    }).toSorted((a, b) => a.atMs - b.atMs)
  }

/**
 * Caches in front of one server: with a time to live, with callbacks as in AFS (Howard et al. 1988), with leases (Gray &
 * Cheriton 1989), or as a look-aside cache (Nishtala et al. 2013).
 */
export const protocol = defineProtocol(
  spec,
  { machines, select },
  {
    id: 'cache',
    version: 1,
    title: 'Cache coherence',
    noteTraits: { silence: ['invalidatesAgain', 'leaseExpired', 'resends', 'recovered'], restart: ['recovers'] },
    laneLabels: {
      hit: 'hit {value}',
      miss: 'miss',
      cachesFor: 'cache {value}',
      cachesUntilInvalidated: 'cache {value}',
      expires: 'expired',
      invalidated: 'discard',
      leaseExpired: 'lease expired',
      stores: 'store {value}',
      queries: 'read {value}',
      issuesToken: 'miss, token {token}',
      plainMiss: 'miss',
      fills: 'cache {value}',
      rejectsSet: { text: 'reject SET', is: 'decisive' },
      deletes: 'delete',
      cancelsToken: 'cancel token {token}',
    },
    laneBars: [
      { from: ['issuesToken'], until: ['fills', 'deletes', 'issuesToken'], by: 'key', label: 'token is valid' },
    ],
    idLabels: { states: { ttlServer: 'TTL server', lookAsideCache: 'look-aside cache' } },
    operations: defineWriteAndRead('x'),
    validateSetup: ({ mode }, { length }) =>
      mode === 'look-aside' && length < 3
        ? { found: String(length), expected: 'at least 3 servers: the database, the cache and a web server' }
        : undefined,
    assumes: ({ mode, termMs, marginMs }) => ({
      tolerates: DEFAULT_TOLERATED_FAULTS,
      ...(mode === 'leases' && { maxDriftPpm: getLeaseDriftBoundPpm(termMs, marginMs) }),
      ...(mode === 'ttl' && { maxDriftPpm: 0 }),
    }),
    usesDisk: ({ context }) => 'disk' in context,
    typicalCluster: ({ mode }) => ({
      sizes: [4, 3, 5],
      clients: 3,
      createWorkload: createWorkload(mode === 'look-aside' ? 2 : 1),
    }),
    invariants: [boundedStaleness, writesComplete, boundedWriteDelay, noStaleValueAtRest],
    metrics: [cacheHits, staleHits, serverReads, writeWait],
    usesLink: ({ context: from }, { context: to }) =>
      from.role === 'server' || (from.role === 'webServer' && to.role !== 'webServer'),
    view,
    isHarmedBySlowClock: ({ context }) => context.role === 'cache',
    visuals,
    // A cached copy is not a replica: it may be missing or discarded at any time, and it never makes a write durable.
    replicates: false,
    isReplica: isOrigin,
    replica: (node: Node) =>
      isOrigin(node)
        ? node.context.disk.data.map(({ id, key, value }) => ({ key, value, op: id, state: 'committed' }))
        : [],
    disclaimers: ({ mode }) => ({
      consistency: mode !== 'callbacks' && mode !== 'leases' && 'without callbacks or leases',
    }),
  },
)
