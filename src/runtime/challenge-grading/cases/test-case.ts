import { getLiveOpIds } from '../../../core/checkers/reducers/logs.ts'
import { filterToAcked } from '../../../core/checkers/replicated-log.ts'
import { msToMicros, type NodeId, type Protocol } from '../../../core/engine/protocol.ts'
import type { KeyedRng } from '../../../core/engine/keyed-rng.ts'
import { isSameList } from '../../../lib/lists.ts'
import type { Challenge } from '../../../content/challenges/challenge.ts'
import type { Clients } from '../clients.ts'
import type { AdaptiveNemesis } from '../adaptive-nemesis.ts'
import { BEAT_MS, HOP_MS, ROUND_MS, type Servers } from '../servers.ts'

/** What a story is played with. */
export interface TestContext {
  readonly rung: Challenge
  readonly protocol: Protocol
  readonly director: AdaptiveNemesis
  readonly servers: Servers
  readonly clients: Clients
  /** Other dice each time. */
  readonly draw: () => KeyedRng
}

/**
 * Faults and requests that are aimed at a known mistake. A story begins with all servers running and reaching each other, and leaves them
 * running. It judges nothing, and does only what a correct program must stand: where its aim fails, it is one more storm.
 */
export type TestCase = (troupe: TestContext) => void

/** For a story that only rungs with five servers play. */
export const castOfFive = ({ servers }: TestContext) =>
  servers.cast() as readonly [NodeId, NodeId, NodeId, NodeId, NodeId]

/** One of these servers is asked for a change, until that is confirmed. */
export const write = ({ clients, servers }: TestContext, key: string, among?: readonly NodeId[]): boolean =>
  clients.insist(() => clients.hear(clients.ask(servers.toAsk(among), clients.change(key))))

export const read = ({ clients, servers }: TestContext, key: string, among?: readonly NodeId[]): boolean =>
  clients.insist(() => clients.hear(clients.ask(servers.toAsk(among), clients.read(key))))

/** From now on, what one sends to these takes so much longer; 0 ends that. What is under way stays as it is. */
export function slow({ director }: TestContext, from: NodeId, others: readonly NodeId[], delayMs: number): void {
  for (const to of others) director.order({ do: 'slowLink', from, to, oneWay: true, delayMs })
}

/** The ids of the writes that a server holds. */
export function logOf({ director, protocol }: TestContext, server: NodeId): readonly string[] {
  const node = director.states.find(({ id }) => id === server)
  return node ? getLiveOpIds(protocol.replica(node)) : []
}

/** All have just heard from their leader and hold the same log: any of them could win an election, and none is about to stand. */
export function level(troupe: TestContext): void {
  const { rung, director, servers, clients } = troupe
  if (rung.knobs.clientRetries) clients.hearAll()
  director.wait(HOP_MS)
  const [first = [], ...others] = servers.ids.map((id) => logOf(troupe, id))
  // A write makes every later election slower to play, so there is one only where the logs differ, or show nothing.
  if (rung.clients > 0 && (first.length === 0 || !others.every((log) => isSameList(log, first))))
    return levelByWrite(troupe, clients.key())
  awaitHeartbeat(troupe, director.nowMs - ROUND_MS)
}

/** Until every follower has heard its leader since then, or a usual heartbeat has had its time. */
export function awaitHeartbeat({ director, servers }: TestContext, sinceMs: number): void {
  const since = msToMicros(sinceMs)
  const followers = servers.but(servers.toAsk())
  director.until(() => followers.every((id) => (servers.longestTimer(id)?.startedAt ?? 0) > since), BEAT_MS)
}

/** The same, and the logs end with a write of the present term. */
export function levelByWrite(troupe: TestContext, key: string): void {
  const { rung, director, clients } = troupe
  if (rung.knobs.clientRetries) clients.hearAll()
  write(troupe, key)
  director.wait(HOP_MS / 2)
}

/** Waits until all logs hold the same confirmed writes, or the checks can blame the program. */
export function catchUp({ director, protocol, rung }: TestContext): void {
  director.until(() => {
    const { nodes, operations } = director.world
    const logs = nodes.filter(({ client }) => !client).map(({ state: now }) => getLiveOpIds(protocol.replica(now)))
    const [first = [], ...others] = filterToAcked(
      logs,
      operations.filter(({ outcome }) => outcome === 'ok'),
    )
    return others.every((log) => isSameList(log, first))
  }, rung.gracePeriodMs + 5)
}
