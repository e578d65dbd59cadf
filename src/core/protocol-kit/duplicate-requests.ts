import type { EngineEffect } from '../engine/protocol.ts'
import type { ClientMessage, RequestMessage } from './client-messages.ts'
import type { Decision } from './protocol-spec.ts'

/**
 * The network may bring a request twice. A client that was turned away says `failed`, so no other copy of that attempt may have an
 * effect on the server that did so, whatever has become of it since; and an attempt that was taken is not turned away any more.
 */

/** Half as many are more than reach a server while a copy is under way. */
const MAX_ATTEMPTS = 100
const NONE: readonly never[] = []

interface Attempt {
  readonly id: string
  readonly serial: number
  readonly attempt: number
  readonly isTurnedAway: boolean
}

/** A server's state, as far as it is the same in all protocols. */
interface Server {
  readonly attempts?: readonly Attempt[]
}

/**
 * A server that crashes forgets whom it has answered, but the copies come by the same connection, which ended with its process: the
 * next life is no more asked by them than the last one was. Otherwise a client might hear `failed`, and then `ok`.
 */
export const connectionsOf = (before: unknown): Server => {
  const { attempts } = (before ?? {}) as Server
  return attempts ? { attempts } : {}
}

interface Happening {
  readonly type: string
  readonly message?: unknown
}

/**
 * What a server decides, unless it was a copy that made it do so. Who is turned away reads which attempt that was. Whoever turns a
 * request away does nothing else about it.
 */
export function heedCopies(server: Server, event: Happening, decision: Decision<object>): Decision<object> {
  const request = event.type === 'request' ? (event.message as RequestMessage) : undefined
  // Whoever turns a request away later has kept it until then, and forgets it now. Nearly all that a server does is neither.
  if (!request && !(decision.patch && server.attempts)) return decision
  const { patch, effects = NONE } = decision
  const isTurningAway = turnsAnybodyAway(effects)
  if (!request && !isTurningAway) return decision
  const { attempts = NONE } = server
  const known = request && attemptOf(request, attempts)
  if (known?.isTurnedAway) return {}
  const received = known ? attempts : withNew(attempts, request)
  if (received.length === 0) return decision
  if (!isTurningAway) return { patch: Object.assign({}, patch, { attempts: received }), effects }
  const turnedAway = new Set(effects.filter(turnsAway).map(({ params }) => params.message.id))
  if (known && turnedAway.has(known.id)) return {}
  return {
    patch: {
      ...patch,
      attempts: received.map((each) => (turnedAway.has(each.id) ? { ...each, isTurnedAway: true } : each)),
    },
    effects: effects.map((effect) => (turnsAway(effect) ? numbered(effect, received) : effect)),
  }
}

/** Serials first: they nearly always differ, and comparing ids takes ten times as long. */
function attemptOf({ serial, attempt, id }: RequestMessage, attempts: readonly Attempt[]): Attempt | undefined {
  for (const each of attempts) {
    if (each.serial === serial && each.attempt === attempt && each.id === id) return each
  }
  return undefined
}

function withNew(attempts: readonly Attempt[], request?: RequestMessage): readonly Attempt[] {
  if (request?.attempt === undefined) return attempts
  const { id, serial, attempt } = request
  // Half of them at once: to forget one each time takes longer than all the rest.
  const latest = attempts.length < MAX_ATTEMPTS ? attempts : attempts.slice(-MAX_ATTEMPTS / 2)
  return latest.toSpliced(latest.length, 0, { id, serial, attempt, isTurnedAway: false })
}

type TurningAway = Extract<EngineEffect, { readonly type: 'send' }> & {
  readonly params: { readonly message: Exclude<ClientMessage, RequestMessage> }
}

function turnsAnybodyAway(effects: readonly EngineEffect[]): boolean {
  for (const effect of effects) if (turnsAway(effect)) return true
  return false
}

function turnsAway(effect: EngineEffect): effect is TurningAway {
  if (effect.type !== 'send') return false
  const message = effect.params.message as ClientMessage
  return message.type === 'redirect' || (message.type === 'response' && message.outcome === 'failed')
}

function numbered(effect: TurningAway, received: readonly Attempt[]): EngineEffect {
  const { message } = effect.params
  const attempt = received.findLast(({ id }) => id === message.id)?.attempt
  if (message.type !== 'redirect' || attempt === undefined) return effect
  const told: ClientMessage = { ...message, attempt }
  return { ...effect, params: { ...effect.params, message: told } }
}
