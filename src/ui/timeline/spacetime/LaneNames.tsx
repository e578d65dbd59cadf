import type { MouseEvent } from 'react'
import type { NodeId } from '../../../core/engine/protocol.ts'
import { usesWallClock } from '../../../core/engine/protocol/clock-use.ts'
import {
  getLaneY,
  hasRolesOnLanes,
  type SpaceTimeCoordinates,
} from '../../../view-model/scene/spacetime/coordinates.ts'
import type { SpaceTimeDiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import { getLaneRoleAt, getLaneRoleSpans } from '../../../view-model/scene/spacetime/role-spans.ts'
import { formatTimeOffset } from '../../../view-model/scene/text/durations.ts'
import { getNodeName, formatClockSpeed } from '../../../view-model/scene/text/format.ts'
import { applyActiveFaultTool } from '../../stage/tools/active-tool.ts'
import { canApplyFaultTool } from '../../stage/tools/fault-tools.ts'
import { useUiStore } from '../../state/ui-store.ts'
import { usePlayer, usePlayerSelector } from '../../state/usePlayer.ts'

interface LaneNamesProps {
  readonly model: SpaceTimeDiagramModel
  readonly coords: SpaceTimeCoordinates
  readonly height: number
}

/** The nodes' names. A click selects a node, or applies the active fault tool to it. */
export function LaneNames({ model, coords, height }: LaneNamesProps) {
  const player = usePlayer()
  const { lanes, plan } = model
  const details = usePlayerSelector(() => lanes.map((node) => describeLane(model, coords, node, player.getState().at)))
  const tool = useUiStore((ui) => ui.tool)
  const selected = useUiStore(({ selection }) => selection?.kind === 'node' && selection.id)
  const onClick = (id: NodeId, { clientX: x, clientY: y }: MouseEvent) => {
    if (!applyActiveFaultTool(player, { kind: 'node', id }, { x, y }))
      useUiStore.getState().select(id === selected ? null : { kind: 'node', id })
  }
  const rowHeight = Math.min(coords.laneSpacing, coords.firstLaneY * 2)
  return (
    <ul translate="no" className="chart-names lane-names" aria-label="Nodes" style={{ height }}>
      {lanes.map((id, i) => (
        <li key={id} style={{ top: (getLaneY(coords, id) ?? 0) - rowHeight / 2, height: rowHeight }}>
          <button
            type="button"
            aria-pressed={id === selected}
            data-target={(tool && canApplyFaultTool(tool, { kind: 'node', id }, player.world(), plan)) || undefined}
            onClick={(event) => onClick(id, event)}
          >
            {getNodeName(plan, id)}
            {details[i] && <small className="lane-detail">{details[i]}</small>}
          </button>
        </li>
      ))}
    </ul>
  )
}

/** Returns a node's clock speed or offset if it has one. Where the lane does not show it, also its role. */
function describeLane(model: SpaceTimeDiagramModel, coords: SpaceTimeCoordinates, node: NodeId, at: number) {
  const spans = getLaneRoleSpans(model.roleChanges).get(node)
  const state = hasRolesOnLanes(model, coords) ? undefined : getLaneRoleAt(spans, at)
  if (state && state.up !== 'up') return state.up === 'down' ? 'crashed' : 'paused'
  if (state?.isByzantine) return 'Byzantine'
  const driftPpm = model.clocks.driftAt(node, at)
  if (driftPpm !== 0 && !usesWallClock(model.plan)) return `clock ${formatClockSpeed(driftPpm)}`
  const offset = model.clocks.offsetAt(node, at)
  if (offset !== 0) return formatTimeOffset(offset, model.plan.protocol)
  return state?.kind === 'leader' ? state.label.toLowerCase() : ''
}
