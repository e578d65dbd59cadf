import type { EngineEffect, EventContext, NodeId } from '../../../../core/engine/protocol.ts'
import { register } from '../definitions.ts'
import type { Config, Decision, On, RegisterRequest, Seen, Server, Waiting } from '../definitions.ts'

const { note, send, startTimerUntil } = register

/** Commit wait (Corbett et al. 2012, Spanner, §4.1.2): who hears OK may be sure that the write’s stamp is past, on every clock. */

const respond = (client: NodeId, request: string, seen: Seen | undefined): EngineEffect =>
  send(client, { type: 'response', id: request, outcome: 'ok', ...(seen && { seen }) })

/** Says that a write is OK, at once or when its stamp is past. */
export function confirm(
  server: Server,
  client: NodeId,
  { id }: RegisterRequest,
  seen: Seen | undefined,
  { mono, config: { waitOutMs } }: EventContext<Config>,
): Decision {
  if (waitOutMs === 0) return { effects: [respond(client, id, seen)] }
  if (server.waiting.some(({ request }) => request === id)) return {}
  const waiting = [...server.waiting, { client, request: id, seen, until: mono + waitOutMs * 1000 }]
  return {
    patch: { waiting },
    effects: [...awaitNext(waiting, mono), note('waitsOut', { client, waitMs: waitOutMs })],
  }
}

export function waitedOut({ waiting }: Server, { mono }: On<'stampTimeout'>): Decision {
  const [due, rest] = [waiting.filter(({ until }) => until <= mono), waiting.filter(({ until }) => until > mono)]
  return {
    patch: { waiting: rest },
    effects: [...due.map(({ client, request, seen }) => respond(client, request, seen)), ...awaitNext(rest, mono)],
  }
}

const awaitNext = ([next]: readonly Waiting[], mono: number): readonly EngineEffect[] =>
  next ? [startTimerUntil('stamp', next.until, mono)] : []
