import * as v from 'valibot'
import { chunkedList, clientValue, counter, flag, list, name, number, object } from '#core/code-change/schemas.ts'
import { oneOf, perServer, position, record, servers } from '#core/code-change/schemas.ts'
import type { Changeable, FieldSchemas } from '#core/code-change/schemas.ts'
import * as source from './protocol.ts?editable'
import type { State } from './server.ts'

const server = v.nullable(name)

const command = object({
  id: name,
  client: v.nullable(name),
  session: name,
  serial: counter,
  op: name,
  key: name,
  value: clientValue,
})
const entry = object({ term: counter, command: v.nullable(command), members: v.optional(servers) })
const log = chunkedList(entry, { snapshot: v.optional(v.never('missing, because compaction is off')) })

const raft: FieldSchemas<State> = {
  self: name,
  initialMembers: servers,
  disk: object({ currentTerm: counter, votedFor: server, log }),
  currentTerm: counter,
  votedFor: server,
  log,
  members: servers,
  selfIndex: position,
  commitIndex: position,
  stateMachine: object({
    registers: record(clientValue),
    lists: record(chunkedList(clientValue)),
    sessions: record(object({ serial: counter, outcome: oneOf('ok', 'failed'), value: v.optional(clientValue) })),
    noEffectIndexes: list(position),
  }),
  leader: server,
  lastHeardAt: v.nullable(number),
  startedAt: number,
  steppedDownAt: number,
  votes: perServer(v.nullable(flag)),
  nextIndex: perServer(position),
  matchIndex: perServer(position),
  ackedSendTimes: perServer(number),
  pendingReads: list(object({ client: name, id: name, key: name, receivedAt: number })),
  targetMembers: servers,
}

export const changeable: Changeable = {
  source,
  settings: { compaction: 'none' },
  fields: { raft },
  messages: {
    requestVote: { term: counter, lastLogIndex: position, lastLogTerm: counter, preVote: flag },
    requestVoteReply: { term: counter, granted: flag, preVote: flag, isStale: v.optional(flag) },
    appendEntries: {
      term: counter,
      prevLogIndex: position,
      prevLogTerm: counter,
      entries: list(entry),
      leaderCommit: position,
      sentAt: number,
    },
    appendEntriesReply: { term: counter, success: flag, index: position, sentAt: number },
  },
}
