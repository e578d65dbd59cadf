import { msToMicros, type NodeId } from '#engine/simulator/protocol.ts'
import { GRADING_WORKLOAD_KEYS, type OperationRecordGetter, type GradingClientRequest } from '../client-driver.ts'
import { HEARTBEAT_WAIT_MS, MAX_GRADING_DELAY_MS, GRADING_ROUND_TRIP_MS } from '../cluster-driver.ts'
import {
  awaitHeartbeat,
  duplicateMessages,
  getFiveServersLeaderFirst,
  syncLogsAndAwaitHeartbeat,
  syncLogsWithCurrentTermWrite,
  getLoggedWriteIds,
  readUntilOk,
  setExtraOutgoingDelay,
  writeUntilOk,
  type GradingTestCase,
  type GradingTestContext,
} from './helpers.ts'

/** Test cases for 5 servers whose leader changes while their logs differ (Raft §5.4). */

/** Reads from a server that missed a write of the current term (Raft §8), then makes it a candidate (§5.4.1). */
export const laggingFollowerTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const key = clients.randomKey()
  syncLogsWithCurrentTermWrite(context, key)
  // After the next heartbeat all servers have the same commit index, so it cannot reveal the lagging log.
  awaitHeartbeat(context, nemesis.nowMs)
  const [, lagging, a, b] = getFiveServersLeaderFirst(context)
  servers.partition([lagging])
  writeUntilOk(context, key, servers.except(lagging))
  clients.awaitOk(clients.send(lagging, clients.makeRead(key)), MAX_GRADING_DELAY_MS)
  if (servers.forceElection(lagging, [a, b])) readUntilOk(context, key, [lagging, a, b])
}

/**
 * Isolates the leader with one follower while the others elect a new leader. The old leader must not serve reads on its
 * own (§8), be followed (§5.1), or win an election with its longer but older log (§5.4.1). If clients retry, an earlier read
 * and the replies that confirmed it arrive again, and must not confirm the new read.
 */
export const deposedLeaderTestCase: GradingTestCase = (context) => {
  const { challenge, nemesis, servers, clients } = context
  const key = clients.randomKey()
  clients.awaitAll()
  syncLogsWithCurrentTermWrite(context, key)
  const [old, follower, next, a, b] = getFiveServersLeaderFirst(context)
  const earlierRead = challenge.knobs.clientRetries ? recordRead(context, old, key) : []
  servers.partition([old, follower])
  for (let i = 0; i < 2; i++) {
    const client = clients.pickIdleClient()
    // Duplicated requests and acks must not be counted twice.
    if (challenge.knobs.clientRetries) nemesis.inject({ do: 'duplicate', from: client, to: old })
    nemesis.inject({ do: 'duplicate', from: follower, to: old })
    clients.send(old, clients.makeWrite(key), client)
    nemesis.wait(10)
  }
  servers.electLeader(next, [a, b])
  writeUntilOk(context, key, [next, a, b])
  const read = clients.send(old, clients.makeRead(key))
  if (!clients.awaitOk(read, GRADING_ROUND_TRIP_MS) && earlierRead.length > 0) {
    duplicateMessages(context, earlierRead)
    clients.awaitOk(read, MAX_GRADING_DELAY_MS)
  }
  servers.partition([old, follower, a])
  nemesis.wait(HEARTBEAT_WAIT_MS)
  if (servers.forceElection(old, [a, follower])) readUntilOk(context, key, [old, follower, a])
}

/** Reads from a server, and returns the messages that were sent to it meanwhile, including the request. */
function recordRead({ nemesis, clients }: GradingTestContext, server: NodeId, key: string) {
  const since = msToMicros(nemesis.nowMs)
  clients.awaitOk(clients.send(server, clients.makeRead(key)), HEARTBEAT_WAIT_MS)
  return nemesis.replayableMessages.filter(({ from, to, sentAt }) => to === server && from !== to && sentAt > since)
}

/** Isolates the leader with one follower and sends it two writes. Returns the handle of the first. */
function strandWrites({ nemesis, servers, clients }: GradingTestContext, group: [NodeId, NodeId], key: string) {
  const [leader] = group
  servers.partition(group)
  const first = clients.send(leader, clients.makeWrite(key))
  nemesis.wait(MAX_GRADING_DELAY_MS)
  clients.send(leader, clients.makeWrite(key))
  return first
}

/**
 * Tests that a follower truncates its whole conflicting log suffix (Raft §5.3). It gets two uncommitted entries, and a
 * new leader overwrites the first. If clients retry, the follower then becomes leader and must not treat the truncated
 * requests as applied (§8).
 */
