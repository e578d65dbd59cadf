import { expect, test } from 'vitest'
import { scenarioCards } from '#protocols/catalog/scenario-cards.ts'
import { selectedScenarioIds } from '#testing/selection.ts'
import { findGlossaryTerm } from './terms.ts'

test.each(selectedScenarioIds)('every term listed by %s has a glossary entry', (id) => {
  const { terms = [] } = scenarioCards.get(id) ?? {}
  expect(terms.filter((term) => findGlossaryTerm(term) === undefined)).toEqual([])
})
