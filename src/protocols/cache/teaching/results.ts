import type { DefaultClientState, Micros, NodeId, NodeState, NoteEvent, OperationRecord } from '#kit'
import {
  because,
  definePremises,
  describeObstacle,
  describeTiming,
  explainLostResponse,
  explainRuleOff,
  explainToleratedMessage,
  explainUnmetNeed,
  findMissing,
  findNoteOnPath,
  findReadAt,
  findUsualRequest,
  formatTimingFault,
  getField,
  getNextActionTime,
  getResponsePath,
  getTarget,
  type Finding,
  type OwnFinding,
  type ResultContext,
  type ResultRules,
  type Statement,
  type UndeliveredMessage,
  type Wording,
} from '#result-kit'
import type { State } from '../protocol.ts'
import { formatValue, type Config, type NoteName } from '../spec.ts'

type Context = ResultContext<State, Config, NoteName>
type Note = NoteEvent<NoteName>

const CLOCK_USES = {
  ttl: 'a cache uses its clock only to expire its copies, so a wrong clock speed changes how long a stale value can be served',
  callbacks: 'callbacks never expire, so a clock only decides when the server resends an INVALIDATE',
  leases:
    'clocks only time leases and retransmissions, and no cache serves its copy after the server saw its lease expire',
  'look-aside':
    'a DELETE removes the cached value whatever the time, and clocks only time retries, queries and unused fill tokens',
}

export const results: ResultRules<State, Config, NoteName> = {
  workTimers: ['query'],
  premises: definePremises({
    hit: { 'cachesFor|cachesUntilInvalidated|fills': ['node', 'key', 'value'] },
    fills: { queries: ['from', 'key', 'value'], deletes: ['node', 'key'] },
  }),
  question: () => 'Do reads return the latest value, and do writes complete?',

  clocks(context) {
    const isOutlived = context.run.notes('hit').some((hit) => hasLeaseExpired(hit, context))
    return isOutlived ? undefined : CLOCK_USES[context.config.mode]
  },

  find: (context) => [findRecoveryWait(context)],

  review(finding, context) {
    // Without a TTL, any other read only overlaps a delayed write.
    if (finding.what.is === 'otherValue' && context.config.mode !== 'ttl' && !outlivesLease(finding, context))
      return 'dismiss'
    if (missesAcknowledgedWrite(finding, context)) return { kind: 'stale-read' }
    return isCutOffBesideLeaseWait(finding, context) ? 'dismiss' : undefined
  },

  explain(statement, context) {
    switch (statement.kind) {
      case 'violation':
        return explainStaleRead(statement, context) ?? explainStaleCopy(statement, context)
      case 'outcome-unknown':
        return explainLostResponse(statement, context)
      case 'blocked':
        return (
          explainWaitingWrite(statement, context) ??
          explainLostResponse(statement, context) ??
          explainNoResponse(statement, context)
        )
      case 'delayed':
        return explainDelay(statement, context)
      case 'stale-read':
      case 'different-result':
        return explainOtherValue(statement, context)
      case 'tolerated':
        return explainMessage(statement, context) ?? explainSuccess(statement, context)
      case 'recovered':
        return explainSuccess(statement, context)
      default:
        return undefined
    }
  },
}

const findServer = (at: Micros, { run }: Context) => run.serversAt(at).find(({ context }) => 'holders' in context)

function findRecoveryWait({ run, from, names }: Context): OwnFinding | undefined {
  const note = run.notes('recovers').find(({ at }) => at === from)
  if (!note) return undefined

  const describe = () =>
    `${names(note.node)} has forgotten its leases, so it delays all writes for ${note.values['waitMs']} ms, until every one has expired`
  const labels = [{ text: 'forgot its leases', detail: `writes wait ${note.values['waitMs']} ms` }]
  return {
    kind: 'delayed',
    at: from,
    subject: { type: 'lease' },
    nodes: [note.node],
    events: [note.id],
    describe,
    labels,
  }
}

/** That a write waits for a cache's lease says more than that a client cannot reach that cache. */
function isCutOffBesideLeaseWait({ kind, undelivered: [lost] }: Finding, { run }: Context): boolean {
  if (kind !== 'blocked' || lost?.message.type !== 'request') return false
  return run
    .notes('leaseExpired')
    .some(({ significance, values }) => significance !== 'routine' && values['cache'] === lost.to)
}

// Stale values

