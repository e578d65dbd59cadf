import { monitorInvariant } from '../../core/checkers/reducers/invariant-monitor.ts'
import { createCheckerSuite } from '../../core/checkers/checker-suite.ts'
import type { Reducer } from '../../core/engine/protocol.ts'
import { createPlan } from '../../core/engine/plan.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import { seconds } from './clock.ts'
import { cluster, raft } from './raft.ts'
import type { Row } from './table.ts'
import { unlimitedBudget } from '../../core/engine/budget.ts'

const goal = { atLeast: 1_000_000, floor: 250_000 }
const rounds = 8

/** 600 virtual seconds of five-node Raft, without a trace. */
export function* speedRows(): Generator<Row> {
  const invariants = raft.invariants.map(monitorInvariant)
  const everything = createCheckerSuite(raft).reducers
  for (const [load, writesPerSecond] of [
    ['idle', 0],
    ['10 writes/s', 10],
  ] as const) {
    yield row(`${load}, invariants off`, writesPerSecond, [], goal)
    yield row(`${load}, invariants on`, writesPerSecond, invariants)
    yield row(`${load}, every check and measure`, writesPerSecond, everything)
  }
}

function row(what: string, writesPerSecond: number, folds: readonly Reducer<unknown>[], goals: Partial<Row> = {}): Row {
  const plan = createPlan(cluster(5, 600_000, writesPerSecond), raft, undefined, unlimitedBudget)
  let events = 0
  const took = seconds(rounds, () => {
    const simulation = new Simulation(plan, { reducers: folds })
    simulation.runTo(plan.endsAt)
    events = simulation.steps
  })
  return { what: `${what} (${took.toFixed(2)} s)`, value: events / took, unit: 'events/s', ...goals }
}
