import { getLiveOpIds } from '../../../core/checkers/reducers/logs.ts'
import { filterToAcked } from '../../../core/checkers/replicated-log.ts'
import { msToMicros, type NodeId, type Protocol } from '../../../core/engine/protocol.ts'
import type { KeyedRng } from '../../../core/engine/keyed-rng.ts'
import { isSameList } from '../../../lib/lists.ts'
import type { Challenge } from '../../../content/challenges/challenge.ts'
import type { TestClients } from '../test-clients.ts'
import type { AdaptiveNemesis } from '../adaptive-nemesis.ts'
import { HEARTBEAT_WAIT_MS, ONE_WAY_MS, ROUND_TRIP_MS, type TestCluster } from '../test-cluster.ts'

export interface TestContext {
  readonly challenge: Challenge
  readonly protocol: Protocol
  readonly nemesis: AdaptiveNemesis
  readonly servers: TestCluster
  readonly clients: TestClients
  /** Returns a fresh random number generator on each call. */
  readonly nextRng: () => KeyedRng
}

/**
 * A sequence of faults and requests that targets a known bug. It starts with all servers running and connected, and
 * must leave them running. It makes no assertions and only does what a correct program must tolerate, so if it misses
 * its target it is just another fault schedule.
 */
export type TestCase = (context: TestContext) => void

/** Returns the servers, leader first. Only for challenges with five servers. */
export const getFiveServers = ({ servers }: TestContext) =>
  servers.shuffleLeaderFirst() as readonly [NodeId, NodeId, NodeId, NodeId, NodeId]

/** Writes `key` through a server in `among`, retrying until it is acknowledged. Returns whether it was. */
export const writeUntilOk = ({ clients, servers }: TestContext, key: string, among?: readonly NodeId[]): boolean =>
  clients.retryUntilOk(() => clients.awaitOk(clients.send(servers.pickTarget(among), clients.makeWrite(key))))

export const readUntilOk = ({ clients, servers }: TestContext, key: string, among?: readonly NodeId[]): boolean =>
  clients.retryUntilOk(() => clients.awaitOk(clients.send(servers.pickTarget(among), clients.makeRead(key))))

/** Adds `delayMs` to future messages from `from` to `others`. A delay of 0 removes the slowdown. */
export function slowLinks({ nemesis }: TestContext, from: NodeId, others: readonly NodeId[], delayMs: number): void {
  for (const to of others) nemesis.inject({ do: 'slowLink', from, to, oneWay: true, delayMs })
}

export function getLoggedWrites({ nemesis, protocol }: TestContext, server: NodeId): readonly string[] {
  const node = nemesis.states.find(({ id }) => id === server)
  return node ? getLiveOpIds(protocol.replica(node)) : []
}

/** Gives all servers equal logs and a fresh heartbeat, so any could win an election but none is about to time out. */
export function syncReplicas(context: TestContext): void {
  const { challenge, nemesis, servers, clients } = context
  if (challenge.knobs.clientRetries) clients.awaitAll()
  nemesis.wait(ONE_WAY_MS)
  const [first = [], ...others] = servers.ids.map((id) => getLoggedWrites(context, id))
  // A write makes later elections slower to simulate, so write only if the logs differ or are empty.
  if (challenge.clients > 0 && (first.length === 0 || !others.every((log) => isSameList(log, first))))
    return syncReplicasByWrite(context, clients.randomKey())
  awaitHeartbeat(context, nemesis.nowMs - ROUND_TRIP_MS)
}

/** Waits until every follower has reset its election timer after `sinceMs`, up to `HEARTBEAT_WAIT_MS`. */
export function awaitHeartbeat({ nemesis, servers }: TestContext, sinceMs: number): void {
  const since = msToMicros(sinceMs)
  const followers = servers.except(servers.pickTarget())
  nemesis.waitUntil(
    () => followers.every((id) => (servers.longestTimer(id)?.startedAt ?? 0) > since),
    HEARTBEAT_WAIT_MS,
  )
}

/** Like `syncReplicas`, but also ensures that the logs end with a write from the current term. */
export function syncReplicasByWrite(context: TestContext, key: string): void {
  const { challenge, nemesis, clients } = context
  if (challenge.knobs.clientRetries) clients.awaitAll()
  writeUntilOk(context, key)
  nemesis.wait(ONE_WAY_MS / 2)
}

/** Waits until all logs contain the same acknowledged writes, or the grace period has passed. */
export function awaitLogConvergence({ nemesis, protocol, challenge }: TestContext): void {
  nemesis.waitUntil(() => {
    const { nodes, operations } = nemesis.world
    const logs = nodes.filter(({ client }) => !client).map(({ state }) => getLiveOpIds(protocol.replica(state)))
    const [first = [], ...others] = filterToAcked(
      logs,
      operations.filter(({ outcome }) => outcome === 'ok'),
    )
    return others.every((log) => isSameList(log, first))
  }, challenge.gracePeriodMs + 5)
}
