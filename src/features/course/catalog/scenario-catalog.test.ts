import { expect, test } from 'vitest'
import { scenarioIds } from '../../../content/scenario-registry.ts'
import { scenarioCards } from '../../../content/scenario-cards.ts'
import { curriculumChapters, getNextScenario } from '../lesson/curriculum.ts'
import { getFadingNarrationMode } from '../lesson/store.ts'
import { getFaultDisplayNames } from '../../../view-model/narration/fault-names.ts'
import { courseSchedules } from './preset-lectures.ts'
import { courseTopics } from './course-topics.ts'

test.each(scenarioIds)('%s has valid library metadata', (id) => {
  const { minutes, needs = [], terms = [], topics = [], ...card } = scenarioCards.get(id) ?? { actionKinds: [] }
  expect(minutes).toBeGreaterThan(0)
  expect(terms).not.toEqual([])
  expect(topics).not.toEqual([])
  expect(topics.filter((topic) => !(topic in courseTopics))).toEqual([])
  expect(needs.filter((need) => need === id || !scenarioIds.includes(need))).toEqual([])
  // Some scenarios have no faults, only operations (`op`) or the moves of manual delivery.
  expect(getFaultDisplayNames(card.actionKinds).length > 0).toBe(
    card.actionKinds.some((kind) => !['op', 'manual', 'release'].includes(kind)),
  )
})

test('getNextScenario visits every scenario once and then ends', () => {
  expect(getNextScenario('E1')?.id).toBe('E2')
  const visited: string[] = []
  let current = curriculumChapters[0]?.cards[0]?.id
  while (current !== undefined && !visited.includes(current)) {
    visited.push(current)
    current = getNextScenario(current)?.id
  }
  expect(current).toBeUndefined()
  expect(visited.toSorted()).toEqual(scenarioIds.toSorted())
  expect(getNextScenario('nowhere')).toBeUndefined()
})

test.each([
  ['E11', 'F12', 'F1'],
  ['F6', 'F13', 'F7'],
  ['I5', 'I7', 'I6'],
])('after %s, normal operation (%s) comes before the failure (%s)', (previous, normal, failure) => {
  expect([getNextScenario(previous)?.id, getNextScenario(normal)?.id]).toEqual([normal, failure])
})

test('narration is full for the first scenario seen in a chapter and half for the rest', () => {
  const seen = { seen: true } as const
  expect(getFadingNarrationMode('F3', {})).toBe('full')
  expect(getFadingNarrationMode('F1', { F3: seen })).toBe('half')
  expect(getFadingNarrationMode('F2', { F1: seen, F3: seen })).toBe('half')
  expect(getFadingNarrationMode('F3', { F3: seen, E1: seen, F1: {} })).toBe('full')
})

test.each(Object.entries(courseSchedules))('%s is listed for every topic in its schedule', (course, { steps }) => {
  for (const topic of steps.flatMap((step) => step.topics)) expect(courseTopics[topic]?.courses).toContain(course)
})
