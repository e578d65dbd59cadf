import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../content/scenario-registry.ts'
import type { Intervention } from '../../core/engine/interventions.ts'
import { createPlan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { dialsOf, usualValues, type Value } from './parameters.ts'
import { cellAt } from './grid.ts'
import { spanAround, valuesIn } from './steps.ts'
import { confidenceOf } from './summary.ts'

async function turnable(id: string, changes: Partial<Scenario> = {}) {
  const scenario = { ...(await loadScenario(id)), ...changes }
  const plan = createPlan(scenario, await loadProtocol(scenario.protocol))
  const dials = dialsOf(plan, 128)
  const dial = (name: string) => {
    const found = dials.find((each) => each.id === name)
    if (!found) throw new Error(`There is no dial ${name}`)
    return found
  }
  /** The scenario, or why there is none. */
  const at = (values: Readonly<Record<string, Value>>) => {
    const settings = Object.entries(values).map(([name, value]) => ({ dial: dial(name), value }))
    const cell = cellAt(plan.scenario, plan.protocol, settings)
    return 'scenario' in cell ? cell.scenario : cell.whyNot
  }
  return { dials, dial, at }
}

describe('a dial', () => {
  it('moves a range or widens it, and leaves out what was told of another run', async () => {
    const { at } = await turnable('F1', { knobs: { electionTimeoutMs: [100, 130] } })
    expect(at({ electionTimeoutMs: 200 })).toMatchObject({
      knobs: { electionTimeoutMs: [200, 230] },
      expect: [],
    })
    expect(at({ 'electionTimeoutMs.width': 5 })).toMatchObject({ knobs: { electionTimeoutMs: [100, 105] } })
    for (const told of ['stops', 'beats', 'lesson', 'model']) expect(at({ preVote: true })).not.toHaveProperty(told)
  })

  it('is not taken back by a line of the script that sets the same', async () => {
    const { at, dial } = await turnable('F1', {
      script: [{ atMs: 5, do: 'set', knob: 'heartbeatMs', value: 20 }],
    })
    expect(dial('heartbeatMs').present).toBe(20)
    expect(at({ heartbeatMs: 70 })).toMatchObject({ knobs: { heartbeatMs: 70 }, script: [{ value: 70 }] })
  })

  it('goes with a second one; quorums go up to the number of servers', async () => {
    const { at, dial } = await turnable('G2')
    expect(usualValues(dial('readQuorum'))).toEqual([1, 2, 3])
    expect(at({ readQuorum: 3, writeQuorum: 2 })).toMatchObject({ knobs: { readQuorum: 3, writeQuorum: 2 } })
  })

  it('of all delays reaches links, tails and what the engine gives by itself, and no share', async () => {
    const links = [{ from: 'n1', to: 'n2', delayMs: [1, 3], tail: { pct: 5, delayMs: [40, 50] } }] as const
    const { at, dials } = await turnable('F1', { network: { links, lossPct: 7 } })
    expect(dials.map(({ id }) => id)).not.toContain('network.delayMs')
    expect(at({ 'network.delays': 2 })).toMatchObject({
      network: {
        delayMs: [20, 20],
        clientDelayMs: [4, 4],
        lossPct: 7,
        links: [{ delayMs: [2, 6], tail: { pct: 5, delayMs: [80, 100] } }],
      },
    })
  })

  it('says why a point cannot be played', async () => {
    const { at } = await turnable('F1')
    expect(at({ nodes: 3 })).toMatch(/^script\[0\].node: found the unknown node "n5"/)
    expect(at({ heartbeatMs: 0 })).toBe('knobs.heartbeatMs: found 0; expected a number from 1 to 10000 ms')
    expect(at({ 'script.1': 3001 })).toBe('script[1].atMs: found 3001; expected 3000 or sooner, when the run ends')
  })
})

describe('the time of a fault', () => {
  const times = async (script: readonly Intervention[], place: number, atMs: number) => {
    const turned = (await turnable('F1', { script })).at({ [`script.${place}`]: atMs })
    return typeof turned === 'string' ? turned : turned.script.map((line) => `${line.do} ${line.atMs}`).join(', ')
  }

  it('takes along the line that ends it, and no other', async () => {
    const script: Intervention[] = [
      { atMs: 100, do: 'crash', node: 'n1' },
      { atMs: 150, do: 'pause', node: 'n2' },
      { atMs: 200, do: 'restart', node: 'n1' },
      { atMs: 250, do: 'crash', node: '@leader' },
      { atMs: 300, do: 'restart', node: 'n1' },
    ]
    expect(await times(script, 0, 110)).toBe('crash 110, pause 150, restart 210, crash 250, restart 300')
    expect(await times(script, 3, 400)).toBe('crash 100, pause 150, restart 200, crash 400, restart 450')
    expect(await times(script, 2, 90)).toMatch(/expected 100 or later, when the fault that it ends begins$/)
  })

  it('moves all cuts of one stroke, and leaves a heal that ends another fault too', async () => {
    const stroke: Intervention[] = [
      { atMs: 100, do: 'cut', from: 'n1', to: 'n2' },
      { atMs: 100, do: 'cut', from: 'n1', to: 'n3' },
    ]
    const heal = { atMs: 500, do: 'heal' } as const
    const shared = [...stroke, { atMs: 200, do: 'lossy', from: 'n4', to: 'n5', pct: 9 } as const, heal]
    expect(await times([...stroke, heal], 0, 130)).toBe('cut 130, cut 130, heal 530')
    expect(await times(shared, 0, 130)).toBe('cut 130, cut 130, lossy 200, heal 500')
    expect(await times(shared, 0, 600)).toMatch(/expected 500 or sooner, when it is ended together with other faults$/)
  })
})

describe('the steps', () => {
  it('ascend within the limits, with the present value among them', () => {
    fc.assert(
      fc.property(fc.nat(50), fc.nat(500), fc.nat(500), fc.constantFrom(1, 2, 5, 20, 60), (min, below, above, gap) => {
        const [present, max] = [min + below, min + below + above]
        const scale = { min, max, grain: 1, usual: { gap } }
        const values = valuesIn(spanAround(present, scale), scale)
        expect(values).toContain(present)
        expect(values.length).toBeLessThanOrEqual(9)
        expect(values.every((value, i) => value > (values[i - 1] ?? min - 1) && value <= max)).toBe(true)
      }),
    )
  })

  it('are whole where the dial is, each once; and otherwise as round as they can be', () => {
    const scale = { min: 0, max: 1000, grain: 1, usual: { gap: 1 } }
    expect(valuesIn({ from: 3, to: 1, steps: 9 }, scale)).toEqual([1, 2, 3])
    expect(valuesIn({ from: 0, to: 100, steps: 4 }, { ...scale, grain: 0.001 })).toEqual([0, 33, 67, 100])
  })
})

it('a share of none in 200 runs may still be one of 1.9 % (Wilson’s interval)', () => {
  expect(confidenceOf(0, 200)).toEqual([0, expect.closeTo(0.0188, 4)])
  expect(confidenceOf(0.5, 100)).toEqual([expect.closeTo(0.4038, 4), expect.closeTo(0.5962, 4)])
})
