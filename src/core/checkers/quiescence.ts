import { microsToMs } from '../engine/protocol.ts'
import type { CheckInput } from './checker.ts'
import { isUnderWay } from './write-status.ts'
import type { Discards } from './reducers/discards.ts'
import { atMs, counted } from './strings.ts'

export const whyNotOver = ({ at, endsAt }: CheckInput): string | undefined =>
  at < endsAt ? `It is decided at the end, at ${atMs(endsAt)}.` : undefined

/**
 * Why nothing final can be said yet of what the nodes hold; undefined once the run is over and has come to rest: no operation is
 * open, and no disk has changed for its last `quietMs`.
 */
export function whyNotQuiescent(facts: CheckInput, { changedAt }: Discards): string | undefined {
  const { at, endsAt, quiet, operations } = facts
  if (at < endsAt) return whyNotOver(facts)
  const open = operations.filter(({ outcome }) => outcome === 'open').length
  if (open > 0) return `The run did not come to rest: ${counted(open, 'operation')} still open at its end.`
  if (changedAt > at - quiet) {
    return `The run did not come to rest: a disk changed at ${atMs(changedAt)}, within its last ${microsToMs(quiet)} ms.`
  }
  return undefined
}

/** The end of a run without those who wait for an answer though nothing of their question is on its way: they change no server any more. */
export function withoutIdle(facts: CheckInput): CheckInput {
  const { at, endsAt, operations } = facts
  if (at < endsAt) return facts
  return {
    ...facts,
    operations: operations.filter((record) => record.outcome !== 'open' || isUnderWay(record, facts)),
  }
}
