import { glossary, glossaryAliases } from './glossary.ts'

const byName = new Map<string, string>([
  ...Object.keys(glossary).map((term) => [term.toLowerCase(), term] as const),
  ...Object.entries(glossaryAliases).map(([name, term]) => [name.toLowerCase(), term] as const),
])

export const findGlossaryTerm = (name: string): string | undefined => byName.get(name.trim().toLowerCase())

/** Returns the glossary term for `name` and all its aliases, or `[name]` if it is not in the glossary. */
export const getGlossarySynonyms = (name: string): readonly string[] => {
  const term = findGlossaryTerm(name)
  return term ? [term, ...Object.keys(glossaryAliases).filter((alias) => glossaryAliases[alias] === term)] : [name]
}

/** The term names as regex alternatives, longest first so that `commit index` wins over `commit`. */
const alternatives = [...byName.keys()].toSorted((a, b) => b.length - a.length).join('|')
const termPattern = new RegExp(`(?<![\\w-])(${alternatives})(?=(?:e?s)?(?![\\w-]))`, 'gi')

interface TextPart {
  readonly text: string
  readonly term?: string | undefined
}

/** Splits `text` at glossary terms and tags the first occurrence of each term. */
export function splitAtGlossaryTerms(text: string): readonly TextPart[] {
  const seen = new Set<string>()
  // `split` puts the captured terms at the odd indexes.
  return text.split(termPattern).map((part, index): TextPart => {
    const term = index % 2 === 1 ? findGlossaryTerm(part) : undefined
    if (!term || seen.has(term)) return { text: part }
    seen.add(term)
    return { text: part, term }
  })
}
