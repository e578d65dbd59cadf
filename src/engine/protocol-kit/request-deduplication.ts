import type { EngineEffect } from '#engine/simulator/protocol.ts'
import type { ClientServerMessage, ClientRequestMessage } from './client-messages.ts'

/**
 * Protects servers from requests that the network duplicates. A server that rejected a request must ignore its
 * duplicates, because the client already reported `failed`. It must also never reject a duplicate of a request that it
 * accepted.
 */

/** The number of request attempts that a server remembers: over twice as many as it needs to detect duplicates. */
const MAX_ATTEMPTS = 100
const NONE: readonly never[] = []

interface Attempt {
  readonly id: string
  readonly serial: number
  readonly attempt: number
  readonly isRejected: boolean
}

/** The deduplication fields that every protocol's server state has. */
interface DedupState {
  readonly attempts?: readonly Attempt[]
}

/**
 * Returns the record of seen requests, which a server keeps across a restart. A real server forgets it, but its TCP
 * connections and their duplicates are lost too. Without the record, a client could get `failed` and then `ok`.
 */
export const keepDedupStateOnRestart = (previousState: unknown): DedupState => {
  const { attempts } = (previousState ?? {}) as DedupState
  return attempts ? { attempts } : {}
}

interface IncomingEvent {
  readonly type: string
  readonly message?: unknown
}

/**
 * Records a request, and the rejections among an action's effects. Returns the new record with the effects to perform,
 * `duplicate` if the whole action must be discarded, or `undefined` if there is nothing to record. Assumes that an action
 * that rejects a request does not also act on it.
 */
export function deduplicateRequests(
  server: DedupState,
  event: IncomingEvent,
  effects: readonly EngineEffect[],
  hasChangedState = true,
): (Required<DedupState> & { readonly effects: readonly EngineEffect[] }) | 'duplicate' | undefined {
  const request = event.type === 'request' ? (event.message as ClientRequestMessage) : undefined

  // Fast path. To reject a request during a later event, an action must remove it from the state.
  const mayRejectEarlierRequest = hasChangedState && server.attempts
  if (!request && !mayRejectEarlierRequest) return undefined

  const isRejecting = effects.some(isRejection)
  if (!request && !isRejecting) return undefined

  const { attempts = NONE } = server
  const known = request && findAttempt(request, attempts)
  if (known?.isRejected) return 'duplicate'

  const history = known ? attempts : recordAttempt(attempts, request)
  if (history.length === 0) return undefined
  if (!isRejecting) return { attempts: history, effects }

  const rejectedIds = new Set(effects.filter(isRejection).map(({ params }) => params.message.id))
  if (known && rejectedIds.has(known.id)) return 'duplicate'

  return {
    attempts: history.map((attempt) => (rejectedIds.has(attempt.id) ? { ...attempt, isRejected: true } : attempt)),
    effects: effects.map((effect) => (isRejection(effect) ? withAttemptNumber(effect, history) : effect)),
  }
}

/** Finds a request in the attempt history. Compares serials first, because comparing ids is ten times slower. */
function findAttempt({ serial, attempt, id }: ClientRequestMessage, attempts: readonly Attempt[]): Attempt | undefined {
  for (const seen of attempts) {
    if (seen.serial === serial && seen.attempt === attempt && seen.id === id) return seen
  }
  return undefined
}

function recordAttempt(attempts: readonly Attempt[], request?: ClientRequestMessage): readonly Attempt[] {
  if (request?.attempt === undefined) return attempts
  const { id, serial, attempt } = request

  // Evict half at once: evicting one per request would cost more than the rest of this module.
  const latest = attempts.length < MAX_ATTEMPTS ? attempts : attempts.slice(-MAX_ATTEMPTS / 2)
  return latest.toSpliced(latest.length, 0, { id, serial, attempt, isRejected: false })
}

type Rejection = Extract<EngineEffect, { readonly type: 'send' }> & {
  readonly params: { readonly message: Exclude<ClientServerMessage, ClientRequestMessage> }
}

function isRejection(effect: EngineEffect): effect is Rejection {
  if (effect.type !== 'send') return false
  const message = effect.params.message as ClientServerMessage
  return message.type === 'redirect' || (message.type === 'response' && message.outcome === 'failed')
}

function withAttemptNumber(effect: Rejection, history: readonly Attempt[]): EngineEffect {
  const { message } = effect.params
  const attempt = history.findLast(({ id }) => id === message.id)?.attempt
  if (message.type !== 'redirect' || attempt === undefined) return effect

  const redirect: ClientServerMessage = { ...message, attempt }
  return { ...effect, params: { ...effect.params, message: redirect } }
}
