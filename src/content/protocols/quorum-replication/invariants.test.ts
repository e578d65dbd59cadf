import { expect, test } from 'vitest'
import type { StepInfo, NodeState } from '../../../core/engine/protocol.ts'
import { invariants } from './invariants.ts'
import { bootServer } from './definitions.ts'
import type { Node } from './definitions.ts'

/** `one-write-per-version` has no rule to switch off: it is told by hand what it must not let pass. */

function server(id: string, op?: string, number = 1): NodeState<Node> {
  const boot = { self: id, members: ['n1', 'n2'], clients: [], config: undefined as never }
  const copies = op === undefined ? {} : { x: { version: { number, by: 'n1#0' }, value: 1, op } }
  const context = bootServer({ ...boot, run: { seed: 1 }, disk: { copies, hints: {}, served: {} } })
  return { id, role: 'server', up: 'up', leaf: { path: 'serving.replica' } as NodeState['leaf'], context }
}

function violationOf(...held: readonly NodeState<Node>[]) {
  const invariant = invariants.find(({ id }) => id === 'one-write-per-version')
  if (!invariant) throw new RangeError('no such invariant')
  let h = invariant.start([], undefined as never) as never
  for (const after of held) {
    const event: StepInfo = { at: 0, mono: 0, wall: 0, step: 0, node: after.id, type: 'put', traceId: 0 }
    const step = invariant.step(h, event, server(after.id), after, undefined as never)
    if (step.violation) return step.violation
    h = step.state as never
  }
  return undefined
}

test('two writes under one version', () => {
  expect(violationOf(server('n1', 'a'), server('n2', 'b'))).toEqual({
    why: 'n1 and n2 have held different writes as version 1 of x.',
    nodes: ['n1', 'n2'],
    entries: ['x'],
  })
})

test('one write on two replicas, and another as a later version', () => {
  expect(violationOf(server('n1', 'a'), server('n2', 'a'), server('n2', 'b', 2))).toBeUndefined()
})
