import type { NodeId } from '#engine/simulator/protocol.ts'
import type { GradingClientRequest } from '../client-driver.ts'
import type { ClusterDriver } from '../cluster-driver.ts'
import {
  readUntilOk,
  setExtraOutgoingDelay,
  writeUntilOk,
  type GradingTestCase,
  type GradingTestContext,
} from './helpers.ts'

/** Test cases for a leaderless register on 3 servers (ABD: Attiya, Bar-Noy and Dolev 1995). */

/** Checks that a server that missed writes relies on neither its own replica nor its own (slow) clock. */
export const missedWritesTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [a, b, c] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  servers.partition([c])
  writeUntilOk(context, key, [a])
  servers.partition([a])
  readUntilOk(context, key, [c])
  servers.partition([c])
  writeUntilOk(context, key, [a])
  writeUntilOk(context, key, [b])
  servers.partition([a])
  nemesis.inject({ do: 'skew', node: c, offsetMs: -5000 })
  writeUntilOk(context, key, [c])
  servers.partition([c])
  readUntilOk(context, key, [a])
}

/** Lets a write reach only one server. A read that returns it must write it back for later readers. */
export const partialWriteTestCase: GradingTestCase = (context) => {
  readAfterPartialWrite(context, 'writer')
  context.servers.stabilize()
  readAfterPartialWrite(context, 'other')
}

/** Sends a write to a server and isolates that server as soon as the value is on its disk. */
function writeToOneReplica(context: GradingTestContext, server: NodeId, request: GradingClientRequest): void {
  const { nemesis, servers, clients } = context
  const disk = () => JSON.stringify(nemesis.world.nodes.find(({ state }) => state.id === server)?.disk)
  const value = new RegExp(`\\b${String(request.value)}\\b`, 'g')
  const copies = () => disk()?.match(value)?.length ?? 0
  const before = copies()
  clients.send(server, request)
  nemesis.waitUntil(() => copies() > before, 150)
  servers.partition([server])
  nemesis.wait(5)
}

function readAfterPartialWrite(context: GradingTestContext, where: 'writer' | 'other'): void {
  const { servers, clients } = context
  const [a, b, c] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  clients.awaitAll()
  writeToOneReplica(context, a, clients.makeWrite(key))
  servers.partition([c])
  readUntilOk(context, key, [where === 'writer' ? a : b])
  servers.partition([a])
  readUntilOk(context, key, [b])
}

/** Leaves two writes with the same version number on one server each. A reader must not treat them as equal. */
export const rivalPartialWritesTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [a, b, c] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  const writeA = clients.makeWrite(key)
  clients.awaitAll()
  writeToOneReplica(context, a, writeA)
  writeToOneReplica(context, b, clients.makeWrite(key))
  readInPairs(context, key, [a, b])
  const [winner, loser] = nemesis.operations.at(-1)?.value === writeA.value ? [a, b] : [b, a]
  readInPairs(context, key, [loser, c], [winner, c])
}

/** Crashes all servers after a write and isolates its coordinator. The others must have the write on disk. */
export const replicasPersistWriteTestCase: GradingTestCase = (context) => {
  const { servers, clients } = context
  const [a, b] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  writeUntilOk(context, key, [a])
  servers.crashAndRestart(servers.ids, 80)
  servers.stabilize()
  servers.partition([a])
  readUntilOk(context, key, [b])
}

/** Delivers an old write to a replica after a newer write. */
export const lateReplicaWriteTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [a, b, c] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  setExtraOutgoingDelay(context, a, [c], 250)
  writeUntilOk(context, key, [a])
  nemesis.inject({ do: 'cut', from: a, to: b })
  writeUntilOk(context, key, [b])
  nemesis.wait(250)
  nemesis.inject({ do: 'heal' })
  servers.partition([b])
  readUntilOk(context, key, [c])
}

/** For each pair of servers, partitions the pair from the other servers and reads from the pair's first server. */
function readInPairs(context: GradingTestContext, key: string, ...pairs: readonly [NodeId, NodeId][]): void {
  context.servers.stabilize()
  for (const pair of pairs) {
    context.servers.partition(pair)
    readUntilOk(context, key, [pair[0]])
  }
}

/** Makes two servers pick the same version number. All must break the tie alike, whatever the arrival order. */
export const concurrentWritersTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  for (const reader of ['writer', 'witness']) {
    const [a, b, c] = servers.shuffleLeaderFirst()
    const key = clients.randomKey()
    clients.awaitAll()
    servers.stabilize()
    // Neither writer receives the other's write; the third server receives both.
    nemesis.inject({ do: 'cut', from: a, to: b })
    setExtraOutgoingDelay(context, a, [c], 30)
    setExtraOutgoingDelay(context, b, [c], 60)
    for (const to of [a, b]) clients.send(to, clients.makeWrite(key))
    clients.awaitAll()
    readInPairs(context, key, [b, c], reader === 'writer' ? [a, c] : [c, a])
  }
}

