import { microsToMs } from '../../../core/engine/protocol.ts'
import type {
  Pseudocode,
  PseudocodeLineEvaluation,
  PseudocodeHandledEvent,
} from '../../../core/engine/pseudocode-types.ts'
import { getNotesEmittedInStep, getMessagesSentInStep } from '../../../core/protocol-kit/read-step-effects.ts'
import type { CacheConfig, CacheEvent, CacheEventOf, CacheMessage, CacheNodeState } from './definitions.ts'
import { formatCacheEntry } from './view.ts'

const THROUGH = 'only:mode=ttl,callbacks,leases'
const HOLDERS = 'only:mode=callbacks,leases'
const LEASES = 'only:mode=leases'
const CALLBACKS = 'only:mode=callbacks'
const TTL = 'only:mode=ttl'
const ASIDE = 'only:mode=look-aside'

const text = `
# Cache
on a client’s read                           @ do:answerFromCache | do:fetchOnCacheMiss ${THROUGH}
  if the copy is valid, return it            @ eval:isHit
  otherwise send READ to the server          @ send:read
on a client’s write                          @ do:writeThrough ${THROUGH}
  discard the copy, and send WRITE
on VALUE or WRITE-OK                         @ do:handleOriginResponse set:requests ${THROUGH}
  if the server allows it, and no INVALIDATE or write came in between   @ eval:mayCache ${HOLDERS}
    cache the value until it is invalidated  @ ${CALLBACKS}
    cache the value for one term             @ eval:cachedFor ${LEASES}
      counted from when the request was sent @ eval:roundTrip rule:lease-from-request
  cache the value for one TTL, counted from when the request was sent   @ eval:cachedFor ${TTL}
  respond to the client                      @ send:response
on INVALIDATE                                @ do:handleCacheInvalidation ${HOLDERS}
  discard the copy, and send ACK
when the term ends, discard the copy         @ note:expires only:mode=ttl,leases

# Server
on READ                                      @ do:answerCacheMiss ${THROUGH}
  if no write of the key is waiting          @ eval:isGranted ${HOLDERS}
    record the cache as a holder, on disk    @ ${CALLBACKS}
    grant a lease: record the cache as a holder for term + margin   @ eval:lease ${LEASES}
  send VALUE                                 @ eval:sentValue
on WRITE                                     @ do:queueWriteAndInvalidate !in:database ${THROUGH}
  remove the writer from the holders         @ note:released ${HOLDERS}
  send INVALIDATE to the other holders       @ eval:invalidated ${HOLDERS}
on ACK, remove the holder                    @ do:handleInvalidationAck note:released eval:sender ${HOLDERS}
when a lease expires, remove the holder      @ note:leaseExpired ${LEASES}
on a timeout, resend INVALIDATE              @ note:invalidatesAgain ${CALLBACKS}
to complete a write                          @ do:completeUnblockedCacheWrites !in:database eval:hasWrite ${THROUGH}
  wait until the key has no holders          @ eval:hasNoHolders rule:wait-for-holders ${HOLDERS}
  store the value, and acknowledge it        @ eval:stored
  the writer’s cache becomes a holder        @ note:stores eval:newHolder ${HOLDERS}
after a restart, delay writes for term + margin   @ do:startLeaseRecovery | note:delaysWrite | on:recoveryTimeout | note:recovered eval:recovery rule:wait-after-restart ${LEASES}

# Web server
on a client’s read, send GET to the cache    @ do:startLookAsideRead ${ASIDE}
on HIT, return the value                     @ on:hit send:response ${ASIDE}
on MISS, send READ to the database           @ on:miss send:read ${ASIDE}
on VALUE                                     @ on:value send:set ${ASIDE}
  send SET to the cache, and return the value   @ eval:sentSet
on WAIT, send GET again a little later       @ on:wait set:requests | do:retryLookAsideRequests send:get ${ASIDE}
on a client’s write, send WRITE to the database   @ do:startLookAsideWrite ${ASIDE}
on WRITE-OK, send DELETE to the cache        @ on:written send:delete ${ASIDE}
on ACK, respond to the client                @ on:ack in:webServer set:disk ${ASIDE}

# Look-aside cache
on GET                                       @ do:handleCacheGet ${ASIDE}
  if the key is cached, send HIT             @ eval:isHit
  if a recent fill token exists, send WAIT   @ !note:hit eval:hasToken only:fill-tokens
  otherwise send MISS                        @ send:miss
    with a new fill token                    @ eval:newToken only:fill-tokens
on SET                                       @ do:handleCacheSet ${ASIDE}
  if its fill token is still valid           @ eval:isTokenValid rule:fill-tokens
    cache the value                          @ eval:filled
on DELETE                                    @ do:handleCacheDelete ${ASIDE}
  discard the value, and send ACK
  invalidate the key’s fill token            @ eval:canceledToken only:fill-tokens

# Database
on READ, start a query                       @ do:startDatabaseQuery eval:queried ${ASIDE}
after the fill time, send VALUE              @ in:database send:value ${ASIDE}
on WRITE, store it and send WRITE-OK         @ on:write in:database ${ASIDE}

## Other cases
skip a write that is already stored          @ note:duplicateWrite
server, on a client’s read: return the value @ do:answerUncachedRead ${THROUGH}
web server: keep a write on disk, and resend its WRITE or DELETE until it is acknowledged   @ note:resends ${ASIDE}
redirect a client to a web server            @ do:redirectToWebServer ${ASIDE}
`