const RULE_REASONS = {
  'fill-tokens': 'a SET with the old value arrived after the write’s DELETE, and the cache checks no fill token',
  'wait-for-holders': 'the server acknowledged the write while a cache still had its old copy',
  'lease-from-request': 'the cache counts its lease from the response, so it outlasts the server’s',
  'wait-after-restart': 'the restarted server had forgotten a lease that was still valid',
}

/** Returns true if the server has seen the lease expire under which a cache serves this hit. */
function hasLeaseExpired(hit: Note, { history }: Context): boolean {
  const isOfCopy = ({ at, values }: Note) =>
    at <= hit.at && values['cache'] === hit.node && values['key'] === hit.values['key']
  const expiry = history.notes('leaseExpired').findLast(isOfCopy)
  const grant = history.notes('grantsLease').findLast(isOfCopy)
  return expiry !== undefined && expiry.id > (grant?.id ?? -1)
}

/** The checker reports only the first stale read of a run. */
function outlivesLease({ request }: Finding, context: Context): boolean {
  const hit = findNoteOnPath(request, context, 'hit')
  return hit !== undefined && hasLeaseExpired(hit, context) && isStale(hit, context)
}

/** Returns true if a cache serves an old copy in place of a value whose write was acknowledged before the read began. */
function missesAcknowledgedWrite({ what, request }: Finding, context: Context): boolean {
  if (what.is !== 'otherValue') return false

  const hit = findNoteOnPath(request, context, 'hit')
  const { operations } = context.run.worldAt(what.request.calledAt)
  const writes = operations.filter(({ op, outcome }) => op.op === 'write' && outcome === 'ok')
  return hit !== undefined && isStale(hit, context) && writes.some(({ op }) => op.value === what.usual)
}

function explainStaleRead(statement: Statement, context: Context): Wording | undefined {
  const { check, at } = statement
  const { config, names } = context
  const read = check === 'linearizable' ? findReadAt(at, context) : statement.request
  const hit = findNoteOnPath(read, context, 'hit')
  if (!read || !hit || !isStale(hit, context)) return undefined

  const cache = names(hit.node)
  const isEmpty = hit.values['value'] === formatValue(null)
  const stale = isEmpty ? `misses a write of ${read.op.key}` : `reads the stale ${read.op.key} = ${hit.values['value']}`
  const fact = `${names(read.client)} ${stale}`
  if (config.mode === 'ttl') return because(fact, `no write invalidates ${cache}’s copy before its TTL ends`)

  const ruleOff = explainRuleOff({ ...statement, fact }, RULE_REASONS, context)
  if (ruleOff) return ruleOff

  const clock = config.mode === 'leases' ? describeWrongClock(read, hit, context) : undefined
  if (hasLeaseExpired(hit, context))
    return because(`${fact}: ${cache} uses its copy after its lease expired at the server`, clock)

  const copy = `${cache} still has a copy from before the write`
  return clock ? because(`${fact}: ${copy}`, clock) : because(fact, copy)
}

/** A copy outlasts the server's wait if the server's clock is fast, or the cache's is slow. Delays only set the stage. */
function describeWrongClock(read: OperationRecord, hit: Note, context: Context): string | undefined {
  const { node: cache, at } = hit
  const server = findServer(at, context)?.id ?? cache
  const drifts = context.run.actions
    .filter((action) => action.at <= at && !action.isRepair)
    .filter(({ entry }) => entry.do === 'drift' && entry.node === (entry.driftPpm > 0 ? server : cache))

  // The same value is not stale in a run in which the write still waits.
  const occursIn = (other: Context['run']) => {
    const replay = { ...context, run: other, previous: other }
    const otherHit = findNoteOnPath(findUsualRequest(read, replay), replay, 'hit')
    return otherHit !== undefined && isStale(otherHit, replay)
  }
  const nodes = [cache, server]
  const needed = describeTiming({ nodes, at, occursIn, isInnocent: (fault) => !drifts.includes(fault) }, context)

  // If each of several drifts is enough, none of them is needed.
  const latest = drifts.length > 1 && hasLeaseExpired(hit, context) ? drifts.at(-1) : undefined
  return needed ?? (latest && formatTimingFault(latest, context))
}

/** Returns true if the server has stored another value than a hit returns. After a wipe, it may have none. */
function isStale({ at, values }: Note, context: Context): boolean {
  const server = findServer(at, context)?.context
  const entries = server && 'disk' in server ? server.disk.data : []
  return entries.some(({ key, value }) => key === values['key'] && formatValue(value) !== values['value'])
}

function explainStaleCopy(statement: Statement, context: Context): Wording | undefined {
  if (statement.check !== 'no-stale-value') return undefined

  const fact = 'the cache has a stale value'
  return { text: explainRuleOff({ ...statement, fact }, RULE_REASONS, context) ?? fact, remark: statement.fact }
}

