import {
  describeSlowLink,
  describeStopped,
  describeUnreachable,
  explainLostResponse,
  explainMissingRule,
  explainNoEffect,
  explainToleratedMessage,
  explainUnmetNeed,
  findNoteBeforeResult,
  getDriftPpm,
  getNotesUntil,
  isClockFault,
  type ComparedResult,
  type Micros,
  type Result,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './protocol.ts'
import { formatValue, type Config } from './spec.ts'

type Context = ResultContext<State, Config>

const CLOCK_USES = {
  ttl: 'a cache uses its clock only to expire its copies, so a wrong clock speed changes how long a stale value can be served',
  callbacks: 'callbacks never expire, so a clock only decides when the server resends an INVALIDATE',
  leases: 'clocks only time the leases, and no cache has served a stale copy after the server saw its lease expire',
  'look-aside':
    'a DELETE removes the cached value, whatever the time. Clocks only time retries, queries and unused fill tokens',
}

export const results: ResultRules<State, Config> = {
  question: () => 'Do reads return the latest value, and do writes complete?',

  clocks: ({ config }) => CLOCK_USES[config.mode],

  find: ({ run, from, names }) =>
    run
      .notes('recovers')
      .filter(({ at }) => at === from)
      .map(({ node, at, values }) => ({
        kind: 'delayed',
        at,
        nodes: [node],
        text: `${names(node)} has forgotten its leases, so it delays all writes for ${values['waitMs']} ms, until every one has expired`,
      })),

  explain(result, context) {
    switch (result.kind) {
      case 'violation':
        return (
          explainStaleRead(result, context) ??
          explainMissingRule(result, context.config.rules, MISSING_RULES, 'the cache has a stale value')
        )
      case 'outcome-unknown':
        return explainLostResponse(result, context)
      case 'unchanged':
        return explainNoEffect(
          result,
          'no read or write follows, and only a request makes a cache send messages',
          context,
        )
      case 'blocked':
        return (
          explainWaitingWrite(result, context) ??
          explainLostResponse(result, context) ??
          explainNoResponse(result, context)
        )
      case 'delayed':
        return explainDelay(result, context)
      case 'different-result':
        // Otherwise the read only overlaps a delayed write. The checker reports a stale one.
        return context.config.mode === 'ttl' ? explainRead(result, context) : null
      case 'tolerated':
      case 'recovered':
        return isClockFault(context) ? undefined : explainSuccess(result, context)
      default:
        return undefined
    }
  },
}

const STALE_SET = 'a SET with the old value arrived after the write’s DELETE, and the cache checks no fill token'

const MISSING_RULES = {
  'no-stale-value': { 'fill-tokens': STALE_SET },
  linearizable: {
    'fill-tokens': STALE_SET,
    'wait-for-holders': 'the server acknowledged the write while a cache still had its old copy',
    'lease-from-request': 'the cache counts its lease from the response, so it outlasts the server’s',
    'wait-after-restart': 'the restarted server had forgotten a lease that was still valid',
  },
}

const findServer = (at: Micros, { run }: Context) => run.serversAt(at).find(({ context }) => 'holders' in context)

/** Explains a stale read from a cache. */
function explainStaleRead(result: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const { check, at } = result
  const { run, config, names } = context
  const server = findServer(at, context)
  const hit = getNotesUntil(at, { ...context, run: context.history }, 'hit').at(-1)
  if (check !== 'linearizable' || !server || !hit) return undefined

  const read = run.worldAt(at).operations.find(({ op, returnedAt }) => op.op === 'read' && returnedAt === at)
  const isFromHit = read && read.calledAt <= hit.at && formatValue(read.value ?? null) === hit.values['value']
  const hasExpired = getNotesUntil(hit.at, context, 'leaseExpired').some(({ values }) => values['cache'] === hit.node)
  if (!isFromHit) return undefined

  const cache = names(hit.node)
  const stale = `${names(read.client)} reads the stale ${read.op.key} = ${hit.values['value']}`
  if (hasExpired && getDriftPpm(server.id, at, context) > 0)
    return `${stale}: the server’s fast clock ended ${cache}’s lease early, so it stored a write without telling ${cache}`
  if (hasExpired && getDriftPpm(hit.node, at, context) < 0)
    return `${stale}: ${cache}’s slow clock makes it use its copy after the lease has expired at the server`
  if (config.mode === 'ttl') return `${stale}, because no write invalidates ${cache}’s copy before its TTL ends`

  const missing = explainMissingRule({ ...result, fact: stale }, config.rules, MISSING_RULES)
  return missing ?? `${stale}, because ${cache} still has a copy from before the write`
}

function explainNoResponse(result: ComparedResult, context: Context): string | null | undefined {
  // That a write waits for a lease says more than that a client cannot reach its cache.
  const waitsForLease = context.run.notes('leaseExpired').some(({ significance }) => significance !== 'routine')
  if (result.undelivered[0]?.message.type === 'request' && waitsForLease) return null

  const [lost] = result.undelivered
  if (lost?.why === 'refused' && lost.message.type === 'written' && context.config.mode === 'look-aside')
    return `${result.fact}: the database stored it, but ${context.names(lost.to)} crashed before sending the DELETE, so a stale value can stay in the cache`
  if (lost?.why === 'refused' && ['value', 'written', 'hit', 'miss', 'wait'].includes(lost.message.type))
    return `${result.fact}, because ${context.names(lost.to)} crashed while it was handling the request`
  return explainUnmetNeed(result, getNeeds(context), context)
}

/** Returns why a request depends on each type of message. */
function getNeeds({ config }: Context): Readonly<Record<string, string>> {
  const isLookAside = config.mode === 'look-aside'
  const miss = `a cache miss must read from the ${isLookAside ? 'database' : 'server'}`
  const write = isLookAside ? 'a write must reach the database first' : 'a write-through cache must wait for the server'
  const written = `the write is stored, and ${isLookAside ? 'the web server' : 'the cache'} waits for the acknowledgement`
  const request = `each client uses only its own ${isLookAside ? 'web server' : 'cache'}`
  const shared = { request, read: miss, value: miss, write, written }
  if (!isLookAside) return { ...shared, ack: 'the server must collect an ACK for each INVALIDATE' }

  const get = 'every read asks the cache first'
  const deletion = 'a write must delete the cached value'
  const ack = 'the cached value is deleted, and the web server waits for the ACK'
  return { ...shared, get, hit: get, miss: get, wait: get, delete: deletion, ack }
}

function explainWaitingWrite({ request, at }: ComparedResult, context: Context): Partial<Result> | undefined {
  const { config, names, formatRequest } = context
  const server = findServer(at, context)
  if (!request || !server || !('waiting' in server.context)) return undefined
  const { waiting, holders } = server.context
  if (!waiting.some(({ id }) => id === request.op.id)) return undefined

  for (const { cache, key } of holders) {
    const obstacle =
      describeStopped([server.id, cache], at, context) ?? describeUnreachable(server.id, [cache], at, context)
    if (key !== request.op.key || !obstacle) continue
    const text = `${names(server.id)} cannot store ${formatRequest(request)} until ${names(cache)} gives up its copy, but ${obstacle}`
    return { text, ...(config.mode === 'callbacks' && { detail: 'Unlike a lease, a callback never expires.' }) }
  }
  return undefined
}

/** Returns what a write had to wait for. */
function describeWait(result: ComparedResult, context: Context): string | undefined {
  const { names } = context
  if (result.request?.op.op !== 'write') return undefined
  if (findNoteBeforeResult(result, context, 'delaysWrite'))
    return 'the restarted server waited until every lease that it may have forgotten had expired'

  const note = findNoteBeforeResult(result, context, 'leaseExpired', 'invalidatesAgain', 'resends')
  if (!note || note.significance === 'routine') return undefined
  const cache = names(String(note.values['cache']))
  if (note.note === 'leaseExpired') return `the server got no ACK from ${cache} and waited until its lease expired`
  if (note.note === 'invalidatesAgain') return `the server resent the INVALIDATE until ${cache} acknowledged it`
  return `${names(note.node)} resent its ${note.values['message']} until it was acknowledged`
}

function explainDelay(result: ComparedResult, context: Context): string | undefined {
  const isRead = result.request?.op.op === 'read'
  const fill = isRead && findNoteBeforeResult(result, context, 'asksToWait') && 'another request held the fill token'
  const miss = isRead && findNoteBeforeResult(result, context, 'miss', 'issuesToken') && 'it missed the cache'
  const wait = describeWait(result, context)
  if (context.delayed && !wait) return undefined
  const reason = wait ?? (fill || describeSlowLink(result.at, context) || miss)
  return reason ? `${result.fact}, because ${reason}` : undefined
}

function explainRead(result: ComparedResult, context: Context): string | undefined {
  const value = formatValue(result.request?.value ?? null)
  const hit = findNoteBeforeResult(result, context, 'hit')
  const miss = findNoteBeforeResult(result, context, 'miss', 'queries')
  if (hit && !miss && hit.values['value'] === value)
    return `${result.fact}, because ${context.names(hit.node)} serves its cached copy without asking the server`
  return miss && !hit ? `${result.fact}, because it misses the cache and gets the value that is stored now` : undefined
}

const WRITE_NEEDS = {
  ttl: 'the client’s own cache and the server',
  callbacks: 'the client’s own cache, the server and the caches that have a copy',
  leases: 'the client’s own cache, the server and the caches that have a lease',
  'look-aside': 'the client’s own web server, the database and the cache',
}

function describeWritePath({ config, isRepair }: Context): string {
  const needs = config.rules['wait-for-holders'] || config.mode === 'look-aside' ? config.mode : 'ttl'
  return isRepair ? `it now reaches ${WRITE_NEEDS[needs]}` : `a write needs only ${WRITE_NEEDS[needs]}`
}

function explainSuccess(result: ComparedResult, context: Context): string | Partial<Result> | undefined {
  const { fact, request } = result
  if (!request) return undefined
  if (context.action.do === 'duplicate')
    return `${fact}, because requests are numbered, so a duplicate message cannot apply a write twice`

  const lost = {
    ack: context.config.rules['wait-for-holders'] ? undefined : 'the server does not wait for it',
  }
  const isOfMessage = !context.isRepair && !context.delayed
  const harmless = isOfMessage && explainToleratedMessage(result, context, { lost, duplicated: undefined })
  if (harmless) return harmless
  if (request.op.op === 'read') return explainRead(result, context)
  return `${fact}, because ${describeWait(result, context) ?? describeWritePath(context)}`
}
