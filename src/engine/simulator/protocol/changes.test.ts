import { expect, test } from 'vitest'
import type { NodeState } from './base-types.ts'
import { listChanges } from './changes.ts'

const toState = (context: object, path = 'idle') => ({ leaf: { path }, context }) as NodeState

test.for<[string, object, object]>([
  ['sets term to 2', { term: 1 }, { term: 2 }],
  ['adds n2 to votes', { votes: ['n1'] }, { votes: ['n1', 'n2'] }],
  ['removes 1 from queue', { queue: [1, 2] }, { queue: [2] }],
  ['sets queue to [2, 3]', { queue: [1] }, { queue: [2, 3] }],
  ['sets data.x to 2', { data: { x: 1, y: 1 } }, { data: { x: 2, y: 1 } }],
  ['clears data.x', { data: { x: 1 } }, { data: {} }],
  ['sets disk.term to 2', { disk: { term: 1 } }, { disk: { term: 2 } }],
  ['sets epoch to 2', { epoch: 1, disk: { epoch: 1 } }, { epoch: 2, disk: { epoch: 2 } }],
  ['sets leader to n2', { leader: { id: 'n1', $actor: true } }, { leader: { id: 'n2', $actor: true } }],
  ['changes text', { text: '' }, { text: 'long '.repeat(100) }],
])('a step %s', ([predicate, before, after]) => {
  expect(listChanges(toState(before), toState(after))).toEqual([predicate])
})

test('an equal copy of a field is no change', () => {
  expect(listChanges(toState({ log: [1] }), toState({ log: [1] }, 'held'))).toEqual(['enters the state “held”'])
})

test.for([
  ['role.leader, monitor.on', 'enters the state “role.leader”'],
  ['role.leader, monitor.off', 'enters the states “role.leader” and “monitor.off”'],
])('a step to %s names only the regions that change', ([path, predicate]) => {
  expect(listChanges(toState({}, 'role.follower, monitor.on'), toState({}, path))).toEqual([predicate])
})
