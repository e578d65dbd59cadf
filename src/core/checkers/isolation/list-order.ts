import type { Value } from '../../engine/protocol.ts'
import type { ObservedRead } from './observed-reads.ts'
import { toValueToken } from './transactions.ts'
import type { ValueToken } from './transactions.ts'

/** The version order of one list, inferred from its longest read (Kingsbury & Alvaro 2020, §4). */
export interface ListOrder {
  readonly key: string
  /** The longest list that was read, without duplicates. */
  readonly elements: readonly Value[]
  readonly indexByToken: ReadonlyMap<ValueToken, number>
  /** The number of leading list elements that were seen by internally consistent reads. */
  readonly trustedLength: number
  /** For each element, the earliest read that contains it. Internally consistent reads are preferred. */
  readonly firstReads: readonly ObservedRead[]
  /** The reads that are a prefix of the longest list, each with the index of its last element (-1: empty). */
  readonly compatible: readonly { readonly read: ObservedRead; readonly index: number }[]
  readonly incompatible: readonly ObservedRead[]
  /** List elements that occur only in reads that are no prefix of the longest list, each with its first read. */
  readonly extraValues: ReadonlyMap<ValueToken, ObservedValue>
  readonly duplicate: ObservedValue | undefined
}

export interface ObservedValue {
  readonly key: string
  readonly value: Value
  readonly read: ObservedRead
}

export const getReadList = ({ output }: ObservedRead): readonly Value[] => output as readonly Value[]

export function inferListOrder(key: string, reads: readonly ObservedRead[]): ListOrder {
  const trusted = getLongestList(reads.filter(({ isConsistent }) => isConsistent))
  const longest = getLongestList(
    reads.filter((read) => commonPrefixLength(trusted, getReadList(read)) === trusted.length),
  )
  const elements = [...new Map(longest.map((value) => [toValueToken(value), value])).values()]
  const indexByToken = new Map(elements.map((value, index) => [toValueToken(value), index]))
  const compared = reads.map((read) => ({ read, prefixLength: commonPrefixLength(getReadList(read), longest) }))
  const compatible = compared.flatMap(({ read, prefixLength }) => {
    const hasNoDuplicates = elements.length === longest.length
    const index = (hasNoDuplicates ? prefixLength : new Set(getReadList(read).map(toValueToken)).size) - 1
    return prefixLength === getReadList(read).length ? [{ read, index }] : []
  })
  const incompatible = compared.filter(({ read, prefixLength }) => prefixLength < getReadList(read).length)
  const withDuplicates = elements.length < longest.length ? reads.filter((read) => getReadList(read) === longest) : []
  return {
    key,
    elements,
    indexByToken,
    trustedLength: new Set(trusted.map(toValueToken)).size,
    firstReads: findFirstReads(compatible, elements.length),
    compatible,
    incompatible: incompatible.map(({ read }) => read),
    extraValues: findExtraValues(incompatible, indexByToken),
    duplicate: findDuplicate(
      [...withDuplicates.map((read) => ({ read, prefixLength: 0 })), ...incompatible],
      indexByToken,
    ),
  }
}

/** A read with the length of the prefix that it shares with the longest list. */
interface ComparedRead {
  readonly read: ObservedRead
  readonly prefixLength: number
}

const getLongestList = (reads: readonly ObservedRead[]): readonly Value[] =>
  reads.reduce<readonly Value[]>(
    (best, read) => (getReadList(read).length > best.length ? getReadList(read) : best),
    [],
  )

function commonPrefixLength(a: readonly Value[], b: readonly Value[]): number {
  const end = Math.min(a.length, b.length)
  let i = 0
  while (i < end && (a[i] === b[i] || toValueToken(a[i] as Value) === toValueToken(b[i] as Value))) i++
  return i
}

const isBetterWitness = (read: ObservedRead, than: ObservedRead | undefined): boolean =>
  than === undefined || (read.isConsistent === than.isConsistent ? read.txn.end < than.txn.end : read.isConsistent)

function findFirstReads(compatible: ListOrder['compatible'], length: number): readonly ObservedRead[] {
  const firstReads: ObservedRead[] = []
  for (const { read, index } of compatible) {
    if (index >= 0 && isBetterWitness(read, firstReads[index])) firstReads[index] = read
  }
  for (let index = length - 2; index >= 0; index--) {
    const later = firstReads[index + 1]
    if (later !== undefined && isBetterWitness(later, firstReads[index])) firstReads[index] = later
  }
  return firstReads
}

function findExtraValues(
  incompatible: readonly ComparedRead[],
  indexByToken: ListOrder['indexByToken'],
): ListOrder['extraValues'] {
  const extraValues = new Map<ValueToken, ObservedValue>()
  for (const { read, prefixLength } of incompatible) {
    for (const value of getReadList(read).slice(prefixLength)) {
      const token = toValueToken(value)
      if (indexByToken.has(token) || !isBetterWitness(read, extraValues.get(token)?.read)) continue
      extraValues.set(token, { key: read.key, value, read })
    }
  }
  return extraValues
}

function findDuplicate(
  candidates: readonly ComparedRead[],
  indexByToken: ListOrder['indexByToken'],
): ObservedValue | undefined {
  for (const { read, prefixLength } of candidates) {
    const seen = new Set<ValueToken>()
    for (const value of getReadList(read).slice(prefixLength)) {
      const token = toValueToken(value)
      if (seen.has(token) || (indexByToken.get(token) ?? prefixLength) < prefixLength)
        return { key: read.key, value, read }
      seen.add(token)
    }
  }
  return undefined
}
