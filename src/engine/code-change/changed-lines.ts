import { diffArrays } from 'diff'
import { isSameList, uniqueBy } from '#engine/lib/lists.ts'
import { listLines } from './change.ts'
import { listCodeParts, type CodePart } from './parts.ts'

/** The code with which a step begins: its actions and guards, and at a boot the fields. */
interface EntryPoints {
  readonly methods: readonly string[]
  readonly isBoot: boolean
}

/** Returns the removed and added lines of each changed part that a step can have used, or else of all changed parts. */
export function listChangedLines(originalText: string, text: string, entryPoints: EntryPoints) {
  const original = listCodeParts(originalText)
  const parts = listCodeParts(text)
  const pairs = uniqueBy([...parts, ...original], ({ name }) => name).map((part) => ({
    part,
    before: original.find(({ name }) => name === part.name),
    after: parts.find(({ name }) => name === part.name),
  }))
  const changed = pairs.filter(({ before, after }) => !isSameList(before?.tokens ?? [], after?.tokens ?? []))

  const isUsed = findUsedParts(parts, entryPoints)
  const used = changed.filter(({ part }) => isUsed(part))
  return (used.length > 0 ? used : changed).map(({ part, before, after }) => ({
    name: part.name,
    lines: compareLines(before, after),
  }))
}

/** Compares only names. Every step uses the statechart, and ends with `durableState`. */
function findUsedParts(parts: readonly CodePart[], { methods, isBoot }: EntryPoints) {
  const listNames = (kind: CodePart['kind']) =>
    parts.filter((part) => part.kind === kind).map(({ identifier }) => identifier)
  const canRun = ({ kind }: CodePart) => isBoot || kind !== 'field'

  const names = new Set([...methods, 'durableState', ...(isBoot ? listNames('field') : [])])
  for (const name of names) {
    const named = parts.filter((part) => part.identifier === name && canRun(part))
    for (const token of named.flatMap(({ tokens }) => tokens)) names.add(token)
  }

  for (const machine of listNames('machine')) names.add(machine)
  return (part: CodePart): boolean => canRun(part) && names.has(part.identifier)
}

function compareLines(before: CodePart | undefined, after: CodePart | undefined) {
  return diffArrays(listLines(before).filter(Boolean), listLines(after).filter(Boolean))
    .filter(({ added, removed }) => added || removed)
    .flatMap(({ value, added }) => value.map((text) => ({ sign: added ? '+' : '-', text }) as const))
}
