import { expect, test } from 'vitest'
import { scenarioIds } from '../../content/scenario-registry.ts'
import { scenarioCards } from '../../content/scenario-cards.ts'
import { curriculumChapters, getNextScenario, getFadingNarration } from '../lesson/curriculum.ts'
import { getFaultNames } from '../lesson/fault-names.ts'
import { plans } from './course-plans.ts'
import { find } from './search.ts'
import { courses, topics } from './syllabus.ts'

/** What the library says of the scenarios, by each being a file. */

test.each(scenarioIds)('%s says what a library wants to know', (id) => {
  const { minutes, needs = [], terms = [], topics: taught = [], ...shelved } = scenarioCards.get(id) ?? { acts: [] }
  expect(minutes).toBeGreaterThan(0)
  expect(terms).not.toEqual([])
  expect(taught).not.toEqual([])
  expect(taught.filter((topic) => !(topic in topics))).toEqual([])
  expect(needs.filter((need) => need === id || !scenarioIds.includes(need))).toEqual([])
  // Some show what goes wrong without any fault; what an operator does is none.
  expect(getFaultNames(shelved.acts).length > 0).toBe(shelved.acts.some((kind) => kind !== 'op'))
})

test('a search finds by the course that teaches it, and by a prefix', () => {
  for (const course of courses) expect(find(course).cards.size, course).toBeGreaterThan(0)
  expect([...find('replicat').cards.keys()].length).toBeGreaterThan(1)
  expect(find('quantum').cards.size).toBe(0)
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
  // What its rule, its textbook name or one of its variants says.
  ['disk', ['A5', 'A7', 'C8', 'J5'], 'F1'],
  // Only what nothing is called is a slip of the finger.
  ['clock', ['D1', 'D2', 'D3', 'D7', 'D10'], 'J1'],
  ['electoin', ['F1'], 'F3'],
  ['hinted handoff', ['G4'], 'G1'],
  // Nothing has both words.
  ['load balancer', ['K1', 'A11'], 'F1'],
])('%s finds what has that term, fault, protocol, course or topic, and nothing else', (query, wanted, other) => {
  const found = [...find(query).cards.keys()]
  expect(found).toEqual(expect.arrayContaining(wanted))
  expect(found).not.toContain(other)
})

test('a title finds its scenario alone', () => {
  expect([...find('figure 8').cards.keys()]).toEqual(['F3'])
})

test('the curriculum goes on from chapter to chapter, and ends', () => {
  expect(getNextScenario('E1')?.id).toBe('E2')
  const walked: string[] = []
  let here = curriculumChapters[0]?.cards[0]?.id
  while (here !== undefined && !walked.includes(here)) {
    walked.push(here)
    here = getNextScenario(here)?.id
  }
  expect(here).toBeUndefined()
  expect(walked.toSorted()).toEqual(scenarioIds.toSorted())
  expect(getNextScenario('nowhere')).toBeUndefined()
})

test('of a chapter, the first that one comes to is told in full, the others half: none begins with what is to be done', () => {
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
])('of what speaks of “%s”, the best one for a beginner comes first', (word, first) => {
  expect([...find(word).cards.keys()][0]).toBe(first)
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
  // A slip of the finger, and one of several words.
  ['electoin', 'F1'],
  ['load balancer', 'K1'],
])('none is called “%s”, and what is nearest is told as that', (query, near) => {
  const { cards, isNear } = find(query)
  expect(isNear).toBe(true)
  expect([...cards.keys()]).toContain(near)
  expect(cards.size).toBeLessThan(12)
  expect(find('leader election').isNear).toBe(false)
})

test.each(Object.entries(plans))('%s teaches all that its plan here names', (course, { steps }) => {
  for (const topic of steps.flatMap((step) => step.topics)) expect(topics[topic]?.courses).toContain(course)
})
