// @module-tag slow
import { expect, test } from 'vitest'
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import { runToEnd } from './harness.ts'

const NODES = ['n1', 'n2', 'n3', 'n4']

/** Lists every way in which a node can crash: in each round, reaching each subset of the others. */
const listCrashes = (node: string, rounds: number): readonly Intervention[] =>
  Array.from({ length: 8 * rounds }, (_, i) => ({
    atMs: 15 + 20 * (i >> 3),
    do: 'crash',
    node,
    reaching: NODES.filter((id) => id !== node).filter((_id, bit) => (i >> bit) & 1),
  }))

/** Returns the survivors' decisions for each pattern of up to two crashes that breaks agreement. */
function findDisagreements(rounds: number): readonly string[] {
  // The nodes with the input 1 are interchangeable, so these pairs cover all patterns.
  const patterns = [
    ['n1', 'n2'],
    ['n2', 'n3'],
  ].flatMap(([a = '', b = '']) =>
    listCrashes(a, rounds).flatMap((first) => [[first], ...listCrashes(b, rounds).map((second) => [first, second])]),
  )
  return patterns.flatMap((pattern) => {
    const { decisions } = runToEnd({ knobs: { rounds }, script: pattern.toSorted((a, b) => a.atMs - b.atMs) })
    return decisions.includes(0) && decisions.includes(1) ? decisions.map((value) => value ?? '-').join('') : []
  })
}

test('with inputs 0, 1, 1, 1, two crashes can break agreement after two rounds, but never after three', () => {
  expect(new Set(findDisagreements(2))).toEqual(new Set(['--01', '--10']))
  expect(findDisagreements(3)).toEqual([])
})
