import {
  explainWithLeader,
  getNotesUntil,
  majorityOf,
  withGuarantee,
  type LeaderAlgorithm,
  type ResultContext,
  type ResultRules,
} from '#kit'
import type { State } from './server.ts'
import type { Config } from './spec.ts'

export const results: ResultRules<State, Config> = {
  clocks({ config }) {
    if (config.readMode === 'lease') {
      return 'Raft uses clocks for timeouts and for the leader’s read lease, and no read has been stale so far'
    }

    return withGuarantee(
      'Raft uses clocks only for timeouts, so a wrong clock can start an election',
      'but cannot corrupt the log',
      config.rules,
    )
  },

  explain: (result, context) => explainWithLeader(result, context, describeRaft(context)),
}

const RESENDS = 'the leader sends AppendEntries again with each heartbeat, including any entries that a follower lacks'
const ELECTS = 'a candidate needs only a majority of the votes, and tries again if it times out'

function describeRaft(context: ResultContext<State, Config>): LeaderAlgorithm<State> {
  const { names } = context
  return {
    words: {
      leader: 'leader',
      epoch: 'term',
      quorum: 'a majority',
      signal: 'heartbeats',
      election: 'to win an election',
    },
    timeoutNotes: ['electionStarted', 'preVoteStarted'],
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
