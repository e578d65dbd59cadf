import type { Value } from '../protocol.ts'

/** A transaction's row filter: `true` for all rows, or a condition on the value (as in Hermitage). */
export type RowPredicate = true | readonly ['=', Value] | readonly ['mod', number, number] | readonly ['>', number]

export function parseRowPredicate(value: Value): RowPredicate | undefined {
  if (value === true) return true
  if (!Array.isArray(value)) return undefined

  const [operator, first, second] = value as readonly Value[]
  if (operator === '=' && value.length === 2 && first !== undefined) return ['=', first]
  if (operator === '>' && value.length === 2 && typeof first === 'number') return ['>', first]

  const isModulus = typeof first === 'number' && first > 0 && typeof second === 'number'
  return operator === 'mod' && value.length === 3 && isModulus ? ['mod', first, second] : undefined
}

/** Tests a row's value. Null (an absent row) never matches. As in SQL, `mod` keeps the dividend's sign. */
export function matchesRowPredicate(predicate: RowPredicate, value: Value): boolean {
  if (value === null) return false
  if (predicate === true) return true
  if (predicate[0] === '=') return JSON.stringify(value) === JSON.stringify(predicate[1])

  if (typeof value !== 'number') return false
  return predicate[0] === '>' ? value > predicate[1] : value % predicate[1] === predicate[2]
}

export function describeRowPredicate(predicate: RowPredicate): string {
  if (predicate === true) return 'all rows'
  if (predicate[0] === '=') return `rows with value ${JSON.stringify(predicate[1])}`
  if (predicate[0] === '>') return `rows with value > ${predicate[1]}`
  return `rows with value mod ${predicate[1]} = ${predicate[2]}`
}
