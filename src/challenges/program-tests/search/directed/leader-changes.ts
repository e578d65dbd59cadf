import { forceHeartbeat } from '../forced-election.ts'
import { sendRequestAndAwait, throwIfViolated } from '../probe-helpers.ts'
import {
  changeLeader,
  commitAndIsolate,
  connectOnly,
  KEY,
  read,
  startCluster,
  tryToLoseWrite,
  write,
  writeToMinority,
  type DirectedCase,
  type FiveServers,
} from './helpers.ts'

/** Cases for five servers, in which a deposed leader keeps one follower (Raft §5.3, §5.4 and §8). */

/** More entries than most programs send in one message. */
const BATCH_LIMIT = 8
/** More entries than the next two leaders append, including their no-ops. */
const LONG_TAIL = 5
/** As many entries as the next leader's no-op and first write. */
const SHORT_TAIL = 2

/**
 * Elects a leader again after its uncommitted writes were truncated. It must not rely on anything from its first term:
 * neither on the reads that it has accepted, nor on the acknowledgements of its follower.
 */
export const reelectTruncatedLeader: DirectedCase = (run, method) => {
  const [old, follower, next, a, b] = startCluster(run, method) as FiveServers
  writeToMinority(run, old, [follower], LONG_TAIL)
  const acks = run.oldMessages.filter(({ from, to }) => from === follower && to === old).slice(-LONG_TAIL)
  if (!changeLeader(run, method, next, [a, b]) || !write(run, next)) return
  for (const server of [old, follower]) read(run, server)

  run.connect([next, old, a, b])
  forceHeartbeat(run, method, next)
  run.settle()
  if (!changeLeader(run, method, old, [a, b])) return
  run.withRollback(() => {
    run.connect()
    run.settle()
    throwIfViolated(run)
  })

  const { settledWrites } = run.seen
  run.connect([old, a])
  sendRequestAndAwait(run, old, KEY, false, () => {
    run.settle()
    run.replay(acks)
  })
  if (run.seen.settledWrites !== settledWrites) tryToLoseWrite(run, method)
}

/** Lets a later leader repair a log whose conflict comes after more common entries than fit in one message. */
export const repairLongLog: DirectedCase = (run, method) => {
  const [old, follower, next, a, b] = startCluster(run, method) as FiveServers
  for (let left = BATCH_LIMIT; left > 0; left--) write(run, old)
  writeToMinority(run, old, [follower], LONG_TAIL)
  if (!changeLeader(run, method, next, [a, b]) || !write(run, next)) return
  forceHeartbeat(run, method, next)
  run.settle()
  if (!changeLeader(run, method, a, [next, b])) return
  run.settle()

  run.connect([a, b, old])
  write(run, a)
  throwIfViolated(run)
  tryToLoseWrite(run, method)
}

/** Plays Raft's Figure 8 with so many old entries that some reach a majority without an entry of the current term. */
export const replicateOldEntries: DirectedCase = (run, method) => {
  const [old, follower, rival, a, b] = startCluster(run, method) as FiveServers
  writeToMinority(run, old, [follower], BATCH_LIMIT)
  if (!changeLeader(run, method, rival, [a, b])) return
  writeToMinority(run, rival, [], 1)
  if (!changeLeader(run, method, old, [follower, a, b])) return
  writeToMinority(run, old, [follower], 1)

  const { settledWrites } = run.seen
  run.connect([old, follower, a])
  forceHeartbeat(run, method, old)
  if (run.settle(() => run.seen.settledWrites !== settledWrites)) tryToLoseWrite(run, method)
}

/**
 * Delivers the messages of a leader's earlier term after it has restarted and been elected again, and then deposes it.
 * The replies to those messages must not confirm a read.
 */
