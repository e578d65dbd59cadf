import type { Intervention, InterventionKind } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { SettingChange } from '#engine/simulator/scenario/setting-change.ts'
import type { WorldSnapshot } from '#engine/simulator/world.ts'
import type { UntimedIntervention } from './commands/editing.ts'
import type { PlayerCore } from './core.ts'

type Script = readonly Intervention[]

/** Says what the user's actions mean while a goal is open. A tool may then move an action instead of adding one. */
export interface EditRules {
  /** Returns true if the user may add, move or replace a fault of this kind. */
  allows(kind: InterventionKind): boolean
  /** Returns true if the goal accepts this action at the playhead. Menus list only such actions. */
  offers(intervention: UntimedIntervention): boolean
  /** Returns true if the user may give the entry another time. */
  mayMove(entry: Intervention): boolean
  /** Returns the script after the user has done `actions`. Unchanged entries stay the same objects. */
  place(script: Script, actions: Script): Script
  /** Returns the script after the user has typed a new time for `entry`. */
  setTime(script: Script, entry: Intervention, atMs: number): Script
  /** Returns a dragged entry without the changes that are not allowed along with its new time. */
  drag(entry: Intervention): Intervention
  /** Returns the scenario with the setting from the start. Absent if the time of the change is up to the user. */
  readonly set?: (scenario: Scenario, setting: SettingChange) => Scenario
  /** Hides the faults that a tool replaces, so that the tool does not repair them or add to them. */
  toToolWorld(world: WorldSnapshot): WorldSnapshot
}

/** Limits what the user's tools do while a goal is open. */
export interface GoalRules {
  editRules(): EditRules | undefined
  /** Sets the function that returns the rules of the shown run. Returns a function that removes it. */
  provideEditRules(getRules: () => EditRules | undefined): () => void
  /** Returns the world from which a fault tool decides what to do. By default, that is the world at the playhead. */
  toolWorld(world?: WorldSnapshot): WorldSnapshot
}

export function createGoalRules({ view }: PlayerCore): GoalRules {
  let source: (() => EditRules | undefined) | undefined
  return {
    editRules: () => source?.(),
    provideEditRules(getRules) {
      source = getRules
      return () => void (source = undefined)
    },
    toolWorld: (world = view.world()) => source?.()?.toToolWorld(world) ?? world,
  }
}
