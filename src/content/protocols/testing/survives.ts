import { describe, expect, test } from 'vitest'
import type { Protocol } from '../../../core/engine/protocol.ts'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'
import type { TestRun } from '../../../core/engine/testing/test-run.ts'
import type { World } from '../../../core/engine/world.ts'
import { encodeLink } from '../../../runtime/share-link/link.ts'
import { TrialRunner, SECOND } from '../../../runtime/fault-search/trial-runner.ts'
import { breaks } from '../../../runtime/fault-search/blame.ts'
import { shrink } from '../../../runtime/fault-search/shrink.ts'
import { finish } from '../../../runtime/verdicts.ts'
import type { GivenUp } from './waived-checks.ts'
import { judged } from './run-checks.ts'
import { storm } from './random-faults.ts'
import type { KeyedRng } from '../../../core/engine/keyed-rng.ts'
import type { Weather } from './random-faults.ts'
import { unlimitedBudget } from '../../../core/engine/budget.ts'

/** Where there is time, more seeds are played, and others. */
const SEEDS = Number(process.env['SEEDS'] ?? 30)
const FIRST_SEED = Number(process.env['FIRST_SEED'] ?? 1)

export interface Storms {
  readonly protocol: Protocol
  /** What differs from the usual storm: see `random-faults.ts`. */
  readonly weather?: (dice: KeyedRng) => Weather
  /** What must hold beside the protocol's invariants: ids of checks; or all there are, where they can be judged. */
  readonly checks?: readonly string[] | 'all'
  /** The checks that are named need not come to an answer. */
  readonly mayBeOpen?: true
  /** Those that its settings give up by themselves. Left out: none. */
  readonly givenUp?: GivenUp
}

export interface Survived {
  readonly events: number
  readonly world: World
  readonly measure: (id: string) => number
  /** Plays it once more, for questions about what happened on the way. */
  readonly replay: () => TestRun
}

interface Expected extends Storms {
  /** Of the usual number of seeds; left out: all. */
  readonly share?: number
  /** Seeds that once broke something, and what that was: played each time. */
  readonly pinned?: Readonly<Record<number, string>>
  /** What else is expected of each run. */
  readonly and?: (run: Survived) => void
  /** What must have happened, or nothing is proved: more than so often a run. */
  readonly often?: Readonly<Record<string, readonly [moreThan: number, count: (run: Survived) => number]>>
}

/** Under all that is tolerated nothing breaks. A seed that fails says how to open its run on the page, shrunk to what it takes, and how to pin it. */
export function survives(title: string, { share = 1, pinned = {}, and, often = {}, ...storms }: Expected): void {
  const expectToHold = (seed: number): Survived => {
    const { run, broken, undecided, link } = weather(storms, seed)
    const problems = [...broken, ...undecided, ...(and ? complaintsOf(() => and(run)) : [])]
    if (problems.length > 0) throw new Error(report(seed, problems, link()))
    return run
  }
  const seeds = Math.ceil(SEEDS * share)
  describe(title, () => {
    test(`${seeds} seeds from ${FIRST_SEED}`, { timeout: 60_000 + 500 * seeds }, () => {
      const counts = { 'engine events': [250, ({ events }: Survived) => events] as const, ...often }
      const sums = Object.values(counts).map(() => 0)
      const failures: string[] = []
      for (let seed = FIRST_SEED; seed < FIRST_SEED + seeds && failures.length < FAILURES_MAX; seed++) {
        failures.push(
          ...complaintsOf(() => {
            const run = expectToHold(seed)
            for (const [i, [, count]] of Object.values(counts).entries()) sums[i] = (sums[i] ?? 0) + count(run)
          }),
        )
      }
      if (failures.length > 0) throw new Error(failures.join('\n\n'))
      for (const [i, [what, [moreThan]]] of Object.entries(counts).entries()) {
        expect((sums[i] ?? 0) / seeds, `${what}, a run`).toBeGreaterThan(moreThan)
      }
    })

    test.each(Object.entries(pinned))('seed %i: %s', (seed) => {
      expectToHold(Number(seed))
    })
  })
}

const FAILURES_MAX = 3
function weather({ protocol, weather: changeOf, checks = [], mayBeOpen, givenUp }: Storms, seed: number) {
  const scenario = storm(protocol, seed, changeOf)
  const { plan, simulation, world, facts, judges, verdicts } = judged(scenario, protocol, checks)
  const replay = () => runTestScenario(plan.scenario, protocol)
  const failed = verdicts.filter(({ holds }) => holds === false)
  const notPromised = failed.length > 0 && givenUp ? givenUp(plan.scenario, replay) : []
  const broken = failed.filter(({ check }) => !notPromised.includes(check))
  // Of all checks some never apply, and an invariant may be open when a run ends in a storm; one that was asked for must come to an answer.
  const undecided =
    checks === 'all' || mayBeOpen ? [] : verdicts.filter(({ check, holds }) => holds === null && checks.includes(check))
  const [first] = broken
  const told = (found: typeof verdicts) => found.map(({ check, why }) => `${check}: ${why}`)
  return {
    run: {
      events: simulation.steps,
      world,
      replay,
      measure: (id: string) => judges.metrics.find((gauge) => gauge.id === id)?.read(facts) ?? Number.NaN,
    },
    broken: told(broken),
    undecided: told(undecided),
    link: () =>
      linkTo(first ? shrunk(plan.scenario, protocol, first.check, givenUp) : plan.scenario, protocol, first?.check),
  }
}

/** The least of a failed storm that still breaks a promise which its settings make. */
export function shrunk(failed: Scenario, protocol: Protocol, check: string, givenUp?: GivenUp): Scenario {
  const bench = new TrialRunner(protocol)
  const holds = (story: Scenario) =>
    bench.work < 10 * SECOND &&
    breaks(bench, story, check) === true &&
    !givenUp?.(story, () => runTestScenario(story, protocol)).includes(check)
  return shrink(failed, { protocol, home: { ...failed, network: {} }, holds })
}

/** It opens where the promise breaks. */
function linkTo(scenario: Scenario, protocol: Protocol, check: string | undefined): string {
  const { verdicts, checksum } = finish(scenario, protocol, scenario.seed, unlimitedBudget)
  const at = verdicts.find((verdict) => verdict.check === check)?.at
  return encodeLink({
    base: { scenario },
    edits: {},
    ...(at !== undefined && { moment: { at } }),
    protocolVersion: protocol.version,
    checksum,
  })
}

const report = (seed: number, problems: readonly string[], link: string): string =>
  `Seed ${seed}: ${problems.join('\n')}
  see it on the page: ${link}
  pin it:             ${seed}: ${JSON.stringify(problems[0])},`

function complaintsOf(attempt: () => void): readonly string[] {
  try {
    attempt()
    return []
  } catch (error) {
    return [error instanceof Error ? error.message : String(error)]
  }
}