// Requests without a response

const REPLIES = new Set(['value', 'written', 'hit', 'miss', 'wait'])

function explainNoResponse(statement: Statement, context: Context): Wording | undefined {
  const { fact, undelivered } = statement
  const { config, from, names } = context
  const [lost] = undelivered
  // The server has stopped waiting for that cache, or `explainWaitingWrite` would apply.
  const isOldInvalidation = ({ at, message }: UndeliveredMessage) =>
    at < from && ['invalidate', 'ack'].includes(message.type)
  if (config.mode === 'leases' && lost && undelivered.every(isOldInvalidation)) return fact

  if (lost?.why !== 'refused' || !REPLIES.has(lost.message.type))
    return explainUnmetNeed(statement, getNeeds(context), context)

  if (lost.message.type === 'written' && config.mode === 'look-aside')
    return {
      text: `${fact}: the database stored it, but ${names(lost.to)} crashed before sending the DELETE`,
      remark: 'A stale value can stay in the cache',
      labels: [{ nodes: [lost.to], text: 'sent no DELETE', isNotice: true }],
      missing: [lost],
    }
  return because(fact, `${names(lost.to)} crashed while it was handling the request`)
}

/** Returns why a request depends on each type of message. */
function getNeeds({ config }: Context): Readonly<Record<string, string>> {
  const isLookAside = config.mode === 'look-aside'
  const miss = `a cache miss must read from the ${isLookAside ? 'database' : 'server'}`
  const write = isLookAside ? 'a write must reach the database first' : 'a write-through cache must wait for the server'
  const written = 'the write is stored'
  const request = `each client uses only its own ${isLookAside ? 'web server' : 'cache'}`
  const shared = { request, read: miss, value: miss, write, written }
  if (!isLookAside) return shared

  const get = 'every read asks the cache first'
  const deletion = 'a write must delete the cached value'
  const ack = 'the cached value is deleted'
  return { ...shared, get, hit: get, miss: get, wait: get, delete: deletion, ack }
}

function explainWaitingWrite({ request, at }: Statement, context: Context): Wording | undefined {
  const { run, config, names, formatRequest } = context
  const server = findServer(at, context)
  const isWaiting = (state: State | undefined) =>
    state && 'waiting' in state && state.waiting.some(({ id }) => id === request?.op.id)
  const final = findServer(
    Math.min(request?.returnedAt ?? Infinity, getNextActionTime(at, context) - 1),
    context,
  )?.context
  if (!request || server?.up !== 'up' || !final || !('holders' in final) || !isWaiting(final)) return undefined

  const holder = final.holders.find(({ key }) => key === request.op.key)
  if (!holder) return undefined

  const needs = ({ message }: UndeliveredMessage) =>
    ['invalidate', 'ack'].includes(message.type) && getField(message, 'seq') === holder.seq
  const invalidation = { node: server.id, peers: [holder.cache], since: 0, until: at, needs }
  const obstacle = describeObstacle(invalidation, context)
  const until = isWaiting(findServer(run.to, context)?.context) ? run.to : undefined
  const wait = `${names(server.id)} cannot store ${formatRequest(request)} until ${names(holder.cache)} acknowledges the INVALIDATE`
  return {
    text: obstacle ? `${wait}, but ${obstacle}` : wait,
    remark:
      config.mode === 'callbacks'
        ? 'Unlike a lease, a callback never expires, and unlike AFS, this server never gives up on a cache'
        : 'The wait also ends when the lease expires',
    labels: [{ nodes: [server.id], text: 'waits for ACK', detail: `from ${names(holder.cache)}`, until }],
    missing: findMissing(invalidation, context),
  }
}

// Requests that succeed

/** The notes that show what a request has waited for, by its operation. */
const WAITS: Readonly<Record<string, readonly NoteName[]>> = {
  write: ['recovered', 'leaseExpired', 'invalidatesAgain', 'resends'],
  read: ['asksToWait', 'miss', 'issuesToken', 'plainMiss'],
}

function findWait(request: Finding['request'], context: Context): Note | undefined {
  const notes = (WAITS[request?.op.op ?? ''] ?? []).flatMap((name) => findNoteOnPath(request, context, name) ?? [])
  return notes.find(({ note, significance }) => note !== 'leaseExpired' || significance !== 'routine')
}

