import { algorithmsInCourseOrder } from '#protocols/catalog/algorithm-groups.ts'
import { getAlgorithmPath, unsupportedAlgorithms } from '#protocols/catalog/algorithms.ts'
import { glossary } from '#visualizer/lessons/ui/lesson/glossary/glossary.ts'
import type { SiteSearchEntry } from './entries.ts'
import { getStem, toAllWords, toQueryWords } from './words.ts'

/** Finds the algorithms and tools that a query names. */

/**
 * How surely a name means its page, surest first.
 * - `proper`: "Raft", "2PC", "Two-phase commit".
 * - `descriptive`: "log compaction", "history checker".
 * - `common`: "quorum", "heartbeats". Questions about other algorithms use these words too.
 */
const strengths = ['proper', 'descriptive', 'common'] as const

export interface SubjectName {
  /** An algorithm without a simulation has no entry. Its name only hides the names in it, as "Fast Paxos" does. */
  readonly entry: SiteSearchEntry | undefined
  readonly words: readonly string[]
  readonly strength: (typeof strengths)[number]
}

export interface Subject extends SubjectName {
  readonly entry: SiteSearchEntry
}

/** Other stop words are a part of a name: "Ben" does not name Ben-Or. */
const JOINING_WORDS = new Set(['a', 'and', 's', 'the'])

const toNameWords = (text: string) => toAllWords(text).filter((word) => !JOINING_WORDS.has(word))

const isCapitalized = (name: string): boolean => /^\d*\p{Lu}/u.test(name)

function toAlgorithmName(entry: SiteSearchEntry, name: string, isProper: boolean): SubjectName {
  const words = toNameWords(name)
  if (words.length > 1) return { entry, words, strength: isProper ? 'proper' : 'descriptive' }

  // The glossary spells a common noun, such as "quorum", in lower case.
  const isCommon = !isProper || Object.hasOwn(glossary, words.join(' '))
  return { entry, words, strength: isCommon ? 'common' : 'proper' }
}

/** The slug is the title's short form, such as "bully". A capitalized keyword is a product or an author, such as "Kafka". */
function listAlgorithmNames(entry: SiteSearchEntry, slug: string): readonly SubjectName[] {
  const { title, aliases, terms = [] } = entry
  const names = [title, ...aliases, ...terms.filter(isCapitalized)]
  const isAlias = aliases.includes(toNameWords(slug).join(' '))
  return [
    ...names.map((name) => toAlgorithmName(entry, name, isCapitalized(name))),
    toAlgorithmName(entry, slug, !isAlias),
  ]
}

export const hasOwnPage = ({ id, path }: SiteSearchEntry): boolean => id === path

/** Leaves out the names that are everyday words, such as "Share" and "export". */
function listToolNames(entry: SiteSearchEntry): readonly SubjectName[] {
  const { title, aliases } = entry
  const isDistinct = (name: string) => name.includes(' ') || (name !== title && isCapitalized(name))
  // A tool without a page of its own, such as "Server logs", works on the algorithm that the query is about.
  const strength = hasOwnPage(entry) ? 'descriptive' : 'common'
  return [title, ...aliases].filter(isDistinct).map((name) => ({ entry, words: toNameWords(name), strength }))
}

export function listSubjectNames(entries: readonly SiteSearchEntry[]): readonly SubjectName[] {
  const algorithms = algorithmsInCourseOrder.flatMap((algorithm) =>
    entries
      .filter(({ path }) => path === getAlgorithmPath(algorithm))
      .flatMap((entry) => listAlgorithmNames(entry, algorithm.slug)),
  )
  const absent = unsupportedAlgorithms
    .flatMap(({ name, aliases }) => [name, ...aliases])
    .map((name): SubjectName => ({ entry: undefined, words: toNameWords(name), strength: 'proper' }))
  return [...algorithms, ...entries.filter(({ kind }) => kind === 'tool').flatMap(listToolNames), ...absent]
}

/** A name and the positions of its words in the query. */
interface Mention extends SubjectName {
  readonly positions: readonly number[]
}

function findMention(name: SubjectName, query: readonly string[]): Mention | undefined {
  const start = query.findIndex((_, at) => name.words.every((word, i) => query[at + i] === word))
  if (start >= 0) return { ...name, positions: name.words.map((_, i) => start + i) }
  if (name.entry?.kind !== 'tool') return undefined

  // A tool is named after what it does, and a short query may say that in other words: "checking my history".
  const positions = name.words.map((word) => query.map(getStem).indexOf(getStem(word)))
  const isMostOfQuery = 2 * positions.length > toQueryWords(query.join(' ')).length
  return isMostOfQuery && !positions.includes(-1) ? { ...name, positions, strength: 'common' } : undefined
}

const isPartOf = (short: Mention, long: Mention): boolean =>
  short.positions.length < long.positions.length && short.positions.every((at) => long.positions.includes(at))

const byPrecedence = (a: Mention, b: Mention): number =>
  strengths.indexOf(a.strength) - strengths.indexOf(b.strength) || Math.min(...a.positions) - Math.min(...b.positions)

/** Returns the subjects of the query, the main one first, and the `rest` of its words. */
export function findSubjects(names: readonly SubjectName[], query: string) {
  const words = toNameWords(query)
  const all = names.flatMap((name) => findMention(name, words) ?? [])
  // "Multi-Paxos" does not name Paxos.
  const mentions = all.filter((mention) => !all.some((other) => isPartOf(mention, other))).toSorted(byPrecedence)
  const subjects = mentions.filter((mention): mention is Mention & Subject => mention.entry !== undefined)

  // A common word that is not the main subject may be the failure, as in "Maekawa deadlock".
  const named = mentions.filter((mention) => mention === subjects[0] || mention.strength !== 'common')
  const rest = words.filter((_, at) => named.every(({ positions }) => !positions.includes(at)))
  return { subjects: subjects as readonly Subject[], rest: rest.join(' ') }
}
