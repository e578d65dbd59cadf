import type { Op, Value } from '../../../../core/engine/protocol.ts'
import type { Progress, ResultMessage, Statement } from '../definitions.ts'

/** The steps of a transaction as an operation has them, and what they come to once earlier ones are answered. */

export type Step = NonNullable<Op['txn']>[number]

const DEFAULT_KEY = 'x'

/** A single read or write is a transaction of one step. */
export function stepsOf({ op, key = DEFAULT_KEY, value = null, txn }: Op): readonly Step[] {
  if (txn) return txn
  if (op === 'read') return [{ do: 'read', key }]
  return op === 'write' ? [{ do: 'write', key, value }] : []
}

/** Where a transaction ends, by a `commit` or an `abort`. */
export function lastPlace(op: Op): number {
  const steps = stepsOf(op)
  const end = steps.findIndex(isEnd)
  return end < 0 ? steps.length : end
}

export const firstPlace = (op: Op): number => (stepsOf(op)[0]?.do === 'begin' ? 0 : -1)

/** A `begin` and a `commit` that are not written there go without saying. */
export function stepAt({ op, place, counts }: Pick<Progress, 'op' | 'place' | 'counts'>): Step {
  if (place < 0) return { do: 'begin' }
  const step = stepsOf(op)[place] ?? { do: 'commit' }
  const sum = step.do === 'write' ? sumOf(step.value, counts) : undefined
  return sum === undefined ? step : { ...step, value: sum }
}

/**
 * `['step', 1, '+', 5]` is what step 1 counted, plus 5. The session works it out, as a program does with what it has read: the database
 * is sent a plain number, and does not know where that comes from.
 */
function sumOf(value: Value | undefined, counts: Progress['counts']): number | undefined {
  if (!Array.isArray(value) || value.length !== 4) return undefined
  const [word, step, sign, more] = value as readonly Value[]
  if (word !== 'step' || typeof step !== 'number' || sign !== '+' || typeof more !== 'number') return undefined
  return (counts[step] ?? 0) + more
}

export const isEnd = ({ do: what }: Pick<Step, 'do'>): boolean => what === 'commit' || what === 'abort'

/** A step may depend on what an earlier one counted. */
function isMeant({ if: condition }: Step, { counts }: Progress): boolean {
  if (!condition) return true
  const count = counts[condition.step] ?? 0
  return count >= (condition.min ?? -Infinity) && count <= (condition.max ?? Infinity)
}

/** At the next step that is meant, with what the one before has told. */
export function onward<P extends Progress>(
  progress: P,
  { told, count }: Pick<ResultMessage, 'told' | 'count'>,
): { readonly next: P; readonly skipped: readonly Step[] } {
  const counts = { ...progress.counts, [progress.place]: count }
  const known = { ...progress, told: [...progress.told, ...told], counts }
  const skipped: Step[] = []
  let place = progress.place + 1
  for (let step = stepAt({ ...known, place }); !isMeant(step, known); step = stepAt({ ...known, place })) {
    skipped.push(step)
    place++
  }
  return { next: { ...known, place }, skipped }
}

/** What is said of a step: not when, nor on which condition. */
export const wordsOf = ({ do: what, key, value }: Step): Pick<Statement, 'do' | 'key' | 'value'> => ({
  do: what,
  ...(key !== undefined && { key }),
  ...(value !== undefined && { value }),
})

/** A step as the stories name it. */
export const nameOf = ({ do: what, key }: Step): string => (key === undefined ? what : `${what} ${key}`)
