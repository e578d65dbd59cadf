import type { NodeId, NodeState, Value } from '#engine/simulator/protocol.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { createPracticeScenario } from '#practice/cases/practice-scenario.ts'
import { toIntervention, type Step } from './steps.ts'

/** One moment of an execution, as far as a target can refer to it. */
export interface ExecutionState<State = unknown> {
  readonly servers: readonly NodeState<State>[]
  /** Returns the results of a client's finished operations, in order. */
  readonly getResults: (client: NodeId) => readonly Value[]
}

/** One of the facts that must hold at the same moment. Sentences have no full stop. */
export interface TargetPart<State = unknown> {
  readonly text: string
  /** Says what is the case instead, or returns false if the fact holds. */
  describeGap(state: ExecutionState<State>): string | false
}

/** The executions that a question is about, and the state that one of them must reach. */
export interface ExecutionTask<State = unknown> {
  /** The result of `createOpening`. */
  readonly opening: Scenario
  /** How often each timer may fire, on all nodes together. Other timers may not fire. */
  readonly timeouts: Readonly<Record<string, number>>
  readonly target: readonly TargetPart<State>[]
}

/** The result of replaying steps in the simulator. */
export interface ExecutionReplay {
  /** The replay ends as soon as the target holds, so later steps do not matter. */
  readonly isReached: boolean
  /** The number of steps that were taken. */
  readonly stepCount: number
  /** Why the next step was refused. */
  readonly problem?: string
  /** For each part of the target, its gap where the replay ended. */
  readonly gaps: readonly (string | false)[]
}

/** By this time, the scenario's requests are made, and no message between servers has arrived. */
export const MANUAL_FROM_MS = 2
const DELAY_MS = 10
/** A step's messages arrive before the next step. */
const STEP_MS = 15

/** Returns the time of the step with this index. */
export const getStepTimeMs = (index: number): number => (index + 1) * STEP_MS

type OpeningFields = Pick<Scenario, 'title' | 'protocol' | 'nodes'> & Partial<Omit<Scenario, 'script' | 'endMs'>>

/** Returns a run that makes its requests at once, and then waits for manual delivery. */
export const createOpening = (fields: OpeningFields): Scenario =>
  createPracticeScenario({
    network: { delayMs: [DELAY_MS, DELAY_MS], clientDelayMs: [DELAY_MS, DELAY_MS] },
    pace: 25,
    endMs: getStepTimeMs(12),
    script: [{ atMs: MANUAL_FROM_MS, do: 'manual', on: true }],
    ...fields,
  })

/** Returns a run that performs the steps, up to the first malformed one. */
export function toExecutionScenario({ opening }: ExecutionTask, steps: readonly Step[]): Scenario {
  const script = [...opening.script]
  for (const [index, step] of steps.entries()) {
    const entry = toIntervention(step, steps.slice(0, index), getStepTimeMs(index))
    if (!entry) break
    script.push(entry)
  }
  return { ...opening, script, endMs: Math.max(opening.endMs, getStepTimeMs(steps.length + 1)) }
}