type Step<Event = CacheEvent> = PseudocodeHandledEvent<CacheNodeState, Event>
type Values = Readonly<Record<string, string | number>>
type Sent<Type> = Extract<CacheMessage, { readonly type: Type }>

/** Returns an evaluator that describes the step's notes with this name. Without such a note, the line does not run. */
const fromNotes = (name: string, describe: (values: Values) => string) => (step: Step) =>
  getNotesEmittedInStep(step, name).map(describe).join('; ') || undefined

const describeEntry = ({ key, value }: Values): string => `${key} = ${value}`

const evaluators = {
  isHit(step: Step): PseudocodeLineEvaluation {
    const hit = fromNotes('hit', describeEntry)(step)
    return hit ? [true, hit] : [false, 'a miss']
  },
  mayCache({ has, event }: Step<CacheEventOf<'value' | 'written'>>): PseudocodeLineEvaluation {
    if (event.message.termMs === 0) return [false, 'the server does not allow it']
    return has('note:overtaken') ? [false, 'an INVALIDATE or a write came first'] : [true, 'nothing came in between']
  },
  cachedFor: fromNotes('cachesFor', (values) => `${describeEntry(values)}, ${values['leftMs']} ms left`),
  roundTrip({ before, event: { message, mono } }: Step<CacheEventOf<'value' | 'written'>>) {
    const sentAt = before.requests.find(({ seq }) => seq === message.seq)?.sentAt ?? mono
    return `${Math.round(microsToMs(mono - sentAt))} ms ago`
  },
  isGranted: ({ has, event: { message } }: Step<CacheEventOf<'read'>>): PseudocodeLineEvaluation =>
    has('note:refusesToGrant') ? [false, `a write of ${message.key} is waiting`] : [true, 'no write is waiting'],
  lease: ({ event: { from, config } }: Step<CacheEventOf<'read'>>) =>
    `${from}, for ${config.termMs} + ${config.marginMs} ms`,
  sentValue: (step: Step) =>
    getMessagesSentInStep<Sent<'value'>>(step, 'value').map(({ message }) => formatCacheEntry(message))[0],
  invalidated: fromNotes('invalidates', ({ caches }) => String(caches)),
  sender: ({ event }: Step<CacheEventOf<'ack'>>) => event.from,
  hasWrite: ({ has, after }: Step) =>
    has('note:stores') ||
    (after.waiting.length > 0 && ['do:queueWriteAndInvalidate', 'on:ack', 'note:leaseExpired'].some(has)),
  hasNoHolders({ has, after: { waiting, holders } }: Step): PseudocodeLineEvaluation {
    if (has('note:stores')) return [true, 'no holder is left']
    const awaited = holders.filter(({ key }) => waiting.some((write) => write.key === key))
    return [false, `waiting for ${[...new Set(awaited.map(({ cache }) => cache))].join(', ')}`]
  },
  stored: fromNotes('stores', describeEntry),
  newHolder: (step: Step) =>
    getMessagesSentInStep<Sent<'written'>>(step, 'written').find(({ message }) => message.termMs !== 0)?.to,
  recovery: ({ after, event }: Step) => `${Math.max(0, Math.round(microsToMs(after.recoversAt - event.mono)))} ms left`,
  sentSet: (step: Step) =>
    getMessagesSentInStep<Sent<'set'>>(step, 'set').map(({ message }) => formatCacheEntry(message))[0],
  hasToken(step: Step): PseudocodeLineEvaluation {
    const token = fromNotes('asksToWait', (values) => `token ${values['token']}`)(step)
    return token ? [true, token] : [false, 'there is none']
  },
  newToken: fromNotes('issuesToken', ({ token }) => `token ${token}`),
  isTokenValid({ has, event: { message } }: Step<CacheEventOf<'set'>>): PseudocodeLineEvaluation {
    const token = message.token === null ? 'no token' : `token ${message.token}`
    return has('note:fills') ? [true, token] : [false, `${token} is not valid`]
  },
  filled: fromNotes('fills', describeEntry),
  canceledToken: fromNotes('cancelsToken', ({ token }) => `token ${token}`),
  queried: fromNotes('queries', describeEntry),
}

const TIMING = {
  ttl: 'asynchronous; a cache’s clock runs at the correct rate',
  callbacks: 'asynchronous',
  leases: 'asynchronous, with bounded clock drift: over one term, two clocks differ by at most the margin',
  'look-aside': 'asynchronous',
}

const ON_DISK = {
  ttl: 'the server keeps the data on disk',
  callbacks: 'the server keeps the data and its holders on disk',
  leases: 'the server keeps the data and the longest term on disk, but not its holders',
  'look-aside': 'the database keeps the data on disk, and a web server its unfinished writes',
}

export const pseudocode: Pseudocode = {
  model: ({ mode }: CacheConfig) => ({
    timing: TIMING[mode],
    links: 'lose, duplicate and reorder messages',
    failures: `crash-recovery; a cache restarts empty, and ${ON_DISK[mode]}`,
  }),
  text,
  evaluators,
}
