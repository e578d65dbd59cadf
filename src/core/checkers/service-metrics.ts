import { microsToMs, type Micros, type Protocol } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'
import type { CheckInput } from './checker.ts'
import { isAcknowledgedWrite, readerOf } from './operations.ts'
import type { WriteFates } from './write-status.ts'

/** What the clients got for their requests. Whatever they asked counts, reads and writes alike. */

/** A request that is still open says nothing before the end of the run; then nobody will answer it any more. */
const isSettled = ({ outcome }: OperationRecord, { at, endsAt }: CheckInput): boolean =>
  outcome !== 'open' || at >= endsAt

/** The share of requests that were answered ok, 0 to 1, among those that ended, and at the end of the run all. Null of none. */
export function availability(facts: CheckInput): number | null {
  const settled = facts.operations.filter((record) => isSettled(record, facts))
  const ok = settled.filter(({ outcome }) => outcome === 'ok').length
  return settled.length === 0 ? null : ok / settled.length
}

/** Ok answers per second of virtual time since the run began. Null at its very beginning. */
export function goodput({ at, operations }: CheckInput): number | null {
  const ok = operations.filter(({ outcome }) => outcome === 'ok').length
  return at === 0 ? null : (ok * 1000) / microsToMs(at)
}

/**
 * The longest time for which one client waited to be served (RTO), in ms: from the call of its first request that was not answered
 * ok until its next ok answer, or until now. A request that is still open begins no such time before the end of the run. 0 if all
 * were answered ok, null if nobody asked.
 */
export function timeToRestoreMs(facts: CheckInput): number | null {
  if (facts.operations.length === 0) return null
  const waitsSince = new Map<string, Micros>()
  let longest = 0
  for (const record of facts.operations) {
    const { client, outcome, calledAt, returnedAt } = record
    const since = waitsSince.get(client)
    if (outcome === 'ok') {
      if (since !== undefined) longest = Math.max(longest, (returnedAt ?? calledAt) - since)
      waitsSince.delete(client)
    } else if (since === undefined && isSettled(record, facts)) {
      waitsSince.set(client, calledAt)
    }
  }
  for (const since of waitsSince.values()) longest = Math.max(longest, facts.at - since)
  return microsToMs(longest)
}

/** How long the acknowledged writes took from call to answer, in ms, ascending. */
export function ackLatenciesMs(operations: readonly OperationRecord[], protocol: Protocol): readonly number[] {
  const doesOf = readerOf(protocol)
  return operations
    .filter((record) => isAcknowledgedWrite(record, doesOf(record)))
    .map(({ calledAt, returnedAt }) => microsToMs((returnedAt ?? calledAt) - calledAt))
    .sort((a, b) => a - b)
}

/** The longest time from a request to its answer, or to now where there is none, in ms; null where nobody has asked. */
export function longestWaitMs({ operations, at }: CheckInput): number | null {
  const waits = operations.map(({ calledAt, returnedAt = at }) => returnedAt - calledAt)
  return waits.length === 0 ? null : microsToMs(waits.reduce((longest, each) => Math.max(longest, each)))
}

/** The smallest value that at least so many percent do not exceed; null of nothing. `sorted` ascends. */
export function percentile(sorted: readonly number[], percent: number): number | null {
  return sorted[Math.max(Math.ceil((percent / 100) * sorted.length) - 1, 0)] ?? null
}

/** Of an even number, half way between the middle two; null of nothing. `sorted` ascends. */
export function median(sorted: readonly number[]): number | null {
  const upper = sorted[Math.floor(sorted.length / 2)]
  const lower = sorted[Math.ceil(sorted.length / 2) - 1]
  return upper === undefined || lower === undefined ? null : (lower + upper) / 2
}

/**
 * How far back the losses reach (RPO), in ms: from the acknowledgement of the first write that is lost to the event that took the
 * last live copy of any; of a write that no node ever held, to its own acknowledgement. 0 if none is lost.
 */
export function lostWindowMs({ operations }: CheckInput, fates: WriteFates): number {
  let from = Infinity
  let to = -Infinity
  for (const { op, calledAt, returnedAt = calledAt } of operations) {
    const fate = fates.get(op.id)
    if (fate?.fate !== 'lost') continue
    from = Math.min(from, returnedAt)
    to = Math.max(to, fate.lostBy?.at ?? returnedAt)
  }
  return to > from ? microsToMs(to - from) : 0
}
