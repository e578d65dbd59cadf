// @module-tag slow
import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { KeyedRng } from '#engine/simulator/primitives/keyed-rng.ts'
import { defineFaultToleranceTests, type FaultTestRun } from '#testing/protocols/fault-tolerance-suite.ts'
import type { RandomScenarioOverrides } from '#testing/protocols/random-faults.ts'
import { protocol } from '../protocol.ts'
import { getTestBankIds } from './three-phase-scenario.ts'

/** Three short transfers among all banks, so that most faults hit one. */
const threePhaseOverrides = ({ pick }: KeyedRng, requireMajority: boolean): RandomScenarioOverrides => {
  const banks = getTestBankIds(pick('banks', [2, 3, 3, 4]))
  return {
    nodes: banks.length + 1,
    clients: 1,
    untilMs: 300,
    endMs: 3000,
    knobs: { algorithm: 'three-phase', requireMajority, voteTimeoutMs: 40, inDoubtMs: 140, clientTimeoutMs: 100 },
    workload: [0, 100, 200].map((atMs) => ({ atMs, op: 'transfer', key: banks.join('>'), value: 10 })),
  }
}

const countTakeovers = ({ world }: FaultTestRun) => world.sentByType.get('stateRequest') ?? 0

defineFaultToleranceTests('three-phase commit is atomic, and running participants decide, whichever nodes crash', {
  protocol,
  checks: ['participants-decide', 'no-commit-while-uncertain'],
  overrides(rng) {
    const { integer, chance } = rng
    const crashes = ['n1', 'n2', 'n3'].flatMap((node, i): Intervention[] => {
      const reaching = ['n1', 'n2', 'n3'].filter((id) => id !== node && chance(`${node} reaches ${id}`, 0.5))
      const atMs = integer(`crash ${node}`, 0, i === 0 ? 80 : 250 * i)
      return i === 0 || chance(`crashes ${node}`, 0.5) ? [{ atMs, do: 'crash', node, reaching }] : []
    })
    return { ...threePhaseOverrides(rng, false), faults: 0, script: crashes }
  },
  minAverageEvents: 10,
  minAverages: { 'state requests': [0.5, countTakeovers] },
})

for (const requireMajority of [false, true]) {
  const faults = requireMajority ? 'partitions, loss and restarts, with a majority' : 'restarts'
  defineFaultToleranceTests(`three-phase commit is atomic and terminates despite ${faults}`, {
    protocol,
    checks: ['participants-decide', 'all-or-nothing'],
    overrides: (rng) => ({ ...threePhaseOverrides(rng, requireMajority), faults: rng.pick('faults', [3, 6, 12]) }),
    minAverageEvents: 20,
    minAverages: { 'state requests': [0.1, countTakeovers] },
  })
}
