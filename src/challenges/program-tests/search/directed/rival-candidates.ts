import type { ReplayableMessage } from '#engine/simulator/faults/message-replay.ts'
import { msToMicros, type NodeId } from '#engine/simulator/protocol.ts'
import { writeUntilOk } from '../../cases/helpers.ts'
import { expireElectionTimeouts, forceHeartbeat } from '../forced-election.ts'
import type { BugSearchRun } from '../search-run.ts'
import { deliverLostMessagesFrom } from '../stale-messages.ts'
import { connectOnly, elect, KEY, nominate, restartTwice, type DirectedCase, type FiveServers } from './helpers.ts'

/**
 * Starts two elections in one term, and delivers the vote requests of one candidate first. The other candidate must
 * lose, although it has been asked for its own vote, or the voters have restarted or received a heartbeat meanwhile.
 */
export const delayRivalCandidate =
  (meanwhile: 'request to rival' | 'restart' | 'heartbeat'): DirectedCase =>
  (run, method) => {
    const [rival, candidate, ...others] = run.servers.shuffleLeaderFirst()
    const electorate: readonly NodeId[] = meanwhile === 'request to rival' ? [rival, ...others] : others
    const voters = electorate.slice(0, run.majority - 1)
    nominate(run, method, rival, others)
    nominate(run, method, candidate, others)

    run.connect([candidate, ...voters])
    run.withRestartsAfterChanges(meanwhile === 'restart' ? voters : [], () => {
      deliverLostMessagesFrom(run, candidate)
      run.settle(() => run.leaders.includes(candidate))
    })
    run.isolateAll()
    if (!run.leaders.includes(candidate)) return

    if (meanwhile === 'restart') restartTwice(run, run.servers.except(rival))
    if (meanwhile === 'heartbeat') {
      // The leader gets no reply that would make it send entries.
      run.connect([candidate, ...voters])
      run.cut(voters.map((from) => ({ from, to: candidate })))
      forceHeartbeat(run, method, candidate)
      run.settle()
    }
    run.connect(run.servers.except(...run.leaders))
    deliverLostMessagesFrom(run, rival)
    run.settle()
  }

/** Delivers the vote requests of a nominated candidate to `voters`, and holds back and returns their replies. */
function holdBackVotes(run: BugSearchRun, candidate: NodeId, voters: readonly NodeId[]): readonly ReplayableMessage[] {
  const since = msToMicros(run.nemesis.nowMs)
  connectOnly(run, [candidate, ...voters])
  deliverLostMessagesFrom(run, candidate)
  run.isolateAll()
  run.nemesis.wait(run.hopMs)
  return run.oldMessages.filter(({ from, to, sentAt }) => voters.includes(from) && to === candidate && sentAt >= since)
}

/** Delays the votes for a candidate until it runs in the next term, which a rival has won. They must not count. */
export const delayVotesToNextTerm: DirectedCase = (run, method) => {
  const [candidate, rival, ...others] = run.servers.shuffleLeaderFirst()
  nominate(run, method, candidate, others)
  const votes = holdBackVotes(run, candidate, [rival, ...others])

  nominate(run, method, candidate, others)
  if (!elect(run, method, rival, others)) return
  run.isolateAll()
  run.replay(votes)
}

/** Delays one vote until its candidate has lost, timed out and reached another server. The replies must not add up. */
export const delayVoteToNextAttempt: DirectedCase = (run, method) => {
  const [candidate, rival, voter, a, b] = run.servers.shuffleLeaderFirst() as FiveServers
  for (const server of [rival, candidate]) nominate(run, method, server, [voter, a, b])
  const votes = holdBackVotes(run, candidate, [voter])

  connectOnly(run, [rival, a, b])
  deliverLostMessagesFrom(run, rival)
  if (!run.settle(() => run.leaders.includes(rival))) return

  connectOnly(run, [candidate, a])
  expireElectionTimeouts(run, method, [candidate])
  run.settle()
  run.replay(votes)
}

/** Makes every server of a bare majority a candidate, and loses their vote requests. One of them must try again. */
export const splitVote: DirectedCase = (run, method) => {
  const group = run.servers.shuffleLeaderFirst().slice(0, run.majority)
  for (const candidate of group) nominate(run, method, candidate, run.servers.except(...group))
  run.connect(group)
  writeUntilOk(run, KEY, group)
}
