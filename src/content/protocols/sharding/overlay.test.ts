import { describe, expect, test } from 'vitest'
import { applyScenarioVariant } from '../../../core/engine/scenario/parser.ts'
import { Run } from '../../../runtime/run.ts'
import { scenario } from '../../scenarios/k3-consistent-hashing.ts'
import { buildRingDiagram, type Arc, type RingDiagram, type MoveKind } from './overlay.ts'
import { protocol } from './protocol.ts'

const MOVES = ['stays', 'needed', 'needless'] as const

function diagramAt(ms: number, variant?: string): RingDiagram {
  const { timeline } = Run.create(variant === undefined ? scenario : applyScenarioVariant(scenario, variant), protocol)
  timeline.advanceTo(ms * 1000)
  const { nodes } = timeline.worldAt(timeline.frontier)
  const diagram = buildRingDiagram(nodes.flatMap(({ state, client }) => (client ? [] : [state])))
  if (!diagram) throw new Error('no server has a shard map')
  return diagram
}

const countKeys = ({ keys }: Pick<RingDiagram, 'keys'>, move: MoveKind) =>
  keys.filter((key) => key.move === move).length
const sumArcs = (arcs: readonly Arc[], move: MoveKind) =>
  arcs.filter((arc) => arc.move === move).reduce((sum, { from, to }) => sum + to - from, 0)

describe('ring diagram when three shards become four', () => {
  test('shows twelve remainders and no movement before the change', () => {
    const { previous, before, after, keys } = diagramAt(90)
    expect([previous, before]).toEqual([null, []])
    expect(after.map(({ shard }) => shard).join(' ')).toBe('d1 d2 d3 d1 d2 d3 d1 d2 d3 d1 d2 d3')
    expect(keys).toHaveLength(1000)
    expect(keys.every(({ move, isInFlight }) => move === 'stays' && !isInFlight)).toBe(true)
  })

  test('with modulo, 3 of 12 remainders stay and 6 move between old shards', () => {
    const diagram = diagramAt(320)
    expect(diagram.before.map(({ shard }) => shard).join(' ')).toBe('d1 d2 d3 d1 d2 d3 d1 d2 d3 d1 d2 d3')
    expect(diagram.after.map(({ shard }) => shard).join(' ')).toBe('d1 d2 d3 d4 d1 d2 d3 d4 d1 d2 d3 d4')
    expect(MOVES.map((move) => sumArcs(diagram.after, move) * 12)).toEqual(
      [3, 3, 6].map((twelfths) => expect.closeTo(twelfths)),
    )
    expect(MOVES.map((move) => countKeys(diagram, move))).toEqual([258, 242, 500])
  })

  test('with consistent hashing, keys move only to the new shard', () => {
    const diagram = diagramAt(320, 'fixed')
    expect(MOVES.map((move) => countKeys(diagram, move))).toEqual([736, 264, 0])
    const receivers = diagram.after.filter(({ move }) => move === 'needed').map(({ shard }) => shard)
    expect(new Set(receivers)).toEqual(new Set(['d4']))
  })

  test('keys are in flight from the map change until they arrive', () => {
    const inFlight = [100, 118, 320].map((ms) => diagramAt(ms).keys.filter(({ isInFlight }) => isInFlight).length)
    expect(inFlight).toEqual([0, 742, 0])
  })

  test('when a shard leaves, only modulo moves keys between the remaining shards', () => {
    const [withModulo, withRing] = ['four-to-three', 'four-to-three-ring'].map((id) => diagramAt(320, id))
    expect(countKeys(withRing!, 'needless')).toBe(0)
    expect(countKeys(withModulo!, 'needless')).toBeGreaterThan(400)
  })

  test.each([undefined, ...(scenario.variants ?? []).map(({ id }) => id)])(
    'variant %s: the arcs cover the ring once, in proportion to the keys',
    (variant) => {
      for (const ms of [90, 320]) {
        const { after, before, keys } = diagramAt(ms, variant)
        for (const arcs of [after, before].filter(({ length }) => length > 0)) {
          expect(arcs[0]?.from).toBe(0)
          expect(arcs.at(-1)?.to).toBe(1)
          expect(arcs.every(({ from }, i) => from === (arcs[i - 1]?.to ?? 0))).toBe(true)
        }
        for (const move of MOVES) expect(sumArcs(after, move)).toBeCloseTo(countKeys({ keys }, move) / keys.length, 1)
      }
    },
  )
})
