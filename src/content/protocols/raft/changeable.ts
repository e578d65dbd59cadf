import * as v from 'valibot'
import type { Fact } from '#core/code-change/facts.ts'
import { chunkedList, clientValue, counter, flag, list, name, number, object } from '#core/code-change/schemas.ts'
import { oneOf, perServer, position, record, servers } from '#core/code-change/schemas.ts'
import type { Changeable, FieldSchemas } from '#core/code-change/schemas.ts'
import { chunkedListSharedLength } from '#kit'
import { getEntriesAfterSnapshot, getEntry, type Log } from './log.ts'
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

const roles: Readonly<Record<string, string>> = { follower: 'a follower', candidate: 'a candidate', leader: 'leader' }

const formatEntries = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first} to ${last}`

function describeLogChange(before: Log, after: Log): string | false {
  const isKept = (index: number) => JSON.stringify(getEntry(before, index)) === JSON.stringify(getEntry(after, index))
  let first = chunkedListSharedLength(getEntriesAfterSnapshot(before), getEntriesAfterSnapshot(after)) + 1
  while (first <= before.length && isKept(first)) first++

  if (first > before.length) return first <= after.length && `appends ${formatEntries(first, after.length)}`
  if (first > after.length) return `deletes ${formatEntries(first, before.length)}`
  return `overwrites entry ${first} of term ${getEntry(before, first)?.term}`
}

const facts: readonly Fact<State>[] = [
  ...Object.entries(roles).map(
    ([state, role]): Fact<State> =>
      (_before, { currentTerm }, entered) =>
        entered === state && `becomes ${role} in term ${currentTerm}`,
  ),
  (before, { self, currentTerm, votedFor }, entered) => {
    const isNewTerm = currentTerm !== before.currentTerm
    if (!isNewTerm && votedFor === before.votedFor) return false
    if (votedFor === null) return isNewTerm ? !entered && `moves to term ${currentTerm}` : 'clears its vote'

    const candidate = votedFor === self ? 'itself' : votedFor
    const vote = `records a vote for ${candidate}`
    return entered ? vote : `${vote} in term ${currentTerm}`
  },
  (before, after) => describeLogChange(before.log, after.log),
  (before, { commitIndex }) => commitIndex !== before.commitIndex && `sets commitIndex to ${commitIndex}`,
]

export const changeable: Changeable = {
  source,
  facts,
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
