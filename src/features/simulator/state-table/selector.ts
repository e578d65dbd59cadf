import type { StateTableDefinition } from '#core/engine/protocol/state-tables.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import type { Player } from '#runtime/player/player.ts'
import { getSpoilerHiddenNodes } from '#runtime/player/spoilers.ts'
import { AtRiskWritesCache } from '#ui/state/selectors/at-risk-writes.ts'
import type { AckedWriteRiskByOp } from '#view-model/scene/nodes/stored-items.ts'
import { buildStateTableModels, type StateTableModel } from './table-model.ts'

/** During playback, the tables are built in one frame and rendered in a later one, if that comes within this time. */
const REUSE_MS = 150
/** After this many changes in a row, nobody follows single values, so the tables change only every `BUSY_REUSE_MS`. */
const BUSY_CHANGES = 6
const BUSY_REUSE_MS = 700

/** Returns a selector for `usePlayerSelector` that builds the tables at most once per step. */
export function createStateTableSelector(
  definition: StateTableDefinition | undefined,
  selected: string | undefined,
  build = buildStateTableModels,
) {
  let last: { world: WorldSnapshot; spoilers: object; version: number; builtAt: number; json: string } | undefined
  let tables: readonly StateTableModel[] = []
  let revision = 0
  let changesInRow = 0
  return (player: Player) => {
    const world = player.world()
    const spoilers = getSpoilerHiddenNodes(player).nodes
    const { status, version } = player.getState()
    const now = performance.now()
    const isContinuing = status === 'playing' && version === last?.version
    const reuseMs = !isContinuing ? 0 : changesInRow < BUSY_CHANGES ? REUSE_MS : BUSY_REUSE_MS
    if (last?.spoilers !== spoilers || now - last.builtAt >= reuseMs) {
      const isSame = last?.spoilers === spoilers && last.world === world
      let risks: AckedWriteRiskByOp | undefined
      const getRisks = () => (risks ??= new AtRiskWritesCache(player).get())
      if (!isSame) tables = build({ definition, world, plan: player.run().plan, spoilers, selected, getRisks })
      const json = isSame && last ? last.json : JSON.stringify(tables)
      if (json !== last?.json) revision++
      changesInRow = isContinuing && json !== last?.json ? changesInRow + 1 : 0
      last = { world, spoilers, version, builtAt: now, json }
    }
    // The hook compares views by their JSON, which is long for a table.
    return { tables, toJSON: () => revision }
  }
}
