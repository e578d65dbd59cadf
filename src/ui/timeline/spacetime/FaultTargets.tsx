import { lerpPoint } from '../../../view-model/scene/layout/geometry.ts'
import { messageIdToKey } from '../../../view-model/scene/network/packet-model.ts'
import { formatMessageLabel } from '../../../view-model/scene/protocol-view-cache.ts'
import {
  getLaneY,
  getMessageArrowPixels,
  type SpaceTimeCoordinates,
} from '../../../view-model/scene/spacetime/coordinates.ts'
import type { SpaceTimeDiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import { getNodeName } from '../../../view-model/scene/text/format.ts'
import { Icon } from '../../components/Icon.tsx'
import { buildPartitionIntervention, getDroppableMessages } from '../../stage/input/interventions.ts'
import { applyActiveFaultTool, deactivateFaultTool } from '../../stage/tools/active-tool.ts'
import { applyUserInterventions } from '../../state/actions/interventions.ts'
import { useUiStore } from '../../state/ui-store.ts'
import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'

interface FaultTargetsProps {
  readonly model: SpaceTimeDiagramModel
  readonly coords: SpaceTimeCoordinates
}

/** Covers the diagram while a fault tool is active, so that a click can only apply that tool. */
export function FaultTargets(props: FaultTargetsProps) {
  const tool = useUiStore((ui) => ui.tool)
  if (!tool) return null
  const Targets = { drop: MessageTargets, cut: GapTargets, kill: LaneTargets, skew: LaneTargets }[tool]
  return (
    // The pane would capture the pointer.
    <div className="fault-targets" onPointerDown={(event) => event.stopPropagation()}>
      <Targets {...props} />
    </div>
  )
}

const MAX_MESSAGE_TARGETS = 100

function MessageTargets({ model, coords }: FaultTargetsProps) {
  const player = usePlayer()
  const { at } = usePlayerState()
  const nameOf = (id: string) => getNodeName(model.plan, id)
  return getDroppableMessages(player.world())
    .slice(0, MAX_MESSAGE_TARGETS)
    .map(({ messageId }) => {
      const arrow = model.arrows.findByMessageId(messageId)
      const points = arrow ? getMessageArrowPixels(arrow, coords, at) : []
      const [start, tip] = [points[0], points.at(-1)]
      if (!arrow || !start || !tip) return null
      // After a rewind, the arrow is already complete.
      const { x, y } = arrow.end ? lerpPoint(start, tip, 0.6) : tip
      const text = formatMessageLabel(model.plan.protocol, arrow.message, nameOf)
      const label = `Drop ${text} from ${nameOf(messageId.from)} to ${nameOf(messageId.to)}`
      return (
        <button
          key={messageIdToKey(messageId)}
          type="button"
          className="message-target"
          aria-label={label}
          title={label}
          style={{ left: x, top: y }}
          onClick={() => applyActiveFaultTool(player, { kind: 'message', messageId }, { x, y })}
        >
          <Icon name="close" size={14} />
        </button>
      )
    })
}

/** The lanes, for a pointer. The keyboard has their names. */
function LaneTargets({ coords }: FaultTargetsProps) {
  const player = usePlayer()
  return coords.lanes.map((id) => (
    <button
      key={id}
      type="button"
      className="lane-target"
      tabIndex={-1}
      aria-hidden="true"
      style={{ top: getLaneY(coords, id) }}
      onClick={({ clientX: x, clientY: y }) => applyActiveFaultTool(player, { kind: 'node', id }, { x, y })}
    />
  ))
}

function GapTargets({ model: { plan }, coords }: FaultTargetsProps) {
  const player = usePlayer()
  const { lanes, laneSpacing, repeatLabelX } = coords
  const partitionAbove = (index: number) => {
    applyUserInterventions(player, buildPartitionIntervention(lanes.slice(0, index), player.world()))
    deactivateFaultTool(player)
  }
  return lanes.slice(1).map((below, i) => (
    <button
      key={below}
      type="button"
      className="gap-target"
      style={{ top: (getLaneY(coords, below) ?? 0) - laneSpacing / 2, paddingLeft: repeatLabelX }}
      onClick={() => partitionAbove(i + 1)}
    >
      <span>{`Partition between ${getNodeName(plan, lanes[i] ?? '')} and ${getNodeName(plan, below)}`}</span>
    </button>
  ))
}
