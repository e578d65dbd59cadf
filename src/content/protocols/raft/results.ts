import {
  chunkedListSlice,
  explainUnsafeStep,
  explainWithLeader,
  findReadAt,
  getNotesUntil,
  getRunningLeaders,
  majorityOf,
  withGuarantee,
  type ComparedResult,
  type LeaderAlgorithm,
  type ResultContext,
  type ResultRules,
  type UnsafeSteps,
} from '#kit'
import { getEntriesAfterSnapshot, getLastIncludedIndex } from './log.ts'
import type { State } from './server.ts'
import type { Config } from './spec.ts'

const TIMEOUT_NOTES = ['electionStarted', 'preVoteStarted']

export const results: ResultRules<State, Config> = {
  question: ({ isRepair }) =>
    isRepair
      ? 'Do all servers follow one leader and catch up with its log?'
      : 'Can a leader reach a majority and commit entries?',

  clocks({ config, run }) {
    if (config.readMode === 'lease') {
      return 'Raft uses clocks for timeouts and for the leader’s read lease, and no read has been stale so far'
    }

    if (run.notes(...TIMEOUT_NOTES).length === 0)
      return 'Raft uses clocks only for timeouts, and the wrong clock starts no election in this run'

    return withGuarantee(
      'Raft uses clocks only for timeouts, so a wrong clock can start an election',
      'but cannot corrupt the log',
      config.rules,
    )
  },

  explain(result, context) {
    const isUnsafe = result.kind === 'lost-write' || result.kind === 'violation'
    return isUnsafe ? explainUnsafe(result, context) : explainWithLeader(result, context, describeRaft(context))
  },
}

type Context = ResultContext<State, Config>

function explainUnsafe(result: ComparedResult, context: Context): string | undefined {
  const { check, at } = result
  const { names, formatRequest } = context
  const [leader] = getRunningLeaders(at, context, describeRaft(context))
  const read = check === 'linearizable' ? findReadAt(at, context) : undefined

  // The sentences of these two checks leave no room for a reason.
  const lack =
    check === 'leader-completeness' && leader && `the new leader, ${names(leader.id)}, lacks a committed entry`
  const staleness = read && `${names(read.client)}’s ${formatRequest(read)} is not linearizable`
  const short = { ...result, fact: lack || staleness || result.fact, ...(lack && { nodes: [] }) }
  return (
    explainUnsafeStep(short, getUnsafeSteps(result, context), context) ??
    explainUnsyncedWrite(short, context) ??
    explainForgottenVote(result, context)
  )
}

/** Explains two leaders in one term by a server that voted in that term before and after its disk was wiped. */
function explainForgottenVote({ check, fact, at }: ComparedResult, { action, from, history, names }: Context) {
  if (check !== 'one-leader-per-term' || action.do !== 'wipe') return undefined

  const term = history.notes('becameLeader').findLast((note) => note.at <= at)?.values['term']
  const votes = history
    .notes('voteGranted', 'electionStarted')
    .filter(({ node, values }) => node === action.node && values['term'] === term)
  const votedTwice = votes.some((vote) => vote.at <= from) && votes.some((vote) => vote.at > from && vote.at <= at)
  return votedTwice ? `${fact}, because ${names(action.node)} lost its vote with its disk and voted again` : undefined
}

function getUnsafeSteps({ check }: ComparedResult, { config: { rules } }: Context): UnsafeSteps {
  if (check === 'no-duplicate-effects') {
    const forgets =
      !rules['snapshot-has-sessions'] &&
      'loaded a snapshot without the client sessions, so it did not recognize the retry'
    return { snapshotInstalled: forgets, snapshotRecovered: forgets, appliedAgain: 'does not check for retries' }
  }

  const isRead = check === 'linearizable'
  const isLog = check !== 'one-leader-per-term'
  return {
    readLocally: isRead && 'served it without confirming that it is still the leader',
    readUnderLease:
      isRead && Object.values(rules).every(Boolean) && 'served it under a lease that was valid only by its own clock',
    committedAlone: isLog && 'committed an entry without waiting for a majority',
    committedOlder: isLog && 'committed an entry from an older term by counting its replicas',
    votedForOlderLog: isLog && 'voted for a candidate whose log was less up to date',
    votedTwice: 'voted twice in one term',
    recovered: !rules['vote-is-durable'] && 'restarted without its term and its vote',
    membersChanged:
      !rules['one-at-a-time'] && 'changed the membership in one step, so an old and a new majority need not overlap',
  }
}