/** A message delay so long that the message does not arrive during the test case. */
const VERY_LONG_MS = 900

/** Sends one server two concurrent writes that use different quorums. They must get different versions. */
export const twoWritesAtOneServerTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [a, b, c] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  const reachOnly = (near: NodeId, far: NodeId) => {
    setExtraOutgoingDelay(context, a, [near], 0)
    setExtraOutgoingDelay(context, a, [far], VERY_LONG_MS)
  }
  clients.awaitAll()
  // Responses for the first write arrive after 50 to 90 ms, those for the second after 130 ms or more.
  setExtraOutgoingDelay(context, b, [a], 40)
  setExtraOutgoingDelay(context, c, [a], 110)
  for (const [near, far] of [
    [b, c],
    [c, b],
  ] as const) {
    reachOnly(near, far)
    clients.send(a, clients.makeWrite(key))
    nemesis.wait(7)
  }
  reachOnly(b, c)
  nemesis.wait(25)
  // Keep the first write open until the second has picked its version.
  setExtraOutgoingDelay(context, b, [a], 160)
  nemesis.wait(75)
  reachOnly(c, b)
  clients.awaitAll()
  readInPairs(context, key, [b, a], [c, b])
}

const RESPONSE_DELAY_MS = 300

/** Reads, writes through another server, and reads again. Delays the first read's responses until the second read. */
function readTwice(
  context: GradingTestContext,
  key: string,
  [a, b, c]: ReturnType<ClusterDriver['shuffleLeaderFirst']>,
  beforeEach: () => void,
): void {
  const { nemesis, servers, clients } = context
  clients.awaitAll()
  beforeEach()
  setExtraOutgoingDelay(context, c, [a], RESPONSE_DELAY_MS)
  readUntilOk(context, key, [a])
  nemesis.wait(25)
  setExtraOutgoingDelay(context, b, [a], RESPONSE_DELAY_MS)
  writeUntilOk(context, key, [b])
  beforeEach()
  clients.send(a, clients.makeRead(key))
  nemesis.wait(60)
  servers.stabilize()
  clients.awaitAll()
}

/** Checks that request ids are not reused after a crash, since responses to old requests may still arrive. */
export const idsAfterRestartTestCase: GradingTestCase = (context) => {
  const order = context.servers.shuffleLeaderFirst()
  readTwice(context, context.clients.randomKey(), order, () => context.servers.crashAndRestart([order[0]]))
}

/** Checks that a response is not counted for a later request or for the second phase of the same request. */
export const staleResponsesTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [a, b, c] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  readTwice(context, key, [a, b, c], () => {})
  // Both replicas answer the first phase of a write, and neither receives the second phase.
  for (const from of [b, c]) setExtraOutgoingDelay(context, from, [a], 40)
  const request = clients.send(a, clients.makeWrite(key))
  nemesis.wait(35)
  setExtraOutgoingDelay(context, a, [b, c], RESPONSE_DELAY_MS)
  clients.awaitOk(request, 70)
  readInPairs(context, key, [b, c])
}

/** Overwrites a value before two reads have written it back. The write-back must keep the original version. */
export const slowWriteBackTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [a, b, c] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  clients.awaitAll()
  writeUntilOk(context, key, [b])
  nemesis.inject({ do: 'cut', from: a, to: c })
  setExtraOutgoingDelay(context, b, [c], 120)
  for (let i = 0; i < 2; i++) clients.send(c, clients.makeRead(key))
  nemesis.wait(30)
  writeUntilOk(context, key, [a])
  clients.awaitAll()
  readInPairs(context, key, [b, c])
}

/** Starts a write that reaches no other server during a read's write-back. The read must not return that write. */
export const writeDuringReadTestCase: GradingTestCase = (context) => {
  const { nemesis, servers, clients } = context
  const [a, b, c] = servers.shuffleLeaderFirst()
  const key = clients.randomKey()
  clients.awaitAll()
  servers.partition([c])
  // The read gets a response after 115–155 ms, the write after 175–215 ms. The read ends after 225 ms or more.
  setExtraOutgoingDelay(context, b, [a], 100)
  const request = clients.send(a, clients.makeRead(key))
  nemesis.wait(60)
  clients.send(a, clients.makeWrite(key))
  nemesis.wait(105)
  setExtraOutgoingDelay(context, a, [b], VERY_LONG_MS)
  clients.awaitOk(request)
  readInPairs(context, key, [b, c])
}
