import type { ReplayableMessage } from '#engine/simulator/faults/message-replay.ts'
import type { NodeId } from '#engine/simulator/protocol.ts'
import { forceHeartbeat } from '../forced-election.ts'
import { hasWriteInLog } from '../probe-helpers.ts'
import type { BugSearchRun } from '../search-run.ts'
import { changeLeader, KEY, read, startCluster, write, type DirectedCase } from './helpers.ts'

/** Cases in which a client's write arrives again. It must take effect exactly once (Raft §8). */

/** Sends a write and waits until it has arrived. Returns its id, and its message for a replay. */
function deliverWrite(run: BugSearchRun, server: NodeId): { id: string; copies: readonly ReplayableMessage[] } {
  const [index = -1] = run.send([{ to: server, ...run.clients.makeWrite(KEY) }])
  const id = run.nemesis.operations[index]?.op.id ?? ''
  const listCopies = () => run.oldMessages.filter(({ message }) => 'id' in message && message.id === id)
  run.settle(() => listCopies().length > 0)
  return { id, copies: listCopies() }
}

/** Repeats a write at once, so that both copies may share a batch. */
export const repeatAtOnce: DirectedCase = (run, method) => {
  const [leader] = startCluster(run, method)
  run.replay(deliverWrite(run, leader).copies)
  run.nemesis.wait(2 * run.hopMs)
  run.settle()
  read(run, leader)
}

/** Repeats two writes at a new leader that has inherited them. It has applied the first one, but not the second. */
export const repeatAtNewLeader: DirectedCase = (run, method) => {
  const [old, next, ...others] = startCluster(run, method)
  const applied = deliverWrite(run, next)
  run.nemesis.wait(6 * run.hopMs)
  forceHeartbeat(run, method, old)
  run.settle()

  const open = deliverWrite(run, next)
  run.nemesis.waitUntil(() => hasWriteInLog(run, next, open.id), 6 * run.hopMs, 1)
  run.isolateAll()

  const stored = [applied, open].filter(({ id }) => hasWriteInLog(run, next, id))
  if (!changeLeader(run, method, next, others)) return
  run.replay(stored.flatMap(({ copies }) => copies))
  write(run, next)
  read(run, next)
}

/** Repeats a write at a leader that has accepted it in an earlier term, and has truncated it since. */
export const repeatTruncatedWrite: DirectedCase = (run, method) => {
  const [old, next, ...others] = startCluster(run, method)
  run.connect([old])
  const { id, copies } = deliverWrite(run, old)
  if (!run.nemesis.waitUntil(() => hasWriteInLog(run, old, id), 3 * run.hopMs, 1)) return
  if (!changeLeader(run, method, next, others)) return

  run.connect()
  if (!write(run, next) || !changeLeader(run, method, old, others)) return
  write(run, old)
  // A write that was refused meanwhile must have no effect, so only an open one may arrive again.
  if (!run.nemesis.operations.some(({ op, outcome }) => op.id === id && outcome === 'open')) return
  run.replay(copies)
  run.settle()
  read(run, old)
}