export const staleLogTailTestCase: GradingTestCase = (context) => {
  const { challenge, nemesis, servers, clients } = context
  const key = clients.randomKey()
  clients.awaitAll()
  syncLogsAndAwaitHeartbeat(context)
  const [old, follower, next, a, b] = getFiveServersLeaderFirst(context)
  strandWrites(context, [old, follower], key)
  nemesis.wait(MAX_GRADING_DELAY_MS)
  servers.electLeader(next, [a, b, follower])
  nemesis.wait(GRADING_ROUND_TRIP_MS)
  servers.partition([next, a, follower])
  writeUntilOk(context, key, [next, a, follower])
  if (servers.forceElection(old, [follower, b])) readUntilOk(context, key, [old, follower, b])
  if (!challenge.knobs.clientRetries) return
  servers.electLeader(follower, [old, next, a, b])
  writeUntilOk(context, key)
  clients.awaitAll()
}

/**
 * Tests a leader that loses its uncommitted writes and is later re-elected. It must not acknowledge those writes, and
 * must ignore a delayed ack from its first term (Raft Figure 2: `matchIndex` is reinitialized).
 */
export const reelectedLeaderTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [key, otherKey] = GRADING_WORKLOAD_KEYS
  clients.awaitAll()
  syncLogsAndAwaitHeartbeat(context)
  const [old, follower, next, a, b] = getFiveServersLeaderFirst(context)
  const first = strandWrites(context, [old, follower], otherKey)
  const ackLink = { from: follower, to: old }
  nemesis.wait(8)
  nemesis.inject({ do: 'duplicate', ...ackLink }, { do: 'hold', ...ackLink })
  nemesis.wait(MAX_GRADING_DELAY_MS)
  // A partition would drop the held ack, so keep the follower on the old leader's side and cut its other links.
  nemesis.inject({ do: 'cut', from: old, to: follower, oneWay: true })
  for (const to of [next, a, b]) nemesis.inject({ do: 'cut', from: follower, to })
  servers.electLeader(next, [a, b])
  servers.partition([old, follower, next, a])
  writeUntilOk(context, key, [next])
  if (clients.awaitOk(first, HEARTBEAT_WAIT_MS)) readUntilOk(context, otherKey, [next])
  const isElected = servers.forceElection(old, [next, a, follower])
  nemesis.inject({ do: 'release', ...ackLink })
  if (!isElected) return
  nemesis.wait(GRADING_ROUND_TRIP_MS)
  servers.partition([old, follower, next])
  clients.awaitOk(clients.send(old, clients.makeWrite(key)), GRADING_ROUND_TRIP_MS + 10)
  nemesis.inject({ do: 'heal' })
  readUntilOk(context, key, [servers.electLeader(a, [b, follower])])
}

const ACK_DELAY_MS = 50

/**
 * Tests that late or duplicated acks do not count for a newer write that reached no follower. That write must not be
 * committed (Raft Figure 2: `matchIndex`) or returned by a read.
 */
export const lateAppendAckTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [key, otherKey] = GRADING_WORKLOAD_KEYS
  clients.awaitAll()
  syncLogsAndAwaitHeartbeat(context)
  const [leader, a, b, c] = getFiveServersLeaderFirst(context)
  for (const from of servers.except(leader)) setExtraOutgoingDelay(context, from, [leader], ACK_DELAY_MS)
  for (const from of [a, b]) nemesis.inject({ do: 'duplicate', from, to: leader })
  clients.send(leader, clients.makeWrite(otherKey))
  clients.send(leader, clients.makeRead(key))
  nemesis.wait(MAX_GRADING_DELAY_MS)
  for (const to of servers.except(leader)) nemesis.inject({ do: 'cut', from: leader, to, oneWay: true })
  clients.awaitOk(clients.send(leader, clients.makeWrite(key)), ACK_DELAY_MS + GRADING_ROUND_TRIP_MS)
  readUntilOk(context, key, [servers.electLeader(a, [b, c])])
}

