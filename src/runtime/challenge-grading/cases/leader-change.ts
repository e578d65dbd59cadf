import type { NodeId } from '../../../core/engine/protocol.ts'
import { KEYS, type Receipt, type Request } from '../clients.ts'
import { BEAT_MS, HOP_MS, ROUND_MS } from '../servers.ts'
import {
  awaitHeartbeat,
  castOfFive,
  level,
  levelByWrite,
  logOf,
  read,
  slow,
  write,
  type TestCase,
  type TestContext,
} from './test-case.ts'

/** Stories for five servers whose leader changes while their logs differ (Raft, §5.4). */

/** A server that has missed a write of the present term is asked for it (§8), and asks for votes (§5.4.1). */
export const laggard: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const key = clients.key()
  levelByWrite(troupe, key)
  // With the next heartbeat all know how much is sure: that does not tell the laggard from the others.
  awaitHeartbeat(troupe, director.nowMs)
  const [, late, a, b] = castOfFive(troupe)
  servers.part([late])
  write(troupe, key, servers.but(late))
  clients.hear(clients.ask(late, clients.read(key)), HOP_MS)
  if (servers.stand(late, [a, b])) read(troupe, key, [late, a, b])
}

/**
 * A leader is cut off with one follower, and goes on taking requests while the others choose a new one. It must not answer a read by
 * itself (§8), nor be obeyed (§5.1), nor win with its log, which is longer but older (§5.4.1).
 */
export const deposed: TestCase = (troupe) => {
  const { rung, director, servers, clients } = troupe
  const key = clients.key()
  clients.hearAll()
  levelByWrite(troupe, key)
  const [old, loyal, next, a, b] = castOfFive(troupe)
  servers.part([old, loyal])
  for (let i = 0; i < 2; i++) {
    const client = clients.free()
    // Neither a request nor a confirmation counts for more when it comes twice.
    if (rung.knobs.clientRetries) director.order({ do: 'duplicate', from: client, to: old })
    director.order({ do: 'duplicate', from: loyal, to: old })
    clients.ask(old, clients.change(key), client)
    director.wait(10)
  }
  servers.crown(next, [a, b])
  write(troupe, key, [next, a, b])
  clients.hear(clients.ask(old, clients.read(key)), ROUND_MS)
  servers.part([old, loyal, a])
  director.wait(BEAT_MS)
  if (servers.stand(old, [a, loyal])) read(troupe, key, [old, loyal, a])
}

/** The leader is cut off with one follower, and takes two writes. Returns the receipt of the first. */
function stranded({ director, servers, clients }: TestContext, group: readonly [NodeId, NodeId], key: string): Receipt {
  const [leader] = group
  servers.part(group)
  const first = clients.ask(leader, clients.change(key))
  director.wait(HOP_MS)
  clients.ask(leader, clients.change(key))
  return first
}

/**
 * A follower holds two writes that an old leader could not finish. They count for nothing with the new one. When its write takes the
 * place of the first, the second must go too, or the follower votes for the old leader again (§5.3). Where clients ask again, they then find
 * that follower in office: what it has seen and crossed out is not done yet (§8). The reads at the end of the run show it.
 */
export const staleTail: TestCase = (troupe) => {
  const { rung, director, servers, clients } = troupe
  const key = clients.key()
  clients.hearAll()
  level(troupe)
  const [old, loyal, next, a, b] = castOfFive(troupe)
  stranded(troupe, [old, loyal], key)
  director.wait(HOP_MS)
  servers.crown(next, [a, b, loyal])
  director.wait(ROUND_MS)
  servers.part([next, a, loyal])
  write(troupe, key, [next, a, loyal])
  if (servers.stand(old, [loyal, b])) read(troupe, key, [old, loyal, b])
  if (!rung.knobs.clientRetries) return
  servers.crown(loyal, [old, next, a, b])
  write(troupe, key)
  clients.hearAll()
}

/**
 * A leader's writes are crossed out: their clients must not be told OK for what stands in their places. Then it leads again, and what a
 * follower confirmed in its first term counts for nothing, though a copy of that arrives only now (Figure 2: `matchIndex` begins anew).
 */
export const secondTerm: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [key, otherKey] = KEYS
  clients.hearAll()
  level(troupe)
  const [old, loyal, next, a, b] = castOfFive(troupe)
  const first = stranded(troupe, [old, loyal], otherKey)
  const back = { from: loyal, to: old }
  director.wait(8)
  director.order({ do: 'duplicate', ...back }, { do: 'hold', ...back })
  director.wait(HOP_MS)
  // A cut would stop the copy that is held: so the follower stays on the old leader's side, and hears nobody.
  director.order({ do: 'cut', from: old, to: loyal, oneWay: true })
  for (const to of [next, a, b]) director.order({ do: 'cut', from: loyal, to })
  servers.crown(next, [a, b])
  servers.part([old, loyal, next, a])
  write(troupe, key, [next])
  if (clients.hear(first, BEAT_MS)) read(troupe, otherKey, [next])
  const leads = servers.stand(old, [next, a, loyal])
  director.order({ do: 'release', ...back })
  if (!leads) return
  director.wait(ROUND_MS)
  servers.part([old, loyal, next])
  clients.hear(clients.ask(old, clients.change(key)), ROUND_MS + 10)
  director.order({ do: 'heal' })
  read(troupe, key, [servers.crown(a, [b, loyal])])
}

