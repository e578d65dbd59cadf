import { getOkOperations, toValueKey } from '../../../core/checkers/response-checkers.ts'
import { getResultList, sumAmounts } from '../../../core/checkers/eventual-consistency.ts'
import type { NodeId } from '../../../core/engine/protocol.ts'
import { buildRandomFault, getOtherNodes } from '../../../core/engine/random-faults.ts'
import type { OperationRecord } from '../../../core/engine/world.ts'
import { KEYS } from '../clients.ts'
import { read, slow, write, type TestCase, type TestContext } from './test-case.ts'

/** Stories for servers of any kind. */

const BUSY_MS = 600
const BUSY_REQUESTS = 8

/** Random requests, under two random faults. */
export const busy: TestCase = ({ rung, director, servers, clients, draw }) => {
  const endMs = director.nextMs + BUSY_MS
  const kinds = new Set(rung.faults.length > 0 ? [draw(), draw()].map((dice) => dice.pick('kind', rung.faults)) : [])
  for (const kind of kinds) {
    const dice = draw()
    const node = dice.chance('leader', 0.5) ? servers.toAsk() : dice.pick('node', servers.ids)
    const other = dice.pick('other', getOtherNodes(node, { servers: servers.ids, clients: ['c1'] }))
    const atMs = director.nextMs + dice.integer('at', 40, BUSY_MS / 2)
    const laterMs = dice.integer('later', atMs + 20, endMs)
    const aim = {
      atMs,
      recoverAtMs: laterMs,
      holdMs: laterMs - atMs,
      node,
      isolated: node,
      from: node,
      to: other,
      selector: {},
    }
    director.schedule(buildRandomFault(kind, aim, { servers: servers.ids, clients: [], timers: [] }, dice))
  }
  for (let i = 0; i < BUSY_REQUESTS && rung.clients > 0 && director.nowMs < endMs; i++) {
    const dice = draw()
    const client = clients.free()
    const asked = director.operations.flatMap(({ op, outcome }) => (outcome === 'open' ? (op.to ?? []) : []))
    const idle = servers.but(...asked)
    const request = i > 1 && dice.chance('read', 0.4) ? clients.read() : clients.change()
    clients.ask(servers.toAsk(servers.elect || idle.length === 0 ? servers.ids : idle), request, client)
    director.wait(dice.integer('pause', 20, 120))
  }
  director.wait(endMs + 1 - director.nowMs)
}

/** Two ask in the same instant, at one server and at two: the time of day does not tell them apart. */
export const atOnce: TestCase = ({ servers, clients }) => {
  const one = servers.toAsk()
  for (const second of [one, ...servers.but(one).slice(0, 1)]) {
    clients.hearAll()
    clients.ask(one, clients.change())
    clients.ask(second, clients.change())
  }
  clients.hearAll()
}

/** All servers crash just after something was confirmed. */
export const blackout: TestCase = (troupe) => {
  const { servers, clients, draw } = troupe
  const key = clients.key()
  const among = servers.elect ? servers.ids : [servers.toAsk()]
  // Followers know that a write is sure once the next one comes: they may keep that, and forget what it did.
  const keys = servers.elect ? KEYS : [key]
  for (const each of keys) write(troupe, each, among)
  servers.trip(servers.ids, draw().integer('down', 40, 120))
  servers.settle()
  for (const each of keys) read(troupe, each, among)
}

/** A server that is cut off takes a request and crashes: what it has yet to tell must be on its disk, too. */
export const aloneAndForgetful: TestCase = ({ director, servers, clients }) => {
  const [alone] = servers.cast()
  servers.part([alone])
  clients.hear(clients.ask(alone, clients.change()))
  director.wait(200)
  servers.trip([alone], 100)
}

const CUT_MS = 3000
/** Most cuts last so much longer. Their steps are counted, since a program that says much is soon seen not to give up. */
const LONGER_MS = [0, 10_000, 10_000, 10_000, 30_000]
const LONGER_STEPS = 1500

/** A cut outlasts whoever gives up saying a thing. */
export const longCut: TestCase = ({ director, servers, clients, draw }) => {
  const [alone, other] = servers.cast()
  servers.part([alone])
  for (const to of [alone, other]) clients.hear(clients.ask(to, clients.change()))
  director.wait(CUT_MS)
  const lastStep = director.steps + LONGER_STEPS
  director.until(() => director.steps > lastStep, draw().pick('longer', LONGER_MS))
}

const OVERTAKEN_MS = 1200

/** What a server says of one change arrives after what it says of the next, and after it has been confirmed. */
export const oldNews: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [teller, hearer] = servers.cast()
  slow(troupe, teller, [hearer], OVERTAKEN_MS)
  clients.hear(clients.ask(teller, clients.change()))
  director.wait(OVERTAKEN_MS / 4)
  slow(troupe, teller, [hearer], 0)
  clients.hear(clients.ask(teller, clients.change()))
  director.wait(OVERTAKEN_MS + 100)
  learnsAll(troupe, hearer, clients.key())
}

const RECEIPT_MS = 600

/** What confirms one change arrives when its server has taken the next, of which it has not been able to tell. */
export const lateReceipt: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [teller, ...hearers] = servers.cast()
  for (const from of hearers) slow(troupe, from, [teller], RECEIPT_MS)
  clients.hear(clients.ask(teller, clients.change()))
  director.wait(RECEIPT_MS - 100)
  for (const to of hearers) director.order({ do: 'cut', from: teller, to, oneWay: true })
  clients.hear(clients.ask(teller, clients.change()))
  director.wait(RECEIPT_MS + 100)
  servers.settle()
  learnsAll(troupe, hearers[0], clients.key())
}

const SILENCE_MS = 1200

/** Every server is asked what it knows, until it knows all; and then for a change, which would have given it a reason to talk. */
export const everybodyAsked: TestCase = (troupe) => {
  const { rung, director, servers, clients } = troupe
  const keys = rung.requests === 'write' ? KEYS : KEYS.slice(0, 1)
  clients.hearAll()
  if (!servers.ids.every((to) => keys.every((key) => learnsAll(troupe, to, key)))) return
  if (!servers.ids.every((to) => write(troupe, clients.key(), [to])) || !rung.guarantees.includes('falls-silent'))
    return
  // Long enough for those who speak seldom.
  director.wait(2 * rung.gracePeriodMs + SILENCE_MS)
}

/** A server is asked until it knows all, or the checks can blame the program. */
function learnsAll(troupe: TestContext, to: NodeId, key: string): boolean {
  const { clients } = troupe
  return clients.insist(() => {
    const receipt = clients.ask(to, clients.read(key))
    return clients.hear(receipt) && !isBehind(receipt(), troupe)
  })
}

function isBehind(record: OperationRecord | undefined, { rung, director }: TestContext): boolean {
  const changes = getOkOperations(director.world, rung.requests)
  if (rung.requests === 'add') return Number(record?.value) < sumAmounts(changes)
  const known = getResultList(record ?? {}).map(toValueKey)
  return rung.requests === 'broadcast' && changes.some(({ op }) => !known.includes(toValueKey(op.value)))
}
