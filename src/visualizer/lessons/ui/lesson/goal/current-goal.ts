import { isUneditedRun } from '#engine/simulator/scenario/user-edits.ts'
import { withoutCaptions } from '#engine/simulator/scenario/parser.ts'
import type { Micros } from '#engine/simulator/protocol.ts'
import type { LearnerGoalSpec, Scenario } from '#engine/simulator/scenario/schema.ts'
import type { LecturePart } from '#visualizer/share/lecture/schema.ts'
import type { Player } from '#visualizer/player/player.ts'
import type { RunListEntry } from '#visualizer/player/run-list.ts'
import type { Workspace } from '#visualizer/player/ui/state/workspace.ts'

/** A goal for the learner (its text `say` and its conditions `reached`) and the scenario it applies to. */
export interface GoalWithScenario {
  readonly say: string
  readonly reached: LearnerGoalSpec
  readonly authored: Scenario
  readonly variant: string | undefined
  readonly hint?: string | undefined
  /** Why an attempt that reaches the goal works. An exercise has none, because the student must explain that. */
  readonly because?: string | undefined
  readonly solution?: Scenario['script'] | undefined
  /** Whether a lecturer assigned the task and expects a submission. */
  readonly isExercise: boolean
  /** The lecture part that sets the exercise. */
  readonly part?: LecturePart
  /** The id that this variant was derived from. Absent in the exercise's original run. */
  readonly studentId?: string | undefined
  /** The time at which a variant's events start. Until then, the caption shows the goal. */
  readonly startsAt?: Micros
}

type Exercise = Pick<GoalWithScenario, 'say' | 'reached' | 'hint' | 'part' | 'studentId' | 'startsAt'>

const exercises = new WeakMap<Player, GoalWithScenario>()

/** Assigns a lecturer's exercise to a workspace. The scenario and hint are taken from `source`. */
export function assignExercise({ player }: Workspace, exercise: Exercise, source: Workspace): void {
  const { run, variant } = source.player.getState().runs[0] ?? {}
  if (!run) return

  const { plan } = run
  // Captions and stops describe the authored run, so drop them from an edited run.
  const authored = isUneditedRun(plan) ? plan.scenario : { ...withoutCaptions(plan.scenario), stops: [] }

  const { goal, hint } = source.origin.lesson ?? {}
  exercises.set(player, {
    hint: goal === exercise.say ? hint : undefined,
    ...exercise,
    authored,
    variant,
    isExercise: true,
  })
}

/** Returns true if the student must enter their id before they can work on the exercise. */
export const needsStudentId = (task: GoalWithScenario | undefined): boolean =>
  task?.part?.goal?.perStudent !== undefined && task.studentId === undefined

/** Returns true for a run that was opened to attempt the goal. The original run inherits `kind` if it is added again. */
export const isGoalAttemptRun = (entry: RunListEntry | undefined): boolean =>
  entry?.kind === 'attempt' && !entry.isOriginal

/** Returns the lecturer's exercise if one is set, otherwise the scenario's own goal. */
export function getCurrentGoal({ player, origin }: Workspace): GoalWithScenario | undefined {
  const exercise = exercises.get(player)
  if (exercise) return exercise

  const { goal: say, reached, hint, because, solution } = origin.lesson ?? {}
  if (say === undefined || !reached) return undefined
  return { say, reached, authored: origin, variant: undefined, hint, because, solution, isExercise: false }
}
