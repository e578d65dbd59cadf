import type { NodeId } from '../../../core/engine/protocol.ts'
import type { Request } from '../clients.ts'
import type { Servers } from '../servers.ts'
import { read, slow, write, type TestCase, type TestContext } from './test-case.ts'

/** Stories for three servers that keep a register without a leader (Attiya, Bar-Noy and Dolev 1995). */

/** Who has missed writes reads, and then writes with a clock that is behind: neither its own copy nor its own time will do. */
export const missedWrites: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [a, b, c] = servers.cast()
  const key = clients.key()
  servers.part([c])
  write(troupe, key, [a])
  servers.part([a])
  read(troupe, key, [c])
  servers.part([c])
  write(troupe, key, [a])
  write(troupe, key, [b])
  servers.part([a])
  director.order({ do: 'skew', node: c, offsetMs: -5000 })
  write(troupe, key, [c])
  servers.part([c])
  read(troupe, key, [a])
}

/** A write reaches one server only. Whoever reads it, there or from another, must see to it that the next reader finds it, too. */
export const halfWritten: TestCase = (troupe) => {
  readOfHalfWritten(troupe, 'there')
  troupe.servers.settle()
  readOfHalfWritten(troupe, 'elsewhere')
}

/** Asks a server for a write, and cuts it off as soon as that is on its disk. */
function halfWrite({ director, servers, clients }: TestContext, server: NodeId, request: Request): void {
  const disk = () => JSON.stringify(director.world.nodes.find(({ state: now }) => now.id === server)?.disk)
  const value = new RegExp(`\\b${String(request.value)}\\b`, 'g')
  const copies = () => disk()?.match(value)?.length ?? 0
  const before = copies()
  clients.ask(server, request)
  director.until(() => copies() > before, 150)
  servers.part([server])
  director.wait(5)
}

function readOfHalfWritten(troupe: TestContext, where: 'there' | 'elsewhere'): void {
  const { servers, clients } = troupe
  const [a, b, c] = servers.cast()
  const key = clients.key()
  clients.hearAll()
  halfWrite(troupe, a, clients.change(key))
  servers.part([c])
  read(troupe, key, [where === 'there' ? a : b])
  servers.part([a])
  read(troupe, key, [b])
}

/** Two writes get the same number, and each reaches one server only. A reader that finds both has not found two that agree. */
export const twoHalves: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [a, b, c] = servers.cast()
  const key = clients.key()
  const ofA = clients.change(key)
  clients.hearAll()
  halfWrite(troupe, a, ofA)
  halfWrite(troupe, b, clients.change(key))
  readInPairs(troupe, key, [[a, b]])
  const [winner, loser] = director.operations.at(-1)?.value === ofA.value ? [a, b] : [b, a]
  readInPairs(troupe, key, [
    [loser, c],
    [winner, c],
  ])
}

/** All crash after a write, and the server that took it is cut off: the others must have had it on their disks. */
export const othersRemember: TestCase = (troupe) => {
  const { servers, clients } = troupe
  const [a, b] = servers.cast()
  const key = clients.key()
  write(troupe, key, [a])
  servers.trip(servers.ids, 80)
  servers.settle()
  servers.part([a])
  read(troupe, key, [b])
}

/** An old write reaches a server after a newer one. */
export const lateCopy: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [a, b, c] = servers.cast()
  const key = clients.key()
  slow(troupe, a, [c], 250)
  write(troupe, key, [a])
  director.order({ do: 'cut', from: a, to: b })
  write(troupe, key, [b])
  director.wait(250)
  director.order({ do: 'heal' })
  servers.part([b])
  read(troupe, key, [c])
}

/** The first of each pair is asked, while it reaches only the second. */
function readInPairs(troupe: TestContext, key: string, pairs: readonly (readonly [NodeId, NodeId])[]): void {
  troupe.servers.settle()
  for (const pair of pairs) {
    troupe.servers.part(pair)
    read(troupe, key, [pair[0]])
  }
}

/** Two servers give their writes the same number: all must take the same one for the later, whichever they have heard first. */
export const twoWriters: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  for (const asked of ['the writer', 'the witness']) {
    const [a, b, c] = servers.cast()
    const key = clients.key()
    clients.hearAll()
    servers.settle()
    // Neither hears of the other's write, and the third hears of both.
    director.order({ do: 'cut', from: a, to: b })
    slow(troupe, a, [c], 30)
    slow(troupe, b, [c], 60)
    for (const to of [a, b]) clients.ask(to, clients.change(key))
    clients.hearAll()
    readInPairs(troupe, key, [[b, c], asked === 'the writer' ? [a, c] : [c, a]])
  }
}

