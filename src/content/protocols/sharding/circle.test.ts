import { describe, expect, test } from 'vitest'
import { applyVariant } from '../../../core/engine/parse-scenario.ts'
import { Run } from '../../../runtime/run.ts'
import { scenario } from '../../scenarios/k3-consistent-hashing.ts'
import { circleOf } from './circle.ts'
import type { Arc, Circle, Move } from './circle.ts'
import { protocol } from './protocol.ts'

function circleAt(ms: number, variant?: string): Circle {
  const { timeline } = Run.create(variant === undefined ? scenario : applyVariant(scenario, variant), protocol)
  timeline.advanceTo(ms * 1000)
  const { nodes } = timeline.worldAt(timeline.frontier)
  const circle = circleOf(nodes.flatMap(({ state: now, client }) => (client ? [] : [now])))
  if (!circle) throw new Error('nobody has a map')
  return circle
}

const countOf = ({ keys }: Pick<Circle, 'keys'>, move: Move) => keys.filter((key) => key.move === move).length
const turnsOf = (arcs: readonly Arc[], move: Move) =>
  arcs.filter((arc) => arc.move === move).reduce((sum, { from, to }) => sum + to - from, 0)

describe('Three shards become four', () => {
  test('before, twelve remainders go round, and nothing has moved', () => {
    const { previous, before, now, keys } = circleAt(90)
    expect([previous, before]).toEqual([null, []])
    expect(now.map(({ shard }) => shard).join(' ')).toBe('d1 d2 d3 d1 d2 d3 d1 d2 d3 d1 d2 d3')
    expect(keys).toHaveLength(1000)
    expect(keys.every(({ move, isOnItsWay }) => move === 'stays' && !isOnItsWay)).toBe(true)
  })

  test('by remainder only three of twelve stay, and six hop between old shards', () => {
    const circle = circleAt(320)
    expect(circle.before.map(({ shard }) => shard).join(' ')).toBe('d1 d2 d3 d1 d2 d3 d1 d2 d3 d1 d2 d3')
    expect(circle.now.map(({ shard }) => shard).join(' ')).toBe('d1 d2 d3 d4 d1 d2 d3 d4 d1 d2 d3 d4')
    expect((['stays', 'needed', 'idle'] as const).map((move) => turnsOf(circle.now, move) * 12)).toEqual(
      [3, 3, 6].map((twelfths) => expect.closeTo(twelfths)),
    )
    expect((['stays', 'needed', 'idle'] as const).map((move) => countOf(circle, move))).toEqual([258, 242, 500])
  })

  test('on the ring what moves goes to the new shard, and lies on its arcs', () => {
    const circle = circleAt(320, 'fixed')
    expect((['stays', 'needed', 'idle'] as const).map((move) => countOf(circle, move))).toEqual([736, 264, 0])
    expect(new Set(circle.now.filter(({ move }) => move === 'needed').map(({ shard }) => shard))).toEqual(
      new Set(['d4']),
    )
  })

  test('keys are on their way from the new map until they have come', () => {
    const onTheirWay = [100, 118, 320].map((ms) => circleAt(ms).keys.filter(({ isOnItsWay }) => isOnItsWay).length)
    expect(onTheirWay).toEqual([0, 742, 0])
  })

  test('what leaves a shard that goes is needed, and what the others trade then is not', () => {
    const [byRemainder, onTheRing] = ['four-to-three', 'four-to-three-ring'].map((id) => circleAt(320, id))
    expect(countOf(onTheRing!, 'idle')).toBe(0)
    expect(countOf(byRemainder!, 'idle')).toBeGreaterThan(400)
  })

  test.each([undefined, ...(scenario.variants ?? []).map(({ id }) => id)])(
    'variant %s: the arcs go once round, and take up as much of it as there are keys',
    (variant) => {
      for (const ms of [90, 320]) {
        const { now, before, keys } = circleAt(ms, variant)
        for (const band of [now, before].filter(({ length }) => length > 0)) {
          expect(band[0]?.from).toBe(0)
          expect(band.at(-1)?.to).toBe(1)
          expect(band.every(({ from }, i) => from === (band[i - 1]?.to ?? 0))).toBe(true)
        }
        for (const move of ['stays', 'needed', 'idle'] as const)
          expect(turnsOf(now, move)).toBeCloseTo(countOf({ keys }, move) / keys.length, 1)
      }
    },
  )
})
