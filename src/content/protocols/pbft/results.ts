import type { ResultContext, ResultRules } from '../../../core/engine/protocol/results.ts'
import { explainWithLeader, type LeaderAlgorithm } from '../../../core/protocol-kit/results/leader.ts'
import { getNotesUntil } from '../../../core/protocol-kit/results/notes.ts'
import { isChangingView, type State } from './replica.ts'
import { getFaultBound, getPrimary, getQuorumSize, type Config } from './spec.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  clocks: () =>
    'PBFT uses clocks only for timeouts, so a wrong clock can start a view change but cannot reorder requests',

  explain: (result, context) => explainWithLeader(result, context, describePbft(context)),
}

function describePbft(context: Context): LeaderAlgorithm<State> {
  const { config, run, from, names } = context
  const members = run.serversAt(from).map(({ id }) => id)
  const need = getQuorumSize({ members }, config)
  const quorum = `each phase needs a quorum of only ${need} of ${members.length} replicas`
  const matchingReplies = getFaultBound(members.length) + 1

  return {
    words: {
      leader: 'primary',
      epoch: 'view number',
      quorum: 'a quorum',
      signal: 'messages',
      election: 'for a view change',
    },
    timeoutNotes: ['suspects'],
    lost: {
      prePrepare: quorum,
      prepare: quorum,
      commit: quorum,
      checkpoint: quorum,
      viewChange: quorum,
      reply: `the client needs only f + 1 = ${matchingReplies} matching replies`,
      status: 'a replica sends STATUS again while it lacks messages',
    },
    duplicated: config.rules['count-votes-once'] ? 'each signed message counts only once' : undefined,

    isLeader: ({ id, context: replica }) => !isChangingView(replica) && getPrimary(replica, replica.view) === id,
    getEpoch: ({ context: { view } }) => view,
    getQuorum: ({ id }) => ({ node: id, voters: members, need, noun: 'replicas' }),

    describeElection: ({ id, context: { view } }) =>
      view === 0 ? undefined : `a quorum sent VIEW-CHANGE for view ${view}, whose primary is ${names(id)}`,

    describeCatchUp(_, at) {
      const [restart] = getNotesUntil(at, context, 'asksAfterRestart')
      return restart
        ? `${names(restart.node)} restarted with an empty log, and sent STATUS to get the messages that it lacks`
        : 'a replica that has missed messages asks the others for them with STATUS'
    },
  }
}
