import { MIN_LEADER_TENURE_US } from '#engine/checkers/guarantees/leader-liveness.ts'
import { microsToMs, type NodeId } from '#engine/simulator/protocol.ts'
import { HEARTBEAT_WAIT_MS, MAX_GRADING_DELAY_MS, GRADING_ROUND_TRIP_MS } from '../cluster-driver.ts'
import {
  getFiveServersLeaderFirst,
  syncLogsAndAwaitHeartbeat,
  setExtraOutgoingDelay,
  type GradingTestCase,
  type GradingTestContext,
} from './helpers.ts'

/** Leader election test cases (Raft §5.2) for 3 or 5 servers. With 5, a majority needs one extra voter. */

/**
 * Tests that a server votes only once per term: two candidates ask it in turn, with a heartbeat in between. If crashes
 * are allowed, the voter and the first candidate also restart, so their votes must be on disk.
 */
export const rivalCandidatesTestCase: GradingTestCase = (context) => {
  const { challenge, nemesis, servers } = context
  syncLogsAndAwaitHeartbeat(context)
  const [voter, a, b, ...rest] = servers.shuffleLeaderFirst()
  servers.partition([a, voter, ...rest.slice(0, 1)])
  servers.forceTimeout(a)
  nemesis.wait(GRADING_ROUND_TRIP_MS + HEARTBEAT_WAIT_MS)
  const crashing = challenge.faults.includes('crash') ? [a, voter] : []
  servers.partition([b, ...(crashing.length > 0 ? crashing : [voter]), ...rest.slice(1)])
  servers.crashAndRestart(crashing)
  servers.forceTimeout(b)
  nemesis.wait(GRADING_ROUND_TRIP_MS)
}

/** Starts two elections at once. Neither candidate may win with the other's vote or with a duplicated vote. */
export const simultaneousCandidatesTestCase: GradingTestCase = (context) => {
  const { nemesis, servers } = context
  syncLogsAndAwaitHeartbeat(context)
  const [leader, a, b, voterA, voterB] = servers.shuffleLeaderFirst()
  servers.partition([leader])
  if (voterA !== undefined && voterB !== undefined) {
    nemesis.inject({ do: 'cut', from: a, to: voterB }, { do: 'cut', from: b, to: voterA })
    nemesis.inject({ do: 'duplicate', from: voterA, to: a }, { do: 'duplicate', from: voterB, to: b })
  }
  servers.forceTimeout(a)
  servers.forceTimeout(b)
  nemesis.wait(GRADING_ROUND_TRIP_MS)
}

/**
 * Tests that a server rejects a vote request from an old term. The request arrives after the server has voted for
 * another candidate and moved to a later term. Needs 5 servers.
 */
export const lateVoteRequestTestCase: GradingTestCase = (context) => {
  const { nemesis, servers } = context
  syncLogsAndAwaitHeartbeat(context)
  const [loserVoter, winner, loser, voter, next] = getFiveServersLeaderFirst(context)
  const heldMs = 2 * GRADING_ROUND_TRIP_MS + MAX_GRADING_DELAY_MS
  for (const to of [winner, next]) nemesis.inject({ do: 'cut', from: loser, to })
  nemesis.inject({ do: 'cut', from: winner, to: loserVoter }, { do: 'hold', from: loser, to: voter, forMs: heldMs })
  servers.forceTimeout(winner)
  servers.forceTimeout(loser)
  nemesis.wait(GRADING_ROUND_TRIP_MS + 5)
  nemesis.inject({ do: 'drop', from: next, to: voter })
  servers.forceTimeout(next)
  nemesis.wait(heldMs)
}

/** Delivers the old leader's heartbeat to a server that voted in a newer term. Its term must not go back. */
export const staleLeaderHeartbeatTestCase: GradingTestCase = (context) => {
  const { nemesis, servers } = context
  syncLogsAndAwaitHeartbeat(context)
  const [old, next, voter] = servers.shuffleLeaderFirst()
  servers.forceElection(next, [voter])
  servers.partition([old, voter])
  nemesis.wait(HEARTBEAT_WAIT_MS)
  servers.forceTimeout(voter)
  nemesis.wait(GRADING_ROUND_TRIP_MS)
}

const VOTE_DELAY_MS = 120

/**
 * Delivers a vote after its candidate has moved to the next term, which another server wins. Votes from the earlier
 * term must not count. With 5 servers, the candidate gets one more vote in each term.
 */
export const lateVotesTestCase: GradingTestCase = (context) => {
  const { nemesis, servers } = context
  syncLogsAndAwaitHeartbeat(context)
  const [leader, a, b, ...rest] = servers.shuffleLeaderFirst()
  nemesis.inject({ do: 'cut', from: a, to: b })
  for (const to of rest.slice(1)) nemesis.inject({ do: 'drop', from: a, to }, { do: 'cut', from: b, to })
  setExtraOutgoingDelay(context, leader, [a], VOTE_DELAY_MS)
  servers.forceTimeout(a)
  nemesis.wait(GRADING_ROUND_TRIP_MS)
  for (const to of [leader, ...rest.slice(0, 1)]) nemesis.inject({ do: 'cut', from: a, to, oneWay: true })
  servers.forceTimeout(a)
  servers.forceTimeout(b)
  nemesis.wait(2)
  servers.forceTimeout(b)
  nemesis.wait(VOTE_DELAY_MS)
}

/**
 * Isolates a follower, then the leader, and times out all other servers at once. They must resolve the split vote
 * unaided, and the old leader must step down after the network heals.
 */
export const splitVoteFailoverTestCase: GradingTestCase = (context) => {
  const { nemesis, servers } = context
  const [, follower] = servers.shuffleLeaderFirst()
  servers.partition([follower])
  servers.forceTimeout(follower)
  nemesis.wait(HEARTBEAT_WAIT_MS)
  servers.stabilize()
  const [leader, ...others] = servers.shuffleLeaderFirst()
  servers.partition([leader])
  for (const id of others) servers.forceTimeout(id)
  awaitStableLeader(context, servers.except(leader))
  nemesis.inject({ do: 'heal' })
  awaitStableLeader(context, servers.ids)
}

/** Waits until `group` has had a single leader for a while, or the grace period has passed. */
export function awaitStableLeader({ nemesis, servers, challenge }: GradingTestContext, group: readonly NodeId[]): void {
  const steadyMs = microsToMs(MIN_LEADER_TENURE_US) + 5
  const endMs = nemesis.nextMs + challenge.gracePeriodMs + steadyMs
  const leaders = () => servers.views(group).flatMap(({ kind, id }) => (kind === 'leader' ? [id] : []))
  while (nemesis.nowMs < endMs && nemesis.waitUntil(() => leaders().length === 1, endMs - nemesis.nowMs)) {
    const [leader] = leaders()
    if (!nemesis.waitUntil(() => leaders().join() !== leader, steadyMs)) return
  }
}
