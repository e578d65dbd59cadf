import { describe, expect, test } from 'vitest'
import { glossary, glossaryAliases } from './glossary.ts'
import { splitAtGlossaryTerms, findGlossaryTerm } from './terms.ts'

const termsIn = (text: string) => splitAtGlossaryTerms(text).flatMap(({ term }) => term ?? [])

describe('splitAtGlossaryTerms', () => {
  test('finds each term once, in any case or with a plural -s, and preserves the text', () => {
    const text = 'Majorities? A majority, two leases; the Lease ends. Commit index 3.'
    expect(termsIn(text)).toEqual(['majority', 'lease', 'commit index'])
    const parts = splitAtGlossaryTerms(text).map((part) => part.text)
    expect(parts.join('')).toBe(text)
  })

  test('matches only whole words', () => {
    expect(termsIn('He logged in and terminated a blockhouse.')).toEqual([])
  })
})

test('an alias resolves to its term, and both count as one occurrence', () => {
  expect(findGlossaryTerm('2PC')).toBe('two-phase commit')
  expect(termsIn('Serializable? Serializability is dear.')).toEqual(['serializability'])
})

test('every alias names a term', () => {
  expect(Object.keys(glossary)).toEqual(expect.arrayContaining(Object.values(glossaryAliases)))
})
