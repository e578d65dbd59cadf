import type { Verdict } from '../../core/checkers/verdict.ts'
import type { Protocol } from '../../core/engine/protocol.ts'
import { createKeyedRng } from '../../core/engine/keyed-rng.ts'
import { ScenarioError } from '../../core/engine/errors.ts'
import { createPlan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { Simulation } from '../../core/engine/simulation.ts'
import type { Challenge, TestCaseId } from '../../content/challenges/challenge.ts'
import { buildFinalCheckInput } from '../check-input.ts'
import { Clients } from './clients.ts'
import { AdaptiveNemesis, Flooded } from './adaptive-nemesis.ts'
import { suiteFor, verdictsOf } from './checkers.ts'
import { Servers } from './servers.ts'
import { settingOf } from './base-scenario.ts'
import { stories } from './cases/registry.ts'

/** A rung is climbed when so many runs hold, numbered from 1. */
export const RUNS = 20

/** One run of a rung, and what is said of it. */
export interface Trial {
  /** A scenario like any other, with the program in it: the lab plays it to the same end. */
  readonly scenario: Scenario
  /** Of each promise of the rung, and that no server died of a mistake. */
  readonly verdicts: readonly Verdict[]
  /** null: nothing broke, but something could not be judged; that verdict says why. */
  readonly holds: boolean | null
  /** The broken promise that is told first. */
  readonly broken?: Verdict
  /** The stories that were begun. A run ends with the first after which a promise is broken. */
  readonly stories: readonly TestCaseId[]
  /** Steps of the engine. */
  readonly steps: number
}

function trialOf(played: Omit<Trial, 'holds' | 'broken'>): Trial {
  const broken = played.verdicts.find(({ holds }) => holds === false)
  if (broken) return { ...played, holds: false, broken }
  return { ...played, holds: played.verdicts.every(({ holds }) => holds) ? true : null }
}

/**
 * Run number `run` of a rung, from 1: made and judged in one go, since its faults aim at whoever leads at that moment. `protocol`: from
 * `protocolOf(programmed(text))`. The same program and number give the same run.
 */
export function tryRun(rung: Challenge, protocol: Protocol, run: number): Trial {
  const dice = createKeyedRng(run, 'order/')
  const order = rung.testCases.toSorted((a, b) => dice.fraction(a) - dice.fraction(b))
  return tryStories(rung, protocol, run, [...order, rung.finalCase])
}

/** These stories, one after the other. */
export function tryStories(rung: Challenge, protocol: Protocol, seed: number, order: readonly TestCaseId[]): Trial {
  const setting = { ...settingOf(rung, protocol.source?.text ?? ''), seed }
  const unserved = unservedBy(protocol, rung)
  if (unserved) return trialOf({ scenario: setting, verdicts: [unserved], stories: [], steps: 0 })
  const suite = suiteFor(protocol)
  const director = new AdaptiveNemesis(setting, protocol, suite)
  let draws = 0
  const draw = () => createKeyedRng(seed, `${draws++}/`)
  const servers = new Servers(director, rung, protocol, draw)
  const troupe = { rung, protocol, director, draw, servers, clients: new Clients(director, rung, draw) }
  const begun: TestCaseId[] = []
  const played = () => ({ scenario: scenarioOf(setting, director), stories: begun, steps: director.steps })
  const verdicts = () => {
    const plan = director.soFar
    return verdictsOf(rung, suite, plan, director.factsOf(plan))
  }
  try {
    director.wait(100)
    for (const story of order) {
      // The first leader is one that the servers have found by themselves.
      servers.settle(begun.length > 0)
      begun.push(story)
      stories[story](troupe)
      director.wait(10)
      if (verdicts().some(({ holds }) => holds === false)) break
    }
  } catch (error) {
    if (error instanceof Flooded)
      return trialOf({ ...played(), verdicts: [...verdicts(), unfinished('too many messages in flight')] })
    if (!(error instanceof ScenarioError)) throw error
    // Unreadable roles or logs make the test cases wait, so they can be the reason why the run is too long.
    const lacking = verdicts().filter(({ lacksData }) => lacksData)
    return trialOf({ ...played(), verdicts: [...lacking, unfinished(error.found)] })
  }
  return trialOf({ ...played(), verdicts: verdicts() })
}

function scenarioOf(setting: Scenario, { soFar }: AdaptiveNemesis): Scenario {
  return { ...setting, script: soFar.script, endMs: soFar.scenario.endMs }
}

/** Any scenario by the promises of a rung: a run to which somebody has added faults by hand, say. Throws a `ScenarioError`. */
export function judgeScenario(rung: Challenge, protocol: Protocol, scenario: Scenario): Trial {
  const unserved = unservedBy(protocol, rung)
  if (unserved) return trialOf({ scenario, verdicts: [unserved], stories: [], steps: 0 })
  const [plan, suite] = [createPlan(scenario, protocol), suiteFor(protocol)]
  const simulation = new Simulation(plan, { reducers: suite.reducers })
  simulation.runTo(plan.endsAt)
  const verdicts = verdictsOf(rung, suite, plan, buildFinalCheckInput(plan, suite, simulation))
  return trialOf({ scenario, verdicts, stories: [], steps: simulation.steps })
}

/** No run can ask a program for what it does not serve. */
function unservedBy({ operations }: Protocol, { requests }: Challenge): Verdict | undefined {
  const asked =
    requests === 'nothing' ? [] : requests === 'echo' || requests === 'generate' ? [requests] : [requests, 'read']
  const missing = asked.find((op) => !operations.some((each) => each.op === op))
  if (missing === undefined) return undefined
  const why = `People ask for “${missing}”, and the program has no serve('${missing}', …).`
  return {
    check: 'serves-requests',
    title: 'Every request is served',
    holds: false,
    at: 0,
    why,
    evidence: {},
  }
}

const unfinished = (found: string): Verdict => ({
  check: 'played-to-the-end',
  title: 'The run comes to its end',
  holds: null,
  why: `It could not be played to its end: ${found}. Do timers ring very often, or do servers answer each other for ever?`,
  evidence: {},
})
