/** Converts between the whole text of a changed algorithm and a `CodeChange`, which has only the parts that differ. */
import { hashId } from '#engine/simulator/primitives/random.ts'
import { untrustedInputLimits } from '#engine/simulator/scenario/input-limits.ts'
import type { CodeChange } from '#engine/simulator/scenario/schema.ts'
import { CodeChangeError, OutdatedChangeError, type OutdatedPart } from './error.ts'
import { assertReadable, listCodeParts, type CodePart } from './parts.ts'

/** Ignores comments and layout. Links contain these hashes, so the function must never change. */
const hashPart = ({ tokens }: CodePart): string => (hashId(tokens.join(' ')) >>> 0).toString(36)

const indexParts = (parts: readonly CodePart[]) => new Map(parts.map((part) => [part.name, part]))

/** Returns how `text` differs from `original`, or undefined if it does not. Throws a `CodeChangeError`. */
export function toCodeChange(original: string, text: string): CodeChange | undefined {
  const before = indexParts(listCodeParts(original))
  const parts = listCodeParts(text.replaceAll('\r\n', '\n'))

  const change: CodeChange[number][] = []
  let lastKeptAt = -1
  for (const [i, part] of parts.entries()) {
    const old = before.get(part.name)
    const isInPlace = old !== undefined && old.from > lastKeptAt
    if (isInPlace) lastKeptAt = old.from
    if (isInPlace && old.text === part.text) continue

    assertShort(part)
    const place = !isInPlace && { after: parts[i - 1]?.name ?? '' }
    change.push({ name: part.name, ...(old && { hash: hashPart(old) }), ...place, text: part.text })
  }

  const after = indexParts(parts)
  for (const old of before.values()) {
    if (!after.has(old.name)) change.push({ name: old.name, hash: hashPart(old), text: '' })
  }

  return change.length > 0 ? change : undefined
}

function assertShort({ name, text, line }: CodePart): void {
  const { paragraphChars } = untrustedInputLimits
  if (text.length > paragraphChars)
    throw new CodeChangeError(`${name} has more than ${paragraphChars} characters. Split it.`, line)
}

/** Returns the changed parts whose original is no longer the code that the change was made in. */
export function listOutdatedParts(original: string, change: CodeChange): readonly OutdatedPart[] {
  const before = indexParts(listCodeParts(original))

  return change.flatMap(({ name, hash, text }) => {
    const old = before.get(name)
    const isCurrent = hash === (old && hashPart(old))
    return isCurrent ? [] : { name, original: old?.text ?? '', changed: text }
  })
}

/**
 * Returns exactly the text from which `toCodeChange` made `change`. An outdated part replaces today's original. Throws a
 * `CodeChangeError` or an `OutdatedChangeError`.
 */
export function applyCodeChange(original: string, change: CodeChange): string {
  assertReadable(change.map(({ text }) => text).join(''))

  const originalParts = listCodeParts(original)
  assertPartsExist(originalParts, change)

  const parts = originalParts.map(({ name, text }) => ({ name, text }))
  for (const { name, after, text } of change) {
    const index = parts.findIndex((part) => part.name === name)
    if (index >= 0) parts.splice(index, 1)
    parts.splice(after === undefined ? index : findPlace(parts, name, after), 0, { name, text })
  }

  return parts.map(({ text }) => text).join('')
}

/** Nothing would call the replacement of a part that is gone, so a run would show the original as if it were the change. */
function assertPartsExist(original: readonly CodePart[], change: CodeChange): void {
  const before = indexParts(original)
  const isNew = ({ hash, after }: CodeChange[number]) => hash === undefined && after !== undefined

  const gone = change.filter((part) => !isNew(part) && !before.has(part.name))
  if (gone.length > 0)
    throw new OutdatedChangeError(gone.map(({ name, text }) => ({ name, original: '', changed: text })))
}

/** Returns the index for a new or moved part. If the part before it is gone, it goes to the end of its class or object. */
function findPlace(parts: readonly Pick<CodePart, 'name'>[], name: string, after: string): number {
  const names = parts.map((part) => part.name)
  if (after === '' || names.includes(after)) return names.indexOf(after) + 1

  const parent = name.split('.').slice(0, -1).join('.')
  return names.indexOf(`${parent}:end`)
}

/**
 * Returns a test for the methods that differ from the original's, or use a function or a constant that does. A call of
 * another method does not count, because it is noticed when it happens. It compares only names.
 */
export function findAffectedMethods(original: readonly CodePart[], parts: readonly CodePart[]) {
  const listOnlyIn = (own: readonly CodePart[], others: ReadonlyMap<string, CodePart>) =>
    own.filter(({ name, code }) => others.get(name)?.code !== code)
  const changed = [...listOnlyIn(parts, indexParts(original)), ...listOnlyIn(original, indexParts(parts))]

  // A field's initializer runs only when a server boots, which is always in QuickJS.
  const isCode = ({ kind }: CodePart) => kind !== 'field'
  const addUsers = (counts: (user: CodePart, used: CodePart) => boolean) => {
    const reached = new Set(changed.filter(isCode))
    for (const used of reached) {
      const users = parts.filter((user) => isCode(user) && user.tokens.includes(used.identifier) && counts(user, used))
      for (const user of users) reached.add(user)
    }
    return new Set([...reached].map(({ identifier }) => identifier))
  }

  // Every action ends with a call of `durableState`.
  const affectsAll =
    addUsers(() => true).has('durableState') || changed.some(({ kind }) => kind === 'class' || kind === 'machine')
  const affected = addUsers((user, used) => !isMethod(used) || user.tokens.includes('super'))
  return (method: string): boolean => affectsAll || affected.has(method)
}

const isMethod = ({ kind, name, identifier }: CodePart): boolean => kind === 'function' && name !== identifier

const inputNames = { clock: ['now', 'wallTime', 'mono', 'wall'], random: ['random'] }

/** Returns the lines of a part, without its comments. */
export function listLines(part: CodePart | undefined): readonly string[] {
  const lines = part?.code.replaceAll(/\/\*.*?\*\/|\/\/[^\n]*/gs, '').split('\n') ?? []
  return lines.map((line) => line.trim())
}

/** Returns an input that a new or changed line reads, itself or through a function's result. */
export function findAddedInput(original: readonly CodePart[], parts: readonly CodePart[]) {
  const before = indexParts(original)
  const newWords = parts.flatMap((part) => {
    const oldLines = new Set(listLines(before.get(part.name)))
    return listLines(part).flatMap((line) => (oldLines.has(line) ? [] : line.split(/\W+/)))
  })
  const queries = original.filter(({ kind, code }) => kind === 'function' && /\breturn [^\n]+\s+\}$/.test(code))

  return (['clock', 'random'] as const).find((input) => {
    const names = new Set(inputNames[input])
    for (const name of names) {
      for (const { identifier, tokens } of queries) if (tokens.includes(name)) names.add(identifier)
    }

    return newWords.some((word) => names.has(word))
  })
}
