import MiniSearch, { type SearchOptions } from 'minisearch'
import { scenarioCards, type ScenarioCard } from '../../content/scenario-cards.ts'
import { translate } from '../../lib/i18n.ts'
import { getTermSynonyms, splitAtGlossaryTerms } from '../lesson/glossary/find-terms.ts'
import type { GlossaryTerm } from '../lesson/glossary/glossary.ts'
import { getFaultNames } from '../lesson/fault-names.ts'
import { topics } from './syllabus.ts'

/**
 * Finds scenarios by what they say and teach, and by what belongs to them: terms, faults, protocol, topics and the courses that teach
 * them.
 */

interface Found {
  /** The best first, each with those of its terms and faults that were meant. */
  readonly cards: ReadonlyMap<string, readonly string[]>
  /** None has all the words as they were typed: these come nearest. */
  readonly isNear: boolean
  /** What of it the glossary explains. */
  readonly terms: readonly GlossaryTerm[]
}

/** Nobody looks for these. */
const SMALL_WORDS = ['a', 'an', 'and', 'in', 'is', 'of', 'on', 'or', 'the', 'to', 'what', 'with']

const fields = ['title', 'question', 'chapter', 'protocol', 'terms', 'faults', 'topics', 'lesson', 'sources']

const nearFields = ['nearest', 'near']

let index: MiniSearch | undefined

function built(): MiniSearch {
  const search = new MiniSearch({
    fields: [...fields, ...nearFields],
    processTerm: (word) => !SMALL_WORDS.includes(word.toLowerCase()) && word.toLowerCase(),
    searchOptions: {
      // Only the last word may be half typed.
      prefix: (_word, place, words) => place === words.length - 1,
      // A slip of the finger, in words long enough to be told apart.
      fuzzy: (term) => (term.length > 4 ? 0.2 : false),
      combineWith: 'AND',
      // What it is called and taught as says more of what it is about than the protocol that many share.
      boost: { title: 3, topics: 2, nearest: 3, protocol: 0.25, lesson: 0.1, sources: 0.1 },
      bm25: { k: 1.2, b: 0.7, d: 0 },
      // Of two that are about the same, a beginner wants the one that needs less beforehand.
      boostDocument: (id: string) => 0.9 ** neededFor(id).size,
    },
  })
  search.addAll(
    [...scenarioCards.values()].map(({ id, title, question, chapter, protocol, ...shelved }) => {
      const [first = '', ...others] = shelved.topics ?? []
      const taught = [first, ...others].flatMap((topic) => topics[topic] ?? [])
      return {
        id,
        title: `${id} ${translate(title)}`,
        question: translate(question),
        chapter: translate(chapter),
        protocol,
        terms: termsOf(shelved).flatMap(getTermSynonyms).join(', '),
        faults: [...getFaultNames(shelved.acts), ...shelved.acts].join(', '),
        lesson: [shelved.textbook, shelved.principle, ...shelved.variants.map((variant) => variant.title)]
          .flatMap((text) => (text === undefined ? [] : [translate(text)]))
          .join(' '),
        sources: shelved.sources.join(' '),
        topics: taught.map((topic) => [translate(topic.title), ...topic.courses].join(' ')).join(', '),
        nearest: nearTo(first).join(', '),
        near: others.flatMap(nearTo).join(', '),
      }
    }),
  )
  return search
}

/** What no scenario is called, and this topic comes nearest to. */
const nearTo = (topic: string): readonly string[] =>
  Object.entries(topics).flatMap(([id, { title, near, nearest }]) => [
    ...(nearest === topic ? [translate(title)] : []),
    ...(near !== undefined && (nearest ?? id) === topic ? near.split(', ').flatMap(getTermSynonyms) : []),
  ])

/** Words of these stand in other scenarios, which are not about it. */
const isOnlyNear = (query: string): boolean =>
  Object.keys(topics).some((topic) =>
    nearTo(topic).some((phrase) => phrase.toLowerCase() === query.trim().toLowerCase()),
  )

/** All that is to be understood first. */
const neededFor = (id: string): ReadonlySet<string> =>
  new Set((scenarioCards.get(id)?.needs ?? []).flatMap((need) => [need, ...neededFor(need)]))

const termsOf = ({ terms = [] }: Pick<ScenarioCard, 'terms'>) => terms.map(translate)

/** Only where nothing is called as it was typed is something else meant: what is near it, a slip of the finger, one of the words. */
const ways: readonly SearchOptions[] = [
  { fuzzy: false, fields },
  { fields: nearFields },
  { fields },
  { fuzzy: false, combineWith: 'OR' },
]

/** Of what only comes near, more would say less. */
const NEAREST = 6

export function find(query: string): Found {
  const cards = (index ??= built())
  const [asTyped = [], ...others] = ways.map((way) => cards.search(query, way))
  const isNear = asTyped.length === 0 || isOnlyNear(query)
  const found = isNear ? (others.find(({ length }) => length > 0) ?? []).slice(0, NEAREST) : asTyped
  return {
    cards: new Map(found.map(({ id, terms }) => [String(id), meantBy(terms, String(id))])),
    isNear,
    terms: splitAtGlossaryTerms(query).flatMap(({ term }) => term ?? []),
  }
}

/** Those of its terms and faults in which one of the words stands. */
function meantBy(words: readonly string[], id: string): readonly string[] {
  const card = scenarioCards.get(id)
  const isMeant = (phrase: string) =>
    phrase
      .toLowerCase()
      .split(/[^\p{L}\p{N}]+/u)
      .some((word) => words.includes(word))
  return card ? [...termsOf(card), ...getFaultNames(card.acts)].filter(isMeant) : []
}
