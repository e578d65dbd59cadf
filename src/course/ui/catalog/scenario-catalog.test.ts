import { expect, test } from 'vitest'
import { topics } from '#protocols/catalog/syllabus/course.ts'
import { getFadingNarrationMode } from '#visualizer/lessons/ui/lesson/store.ts'
import { getSyllabusTopics, universityCourses } from './syllabi.ts'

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