/** Longer than a story lasts. */
const AGES_MS = 900

/** One server takes two writes at once, and does each with the help of another one: they must not get the same version. */
export const twoAtOneServer: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [a, b, c] = servers.cast()
  const key = clients.key()
  const reachOnly = (near: NodeId, far: NodeId) => {
    slow(troupe, a, [near], 0)
    slow(troupe, a, [far], AGES_MS)
  }
  clients.hearAll()
  // The answers to the first come after 50 to 90 ms, those to the second after 130 ms or more.
  slow(troupe, b, [a], 40)
  slow(troupe, c, [a], 110)
  for (const [near, far] of [
    [b, c],
    [c, b],
  ] as const) {
    reachOnly(near, far)
    clients.ask(a, clients.change(key))
    director.wait(7)
  }
  reachOnly(b, c)
  director.wait(25)
  // The first is not over before the second has its version.
  slow(troupe, b, [a], 160)
  director.wait(75)
  reachOnly(c, b)
  clients.hearAll()
  readInPairs(troupe, key, [
    [b, a],
    [c, b],
  ])
}

const LATE_MS = 300

/** One server reads twice, and the answers to the first come during the second, after a write that it has not heard of. */
function readTwice(
  troupe: TestContext,
  key: string,
  [a, b, c]: ReturnType<Servers['cast']>,
  beforeEach: () => void,
): void {
  const { director, servers, clients } = troupe
  clients.hearAll()
  beforeEach()
  slow(troupe, c, [a], LATE_MS)
  read(troupe, key, [a])
  director.wait(25)
  slow(troupe, b, [a], LATE_MS)
  write(troupe, key, [b])
  beforeEach()
  clients.ask(a, clients.read(key))
  director.wait(60)
  servers.settle()
  clients.hearAll()
}

/** A server that numbers its questions must not begin at 1 again after a crash: answers to the old ones may still come. */
export const answersAfterCrash: TestCase = (troupe) => {
  const cast = troupe.servers.cast()
  readTwice(troupe, troupe.clients.key(), cast, () => troupe.servers.trip([cast[0]]))
}

/** An answer counts only for its own question: not for a later request, nor for the second round of the same one. */
export const lateAnswers: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [a, b, c] = servers.cast()
  const key = clients.key()
  readTwice(troupe, key, [a, b, c], () => {})
  // Both answer the first round of a write, and neither hears its second.
  for (const from of [b, c]) slow(troupe, from, [a], 40)
  const receipt = clients.ask(a, clients.change(key))
  director.wait(35)
  slow(troupe, a, [b, c], LATE_MS)
  clients.hear(receipt, 70)
  readInPairs(troupe, key, [[b, c]])
}

/** Two reads find a price, and a write replaces it before they have passed it on: they must pass it on with the version that it had. */
export const slowReaders: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [a, b, c] = servers.cast()
  const key = clients.key()
  clients.hearAll()
  write(troupe, key, [b])
  director.order({ do: 'cut', from: a, to: c })
  slow(troupe, b, [c], 120)
  for (let i = 0; i < 2; i++) clients.ask(c, clients.read(key))
  director.wait(30)
  write(troupe, key, [a])
  clients.hearAll()
  readInPairs(troupe, key, [[b, c]])
}

/** While a read passes on what it has found, its server begins a write that reaches nobody: the read must not tell of that one. */
export const writeDuringRead: TestCase = (troupe) => {
  const { director, servers, clients } = troupe
  const [a, b, c] = servers.cast()
  const key = clients.key()
  clients.hearAll()
  servers.part([c])
  // The first answer to the read comes after 115 to 155 ms, that to the write after 175 to 215 ms, and the read is over after 225 ms or more.
  slow(troupe, b, [a], 100)
  const receipt = clients.ask(a, clients.read(key))
  director.wait(60)
  clients.ask(a, clients.change(key))
  director.wait(105)
  slow(troupe, a, [b], AGES_MS)
  clients.hear(receipt)
  readInPairs(troupe, key, [[b, c]])
}
