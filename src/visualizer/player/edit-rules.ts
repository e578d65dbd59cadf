import type { Intervention, InterventionKind } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import type { SettingChange } from '#engine/simulator/scenario/setting-change.ts'
import type { WorldSnapshot } from '#engine/simulator/world.ts'
import type { Player } from './player.ts'
import type { UntimedIntervention } from './commands/editing.ts'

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

const sources = new WeakMap<Player, () => EditRules | undefined>()

/** Sets the function that returns the rules of the shown run. Returns a function that removes it. */
export function provideEditRules(player: Player, getRules: () => EditRules | undefined): () => void {
  sources.set(player, getRules)
  return () => void sources.delete(player)
}

export const getEditRules = (player: Player): EditRules | undefined => sources.get(player)?.()

/** Returns the world from which a fault tool decides what to do. */
export const getToolWorld = (player: Player, world = player.world()): WorldSnapshot =>
  getEditRules(player)?.toToolWorld(world) ?? world
