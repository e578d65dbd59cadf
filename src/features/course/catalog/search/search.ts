import MiniSearch, { type SearchOptions } from 'minisearch'
import {
  findAlgorithm,
  unsupportedAlgorithms,
  getAlgorithmPath,
  type UnsupportedAlgorithm,
} from '#content/algorithms.ts'
import { algorithmsInCourseOrder } from '#content/algorithm-groups.ts'
import { scenarioCards } from '#content/scenario-cards.ts'
import { findScenarioId, toScenarioId } from '#content/scenario-registry.ts'
import { chapters, getChapterPath, topics } from '#content/course/course.ts'
import { getTopicKeywords, getSiteSearchEntries, listTopicPaths, type SiteSearchEntry } from './entries.ts'
import { groupKinds, kindWords, type PageKind } from './page-kinds.ts'
import { containsPhrase, toSearchWords } from './words.ts'

/** The ways in which a page can match a query, best first. */
const matchOrder = ['chapter', 'name', 'term', 'topic', 'text'] as const

/** A page or tool that matches a search query. */
export interface SiteSearchHit extends SiteSearchEntry {
  /**
   * - `chapter`: the page is a chapter, and the query is its title.
   * - `name`: the title or an alias contains the whole query.
   * - `term`: the notes define the query, or a chapter's heading contains it.
   * - `topic`: the query names the page's topic.
   * - `text`: any other match.
   */
  readonly match: (typeof matchOrder)[number]
  /** The alias or term that matched, if the title did not. */
  readonly matchedPhrase?: string | undefined
}

export interface SiteSearchResults {
  /** The matches, best first. */
  readonly hits: readonly SiteSearchHit[]
  /** Whether there was no exact match, so that `hits` holds the closest ones. */
  readonly isApproximate: boolean
  /** If the query asks for an algorithm or a kind of page that the site does not have, a message that says so. */
  readonly absence?: string
}

const fields = ['title', 'aliases', 'description', 'terms', 'synonyms', 'context', 'topics', 'details', 'mentions']
const relatedFields = ['nearest']

/** Words that add nothing to a name, as in "Raft algorithm". */
const GENERIC_WORDS = new Set(
  toSearchWords('algorithm protocol problem theorem result explain explained example work difference proof'),
)

const MAX_APPROXIMATE = 6

/** Enables prefix matching for the last word of a query only, because the user may still be typing it. */
const prefix = (_word: string, position: number, words: readonly string[]) => position === words.length - 1

/** Allows typos only in words long enough to stay distinct. */
const fuzzy = (word: string) => word.length > 4 && 0.2

/** The search options. Splitting at spaces is enough, because queries are already normalized. */
const queryOptions: SearchOptions = { tokenize: (query) => query.split(' '), combineWith: 'AND' }

const getPrerequisites = (id: string): ReadonlySet<string> =>
  new Set((scenarioCards.get(id)?.needs ?? []).flatMap((need) => [need, ...getPrerequisites(need)]))

function buildIndex() {
  const entries = getSiteSearchEntries()
  const pages = new MiniSearch({
    fields: [...fields, ...relatedFields],
    tokenize: toSearchWords,
    searchOptions: {
      ...queryOptions,
      fields,
      boost: { title: 3, aliases: 3, topics: 0.1, nearest: 3, context: 0.5, details: 0.1, mentions: 0.3 },
      bm25: { k: 1.2, b: 0.7, d: 0 },
      // Among similar matches, prefer the scenario with fewer prerequisites.
      boostDocument: (id: string) => 0.9 ** getPrerequisites(id).size,
    },
  })
  for (const { text, description, ...entry } of entries) {
    // Algorithms are listed first, so a passing word in a summary must not match. A section's description is its chapter.
    const isDescriptionIndexed = entry.kind !== 'algorithm' && entry.kind !== 'essay'
    pages.add({ ...entry, ...text, ...(isDescriptionIndexed && { description }) })
  }
  const absent = new MiniSearch({ fields: ['name', 'aliases'], tokenize: toSearchWords, searchOptions: queryOptions })
  absent.addAll(unsupportedAlgorithms.map(({ name, aliases }, id) => ({ id, name, aliases })))
  const related = topics.flatMap(getTopicKeywords)
  return {
    pages,
    absent,
    entries: new Map(entries.map((entry) => [entry.id, entry])),
    topicPaths: topics.map(listTopicPaths),
    relatedPhrases: new Set(related.map((phrase) => toQueryWords(phrase).join(' '))),
  }
}

