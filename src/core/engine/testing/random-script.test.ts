import { describe, expect, it } from 'vitest'
import { interventionKinds } from '../interventions.ts'
import type { Protocol } from '../protocol.ts'
import { createRunPlan } from '../run-plan.ts'
import { Simulation } from '../simulation.ts'
import { counterTestProtocol, counterTestScenario } from './counter-protocol.ts'
import { createRandomFaultScript } from './random-fault-script.ts'

const kinds: Protocol['tolerates'] = [
  ...counterTestProtocol.tolerates,
  ...(['wipe', 'slow', 'skew', 'drift', 'partition', 'cut', 'slowLink', 'lossy', 'bandwidth'] as const),
  ...(['duplicate', 'hold', 'timeout', 'diskFull', 'noFsync'] as const),
]
const options = {
  kinds,
  servers: ['n1', 'n2', 'n3'],
  clients: ['c1'],
  timers: ['beat'],
  untilMs: 3000,
  faultCount: 60,
}
const scripts = Array.from({ length: 20 }, (_, seed) => createRandomFaultScript({ ...options, seed }))

describe('createRandomFaultScript', () => {
  it('is deterministic for a seed and differs between seeds', () => {
    expect(createRandomFaultScript({ ...options, seed: 3 })).toEqual(scripts[3])
    expect(new Set(scripts.map((script) => JSON.stringify(script))).size).toBe(scripts.length)
  })

  it('uses all requested fault kinds and no others', () => {
    const used = new Set(scripts.flat().map((intervention) => intervention.do))
    const repairs = ['restart', 'resume', 'heal']
    expect(kinds.filter((kind) => !used.has(kind))).toEqual([])
    expect(
      interventionKinds.filter((kind) => used.has(kind) && ![...kinds, ...repairs].some((allowed) => allowed === kind)),
    ).toEqual([])
    expect(
      new Set(createRandomFaultScript({ ...options, seed: 1, kinds: ['drop'] }).map((intervention) => intervention.do)),
    ).toEqual(new Set(['drop']))
  })

  it('repairs all node, disk and link faults by `untilMs`', () => {
    for (const script of scripts) {
      const simulation = new Simulation(
        createRunPlan(counterTestScenario({ script, endMs: 3000 }), counterTestProtocol),
      )
      simulation.runTo(3_000_000)
      const { nodes, links, sides } = simulation.world()
      expect(nodes.map(({ state, diskFull, noFsync, slowUs }) => [state.up, diskFull, noFsync, slowUs])).toEqual(
        nodes.map(() => ['up', false, false, 0]),
      )
      expect([links, sides]).toEqual([[], []])
    }
  })
})