function describeWait({ node, note, values }: Note, { names }: Context): string {
  switch (note) {
    case 'recovered':
      return 'the restarted server waited until any forgotten lease had expired'
    case 'leaseExpired':
      return `the server got no ACK from ${names(String(values['cache']))} and waited until its lease expired`
    case 'invalidatesAgain':
      return 'the server resent the INVALIDATE until it was acknowledged'
    case 'resends':
      return `${names(node)} resent its ${values['message']} until it was acknowledged`
    case 'asksToWait':
      return 'another request held the fill token'
    default:
      return 'it missed the cache'
  }
}

/** Explains a delay by a wait that the request does not have without the action. */
function explainDelay({ fact, request }: Statement, context: Context): Wording | undefined {
  const wait = findWait(request, context)
  if (!request || !wait) return undefined

  const usual = findWait(findUsualRequest(request, context), { ...context, run: context.previous })
  if (usual?.note === wait.note) return undefined

  const labels = wait.note === 'leaseExpired' ? [{ nodes: [wait.node], text: 'waited for lease expiry' }] : []
  return { text: because(fact, describeWait(wait, context)), labels }
}

function explainOtherValue(statement: Statement, context: Context): Wording | undefined {
  const { request } = statement
  if (outlivesLease(statement, context)) return explainStaleRead(statement, context)

  // A miss does not explain another value if the read misses without the action too.
  const usual = request && findUsualRequest(request, context)
  const isCached =
    findNoteOnPath(request, context, 'hit') ?? findNoteOnPath(usual, { ...context, run: context.previous }, 'hit')
  return isCached && explainRead(statement, context)
}

function explainRead({ fact, request }: Statement, context: Context): string | undefined {
  const note = findNoteOnPath(request, context, 'hit', 'miss', 'queries')
  if (!note || request?.op.op !== 'read' || request.outcome !== 'ok') return undefined

  return note.note === 'hit'
    ? because(fact, `${context.names(note.node)} serves its cached copy without asking the server`)
    : because(fact, 'it misses the cache and gets the stored value')
}

function explainMessage(statement: Statement, context: Context): Wording | undefined {
  const isUnawaited = context.config.mode !== 'look-aside' && !context.config.rules['wait-for-holders']
  return explainToleratedMessage(statement, context, {
    lost: {
      ack: () => (isUnawaited ? 'the server does not wait for it' : undefined),
      set: () => 'a SET only fills the cache, and the read that caused it does not wait for it',
    },
    duplicated: ({ message }) =>
      message.type === 'write' || REPLIES.has(message.type)
        ? 'requests are numbered, so the copy is recognized'
        : undefined,
  })
}

const WRITE_NEEDS = {
  ttl: 'the client’s own cache and the server',
  callbacks: 'the client’s own cache, the server and the caches that have a copy',
  leases: 'the client’s own cache, the server and the caches that have a lease',
  'look-aside': 'the client’s own web server, the database and the cache',
}

const usesOnly = (server: NodeId | undefined, { context }: NodeState): boolean =>
  (context as DefaultClientState | undefined)?.servers.every((id) => id === server) ?? false

/** A client whose own server is down may send no request, so the success of another client would hide that. */
function explainStrandedClient({ fact, request, at }: Statement, context: Context): string | undefined {
  const { run, names } = context
  const target = run.serversAt(at).find(({ id, up }) => id === getTarget(context) && up === 'down')
  const stranded = run.worldAt(at).nodes.find(({ client, state }) => client && usesOnly(target?.id, state))
  if (!target || !stranded || request?.client === stranded.state.id) return undefined

  return `${fact}, but ${names(stranded.state.id)} cannot be served: ${getNeeds(context)['request']}, and ${names(target.id)} is down`
}

function explainSuccess(statement: Statement, context: Context): string | undefined {
  const { fact, request } = statement
  const { config, actionIsRepair, delayed } = context
  if (request?.outcome !== 'ok' || delayed) return undefined
  if (request.op.op === 'read') return explainRead(statement, context)

  const wait = findWait(request, context)
  if (wait) return because(fact, describeWait(wait, context))

  const arrivals = getResponsePath(request, context).filter((event) => event.kind === 'deliver')
  if (!arrivals.some(({ message }) => message.type === 'written')) return undefined

  const stranded = explainStrandedClient(statement, context)
  if (stranded) return stranded

  const needs = WRITE_NEEDS[config.rules['wait-for-holders'] || config.mode === 'look-aside' ? config.mode : 'ttl']
  const passesTarget = arrivals.some(({ node }) => node === getTarget(context))
  return because(fact, actionIsRepair || passesTarget ? `it reached ${needs}` : `a write needs only ${needs}`)
}
