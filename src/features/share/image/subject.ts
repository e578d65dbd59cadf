import type { NodeId } from '#core/engine/protocol.ts'
import type { DraggedNodePosition } from '#core/engine/scenario/node-position.ts'
import { getComparedRunTitle } from '#features/simulator/runs/compare/ComparedRunPane.tsx'
import { getComparedRuns } from '#features/simulator/runs/compare/compared-runs.ts'
import { getKnownFixCost } from '#features/simulator/runs/compare/fix-cost.ts'
import { getUnnamedRules, isOutcomeHidden } from '#runtime/player/spoilers.ts'
import type { Run } from '#runtime/run.ts'
import { areBrokenAndFixedRuns } from '#ui/state/actions/fixed-runs.ts'
import { getShownView } from '#ui/state/link-view.ts'
import { getDefaultStateTableSize } from '#ui/state/selectors/state-table-size.ts'
import type { Workspace } from '#ui/state/workspace.ts'

/** The content of an exported image. It is a snapshot, because the user can go on while a GIF is recorded. */
export interface MediaExportSubject {
  readonly workspace: Workspace
  readonly run: Run
  /** Omits whatever would give away the answer to an open question. */
  readonly hidesOutcome: boolean
  readonly unnamedRules: readonly string[]
  readonly movedNodes: readonly DraggedNodePosition[]
  readonly selected: NodeId | undefined
  readonly isGraphMain: boolean
  readonly hasTable: boolean
  /** The compared runs, from left to right. Empty without a comparison. */
  readonly sides: readonly { readonly run: Run; readonly title: string }[]
  readonly fixCost: string | undefined
}

export function getExportSubject(workspace: Workspace): MediaExportSubject {
  const { player } = workspace
  const run = player.run()
  const state = player.getState()
  const { figure, table = getDefaultStateTableSize(run.plan), node } = getShownView(player)
  const pair = getComparedRuns(state)
  const showsCost = pair && !state.stop && areBrokenAndFixedRuns(pair[0].run, pair[1].run, workspace)

  return {
    workspace,
    run,
    hidesOutcome: isOutcomeHidden(player),
    unnamedRules: getUnnamedRules(player),
    movedNodes: player.session().movedNodes,
    selected: node,
    isGraphMain: figure === 'graph',
    hasTable: !pair && table !== 'closed',
    sides: pair?.map((entry) => ({ run: entry.run, title: getComparedRunTitle(entry, workspace) })) ?? [],
    fixCost: showsCost ? getKnownFixCost(pair[1].run)?.text : undefined,
  }
}
