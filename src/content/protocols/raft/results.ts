import type { Micros, NodeState } from '../../../core/engine/protocol.ts'
import type { ComparedResult, ResultContext, ResultRules } from '../../../core/engine/protocol/results.ts'
import { majorityOf } from '../../../core/protocol-kit/quorum.ts'
import {
  describeMissingQuorum,
  describeRemainingQuorum,
  isClockFault,
  type Quorum,
} from '../../../core/protocol-kit/results.ts'
import type { State } from './server.ts'
import type { Config } from './spec.ts'

type Context = ResultContext<State, Config>

export const results: ResultRules<State, Config> = {
  clocks: ({ config }) =>
    config.readMode === 'lease'
      ? 'Raft uses clocks for timeouts and for the leader’s read lease, and no read has been stale so far'
      : 'Raft uses clocks only for timeouts, so a wrong clock can start an election but cannot corrupt the log',

  explain(result, context) {
    switch (result.kind) {
      case 'failover':
        return explainFailover(result, context)
      case 'blocked':
      case 'rejected':
        return explainBlocked(result, context)
      case 'tolerated':
        return explainTolerated(result, context)
      default:
        return undefined
    }
  },
}

const getQuorum = ({ id, context: { members } }: NodeState<State>): Quorum => ({
  node: id,
  voters: members,
  need: majorityOf(members.length),
})

/** Returns the running leaders, oldest term first. */
const getLeaders = (at: Micros, { run }: Context): readonly NodeState<State>[] =>
  run
    .serversAt(at)
    .filter(({ up, leaf }) => up === 'up' && leaf.path === 'leader')
    .toSorted((a, b) => a.context.currentTerm - b.context.currentTerm)

function explainFailover({ fact, at }: ComparedResult, { run }: Context): string | undefined {
  const { granted, size, term } = run.notes('becameLeader').find((note) => note.at === at)?.values ?? {}
  return term === undefined
    ? undefined
    : `${fact}, because its election timer fired and ${granted} of ${size} servers voted for it`
}

function explainBlocked({ request, at, undelivered }: ComparedResult, context: Context): string | undefined {
  const { run, formatRequest } = context
  if (!request) return undefined
  const world = run.worldAt(at)

  const leader = getLeaders(at, context).find(({ id }) => undelivered.some(({ from }) => from === id))
  const verb = request.op.op === 'read' ? 'answer' : 'commit'
  if (leader) return describeMissingQuorum(getQuorum(leader), `to ${verb} ${formatRequest(request)}`, world, context)

  // Without a leader, the request is blocked only if no server can win an election.
  const reasons = run
    .serversAt(at)
    .filter(({ up }) => up === 'up')
    .map((server) => describeMissingQuorum(getQuorum(server), 'to win an election', world, context))
  return reasons.every(Boolean) ? reasons[0] : undefined
}

function explainTolerated({ fact, at }: ComparedResult, context: Context): string | undefined {
  const { action, run } = context
  const leader = getLeaders(at, context).at(-1)
  if (!leader || isClockFault(context)) return undefined

  const majority = describeRemainingQuorum(getQuorum(leader), 'a majority', run.worldAt(at))
  if (majority) return `${majority}, so ${fact}`
  if (action.do === 'drop' && action.type?.startsWith('appendEntries'))
    return `${fact}, because the leader needs only a majority and repeats AppendEntries with each heartbeat`
  return undefined
}
