import { expect, test } from 'vitest'
import { scenarioIds } from '#content/scenario-registry.ts'
import { scenarioCards } from '#content/scenario-cards.ts'
import { topics } from '#content/course/course.ts'
import { getFadingNarrationMode } from '#features/course/lesson/store.ts'
import { getFaultDisplayNames } from '#view-model/narration/fault-names.ts'
import { getSyllabusTopics, universityCourses } from './syllabi.ts'

test.each(scenarioIds)('%s has valid library metadata', (id) => {
  const { minutes, terms = [], ...card } = scenarioCards.get(id) ?? { actionKinds: [] }
  expect(minutes).toBeGreaterThan(0)
  expect(terms).not.toEqual([])
  // Some scenarios have no faults, only operations (`op`) or the moves of manual delivery.
  expect(getFaultDisplayNames(card.actionKinds).length > 0).toBe(
    card.actionKinds.some((kind) => !['op', 'manual', 'release'].includes(kind)),
  )
})

test('narration is full for the first scenario seen in a chapter and half for the rest', () => {
  const seen = { seen: true } as const
  expect(getFadingNarrationMode('F3', {})).toBe('full')
  expect(getFadingNarrationMode('F1', { F3: seen })).toBe('half')
  expect(getFadingNarrationMode('F2', { F1: seen, F3: seen })).toBe('half')
  expect(getFadingNarrationMode('F3', { F3: seen, E1: seen, F1: {} })).toBe('full')
})

test.each(universityCourses)('the syllabus of %s names only topics of the course', (course) => {
  expect(topics.map(({ id }) => id)).toEqual(expect.arrayContaining([...getSyllabusTopics(course)]))
})
