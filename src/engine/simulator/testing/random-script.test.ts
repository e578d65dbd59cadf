import { describe, expect, it } from 'vitest'
import type { Protocol } from '../protocol.ts'
import { Simulation } from '../simulation.ts'
import { counterProtocol } from './counter-protocol.ts'
import { createRandomFaultScript } from './random-fault-script.ts'
import { createCounterTestPlan } from './test-run.ts'

const kinds: Protocol['tolerates'] = [
  ...counterProtocol.tolerates,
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
    expect(used).toEqual(new Set([...kinds, 'resume', 'heal']))
    const drops = createRandomFaultScript({ ...options, seed: 1, kinds: ['drop'] })
    expect(new Set(drops.map((intervention) => intervention.do))).toEqual(new Set(['drop']))
  })

  it('gives a single node only faults that need no other node', () => {
    const alone = { ...options, servers: ['n1'], clients: [], seed: 1 }
    const script = createRandomFaultScript(alone)
    expect(script.length).toBeGreaterThan(0)
    expect(script.filter((intervention) => !('node' in intervention))).toEqual([])
    expect(createRandomFaultScript({ ...alone, kinds: ['drop', 'partition'] })).toEqual([])
  })

  it('repairs all node, disk and link faults by `untilMs`', () => {
    for (const script of scripts) {
      const simulation = new Simulation(createCounterTestPlan({ script, endMs: 3000 }))
      simulation.runTo(3_000_000)
      const { nodes, links, sides } = simulation.world()
      expect(nodes.map(({ state, diskFull, noFsync, slowUs }) => [state.up, diskFull, noFsync, slowUs])).toEqual(
        nodes.map(() => ['up', false, false, 0]),
      )
      expect([links, sides]).toEqual([[], []])
    }
  })
})