/** Names the servers that had entries in their log, but not on their disk, when they crashed. */
function explainUnsyncedWrite({ fact, request, at }: ComparedResult, context: Context) {
  const { config, history, names, formatRequest } = context
  if (!request && config.rules['log-is-durable']) return undefined

  function losesEntry(id: string, faultAt: number): boolean {
    const before = history.serversAt(faultAt - 1).find((server) => server.id === id)
    const after = history.worldAt(faultAt).nodes.find(({ state }) => state.id === id)
    if (!before || before.up === 'down' || after?.state.up !== 'down') return false
    // A disk that is wiped at the time of the crash loses synced entries too.
    if (after.disk === undefined) return false

    const { log } = before.context
    const entries = chunkedListSlice(getEntriesAfterSnapshot(log))
    const offset = request ? entries.findIndex(({ command }) => command?.id === request.op.id) : entries.length - 1
    const syncedLength = (after.disk as State['disk']).log.length
    return offset >= 0 && getLastIncludedIndex(log) + offset >= syncedLength
  }

  const crashed = history.events.flatMap((event) =>
    event.kind === 'script' && event.at <= at ? event.nodes.filter((id) => losesEntry(id, event.at)) : [],
  )
  if (crashed.length === 0) return undefined
  const [stored, pronoun] = request ? [formatRequest(request), 'it'] : ['entries', 'them']
  return `${fact}. ${names(...new Set(crashed))} stored ${stored} without fsync, and lost ${pronoun} in a crash`
}

const RESENDS = 'the leader sends AppendEntries again with each heartbeat, including any entries that a follower lacks'
const ELECTS = 'a candidate needs only a majority of the votes, and tries again if it times out'

function describeRaft(context: Context): LeaderAlgorithm<State> {
  const { names } = context
  return {
    words: {
      leader: 'leader',
      epoch: 'term',
      quorum: 'a majority',
      signal: 'heartbeats',
      election: 'to win an election',
    },
    timeoutNotes: TIMEOUT_NOTES,
    lost: {
      appendEntries: RESENDS,
      appendEntriesReply: 'the follower acknowledges its whole log again in its reply to the next heartbeat',
      installSnapshot: 'the leader sends its snapshot again until the follower has it',
      requestVote: ELECTS,
      requestVoteReply: ELECTS,
    },
    duplicated: context.config.rules['apply-once']
      ? 'Raft’s RPCs are idempotent: they name a term and a log index, so a copy changes nothing'
      : undefined,

    isLeader: ({ leaf }) => leaf.path === 'leader',
    getEpoch: ({ context: { currentTerm } }) => currentTerm,
    getQuorum: ({ id, context: { members } }) => ({ node: id, voters: members, need: majorityOf(members.length) }),

    describeElection({ id }, at) {
      const election = getNotesUntil(at, context, 'becameLeader').at(-1)
      const { granted, size, term } = election?.values ?? {}
      return term === undefined ? undefined : `${granted} of ${size} servers voted for ${names(id)} in term ${term}`
    },

    describeCatchUp({ id }, at) {
      const [installed] = getNotesUntil(at, context, 'snapshotInstalled')
      if (installed)
        return `the leader had discarded entries that ${names(installed.node)} lacked, so it sent its snapshot`

      const [erased] = getNotesUntil(at, context, 'conflictErased')
      if (erased) return `${names(erased.node)} replaced its conflicting entries with those of the leader, ${names(id)}`

      return `the leader, ${names(id)}, sends each follower the entries that it lacks`
    },
  }
}
