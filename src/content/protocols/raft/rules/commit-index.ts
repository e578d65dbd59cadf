import type { EngineEffect } from '../../../../core/engine/protocol.ts'
import { highestReachedByMajority, isMajorityAbove } from '../../../../core/protocol-kit/quorum.ts'
import { getTermAtLogIndex, type RaftLog } from '../log.ts'
import { raftSpec, type RaftConfig, type RaftInputEvent, type RaftServerState } from '../definitions.ts'
import { respondToRaftClient } from './reads.ts'
import { broadcastAppendEntries } from './replication.ts'
import { applyLogUpTo, type LogApplyResult } from './all-servers.ts'

/** This file implements the leader's commit rule in Figure 2 of the Raft paper. */

const { note, startTimer } = raftSpec

/**
 * "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term == currentTerm: set
 * commitIndex = N" (§5.3, §5.4). Uses the updated `log` and `matchIndex`, not those in `server`.
 */
export function advanceCommitIndex(
  server: RaftServerState,
  log: RaftLog,
  matchIndex: readonly number[],
  config: RaftConfig,
): Omit<LogApplyResult, 'responses'> {
  const { commitIndex, stateMachine, currentTerm, members } = server
  const needsMajority = config.rules['majority-to-commit']
  if (needsMajority && !isMajorityAbove(matchIndex, commitIndex)) return { commitIndex, stateMachine, effects: [] }
  const index = needsMajority ? highestReachedByMajority(matchIndex) : log.length
  const term = getTermAtLogIndex(log, index)
  if (index <= commitIndex || (config.rules['count-only-current-term'] && term !== currentTerm)) {
    return { commitIndex, stateMachine, effects: [] }
  }
  const applied = applyLogUpTo(server, log, index, config)
  const copies = matchIndex.filter((match) => match >= index).length
  const noteId = !needsMajority ? 'committedAlone' : term === currentTerm ? 'committed' : 'committedOlder'
  const committedNote = note(noteId, { index, term, copies, size: members.length })
  return {
    commitIndex: index,
    stateMachine: applied.stateMachine,
    effects: [committedNote, ...applied.effects, ...sendLatestResponses(applied.responses)],
  }
}

/** Sends only the last response to each client, because a client waits for one operation at a time. */
function sendLatestResponses(responses: LogApplyResult['responses']): readonly EngineEffect[] {
  const latest = responses.length < 2 ? responses : [...new Map(responses.map((r) => [r.client, r])).values()]
  return latest.map(({ client, id, response }) => respondToRaftClient(client, id, response))
}

export const isSingleServerCluster = ({ members }: RaftServerState): boolean => members.length === 1

/**
 * Records that the leader itself has the log up to `index`. Does nothing in a single-server cluster, where the entry
 * would then commit before it is on disk. Such a leader counts the entry in a later step.
 */
export const withOwnMatchIndex = (
  server: RaftServerState,
  matchIndex: readonly number[],
  index: number,
): readonly number[] => (isSingleServerCluster(server) ? matchIndex : matchIndex.with(server.selfIndex, index))

/** Sends AppendEntries to all followers. A single-server leader instead fires its heartbeat timer now, to commit. */
export const replicateLog = (server: RaftServerState, event: RaftInputEvent): readonly EngineEffect[] =>
  isSingleServerCluster(server) ? [startTimer('heartbeat', 0)] : broadcastAppendEntries(server, event)
