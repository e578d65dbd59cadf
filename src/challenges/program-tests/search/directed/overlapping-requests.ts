import { msToMicros, type NodeId } from '#engine/simulator/protocol.ts'
import type { ElectionMethod } from '../forced-election.ts'
import { sendRequestAndAwait, throwIfViolated } from '../probe-helpers.ts'
import { probeReusedRequestIds } from '../probes.ts'
import type { BugSearchRun } from '../search-run.ts'
import { deliverLostMessagesTo } from '../stale-messages.ts'
import { elect, forgetLeader, KEY, read, startCluster, toFreshContext, write, type DirectedCase } from './helpers.ts'

export interface Overlap {
  /** The server that gets both requests. Without a leader, there is no difference. */
  readonly at: 'leader' | 'follower'
  readonly first: 'read' | 'write'
  readonly second: 'read' | 'write'
  /** The round of the first request whose replies are delayed, from 1. */
  readonly round: number
  /** The server restarts before each request, so it may give both the same number. */
  readonly restarts?: boolean
}

/** Overwrites the value without the help of `isolated`. Returns the server that coordinated the writes. */
function overwriteWithout(run: BugSearchRun, method: ElectionMethod, isolated: NodeId): NodeId {
  const others = run.servers.except(isolated)
  const writer = run.servers.pickTarget(others)
  if (run.model.hasElections && !run.leaders.includes(writer)) {
    forgetLeader(run, method, others)
    elect(run, method, writer, run.servers.except(isolated, writer))
  }
  run.connect([isolated])
  // After two writes, the newest version does not depend on how ties are broken.
  if (writer !== isolated && write(run, writer)) write(run, writer)
  return writer
}

/**
 * Sends two overlapping requests to one server. The replies for the first request are delayed until the other servers
 * have overwritten the value and the second request has arrived. The second request must not rely on those replies.
 */
export const overlapRequests =
  ({ at, first, second, round, restarts }: Overlap): DirectedCase =>
  (run, method) => {
    const { nemesis } = run
    const [leader, follower] = startCluster(run, method)
    const server = at === 'leader' ? leader : follower
    if (restarts) run.restart([server])
    const countSends = () => run.seen.sends[server] ?? 0
    const lastSend = countSends() + round
    const since = msToMicros(nemesis.nowMs)

    sendRequestAndAwait(run, server, KEY, first === 'read', () => {
      run.settle(() => countSends() >= lastSend)
      run.cut(run.servers.except(server).map((from) => ({ from, to: server })))
    })
    if (run.waitingClients.length === 0) return
    const until = msToMicros(nemesis.nowMs)

    const writer = overwriteWithout(run, method, server)
    if (restarts) run.restart([server])
    sendRequestAndAwait(run, server, KEY, second === 'read', () => {
      // A deposed leader must not learn of the new term yet. Any other server may need the others for a further round.
      if (!run.leaders.includes(server)) run.connect()
      deliverLostMessagesTo(run, server, since, until)
    })
    throwIfViolated(run)

    run.connect([server])
    read(run, writer)
  }

/** Like `overlapRequests` with restarts, for a follower, which must first learn who the leader is. */
export const overlapReadsAcrossRestart: DirectedCase = (run, method) => {
  startCluster(run, method)
  probeReusedRequestIds(toFreshContext(run, method))
}

/** Reads from a follower that has missed a write. Its leader can answer it, but cannot send it the write. */
export const readWhileBehind: DirectedCase = (run, method) => {
  const [leader, follower] = startCluster(run, method)
  run.connect([follower])
  write(run, leader)

  const lost = run.oldMessages.filter(({ to, isLost }) => isLost && to === follower)
  const types = new Set(lost.map(({ message }) => message.type))
  run.connect()
  run.cut([...types].map((type) => ({ from: leader, to: follower, type })))
  read(run, follower)
}

/** Writes through a follower, and duplicates the next message that the leader gets, so that both copies overlap. */
export const duplicateForwardedWrite: DirectedCase = (run, method) => {
  const [leader, follower] = startCluster(run, method)
  const since = msToMicros(run.nemesis.nowMs)
  const listArrived = () => run.oldMessages.filter(({ to, sentAt }) => to === leader && sentAt > since)
  sendRequestAndAwait(run, follower, KEY, false, () => {
    run.settle(() => listArrived().length > 0)
    run.replay(listArrived())
    run.nemesis.wait(2 * run.hopMs)
  })
  read(run, leader)
}

/** Sends two writes at once, to one server or to two, and then reads from each server. They must agree on the order. */
export const writeAtOnce =
  (at: 'one server' | 'two servers'): DirectedCase =>
  (run, method) => {
    const [first, second] = startCluster(run, method)
    const writers = at === 'one server' ? [first, first] : [first, second]
    for (let left = 3; left > 0; left--) {
      run.send(writers.map((to) => ({ to, ...run.clients.makeWrite(KEY) })))
      run.settle()
      for (const server of run.servers.ids) read(run, server)
    }
  }
