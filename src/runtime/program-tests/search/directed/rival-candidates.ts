import type { NodeId } from '../../../../core/engine/protocol.ts'
import { forceHeartbeat } from '../forced-election.ts'
import { deliverLostMessagesFrom } from '../stale-messages.ts'
import { nominate, restartTwice, type DirectedCase } from './helpers.ts'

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
