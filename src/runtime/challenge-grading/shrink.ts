import { microsToMs, type Protocol } from '../../core/engine/protocol.ts'
import { ignoreScenarioError } from '../../core/engine/errors.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'
import { ddmin } from '../fault-search/ddmin.ts'
import { fewerClients, shrink } from '../fault-search/shrink.ts'
import { judgeScenario, tryStories, type Trial } from './grade.ts'

/** The search for a shorter story ends after so many steps of the engine, some seconds: it does the same on every machine. */
const WORK_MOST = 40_000

/** Reading a scenario and judging its run take about as long as so many steps of a program. */
const STEPS_A_RUN = 20

const SEEDS_ALONE = 3

/**
 * A run that breaks the same promise with as few faults and requests as were found; the same run where it broke none. Every check asks
 * only what a correct program does under any script, so what is left is as fair as what it began with.
 */
export function shrinkFailure(rung: Challenge, protocol: Protocol, trial: Trial): Trial {
  const { broken } = trial
  if (!broken || trial.steps === 0) return trial
  let work = 0
  const breaks = (each: Trial): boolean => {
    work += each.steps + STEPS_A_RUN
    return each.broken?.check === broken.check
  }
  let best = alone(rung, protocol, trial, breaks) ?? trial
  const holds = (candidate: Scenario): boolean => {
    // A story tells whom each request was put to.
    if (work > WORK_MOST || candidate.script.some((line) => line.do === 'op' && line.to === undefined)) return false
    const judged = ignoreScenarioError(() => judgeScenario(rung, protocol, candidate))
    if (!judged || !breaks(judged)) return false
    best = judged
    return true
  }
  holds(cutShort(best))
  const { scenario: long } = best
  const script = ddmin(long.script, (lines) => holds({ ...long, script: lines }))
  const story = shrink({ ...long, script }, { protocol, home: long, holds })
  work = 0
  holds(story)
  // The rung's own clients leave, too, where they ask for nothing.
  fewerClients(best.scenario, { protocol, home: { ...long, clients: 0 }, holds })
  return best
}

/** The story in which it broke, without those before it. */
function alone(
  rung: Challenge,
  protocol: Protocol,
  { stories, scenario }: Trial,
  breaks: (trial: Trial) => boolean,
): Trial | undefined {
  const last = stories.at(-1)
  if (last === undefined || stories.length === 1) return undefined
  // What an ending finds, an earlier story has done.
  const orders =
    last === rung.finalCase
      ? [[last], ...stories.slice(0, -1).map((story) => [story, last])]
      : Array.from({ length: SEEDS_ALONE }, () => [last])
  for (const [i, order] of orders.entries()) {
    const trial = tryStories(rung, protocol, scenario.seed + i, order)
    if (breaks(trial)) return trial
  }
  return undefined
}

function cutShort({ scenario, broken }: Trial): Scenario {
  const endMs = Math.min(scenario.endMs, Math.ceil(microsToMs(broken?.at ?? Infinity)) + 50)
  return { ...scenario, endMs, script: scenario.script.filter(({ atMs }) => atMs <= endMs) }
}