let index: ReturnType<typeof buildIndex> | undefined
const getIndex = () => (index ??= buildIndex())

function toQueryWords(query: string): readonly string[] {
  const words = toSearchWords(query)
  const specific = words.filter((word) => !GENERIC_WORDS.has(word))
  return specific.length > 0 ? specific : words
}

/** Returns true if each word of the query starts a word of `text`. */
export function matchesSearchQuery(query: string, text: string): boolean {
  const wanted = toQueryWords(query)
  const words = toSearchWords(text)
  return wanted.length > 0 && wanted.every((start) => words.some((word) => word.startsWith(start)))
}

const isNamed = ({ match }: SiteSearchHit): boolean => match === 'name'

const byMatch = (a: SiteSearchHit, b: SiteSearchHit): number =>
  matchOrder.indexOf(a.match) - matchOrder.indexOf(b.match)

function rateMatch(
  { kind, title, aliases, terms = [] }: SiteSearchEntry,
  isMatch: (phrase: string) => boolean,
): SiteSearchHit['match'] {
  // A handout and a chapter's headings only repeat the subjects of the notes.
  if (kind === 'handout') return 'text'
  if ([title, ...aliases].some(isMatch)) return kind === 'essay' ? 'term' : 'name'
  return kind === 'notes' && terms.some(isMatch) ? 'term' : 'text'
}

function findHits(words: readonly string[], options: SearchOptions): readonly SiteSearchHit[] {
  const { pages, entries } = getIndex()
  const chapter = chapters.find(({ title }) => toQueryWords(title).join(' ') === words.join(' '))
  return pages.search(words.join(' '), options).flatMap(({ id, terms }): SiteSearchHit | [] => {
    const entry = entries.get(String(id))
    if (!entry) return []
    if (chapter && entry.path === getChapterPath(chapter)) return { ...entry, match: 'chapter' }
    // The chapter comes first, and the rest of its group would push the notes and sandboxes off the screen.
    if (chapter && groupKinds.chapters.some((kind) => kind === entry.kind)) return []
    const isMatch = (phrase: string) =>
      new Set(toSearchWords(phrase).filter((word) => terms.includes(word))).size >= new Set(words).size
    const phrases = [...entry.aliases, ...(entry.terms ?? []), ...(entry.mentions ?? [])]
    const matchedPhrase = isMatch(entry.title) ? undefined : phrases.find(isMatch)
    return { ...entry, matchedPhrase, match: rateMatch(entry, isMatch) }
  })
}

const getHit = (id: string, match: SiteSearchHit['match'] = 'text'): readonly SiteSearchHit[] => {
  const entry = getIndex().entries.get(id)
  return entry ? [{ ...entry, match }] : []
}

/** Adds to the search results the scenarios of each algorithm whose name or keyword matches the query. */
function withScenarios(hits: readonly SiteSearchHit[]): readonly SiteSearchHit[] {
  const meant = hits.filter((hit) => isNamed(hit) || hit.matchedPhrase !== undefined)
  const ids = algorithmsInCourseOrder
    .filter((item) => meant.some((hit) => hit.id === getAlgorithmPath(item)))
    .flatMap(({ scenarios }) => scenarios)
  return [...hits, ...ids.filter((id) => hits.every((hit) => hit.id !== id)).flatMap((id) => getHit(id))]
}

/** The kinds of pages that teach one topic, so that a match tells which topic the user means. */
const teachingKinds: ReadonlySet<PageKind> = new Set(['algorithm', 'notes', 'scenario'])

const MAX_TOPICS = 3

