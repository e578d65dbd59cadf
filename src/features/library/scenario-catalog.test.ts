import { expect, test } from 'vitest'
import { scenarioIds } from '../../content/scenario-registry.ts'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { curriculumChapters, getNextScenario, getFadingNarration } from '../lesson/curriculum.ts'
import { getFaultNames } from '../lesson/fault-names.ts'
import { courseSchedules } from './course-plans.ts'
import { searchScenarios } from './search.ts'
import { universityCourses, courseTopics } from './syllabus.ts'

test.each(scenarioIds)('%s has valid library metadata', (id) => {
  const { minutes, needs = [], terms = [], topics = [], ...card } = scenarioCards.get(id) ?? { acts: [] }
  expect(minutes).toBeGreaterThan(0)
  expect(terms).not.toEqual([])
  expect(topics).not.toEqual([])
  expect(topics.filter((topic) => !(topic in courseTopics))).toEqual([])
  expect(needs.filter((need) => need === id || !scenarioIds.includes(need))).toEqual([])
  // Some scenarios have no faults, only operations (`op`).
  expect(getFaultNames(card.acts).length > 0).toBe(card.acts.some((kind) => kind !== 'op'))
})

test('search matches course names and word prefixes', () => {
  for (const course of universityCourses) expect(searchScenarios(course).cards.size, course).toBeGreaterThan(0)
  expect([...searchScenarios('replicat').cards.keys()].length).toBeGreaterThan(1)
  expect(searchScenarios('quantum').cards.size).toBe(0)
})

test.each([
  ['rollback', ['E3'], 'F1'],
  ['split vote', ['F1'], 'E1'],
  ['partition', ['E3', 'F2', 'F3'], 'D1'],
  ['crash', ['E1', 'F1', 'F3'], 'E3'],
  ['primary-backup', ['E1', 'E3'], 'F1'],
  ['raft', ['F1', 'F2', 'F3'], 'E1'],
  ['CMU 15-440', ['E1', 'E3', 'F1'], 'F3'],
  ['state machine replication', ['F2', 'F3'], 'F1'],
  // Matches the principle, the textbook name or a variant title.
  ['disk', ['A5', 'A7', 'C8', 'J5'], 'F1'],
  // Fuzzy matching applies only if there is no exact match.
  ['clock', ['D1', 'D2', 'D3', 'D7', 'D10'], 'J1'],
  ['electoin', ['F1'], 'F3'],
  ['hinted handoff', ['G4'], 'G1'],
  // No scenario contains both words.
  ['load balancer', ['K1', 'A11'], 'F1'],
])('searching for %s finds the related scenarios and omits an unrelated one', (query, expected, excluded) => {
  const found = [...searchScenarios(query).cards.keys()]
  expect(found).toEqual(expect.arrayContaining(expected))
  expect(found).not.toContain(excluded)
})

test('searching for a title finds only that scenario', () => {
  expect([...searchScenarios('figure 8').cards.keys()]).toEqual(['F3'])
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

test('narration is full for the first scenario seen in a chapter and half for the rest', () => {
  const seen = { seen: true } as const
  expect(getFadingNarration('F3', {})).toBe('full')
  expect(getFadingNarration('F1', { F3: seen })).toBe('half')
  expect(getFadingNarration('F2', { F1: seen, F3: seen })).toBe('half')
  expect(getFadingNarration('F3', { F3: seen, E1: seen, F1: {} })).toBe('full')
})

test.each([
  ['CAP', 'H1'],
  ['leader election', 'F1'],
  ['exactly once', 'B2'],
  ['2pc', 'I6'],
  ['eventual consistency', 'G8'],
  ['load balancing', 'K1'],
  ['write skew', 'I5'],
  ['lamport', 'D6'],
  ['gossip', 'C5'],
  ['byzantine', 'F11'],
  ['snapshot', 'D11'],
  ['durability', 'J5'],
  ['linearizability', 'H6'],
  ['chord', 'K12'],
  ['dns', 'K11'],
  ['replication', 'E1'],
  ['timeout', 'C3'],
  ['raft', 'F1'],
  ['idempotence', 'B2'],
  ['consensus', 'F1'],
  ['jitter', 'F1'],
  ['GC pause', 'E11'],
  ['deadlock', 'I2'],
  ['hot key', 'J6'],
])('searching for “%s” ranks the best scenario for a beginner first', (word, first) => {
  expect([...searchScenarios(word).cards.keys()][0]).toBe(first)
})

test.each([
  ['thundering herd', 'A11'],
  ['back-pressure', 'A11'],
  ['circuit breaker', 'E4'],
  ['retry storm', 'B2'],
  ['kafka', 'K8'],
  ['etcd', 'F1'],
  ['saga', 'I6'],
  ['outbox', 'B2'],
  // A typo, and a query of which only one word matches.
  ['electoin', 'F1'],
  ['load balancer', 'K1'],
])('“%s” has no exact match and returns approximate results', (query, expected) => {
  const { cards, isApproximate } = searchScenarios(query)
  expect(isApproximate).toBe(true)
  expect([...cards.keys()]).toContain(expected)
  expect(cards.size).toBeLessThan(12)
  expect(searchScenarios('leader election').isApproximate).toBe(false)
})

test.each(Object.entries(courseSchedules))(
  '%s is listed as teaching every topic in its schedule',
  (course, { steps }) => {
    for (const topic of steps.flatMap((step) => step.topics)) expect(courseTopics[topic]?.courses).toContain(course)
  },
)
