import fc from 'fast-check'
import { describe, expect, test } from 'vitest'
import { protocol as quorum } from '../../content/protocols/quorum-replication/protocol.ts'
import { cluster } from '../../content/protocols/testing/cluster.ts'
import { drawnMs, mixSchema, type Mix } from './distribution.ts'
import { Flow, linkParams, travelTime, usualTime } from './network.ts'
import { makePlan } from './plan.ts'
import { read } from './parse-scenario.ts'
import type { NetworkSpec } from './scenario.ts'

const draws = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true })
const exponential: Mix = [{ is: 'exponential', meanMs: 5 }]
const pareto: Mix = [{ is: 'pareto', minMs: 3, alpha: 3.35 }]
const table = (...quantiles: [number, number][]): Mix => [{ is: 'measured', quantiles }]

describe('quantiles', () => {
  test('are those of the formulas to five digits, however far out in the tail', () => {
    fc.assert(
      fc.property(draws, (u) => {
        expect(drawnMs(exponential, u)).toBeCloseTo(-5 * Math.log(1 - u), 7)
        expect(drawnMs(pareto, u) / (3 * (1 - u) ** (-1 / 3.35))).toBeCloseTo(1, 5)
      }),
      { examples: [[0], [0.5], [0.999], [1 - 2 ** -53]] },
    )
  })

  test('are the same to the last bit everywhere', () => {
    expect([drawnMs(exponential, 0.999), drawnMs(pareto, 0.999)]).toMatchInlineSnapshot(`
      [
        34.53877639488513,
        23.58542076027812,
      ]
    `)
  })

  test('of a table lie on straight lines between its rows', () => {
    const measured = table([0, 1], [50, 3], [50, 10], [100, 20])
    expect([0, 0.25, 0.5, 0.75].map((u) => drawnMs(measured, u))).toEqual([1, 2, 10, 15])
  })

  test('of a mixture come from each part by its weight', () => {
    const mix = [1, 9].flatMap((ms) => table([0, ms], [100, ms]).map((part) => ({ ...part, weight: ms })))
    expect([0.099, 0.101].map((u) => drawnMs(mix, u))).toEqual([1, 9])
  })

  test('are times that the engine can count, whatever the numbers', () => {
    const any = fc.double({ min: Number.MIN_VALUE, noNaN: true, noDefaultInfinity: true })
    const part = fc.oneof(
      fc.record({ is: fc.constant('exponential' as const), meanMs: any, weight: any }),
      fc.record({ is: fc.constant('pareto' as const), minMs: any, alpha: any, weight: any }),
    )
    fc.assert(
      fc.property(fc.array(part, { minLength: 1 }), draws, (mix, u) => {
        expect(drawnMs(mix, u)).toBeGreaterThanOrEqual(0)
        expect(drawnMs(mix, u)).toBeLessThanOrEqual(1e12)
      }),
    )
  })
})

test.each([
  [[], 'at least one distribution'],
  [[{ is: 'normal' }], 'one of exponential, pareto, measured'],
  [[{ is: 'pareto', minMs: 1 }], 'mix[0].alpha'],
  [table([0, 1], [99, 2]), 'from 0 to 100 percent'],
  [table([0, 2], [100, 1]), 'that ascend'],
  [table([0, 1], [60, 2], [50, 3], [100, 4]), 'that ascend'],
])('%j is refused: %s', (mix, said) => {
  expect(() => read(mixSchema, mix, 'mix')).toThrow(said)
})

describe('extra delays of a link', () => {
  const exactly = (ms: number) => table([0, ms], [100, ms])
  const link = (network: NetworkSpec) => linkParams(network, { id: 'n1', client: false }, { id: 'n2', client: false })
  const takesMs = (network: NetworkSpec, type: string, at = 0): number =>
    travelTime(link(network), new Flow(type, 1, 2, 3).next(at), 0) / 1000
  const extraDelays = [{ mix: exactly(1) }, { type: 'put', mix: exactly(5) }]

  test('come on top of its delay, and those of a kind of message beat those of all', () => {
    expect(['put', 'get'].map((type) => takesMs({ extraDelays }, type))).toEqual([15, 11])
    expect(takesMs({ extraDelays: extraDelays.slice(1) }, 'get')).toBe(10)
  })

  test('are refused for a kind of message that nobody listens to', () => {
    const network = { links: [{ from: 'n1', to: 'n2', extraDelays: [{ type: 'pt', mix: exactly(5) }] }] }
    expect(() => makePlan(cluster(quorum, { network }), quorum)).toThrow(
      /^network.links\[0\].extraDelays\[0\].type: found "pt"; expected .*"put"/,
    )
  })

  test('beat those of the network, where it has its own', () => {
    expect(takesMs({ extraDelays, links: [{ from: 'n1', to: 'n2', extraDelays: [] }] }, 'put')).toBe(10)
  })

  test('have the mean that was asked for, and set the pace', () => {
    const network = { delayMs: [0, 0], extraDelays: [{ mix: exponential }] } as const
    const all = Array.from({ length: 10_000 }, (_, at) => takesMs(network, 'put', at))
    expect(Math.abs(all.reduce((sum, ms) => sum + ms) / all.length - 5)).toBeLessThan(0.15)
    expect(usualTime(link(network))).toBe(3466)
  })
})
