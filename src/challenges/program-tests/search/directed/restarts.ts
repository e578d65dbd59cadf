import type { NodeId } from '#engine/simulator/protocol.ts'
import { probeRivalCandidates } from '../election-probes.ts'
import { expireElectionTimeouts, forceHeartbeat, type ElectionMethod } from '../forced-election.ts'
import { throwIfViolated } from '../probe-helpers.ts'
import type { BugSearchRun } from '../search-run.ts'
import {
  connectOnly,
  elect,
  forgetLeader,
  KEY,
  read,
  restartTwice,
  startCluster,
  tryToLoseWrite,
  writeToMinority,
  toFreshContext,
  withoutVoterTimeouts,
  write,
  type DirectedCase,
} from './helpers.ts'

/**
 * Cases with a restart directly after one kind of change to durable state. Only a bare majority makes the change, so
 * a guarantee is at risk if any one of its servers forgets it.
 */

/** Like `tryToLoseWrite`, but then elects a server that has the write. It must have recovered its data. */
function checkRecovery(run: BugSearchRun, method: ElectionMethod, holder: NodeId): void {
  tryToLoseWrite(run, method)
  if (elect(run, method, holder, run.servers.except(holder))) read(run, holder)
}

/** Restarts `followers` and lets a deposed leader write to them, in case they forget or ignore the newer term. */
function tryDeposedLeader(run: BugSearchRun, method: ElectionMethod, deposed: NodeId, followers: readonly NodeId[]) {
  if (run.challenge.clients === 0 || !run.leaders.includes(deposed)) return
  run.withRollback(() => {
    restartTwice(run, followers)
    const { removals } = run.seen
    const lost = run.oldMessages.filter(({ from, to, isLost }) => isLost && from === deposed && followers.includes(to))
    connectOnly(run, [deposed, ...followers])
    run.replay(lost.slice(0, 2 * followers.length))
    run.settle()
    if (run.leaders.includes(deposed)) write(run, deposed)
    if (!run.leaders.includes(deposed) && run.seen.removals === removals) return
    throwIfViolated(run)
    tryToLoseWrite(run, method)
  })
}

/** Raises the term of `voters` without a vote, through a candidate whose log is not up to date. */
function nominateLaggingServer(
  run: BugSearchRun,
  method: ElectionMethod,
  leader: NodeId,
  lagging: NodeId,
  voters: readonly NodeId[],
): void {
  run.connect([lagging])
  write(run, leader)
  run.settle()

  forgetLeader(run, method, [lagging, ...voters])
  run.connect([lagging, ...voters])
  expireElectionTimeouts(run, method, [lagging])
  run.settle()
}

/**
 * Restarts each voter after its vote and the winner after its election, and then tries to elect a rival in that term.
 * With `isTermKnown`, the voters have already rejected a candidate of that term, so the vote is the only change.
 */
export const restartAfterVote =
  (isTermKnown: boolean): DirectedCase =>
  (run, method) => {
    const [leader, candidate, ...others] = startCluster(run, method)
    const voters = others.slice(0, run.majority - 1)
    const spare = others[run.majority - 1]
    if (isTermKnown && spare) nominateLaggingServer(run, method, leader, spare, voters)
    else forgetLeader(run, method, voters)

    if (!run.withRestartsAfterChanges(voters, () => elect(run, method, candidate, voters))) return
    run.isolateAll()
    tryDeposedLeader(run, method, leader, voters)

    restartTwice(run, run.servers.ids)
    probeRivalCandidates(toFreshContext(run, withoutVoterTimeouts(method)))
  }

/** Writes to a bare majority whose followers restart after each change. Returns whether the write was acknowledged. */
function writeWithRestarts(run: BugSearchRun, method: ElectionMethod, leader: NodeId, followers: readonly NodeId[]) {
  const { settledWrites } = run.seen
  const isSettled = () => run.seen.settledWrites !== settledWrites
  connectOnly(run, [leader, ...followers])
  run.withRestartsAfterChanges(followers, () => {
    write(run, leader)
    // A follower that was restarting may have missed a message.
    for (let tries = 0; tries < 3 && !isSettled() && run.leaders.includes(leader); tries++) {
      forceHeartbeat(run, method, leader)
      run.settle(isSettled)
    }
  })
  return isSettled()
}

/** Restarts each server after it has appended a write. The followers also get `missed` earlier writes at once. */
export const restartAfterAppend =
  (missed: number): DirectedCase =>
  (run, method) => {
    const [leader, ...others] = startCluster(run, method)
    writeToMinority(run, leader, [], missed)
    if (writeWithRestarts(run, method, leader, others.slice(0, run.majority - 1))) checkRecovery(run, method, leader)
  }

export interface LeaderChange {
  /** The server that completes the new leader's majority. It learns the new term from the leader, and not by voting. */
  readonly pivot: 'follower' | 'old leader'
  /** The number of uncommitted writes that the pivot must truncate. */
  readonly truncated: number
}

/** Restarts a server after a new leader has raised its term, truncated its log and appended a write. */
export const restartAfterLeaderChange =
  ({ pivot, truncated }: LeaderChange): DirectedCase =>
  (run, method) => {
    const [old, follower, leader = follower, ...others] = startCluster(run, method)
    const voters = others.length >= run.majority - 1 ? others.slice(0, run.majority - 1) : [follower, ...others]
    writeToMinority(run, old, voters.includes(follower) ? [] : [follower], truncated)
    forgetLeader(run, method, [leader, ...voters])
    if (!elect(run, method, leader, voters)) return

    run.isolateAll()
    const followers = [pivot === 'follower' ? follower : old, ...voters.slice(1)]
    if (!writeWithRestarts(run, method, leader, followers)) return
    run.isolateAll()
    for (const holder of [leader, ...followers]) tryDeposedLeader(run, method, old, [holder])
    checkRecovery(run, method, leader)
  }

/**
 * Without elections: restarts each server after it has stored a value, and then reads from every bare majority that
 * contains only one of them. With `isWriteBack`, a read stores the value, because the write has reached only one server.
 */
export const restartAfterStore =
  (isWriteBack: boolean): DirectedCase =>
  (run, method) => {
    const [writer, ...others] = startCluster(run, method)
    const replicas = others.slice(0, run.majority - 1)
    const outsiders = others.slice(run.majority - 1)
    run.connect([writer, ...replicas])
    if (isWriteBack) {
      const log = run.logOf(writer)
      run.send([{ to: writer, ...run.clients.makeWrite(KEY) }])
      run.nemesis.waitUntil(() => run.logOf(writer) !== log, 4 * run.hopMs, 1)
      run.isolateAll()
      run.connect([writer, ...replicas])
    }

    const coordinator = isWriteBack ? run.rng.pick([writer, ...replicas]) : writer
    const group = [writer, ...replicas]
    const request = isWriteBack ? read : write
    const helpers = group.filter((id) => id !== coordinator)
    if (!run.withRestartsAfterChanges(helpers, () => request(run, coordinator))) return
    restartTwice(run, run.servers.ids)

    for (const server of group)
      run.withRollback(() => {
        run.connect([server, ...outsiders])
        read(run, server)
        throwIfViolated(run)
      })
  }