export const answerEarlierTerm: DirectedCase = (run, method) => {
  const [leader, follower, next, a, b] = startCluster(run, method) as FiveServers
  run.isolateAll()
  for (let left = 2; left > 0; left--) read(run, leader)
  run.nemesis.wait(run.hopMs)
  const lost = [a, b].flatMap((id) => run.oldMessages.findLast(({ from, to }) => from === leader && to === id) ?? [])

  run.restart([leader])
  if (!changeLeader(run, method, leader, [follower, next, a, b])) return
  run.settle()
  run.replay(lost)
  run.settle()

  if (changeLeader(run, method, next, [a, b]) && write(run, next)) read(run, leader)
}

/**
 * Sends writes to a deposed leader, the last one just before it steps down. It must acknowledge none of them, not even
 * one that repeats its current value.
 */
export const stepDownWithOpenWrites: DirectedCase = (run, method) => {
  const [old, follower, next, a, b] = startCluster(run, method) as FiveServers
  const current = run.nemesis.operations.at(-1)?.op.value ?? null
  if (!changeLeader(run, method, next, [a, b]) || !write(run, next)) return
  writeToMinority(run, old, [follower], 1)
  run.send([{ to: old, ...run.clients.makeWrite(KEY), value: current }])

  const { deliveries } = run.seen
  const news = run.oldMessages.filter(({ from, to }) => from === next && to === old)
  run.isolateAll()
  run.send([{ to: old, ...run.clients.makeWrite(KEY) }])
  run.settle(() => run.seen.deliveries >= deliveries + 2)
  run.replay(news.slice(-1))

  run.connect()
  forceHeartbeat(run, method, next)
  run.settle()
  read(run, next)
}

/** Deposes a leader that has just accepted a write. It must not append that write in the term of the new leader. */
export const stepDownBeforeAppend: DirectedCase = (run, method) => {
  const [old, , next, a, b] = startCluster(run, method) as FiveServers
  if (!changeLeader(run, method, next, [a, b])) return
  run.settle()

  const { deliveries } = run.seen
  const news = run.oldMessages.filter(({ from, to }) => from === next && to === old)
  run.isolateAll()
  run.send([{ to: old, ...run.clients.makeWrite(KEY) }])
  run.settle(() => run.seen.deliveries > deliveries)
  run.replay(news.slice(-1))
  run.nemesis.wait(2 * run.hopMs)

  run.connect()
  write(run, next)
  forceHeartbeat(run, method, next)
  run.settle()
}

/** Lets a follower with a conflicting log reject a leader's entries once. The rejection must not count as a copy. */
export const rejectWithoutRepair: DirectedCase = (run, method) => {
  const [old, follower, next, a, b] = startCluster(run, method) as FiveServers
  writeToMinority(run, old, [follower], SHORT_TAIL)
  if (!changeLeader(run, method, next, [a, b])) return
  writeToMinority(run, next, [a], SHORT_TAIL + 1)

  const { sends, settledWrites } = run.seen
  connectOnly(run, [next, a, follower])
  forceHeartbeat(run, method, next)
  run.settle(() => run.seen.sends[follower] !== sends[follower])
  run.cut([{ from: next, to: follower }])
  run.settle()

  // Some programs count the copies only when an acknowledgement arrives.
  forceHeartbeat(run, method, next)
  if (run.settle(() => run.seen.settledWrites !== settledWrites)) tryToLoseWrite(run, method)
}

/**
 * Reads from a new leader and its follower before either knows that the last write is committed. The leader then
 * reaches a majority, but can send the follower no more entries.
 */
export const readBeforeFirstCommit: DirectedCase = (run, method) => {
  const [old, follower, next, a, b] = startCluster(run, method) as FiveServers
  commitAndIsolate(run, old, [next, a])
  if (!changeLeader(run, method, next, [follower, b])) return

  connectOnly(run, [next, follower])
  run.settle()
  const sent = run.oldMessages.filter(({ from, sentAt }) => from === next && sentAt >= run.seen.electedAt)
  const types = new Set(sent.map(({ message }) => message.type))
  run.send([next, follower].map((to) => ({ to, ...run.clients.makeRead(KEY) })))
  run.settle()

  connectOnly(run, [next, follower, b])
  run.cut([...types].map((type) => ({ from: next, to: follower, type })))
  forceHeartbeat(run, method, next)
  run.settle()
}
