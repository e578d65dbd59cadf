import type { NodeId } from '#engine/simulator/protocol.ts'
import { GRADING_WORKLOAD_KEYS } from '../client-driver.ts'
import { HEARTBEAT_WAIT_MS, MAX_GRADING_DELAY_MS, GRADING_ROUND_TRIP_MS } from '../cluster-driver.ts'
import {
  awaitLogConvergence,
  syncLogsAndAwaitHeartbeat,
  getLoggedWriteIds,
  readUntilOk,
  setExtraOutgoingDelay,
  writeUntilOk,
  type GradingTestCase,
  type GradingTestContext,
} from './helpers.ts'

/** Isolates, queries and crashes each follower. Writes must continue, and the follower must catch up unprompted. */
export const followerCatchUpTestCase: GradingTestCase = (context) => {
  const { servers, clients } = context
  const [leader, ...followers] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  writeUntilOk(context, key)
  for (const follower of followers) {
    servers.partition([follower])
    writeUntilOk(context, key, [leader])
    readUntilOk(context, key, [leader])
    clients.awaitOk(clients.send(follower, clients.makeRead(key)), HEARTBEAT_WAIT_MS)
    servers.crashAndRestart([follower])
    servers.stabilize()
    awaitLogConvergence(context)
  }
}

/** Sends a write and a read, then cuts the leader's outgoing links while acks (some duplicated) are in flight. */
function cutLeaderWithAcksInFlight(context: GradingTestContext, leader: NodeId, key: string): void {
  const { nemesis, servers, clients } = context
  const followers = servers.except(leader)
  for (const from of followers) {
    setExtraOutgoingDelay(context, from, [leader], 100)
    nemesis.inject({ do: 'duplicate', from, to: leader })
  }
  clients.send(leader, clients.makeWrite(key))
  clients.send(leader, clients.makeRead(key))
  nemesis.wait(GRADING_ROUND_TRIP_MS)
  for (const to of followers) nemesis.inject({ do: 'cut', from: leader, to, oneWay: true })
}

/** Delivers the acks for a write after the leader has restarted and accepted a write that it cannot replicate. */
export const lateAckAfterRestartTestCase: GradingTestCase = (context) => {
  const { servers, clients } = context
  const [leader] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  clients.awaitAll()
  cutLeaderWithAcksInFlight(context, leader, key)
  servers.crashAndRestart([leader])
  clients.awaitOk(clients.send(leader, clients.makeWrite(key)), HEARTBEAT_WAIT_MS)
  servers.stabilize()
  awaitLogConvergence(context)
}

const HELD_MS = 130

/** Delivers two appends out of order. The older one must not truncate committed entries (Raft §5.3). */
export const reorderedAppendsTestCase: GradingTestCase = (context) => {
  const { challenge, nemesis, servers, clients } = context
  const key = clients.randomKey()
  syncLogsAndAwaitHeartbeat(context)
  const [leader, first, ...rest] = servers.shuffleLeaderFirst()
  const holders = [first, ...rest.slice(2)]
  servers.partition([leader, ...holders])
  // The next leader must ack first, so that it receives both writes before either is committed.
  for (const from of rest.slice(2)) setExtraOutgoingDelay(context, from, [leader], 15)
  for (const to of holders) nemesis.inject({ do: 'hold', from: leader, to, forMs: HELD_MS })
  clients.send(leader, clients.makeWrite(key))
  nemesis.wait(10)
  clients.send(leader, clients.makeWrite(key))
  // Delay the leader's later messages so that they cannot repair the logs.
  nemesis.wait(HELD_MS / 2)
  setExtraOutgoingDelay(context, leader, holders, 200)
  nemesis.wait(HELD_MS / 2 + MAX_GRADING_DELAY_MS)
  if (!servers.hasElections) {
    servers.stabilize()
    writeUntilOk(context, key)
    awaitLogConvergence(context)
    return
  }
  servers.partition([leader])
  nemesis.wait(1)
  nemesis.inject({ do: 'heal' })
  // A restart resets the server's commit index.
  if (challenge.faults.includes('crash')) servers.crashAndRestart([first])
  readAfterHandover(context, key, servers.electLeader(first, rest))
}

/** How long to wait for a new leader's first response. It may backtrack through the log entry by entry. */
const HANDOVER_MS = 2000

/**
 * Reads from a new leader. If the leader makes a follower delete an acknowledged write, even temporarily, the test
 * elects that follower immediately to show that the write can be lost (Raft §5.4.2).
 */
function readAfterHandover(context: GradingTestContext, key: string, leader: NodeId): void {
  const { nemesis, servers, clients } = context
  const acked = new Set(nemesis.operations.flatMap(({ op, outcome }) => (outcome === 'ok' ? op.id : [])))
  const countAcked = (id: NodeId) => getLoggedWriteIds(context, id).filter((op) => acked.has(op)).length
  const followers = servers.except(leader).map((id) => ({ id, before: countAcked(id) }))
  const findTruncated = () => followers.find(({ id, before }) => countAcked(id) < before)?.id
  const request = clients.send(leader, clients.makeRead(key))
  const isAnswered = () => request()?.outcome === 'ok' || request()?.outcome === 'failed'
  nemesis.waitUntil(() => isAnswered() || findTruncated() !== undefined, HANDOVER_MS)
  const follower = findTruncated()
  if (follower !== undefined) {
    const voters = servers.except(leader, follower) as [NodeId, ...NodeId[]]
    readUntilOk(context, key, [servers.electLeader(follower, voters)])
  } else if (request()?.outcome !== 'ok') readUntilOk(context, key, [leader])
}

/**
 * Cuts the leader's outgoing links while acks are in flight, sends it a write and a read, restarts it and reads again.
 * Then restarts the followers and removes the leader permanently.
 */
export const permanentLeaderLossTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [leader, ...followers] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  clients.awaitAll()
  writeUntilOk(context, key)
  cutLeaderWithAcksInFlight(context, leader, key)
  clients.send(leader, clients.makeWrite(key))
  nemesis.wait(10)
  clients.awaitOk(clients.send(leader, clients.makeRead(key)), 2 * HEARTBEAT_WAIT_MS)
  servers.crashAndRestart([leader])
  clients.awaitOk(clients.send(leader, clients.makeRead(key)), HEARTBEAT_WAIT_MS)
  servers.crashAndRestart(followers)
  nemesis.inject({ do: 'remove', node: leader })
  clients.awaitAll()
}

/** With all faults healed, writes once, reads every key, and waits for all logs to converge. */
export const finalLogAgreementTestCase: GradingTestCase = (context) => {
  if (!writeUntilOk(context, context.clients.randomKey())) return
  if (GRADING_WORKLOAD_KEYS.every((key) => readUntilOk(context, key))) awaitLogConvergence(context)
}