/** Adds the `main` pages, or `all` pages, of the topics that the best hits teach. */
function withTopics(hits: readonly SiteSearchHit[], scope: 'main' | 'all'): readonly SiteSearchHit[] {
  const { entries, topicPaths } = getIndex()
  const teaching = hits.filter(({ kind }) => teachingKinds.has(kind)).toSorted(byMatch)
  const best = teaching.filter(({ match }, rank) => rank === 0 || (match !== 'text' && match === teaching[0]?.match))
  const meant = new Set(best.flatMap(({ path }) => topicPaths.filter(({ all }) => all.includes(path))))
  const hasKind = (list: readonly SiteSearchHit[], kind: PageKind) => list.some((hit) => hit.kind === kind)
  // "Maekawa" does not need the main sandbox of mutual exclusion, nor its other scenarios.
  const needsSandbox = hasKind(best, 'notes') || !hasKind(best, 'algorithm')
  const needsScenarios = !hasKind(hits, 'scenario')
  const pages = [...meant]
    .slice(0, MAX_TOPICS)
    .flatMap((topic) =>
      topic.all
        .flatMap((path) => [...entries.values()].filter((entry) => entry.path === path))
        .filter(
          ({ kind, path }) => scope === 'all' || topic.main.includes(path) || (kind === 'scenario' && needsScenarios),
        ),
    )
    .filter((entry, at, list) => list.indexOf(entry) === at && (entry.kind !== 'algorithm' || needsSandbox))
    .map((entry): SiteSearchHit => {
      const hit = hits.find(({ id }) => id === entry.id)
      return hit && hit.match !== 'text' ? hit : { ...entry, ...hit, match: 'topic' }
    })
  // The topic's notes and questions come before others that match equally well.
  const own = pages.filter(({ kind }) => kind !== 'scenario' && kind !== 'algorithm')
  const isPassingMention = ({ kind, match }: SiteSearchHit) =>
    kind === 'notes' && match === 'text' && teaching[0]?.match !== 'text'
  const others = hits.map((hit) => pages.find(({ id }) => id === hit.id) ?? hit).filter((hit) => !isPassingMention(hit))
  return [...new Set([...own, ...others, ...pages])]
}

/** Returns the notes that define or mention an algorithm, those that define it first. */
function findNotes({ name, aliases }: UnsupportedAlgorithm): readonly SiteSearchHit[] {
  const isMatch = (text: string) => [name, ...aliases].some((phrase) => containsPhrase(toSearchWords(text), phrase))
  return [...getIndex().entries.values()]
    .filter(({ kind }) => kind === 'notes')
    .flatMap((entry): SiteSearchHit[] => {
      const isDefined = [entry.title, entry.description, ...(entry.terms ?? [])].some(isMatch)
      return isDefined || entry.mentions?.some(isMatch) ? [{ ...entry, match: isDefined ? 'name' : 'term' }] : []
    })
    .toSorted(byMatch)
}

function reportAbsence(algorithm: UnsupportedAlgorithm): SiteSearchResults {
  const { name, closest } = algorithm
  const id = findAlgorithm(closest) ? getAlgorithmPath({ slug: closest }) : toScenarioId(closest)
  const [hit] = getHit(id, 'name')
  if (!hit) throw new Error(`“${closest}” is neither an algorithm nor a scenario.`)
  const notes = findNotes(algorithm)
  if (notes.length > 0)
    return {
      hits: [...notes, { ...hit, match: 'text' }],
      isApproximate: true,
      absence: `There is no simulation of ${name}. See the notes.`,
    }
  // A one-word name such as "etcd" keeps its case.
  const subject = name.replace(/^.(?=.*[ -])/, (letter) => letter.toUpperCase())
  return {
    hits: withScenarios([hit]),
    isApproximate: true,
    absence: `${subject} is not included. Closest: ${hit.title}.`,
  }
}

/**
 * Tries these in order until one has results: the name of an algorithm that has no simulation, exact words, a course
 * topic's keywords, misspelled words, a partial or misspelled name of such an algorithm, and any single word.
 */
function searchSubject(query: string): SiteSearchResults {
  const allWords = toSearchWords(query)
  const named = unsupportedAlgorithms.find(({ name, aliases }) =>
    [name, ...aliases].some((phrase) => containsPhrase(allWords, phrase)),
  )
  if (named) return reportAbsence(named)

  const words = toQueryWords(query)
  if (words.length === 0) return { hits: [], isApproximate: false }
  const { absent, relatedPhrases } = getIndex()
  const find = (options: SearchOptions) => findHits(words, options)
  // A short word that matches is probably an abbreviation: "CAP" must not find "capacity".
  const whole = (words.at(-1) ?? '').length <= 3 ? find({}) : []
  const exact = whole.length > 0 ? whole : find({ prefix })
  // The words of a related phrase may also occur, separately, in unrelated scenarios.
  const isRelated = relatedPhrases.has(words.join(' ')) && exact.every(({ match }) => match === 'text')
  if (exact.length > 0 && !isRelated) return { hits: withScenarios(exact), isApproximate: false }

  const related = find({ fields: relatedFields, prefix })
  const similar = related.length > 0 ? related : find({ prefix, fuzzy })
  const [absentHit] = absent.search(words.join(' '), { prefix, fuzzy })
  const misspelled = absentHit && unsupportedAlgorithms[Number(absentHit.id)]
  if (misspelled && related.length === 0 && similar.every(({ match }) => match === 'text'))
    return reportAbsence(misspelled)
  const hits = similar.length > 0 ? similar : find({ combineWith: 'OR' })
  // Algorithms have little text, so they score lower than the scenarios that run them.
  const isKept = (hit: SiteSearchHit, rank: number) =>
    rank < MAX_APPROXIMATE || (hit.kind === 'algorithm' && isNamed(hit))
  return { hits: hits.filter(isKept), isApproximate: true }
}

