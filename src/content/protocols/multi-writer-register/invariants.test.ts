import { expect, test } from 'vitest'
import type { StepInfo, Invariant, NodeState } from '../../../core/engine/protocol.ts'
import { nothing } from './causality.ts'
import { invariants } from './invariants.ts'
import type { Server } from './definitions.ts'
import { clockStamp } from './stamps.ts'
import type { Version } from './versions.ts'

/** What no run brings about as long as the merge is right: the checker must see it all the same. */

const server = (...x: readonly Version[]): NodeState<Server> => {
  const disk = { store: { x }, last: null, numbers: 0 }
  return {
    id: 'n1',
    role: 'server',
    up: 'up',
    leaf: { path: 'serving' } as NodeState['leaf'],
    context: { self: 'n1', members: ['n1', 'n2'], disk, asking: [], waiting: [] },
  }
}

function violationOf(id: string, order: string, before: NodeState, after: NodeState): string | undefined {
  const event: StepInfo = { at: 0, mono: 0, wall: 0, step: 1, node: 'n1', type: 'replicate', traceId: 1 }
  const invariant = invariants.find((each) => each.id === id) as Invariant<null> | undefined
  return invariant?.step(null, event, before, after, { order, rules: {} }).violation?.why
}

const old: Version = { op: 'a', value: 'old', stamp: clockStamp(1000), by: 'n1', lot: 0, seen: nothing }
const young: Version = { ...old, op: 'b', value: 'new', stamp: clockStamp(2000) }
const both: Version = { ...young, value: 'both', seen: { vector: { n1: 1 }, dots: [] } }

test('two versions, though their stamps put them in order', () => {
  expect(violationOf('siblings-are-concurrent', 'server clock', server(old), server(old, young))).toBe(
    'n1 held both x = old (1 ms) and x = new (2 ms), though stamps put them in order.',
  )
})

test('a version beside one that has seen it', () => {
  expect(violationOf('siblings-are-concurrent', 'version vector', server(old), server(old, both))).toBe(
    'n1 still held x = old (1 ms) beside x = both (2 ms).',
  )
  expect(violationOf('siblings-are-concurrent', 'version vector', server(old), server(old, young))).toBeUndefined()
})

test('an older version in the place of a newer one, or nothing at all', () => {
  expect(violationOf('only-newer-replaces', 'server clock', server(young), server(old))).toBe(
    'n1 let go of x = new (2 ms) for x = old (1 ms), which is not newer.',
  )
  expect(violationOf('only-newer-replaces', 'server clock', server(young), server())).toBe(
    'n1 let go of x = new (2 ms) for nothing, which is not newer.',
  )
  expect(violationOf('only-newer-replaces', 'version vector', server(old), server(young))).toBeDefined()
  expect(violationOf('only-newer-replaces', 'version vector', server(old), server(both))).toBeUndefined()
})
