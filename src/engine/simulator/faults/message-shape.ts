import type { Message, Protocol } from '../protocol.ts'

function getKind(value: unknown): string {
  if (value === null) return 'null'
  if (Array.isArray(value)) return 'a list'
  return typeof value === 'object' ? 'an object' : `a ${typeof value}`
}

const isPlainValue = (value: unknown) => typeof value === 'string' || typeof value === 'number'

/** An item such as `['word', 2]` has a meaning for each position. */
function isTuple(list: readonly unknown[], path: readonly string[]): boolean {
  const isItem = /^\d+$/.test(path.at(-1) ?? '')
  return isItem && new Set(list.map(getKind)).size > 1
}

/**
 * Returns why `altered` lacks the fields and types of `real`, or undefined if it has them. Handlers, checkers and views
 * rely on the declared type of a message, and `real` is the only description of that type in a run.
 */
export function whyMalformed({ optionalFields = [] }: Protocol, real: Message, altered: Message): string | undefined {
  function compare(before: unknown, after: unknown, path: readonly string[]): string | undefined {
    const name = path.join('.')
    if (before === after) return undefined
    if (before === undefined) return `the message has no field “${name}”`
    if (after === undefined) return optionalFields.includes(name) ? undefined : `“${name}” cannot be deleted`

    const isPlainPayload = path.at(-1) === 'value' && isPlainValue(before) && isPlainValue(after)
    if (isPlainPayload) return undefined
    if (getKind(before) !== getKind(after)) return `“${name}” must be ${getKind(before)}`

    if (typeof before !== 'object') return undefined
    if (Array.isArray(before)) return compareLists(before, after as unknown[], path)
    return compareObjects(before as object, after as object, path)
  }

  function compareObjects(before: object, after: object, path: readonly string[]): string | undefined {
    const fieldsBefore = new Map(Object.entries(before))
    const fieldsAfter = new Map(Object.entries(after))
    const keys = new Set([...fieldsBefore.keys(), ...fieldsAfter.keys()])

    const problems = [...keys].map((key) => compare(fieldsBefore.get(key), fieldsAfter.get(key), [...path, key]))
    return problems.find(Boolean)
  }

  function compareLists(before: readonly unknown[], after: readonly unknown[], path: readonly string[]) {
    if (before.length === 0 && after.length > 0) return `“${path.join('.')}” must stay empty`
    if (after.length !== before.length && isTuple(before, path))
      return `“${path.join('.')}” must have ${before.length} items`

    const problems = after.map((item, i) => {
      const compareWith = (model: unknown) => compare(model, item, [...path, `${i}`])

      // In a list of another length, the items may have moved.
      const fitsAnotherPlace = before.length !== after.length && before.some((model) => !compareWith(model))
      if (fitsAnotherPlace) return undefined

      return compareWith(before[Math.min(i, before.length - 1)])
    })
    return problems.find(Boolean)
  }

  return compare(real, altered, [])
}
