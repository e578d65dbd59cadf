import { groupBy } from '../../../lib/lists.ts'
import type { Call, History } from '../history.ts'
import { sessionOf } from '../operation-strings.ts'
import { findEarliestViolation } from '../history-result.ts'
import type { ConsistencyViolation, ConsistencyResult } from '../history-result.ts'
import { getObservedObjects } from './object-history.ts'
import type { ObjectHistory } from './object-history.ts'

/** Checks each key separately and returns the earliest violation, or `okMessage` if there is none. */
export function checkPerKey(
  history: History,
  okMessage: string,
  checkKey: (object: ObjectHistory) => ConsistencyViolation | undefined,
): ConsistencyResult {
  if (history.calls.some(({ does }) => does === 'txn'))
    return { holds: null, why: 'What transactions see is judged with their isolation.' }
  const objects = getObservedObjects(history)
  const violation = findEarliestViolation(
    objects.flatMap((object) => (object.kind === null ? [] : (checkKey(object) ?? []))),
  )
  if (violation) return violation
  const mixed = objects.find(({ kind }) => kind === null)
  if (mixed === undefined) return { holds: true, why: okMessage }
  return { holds: null, why: describeMixedTypes(mixed) }
}

function describeMixedTypes({ key, updates }: ObjectHistory): string {
  const kinds = [...new Set(updates.map(({ does }) => does))].join(' and ')
  return `${key === '' ? 'It' : key} is used by ${kinds} at once: which version a read shows cannot be told.`
}

export function groupCallsBySession({ updates, reads }: ObjectHistory): readonly (readonly Call[])[] {
  const answered = [...updates.filter(({ outcome }) => outcome === 'ok'), ...reads]
  const inOrder = answered.sort((a, b) => a.start - b.start)
  return [...groupBy(inOrder, sessionOf).values()]
}