const findKinds = (word: string): readonly PageKind[] =>
  kindWords.find(([words]) => toSearchWords(words).includes(word))?.[1] ?? []

/**
 * A query that names a topic finds its notes, sandbox, worksheet and questions. A word such as
 * "sandbox" or "quiz" selects that kind of page, unless it is a part of a name, as in "mock exam".
 */
function searchPages(query: string): SiteSearchResults {
  const words = query.replace(/cheat sheet/i, 'cheatsheet').split(/[^\p{L}\p{M}\p{N}]+/u)
  const getKinds = (word: string) => toSearchWords(word).flatMap(findKinds)
  const kinds = new Set(words.flatMap(getKinds))
  const isWanted = ({ kind }: SiteSearchEntry) => kinds.has(kind)
  const subject = words.filter((word) => getKinds(word).length === 0).join(' ')
  const literal = searchSubject(query)
  const names = literal.isApproximate ? [] : literal.hits.filter(({ match }) => match !== 'text')
  const otherNames = names.filter((hit) => !isWanted(hit))
  if (kinds.size > 0 && toSearchWords(subject).length === 0) {
    const pages = [...getIndex().entries.values()].filter(isWanted).flatMap(({ id }) => getHit(id))
    return { hits: [...otherNames.filter(({ kind }) => !teachingKinds.has(kind)), ...pages], isApproximate: false }
  }
  if (kinds.size === 0 || otherNames.length > 0) return { ...literal, hits: withTopics(literal.hits, 'main') }

  const found = searchSubject(subject)
  const selected = withTopics(found.hits, 'all').filter(isWanted)
  if (selected.length > 0 && found.absence === undefined) return { ...found, hits: selected }
  const hits = withTopics(found.hits, 'main')
  if (hits.length === 0) return found
  return {
    hits,
    isApproximate: true,
    absence: found.absence ?? 'No page of that kind matches. These results are the closest.',
  }
}

/** Adds the scenario whose name is the query, as in `raft-commit-rule`, if its words have not found it. */
function withNamedScenario(results: SiteSearchResults, query: string): SiteSearchResults {
  const id = findScenarioId(query.trim())
  if (id === undefined) return results
  if (results.isApproximate) return { hits: withTopics(getHit(id, 'name'), 'main'), isApproximate: false }
  return results.hits.some((hit) => hit.id === id)
    ? results
    : { ...results, hits: [...getHit(id, 'name'), ...results.hits] }
}

/** Searches the site. For a comparison, such as "Raft vs Paxos", it adds the results for each side. */
export function searchSite(query: string): SiteSearchResults {
  const whole = withNamedScenario(searchPages(query), query)
  const sides = query.split(/\bdifferences? between\b/i.test(query) ? / and /i : / (?:vs\.?|versus) /i)
  if (sides.length !== 2) return whole
  const results = sides.map(searchPages)
  if (results.some(({ isApproximate }) => isApproximate)) return whole
  const hits = [whole.isApproximate ? [] : whole.hits, ...results.map((side) => side.hits)].flat().toSorted(byMatch)
  return { hits: hits.filter((hit) => hit === hits.find(({ id }) => id === hit.id)), isApproximate: false }
}

/** Groups search results by kind of page. The group with the best match comes first, and passing matches come last. */
export function groupSearchHits(hits: readonly SiteSearchHit[]) {
  const isTeaching = ({ kind }: SiteSearchHit) => Number(teachingKinds.has(kind))
  const sorted = hits.toSorted(byMatch)
  const groups = (Object.keys(groupKinds) as (keyof typeof groupKinds)[])
    .map((name) => ({ name, hits: sorted.filter((hit) => groupKinds[name].some((kind) => kind === hit.kind)) }))
    .filter((group) => group.hits.length > 0)
  const heads = groups.flatMap((group) => group.hits.slice(0, 1))
  const [best] = heads.toSorted((a, b) => byMatch(a, b) || isTeaching(b) - isTeaching(a))
  const getRank = ({ hits: [head] }: (typeof groups)[number]) => (head === best ? 0 : head?.match === 'text' ? 2 : 1)
  return groups.toSorted((a, b) => getRank(a) - getRank(b))
}
