import { isAuthoredRun } from '../../core/engine/user-edits.ts'
import { withoutCaptions } from '../../core/engine/parse-scenario.ts'
import type { GoalSpec, Scenario } from '../../core/engine/scenario.ts'
import type { Player } from '../../runtime/player/player.ts'
import type { Workspace } from '../../ui/state/workspace.ts'

/** What a learner is to bring about, and in which run. */
export interface Task {
  readonly say: string
  readonly reached: GoalSpec
  /** The run without anybody's acts. */
  readonly told: Scenario
  readonly variant: string | undefined
  readonly hint?: string | undefined
  readonly solution?: Scenario['script'] | undefined
  /** A lecturer has set it, and waits for what comes of it. */
  readonly isExercise: boolean
}

const exercises = new WeakMap<Player, Task>()

/** `source`: the work as it was opened, if it is another one. */
export function setExercise(
  { player }: Workspace,
  { say, reached }: Pick<Task, 'say' | 'reached'>,
  source: Workspace,
): void {
  const { run, variant } = source.player.getState().runs[0] ?? {}
  if (!run) return
  const { scenario } = run.plan
  // What was written for another run is not true of this one.
  const told = isAuthoredRun(run.plan) ? scenario : { ...withoutCaptions(scenario), stops: [] }
  const { goal, hint } = source.origin.lesson ?? {}
  exercises.set(player, {
    say,
    reached,
    told,
    variant,
    hint: goal === say ? hint : undefined,
    isExercise: true,
  })
}

/** That of the lecture, else that of the scenario. */
export function taskOf({ player, origin }: Workspace): Task | undefined {
  const { goal: say, reached, hint, solution } = origin.lesson ?? {}
  const own = exercises.get(player)
  if (own || say === undefined || !reached) return own
  return { say, reached, told: origin, variant: undefined, hint, solution, isExercise: false }
}
