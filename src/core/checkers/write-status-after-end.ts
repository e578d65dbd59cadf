import type { Reducer, Micros } from '../engine/protocol.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { CheckInput } from './checker.ts'
import type { WriteDurability, DurabilityByWrite } from './write-status.ts'
import type { CopyChangeLog } from './reducers/copy-changes.ts'

type GetDurability = (input: CheckInput) => DurabilityByWrite

/** Wraps `getDurability` so that a write lost at the planned end stays lost until a server serves it. */
export function withPersistentLosses(
  getDurability: GetDurability,
  changeReducer: Reducer<CopyChangeLog>,
): GetDurability {
  const durabilityAtEnd = memoizeWeak(getPersistent)
  return getPersistent

  function getPersistent(input: CheckInput): DurabilityByWrite {
    const { atPlannedEnd } = input
    const writes = getDurability(input)
    if (!atPlannedEnd) return writes
    const before = durabilityAtEnd(atPlannedEnd)
    const servedAgain = servedSince(atPlannedEnd.at, input.stateOf(changeReducer))
    return new Map(
      [...writes].map(([op, write]) => {
        const atEnd = before.get(op)
        return [op, atEnd?.fate === 'lost' && !servedAgain.has(op) ? stillLost(write, atEnd) : write]
      }),
    )
  }
}

function stillLost(write: WriteDurability, atEnd: WriteDurability): WriteDurability {
  if (write.fate === 'atRisk') return { ...atEnd, ...write, fate: 'lost' }
  return write.fate === 'lost' && atEnd.lostAt !== undefined ? { ...write, lostAt: atEnd.lostAt } : write
}

function servedSince(at: Micros, { latest }: CopyChangeLog): ReadonlySet<string> {
  const served = new Set<string>()
  for (let change = latest; change !== undefined && change.event.at > at; change = change.previous)
    for (const { op } of change.added) served.add(op)
  return served
}
