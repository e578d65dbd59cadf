import type { Reducer } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'
import type { Checker, CheckInput } from './checker.ts'
import type { Writers } from './reducers/writers.ts'
import { isAcknowledgedLate, isAcknowledgedWrite, readerOf, showsState } from './operations.ts'

/** Promises that nothing could have broken yet: each says why, or undefined once it was put to the test. */

type WhyUntested = NonNullable<Checker['whyUntested']>

const isAny = (
  { operations, protocol }: CheckInput,
  is: (record: OperationRecord, does: ReturnType<ReturnType<typeof readerOf>>) => boolean,
): boolean => {
  const doesOf = readerOf(protocol)
  return operations.some((record) => is(record, doesOf(record)))
}

export const nothingRead: WhyUntested = (facts) =>
  isAny(facts, ({ outcome }, does) => outcome === 'ok' && showsState(does))
    ? undefined
    : 'Nothing has been read that it could be judged by.'

export function nothingAcknowledged(facts: CheckInput): string | undefined {
  if (isAny(facts, isAcknowledgedWrite)) return undefined
  return isAny(facts, isAcknowledgedLate)
    ? 'No write was acknowledged before its client had gone on.'
    : 'No write has been acknowledged.'
}

export const nothingAsked: WhyUntested = (facts) =>
  isAny(facts, (_, does) => does !== undefined && does !== 'read') ? undefined : 'Nobody has asked for an effect.'

export const nothingCommitted: WhyUntested = (facts) =>
  isAny(facts, ({ outcome }, does) => outcome === 'ok' && does === 'txn')
    ? undefined
    : 'No transaction has been committed.'

/** At the end no server may hold what failed: that is looked at too. */
export const nothingShown: WhyUntested = (facts) =>
  isOver(facts) && holdsAnything(facts) && hasFailedWrite(facts) ? undefined : nothingRead(facts)

export const hasFailedWrite = (facts: CheckInput): boolean =>
  isAny(facts, ({ outcome }, does) => outcome === 'failed' && does !== undefined && does !== 'read')

export const nobodyWrites =
  (writers: Reducer<Writers>): WhyUntested =>
  ({ recall }) =>
    recall(writers).hasBeen ? undefined : 'No node has been in charge of everything alone.'

/** One that is alone now may have company before the end. */
export function nobodyToDifferFrom(facts: CheckInput): string | undefined {
  const running = facts.nodes.filter(({ up }) => up === 'up')
  if (facts.nodes.length > 1 && !isOver(facts)) return undefined
  if (running.length < 2) return 'No two servers run that could differ.'
  return holdsAnything(facts) ? undefined : 'No server holds anything that was written.'
}

const isOver = ({ at, endsAt }: CheckInput): boolean => at >= endsAt

const holdsAnything = ({ nodes, protocol }: CheckInput): boolean =>
  nodes.some((node) => protocol.replica(node).length > 0)
