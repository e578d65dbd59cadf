/** Converts between the whole text of a changed algorithm and a `CodeChange`, which has only the parts that differ. */
import { hashId } from '#core/engine/primitives/random.ts'
import { untrustedInputLimits } from '#core/engine/scenario/input-limits.ts'
import type { CodeChange } from '#core/engine/scenario/schema.ts'
import { groupBy } from '#lib/lists.ts'
import { CodeChangeError, OutdatedChangeError } from './error.ts'
import { assertReadable, listCodeParts, type CodePart } from './parts.ts'

/** Ignores comments and layout, so that a new comment in the original does not make a link outdated. */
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

/** Returns exactly the text from which `toCodeChange` made `change`. Throws a `CodeChangeError` or an `OutdatedChangeError`. */
export function applyCodeChange(original: string, change: CodeChange): string {
  assertReadable(change.map(({ text }) => text).join(''))

  const before = indexParts(listCodeParts(original))
  const parts = [...before.values()].map(({ name, text }) => ({ name, text }))
  const findIndex = (name: string) => parts.findIndex((part) => part.name === name)

  const outdated = []
  for (const { name, hash, after, text } of change) {
    const old = before.get(name)
    const hasPlace = after === undefined ? old !== undefined : after === '' || findIndex(after) >= 0
    if (!hasPlace || hash !== (old && hashPart(old))) outdated.push({ name, original: old?.text ?? '', changed: text })

    const index = findIndex(name)
    if (index >= 0) parts.splice(index, 1)
    parts.splice(after === undefined ? index : findIndex(after) + 1, 0, { name, text })
  }

  if (outdated.length > 0) throw new OutdatedChangeError(outdated)
  return parts.map(({ text }) => text).join('')
}

/** Returns a test for the methods that differ from the original's, or use something that does. It compares only names. */
export function findAffectedMethods(original: readonly CodePart[], parts: readonly CodePart[]) {
  const listOnlyIn = (own: readonly CodePart[], others: ReadonlyMap<string, CodePart>) =>
    own.filter(({ name, code }) => others.get(name)?.code !== code)
  const changed = [...listOnlyIn(parts, indexParts(original)), ...listOnlyIn(original, indexParts(parts))]

  // A field's initializer runs only when a server boots, which is always in QuickJS.
  const isCode = ({ kind }: CodePart) => kind !== 'field'
  const affected = new Set(changed.filter(isCode).map(({ identifier }) => identifier))
  const users = groupBy(
    parts.filter(isCode).flatMap(({ identifier, tokens }) => tokens.map((token) => ({ token, identifier }))),
    ({ token }) => token,
  )
  for (const name of affected) {
    for (const { identifier } of users.get(name) ?? []) affected.add(identifier)
  }

  // Every action ends with a call of `durableState`.
  const affectsAll = affected.has('durableState') || changed.some(({ kind }) => kind === 'class' || kind === 'machine')
  return (method: string): boolean => affectsAll || affected.has(method)
}

const inputNames = { clock: ['now', 'wallTime'], random: ['random'] }

/** Returns an input that some part reads more often than in the original, itself or through a function's result. */
export function findAddedInput(original: readonly CodePart[], parts: readonly CodePart[]) {
  const before = indexParts(original)
  const queries = original.filter(({ kind, code }) => kind === 'function' && /\breturn [^\n]+\s+\}$/.test(code))

  return (['clock', 'random'] as const).find((input) => {
    const names = new Set(inputNames[input])
    for (const name of names) {
      for (const { identifier, tokens } of queries) if (tokens.includes(name)) names.add(identifier)
    }

    const countReads = (part?: CodePart) => part?.tokens.filter((token) => names.has(token)).length ?? 0
    return parts.some((part) => countReads(part) > countReads(before.get(part.name)))
  })
}
