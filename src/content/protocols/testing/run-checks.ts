import { toVerdict } from '../../../core/checkers/checker.ts'
import { createCheckerSet } from '../../../core/checkers/checker-set.ts'
import { getScenarioSuite, createCheckerSuite } from '../../../core/checkers/checker-suite.ts'
import type { Protocol } from '../../../core/engine/protocol.ts'
import { createPlan } from '../../../core/engine/plan.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { Simulation } from '../../../core/engine/simulation.ts'
import { factsAtEnd } from '../../../runtime/check-input.ts'
import { unlimitedBudget } from '../../../core/engine/budget.ts'

/** Plays to the end, and asks the protocol's invariants and these checks; or all there are, where they can be judged. */
export function judged(scenario: Scenario, protocol: Protocol, checks: readonly string[] | 'all') {
  const plan = createPlan(scenario, protocol, undefined, unlimitedBudget)
  const suite = getScenarioSuite(createCheckerSuite(protocol), scenario)
  const own = [...suite.invariants.map(({ monitor: watched }) => watched), ...protocol.metrics]
  // What only the general checks look at takes as long as the run itself.
  const simulation = new Simulation(plan, { reducers: checks.length > 0 ? suite.reducers : own })
  simulation.runTo(plan.endsAt)
  const world = simulation.world()
  const facts = factsAtEnd(plan, suite, simulation)
  const judges = createCheckerSet(suite)
  const asked = checks === 'all' ? judges.checkers : [...protocol.invariants, ...checks.map((id) => ({ id }))]
  const verdicts = asked.map(({ id }) => {
    const check = judges.checkers.find((each) => each.id === id)
    if (!check) throw new RangeError(`${protocol.id} has no check ${id}`)
    return toVerdict(check, check.check(facts))
  })
  return { plan, simulation, world, facts, judges, verdicts }
}
