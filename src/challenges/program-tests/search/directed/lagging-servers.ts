import { awaitLogConvergence, writeUntilOk } from '../../cases/helpers.ts'
import { expireElectionTimeouts, forceHeartbeat } from '../forced-election.ts'
import { throwIfViolated } from '../probe-helpers.ts'
import { deliverLostMessagesFrom } from '../stale-messages.ts'
import {
  forgetLeader,
  KEY,
  nominate,
  read,
  startCluster,
  tryToLoseWrite,
  write,
  writeToMinority,
  type DirectedCase,
} from './helpers.ts'

/** Lets a server miss a write. It must catch up without another write, also if it has started an election meanwhile. */
export const rejoinAfterWrite =
  (isCandidate: boolean): DirectedCase =>
  (run, method) => {
    const [leader, lagging, ...others] = startCluster(run, method)
    if (isCandidate) {
      forgetLeader(run, method, others)
      nominate(run, method, lagging, others)
    }
    run.connect([lagging])
    write(run, leader)
    if (isCandidate)
      run.withRollback(() => {
        // The vote requests arrive only now, when the candidate's log is no longer up to date.
        forgetLeader(run, method, others)
        run.connect([lagging, ...others])
        deliverLostMessagesFrom(run, lagging)
        if (!run.settle(() => run.leaders.includes(lagging))) return
        read(run, lagging)
        throwIfViolated(run)
      })

    run.connect()
    awaitLogConvergence(run)
  }

/** Lets a lagging candidate depose the leader, in a majority that can elect no other server. The leader must run again. */
export const deposeOnlyEligibleServer: DirectedCase = (run, method) => {
  const [leader, candidate, ...others] = startCluster(run, method)
  const lagging = [candidate, ...others].slice(0, run.majority - 1)
  run.connect(lagging)
  write(run, leader)

  const group = [leader, ...lagging]
  run.isolateAll()
  expireElectionTimeouts(run, method, [candidate])
  run.connect([leader, candidate])
  forceHeartbeat(run, method, leader)
  run.settle()
  run.connect(group)
  writeUntilOk(run, KEY, group)
}

/** Duplicates each old message to a follower of a bare majority. If it then drops a write, tries to lose that write. */
export const duplicateOldAppends: DirectedCase = (run, method) => {
  const [first, ...others] = startCluster(run, method)
  const followers = others.slice(0, run.majority - 1)
  run.connect([first, ...followers])
  const known = run.oldMessages.length
  for (let left = 2; left > 0; left--) writeUntilOk(run, KEY, [first])
  run.isolateAll()

  const { removals } = run.seen
  for (const old of run.oldMessages.slice(known).filter(({ to }) => to === followers[0])) {
    run.replay([old])
    run.nemesis.wait(1)
    if (run.seen.removals !== removals) break
  }
  if (run.seen.removals === removals) return
  throwIfViolated(run)
  if (run.model.hasElections) tryToLoseWrite(run, method)
  else if (run.challenge.finalCase === 'overboard') run.apply([{ do: 'remove', node: first }])
}

/** Sends a write to a minority at each length of the log up to two digits, while one server stays far behind. */
export const writeToMinorityAtEachLength: DirectedCase = (run, method) => {
  const [leader, behind, ...others] = startCluster(run, method)
  run.connect([behind])
  for (let left = 10; left > 0 && write(run, leader); left--)
    run.withRollback(() => {
      const { settledWrites } = run.seen
      writeToMinority(run, leader, others.slice(0, run.majority - 2), 1)
      if (run.seen.settledWrites !== settledWrites) tryToLoseWrite(run, method)
    })
}
