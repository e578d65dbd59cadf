import type { Protocol } from '../../core/engine/protocol.ts'
import { createPlan } from '../../core/engine/plan.ts'
import { toProgramFields } from '../../core/engine/user-program.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import { createCheckerSuite } from '../../core/checkers/checker-suite.ts'
import solution from '../../content/challenges/11-crash-recovery/solution.js?raw'
import { loadProtocolFor } from '../../content/protocol-registry.ts'
import { milliseconds } from './clock.ts'
import { cluster, raft } from './raft.ts'
import type { Row } from './table.ts'
import { unlimitedBudget } from '../../core/engine/budget.ts'

const rounds = 8

/** Five servers for 20 s with two writes a second, a crash and a cut; the built-in Raft with the times that the program has. */
const scenario: Scenario = {
  ...cluster(5, 20_000, 2),
  knobs: { electionTimeoutMs: [300, 600], heartbeatMs: 100 },
  script: [
    { atMs: 4000, do: 'crash', node: 'n1' },
    { atMs: 6000, do: 'restart', node: 'n1' },
    {
      atMs: 10_000,
      do: 'partition',
      sides: [
        ['n1', 'n2'],
        ['n3', 'n4', 'n5'],
      ],
    },
    { atMs: 13_000, do: 'heal' },
  ],
}

/** Events a second, with every check and measure. */
function speedOf(played: Scenario, protocol: Protocol): number {
  const plan = createPlan(played, protocol, undefined, unlimitedBudget)
  const simulation = new Simulation(plan, { reducers: createCheckerSuite(protocol).reducers })
  const tookMs = milliseconds(() => simulation.runTo(plan.endsAt))
  return (1000 * simulation.steps) / tookMs
}

/** The best of several rounds. Each has a text of its own, so that none finds the answers of an earlier one. */
async function* rowsOf(load: string, played: Scenario): AsyncGenerator<Row> {
  let [builtIn, own] = [0, 0]
  for (let round = 0; round < rounds; round++) {
    const asProgram = { ...played, knobs: {}, ...toProgramFields(`${solution}// ${load} ${round}`) }
    own = Math.max(own, speedOf(asProgram, await loadProtocolFor(asProgram)))
    for (let i = 0; i < rounds; i++) builtIn = Math.max(builtIn, speedOf(played, raft))
  }
  yield { what: `${load}: built in`, value: builtIn, unit: 'events/s' }
  yield { what: `${load}: as a program`, value: own, unit: 'events/s' }
  yield { what: `${load}: the built-in one is faster`, value: builtIn / own, unit: 'times', atMost: 14 }
}

/** A handler that looks at the log has all of it built, and read again: that is what writes cost. */
export async function* programRows(): AsyncGenerator<Row> {
  yield* rowsOf('no writes', { ...scenario, workload: [] })
  yield* rowsOf('2 writes/s', scenario)
}