/** Reproduces Raft's Figure 8: an entry from an older term reaches a majority but is still overwritten (§5.4.2). */
export const raftFigure8TestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [key, otherKey] = GRADING_WORKLOAD_KEYS
  clients.awaitAll()
  syncLogsAndAwaitHeartbeat(context)
  const [s1, s2, s3, s4, s5] = getFiveServersLeaderFirst(context)
  // (a) S1 replicates a write to S2 only.
  servers.partition([s1, s2])
  const early = clients.send(s1, clients.makeWrite(key))
  nemesis.wait(10)
  // (b) S5 is elected by S3 and S4 and accepts a different write, which it cannot replicate.
  const rival = servers.electLeader(s5, [s3, s4])
  const [a, b] = servers.except(s1, s2, rival) as [NodeId, NodeId]
  servers.partition([s1, s2], [rival])
  clients.send(rival, clients.makeWrite(otherKey))
  nemesis.wait(10)
  // (c) S1 is re-elected and replicates its old write to a majority, but not the write from its new term.
  servers.electLeader(s1, [a, b, s2])
  replicateThenCut(context, early, s1, [a, b])
  clients.send(s1, clients.makeWrite(otherKey))
  clients.awaitOk(early, HEARTBEAT_WAIT_MS + GRADING_ROUND_TRIP_MS)
  // (d) S5 is elected because its last entry has a later term, and overwrites the old write.
  servers.electLeader(rival, [a, b])
  readUntilOk(context, key, [rival, a, b])
}

/** Cuts the leader's link to each follower once that follower stores `write`. The follower's ack still arrives. */
function replicateThenCut(
  context: GradingTestContext,
  write: OperationRecordGetter,
  leader: NodeId,
  followers: readonly NodeId[],
): void {
  const { nemesis } = context
  const hasWrite = (id: NodeId) => getLoggedWriteIds(context, id).includes(write()?.op.id ?? '')
  for (const from of followers) setExtraOutgoingDelay(context, from, [leader], 10)
  let lacking = followers
  while (lacking.length > 0 && nemesis.waitUntil(() => lacking.some(hasWrite), 2 * HEARTBEAT_WAIT_MS)) {
    for (const to of lacking.filter(hasWrite)) nemesis.inject({ do: 'cut', from: leader, to, oneWay: true })
    lacking = lacking.filter((id) => !hasWrite(id))
  }
}

/** Drops the response to a write and crashes all servers, so that the retry reaches a new leader (§8). */
export const retryAfterFailoverTestCase: GradingTestCase = (context) => {
  const { challenge, nemesis, servers, clients } = context
  const key = clients.randomKey()
  const [leader, next, ...others] = servers.shuffleLeaderFirst()
  const first = sendAndDropResponse(context, clients.makeWrite(key))
  nemesis.wait(2 * GRADING_ROUND_TRIP_MS)
  servers.crashAndRestart(servers.ids, challenge.knobs.clientTimeoutMs - 3 * HEARTBEAT_WAIT_MS)
  servers.forceElection(next, [leader, ...others])
  servers.stabilize()
  // Wait for the retry first, because a new write could make the leader answer old requests too.
  clients.awaitOk(first, 2 * HEARTBEAT_WAIT_MS + 2 * GRADING_ROUND_TRIP_MS)
  writeUntilOk(context, key)
  readUntilOk(context, key)
}

const DUPLICATE_DELAY_MS = 250

/**
 * Tests that each request is applied exactly once. A duplicate arrives after the client's next request and a leader
 * restart. Then the responses to a write and a read are dropped, which forces retries.
 */
export const lateDuplicateRequestTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const key = clients.randomKey()
  const [leader, a, b] = getFiveServersLeaderFirst(context)
  const client = clients.pickIdleClient()
  const repeated = clients.makeWrite(key)
  const link = { from: client, to: leader }
  const dueMs = nemesis.nextMs + DUPLICATE_DELAY_MS + GRADING_ROUND_TRIP_MS
  nemesis.inject({ do: 'duplicate', ...link }, { do: 'hold', ...link, forMs: DUPLICATE_DELAY_MS })
  clients.awaitOk(clients.send(leader, repeated, client))
  clients.retryUntilOk(() => clients.awaitOk(clients.send(servers.pickTarget(), repeated, client)))
  servers.crashAndRestart([leader])
  servers.electLeader(leader, [a, b])
  nemesis.wait(dueMs - nemesis.nowMs)
  servers.stabilize()
  writeUntilOk(context, key)
  nemesis.wait(10)
  clients.retryUntilOk(() => {
    const write = sendAndDropResponse(context, clients.makeWrite(key))
    sendAndDropResponse(context, clients.makeRead(key))
    return clients.awaitOk(write)
  })
  clients.awaitAll()
}

function sendAndDropResponse({ nemesis, servers, clients }: GradingTestContext, request: GradingClientRequest) {
  const client = clients.pickIdleClient()
  const leader = servers.pickTarget()
  nemesis.inject({ do: 'drop', from: leader, to: client })
  return clients.send(leader, request, client)
}
