import type { EngineEffect, NodeId } from '../../../../core/engine/protocol.ts'
import { termAt } from '../log.ts'
import { read } from '../store.ts'
import type { Answer } from '../store.ts'
import { raft } from '../definitions.ts'
import type { Event, On, PendingRead, Server } from '../definitions.ts'
import { followedAt, hearsLeader, silenceMs } from './servers.ts'

/** Reads that are no entries of the log (thesis §6.4). */

const { note, send } = raft

interface Served {
  /** Those that still wait. */
  readonly reads: readonly PendingRead[]
  readonly effects: readonly EngineEffect[]
}

/** If it has to wait, whoever calls this sends heartbeats, whose answers will show whether the leader still leads. */
export function takeRead(server: Server, event: On<'request'>): Served {
  const { from: client, message, mono, config } = event
  const asked: PendingRead = { client, id: message.id, key: message.key ?? '', askedAt: mono }
  if (config.readMode === 'local') {
    return { reads: server.reads, effects: [answer(server, asked), tellIndex('readLocally', server, asked)] }
  }
  const reads = [...server.reads, asked]
  const served = serveReads({ ...server, reads }, event)
  if (served.reads !== reads) return served
  const why = hasCommittedInTerm(server)
    ? note('readHeld', { client }, 'routine')
    : note('readHeldForTerm', { client, term: server.currentTerm })
  return { reads, effects: [why] }
}

/** Answers the reads that wait for nothing more. */
export function serveReads(server: Server, event: Event): Served {
  const { reads } = server
  if (!hasCommittedInTerm(server)) return { reads, effects: [] }
  const leased = event.config.readMode === 'lease' && hearsLeader(server, event)
  const since = followedAt(server)
  const mayAnswer = ({ askedAt }: PendingRead) => leased || askedAt <= since
  const ready = reads.filter(mayAnswer)
  if (ready.length === 0) return { reads, effects: [] }
  const silentMs = silenceMs(server, event)
  return {
    reads: reads.filter((asked) => !mayAnswer(asked)),
    effects: ready.flatMap((asked) => [
      answer(server, asked),
      asked.askedAt <= since
        ? tellIndex('readConfirmed', server, asked)
        : note('readUnderLease', { client: asked.client, silentMs }, 'routine'),
    ]),
  }
}

/** Before that, a new leader does not know what is committed. */
const hasCommittedInTerm = ({ log, commitIndex, currentTerm }: Server): boolean =>
  termAt(log, commitIndex) === currentTerm

const answer = ({ store }: Server, { client, id, key }: PendingRead): EngineEffect =>
  respond(client, id, { outcome: 'ok', value: read(store, key) })

export const respond = (client: NodeId, id: string, { outcome, value }: Omit<Answer, 'serial'>): EngineEffect =>
  send(client, { type: 'response', id, outcome, ...(value !== undefined && { value }) })

const tellIndex = (
  name: 'readConfirmed' | 'readLocally',
  { commitIndex }: Server,
  { client }: PendingRead,
): EngineEffect => note(name, { client, index: commitIndex }, name === 'readLocally' ? 'significant' : 'routine')