const SLOW_MS = 50

/**
 * What confirms a write and a read arrives, some of it twice, when the leader has taken the next write, which reaches nobody: that one
 * is not sure (Figure 2: `matchIndex`), and the read must not show it.
 */
export const lateConfirmation: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [key, otherKey] = KEYS
  clients.hearAll()
  level(troupe)
  const [leader, a, b, c] = castOfFive(troupe)
  for (const from of servers.but(leader)) slow(troupe, from, [leader], SLOW_MS)
  for (const from of [a, b]) director.order({ do: 'duplicate', from, to: leader })
  clients.ask(leader, clients.change(otherKey))
  clients.ask(leader, clients.read(key))
  director.wait(HOP_MS)
  for (const to of servers.but(leader)) director.order({ do: 'cut', from: leader, to, oneWay: true })
  clients.hear(clients.ask(leader, clients.change(key)), SLOW_MS + ROUND_MS)
  read(troupe, key, [servers.crown(a, [b, c])])
}

/** Raft's Figure 8: a write of an older term comes to lie on most servers, and is crossed out all the same (§5.4.2). */
export const figure8: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [key, otherKey] = KEYS
  clients.hearAll()
  level(troupe)
  const [s1, s2, s3, s4, s5] = castOfFive(troupe)
  // (a) S1 copies a write to S2 only.
  servers.part([s1, s2])
  const early = clients.ask(s1, clients.change(key))
  director.wait(10)
  // (b) S5 is chosen by S3 and S4, and takes another write that nobody hears of.
  const rival = servers.crown(s5, [s3, s4])
  const [a, b] = servers.but(s1, s2, rival) as [NodeId, NodeId]
  servers.part([s1, s2], [rival])
  clients.ask(rival, clients.change(otherKey))
  director.wait(10)
  // (c) S1 leads again, and copies its old write to most. It takes one of its new term, which they do not get.
  servers.crown(s1, [a, b, s2])
  copyOnly(troupe, early, s1, [a, b])
  clients.ask(s1, clients.change(otherKey))
  clients.hear(early, BEAT_MS + ROUND_MS)
  // (d) S5 is chosen for its later term, and crosses it out.
  servers.crown(rival, [a, b])
  read(troupe, key, [rival, a, b])
}

/** Each of these followers stops hearing the leader as soon as it holds that write. Its answer is still under way. */
function copyOnly(troupe: TestContext, receipt: Receipt, leader: NodeId, followers: readonly NodeId[]): void {
  const { director } = troupe
  const hasIt = (id: NodeId) => logOf(troupe, id).includes(receipt()?.op.id ?? '')
  for (const from of followers) slow(troupe, from, [leader], 10)
  let lacking = followers
  while (lacking.length > 0 && director.until(() => lacking.some(hasIt), 2 * BEAT_MS)) {
    for (const to of lacking.filter(hasIt)) director.order({ do: 'cut', from: leader, to, oneWay: true })
    lacking = lacking.filter((id) => !hasIt(id))
  }
}

/** The answer to an order is lost, and all servers crash. When it is asked for again, another one leads (§8). */
export const askedAgain: TestCase = (troupe) => {
  const { rung, director, servers, clients } = troupe
  const key = clients.key()
  const [leader, next, ...others] = servers.cast()
  const first = unheard(troupe, clients.change(key))
  director.wait(2 * ROUND_MS)
  servers.trip(servers.ids, rung.knobs.clientTimeoutMs - 3 * BEAT_MS)
  servers.stand(next, [leader, ...others])
  servers.settle()
  // A new write may make the leader answer old ones, too: it must not come before the second asking.
  clients.hear(first, 2 * BEAT_MS + 2 * ROUND_MS)
  write(troupe, key)
  read(troupe, key)
}

const COPY_MS = 250

/**
 * A copy of an order arrives after its client's next one, which is for the same thing, and after its leader has crashed and been chosen
 * again. Then the answers to an order and to a read are lost, and nothing else.
 */
export const lateOrder: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const key = clients.key()
  const [leader, a, b] = castOfFive(troupe)
  const [client, repeated] = [clients.free(), clients.change(key)]
  const link = { from: client, to: leader }
  const dueMs = director.nextMs + COPY_MS + ROUND_MS
  director.order({ do: 'duplicate', ...link }, { do: 'hold', ...link, forMs: COPY_MS })
  clients.hear(clients.ask(leader, repeated, client))
  clients.insist(() => clients.hear(clients.ask(servers.toAsk(), repeated, client)))
  servers.trip([leader])
  servers.crown(leader, [a, b])
  director.wait(dueMs - director.nowMs)
  servers.settle()
  write(troupe, key)
  director.wait(10)
  clients.insist(() => {
    const order = unheard(troupe, clients.change(key))
    unheard(troupe, clients.read(key))
    return clients.hear(order)
  })
  clients.hearAll()
}

/** A request whose first answer is lost. */
function unheard({ director, servers, clients }: TestContext, request: Request): Receipt {
  const [client, leader] = [clients.free(), servers.toAsk()]
  director.order({ do: 'drop', from: leader, to: client })
  return clients.ask(leader, request, client)
}
