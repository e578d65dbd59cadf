import { useEffect, useReducer, useState } from 'react'
import { narrateEvent } from '../../../view-model/scene/text/event-sentences.ts'
import { getSpaceTimeDiagram, type SpaceTimeDiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import { getCausalCone } from '../../../view-model/scene/spacetime/causal-cone.ts'
import { describeConcurrentEvents } from '../../../view-model/scene/spacetime/concurrent-events.ts'
import { describeCausalOrder, findNamedEvent } from '../../../view-model/scene/spacetime/named-events.ts'
import { hasQuestionAhead } from '../../../runtime/player/spoilers.ts'
import { useUiStore, type UiSelection } from '../../state/ui-store.ts'
import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'
import type { TraceEvent } from '../../../core/engine/trace.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getEventNode } from '../../../view-model/scene/spacetime/drawn-events.ts'
import { getFurthestPlayedMoment } from '../furthest-moment.ts'
import { SpaceTimeChart } from './SpaceTimeChart.tsx'
import './spacetime.css'

/** The event that the user clicked in the space-time diagram, and the message, operation or node it selected. */
interface PickedEvent {
  readonly id: number
  readonly selection: UiSelection | null
  /** The event that was selected before this one. */
  readonly previous: number | undefined
}

export function SpaceTimeView({ fitToWidth }: { fitToWidth: boolean }) {
  const player = usePlayer()
  const { version } = usePlayerState()
  const { timeline, plan } = player.run()
  const frontier = getFurthestPlayedMoment(player)
  const model = getSpaceTimeDiagram(timeline, frontier)
  const [loadedChunks, loadNextChunk] = useReducer((count: number) => count + 1, 0)
  const { step } = model
  useEffect(() => {
    if (step >= frontier.step) return undefined
    const frame = requestAnimationFrame(loadNextChunk)
    return () => cancelAnimationFrame(frame)
  }, [step, frontier.step])

  const selection = useUiStore((ui) => ui.selection)
  const [picked, setPicked] = useState<PickedEvent>()
  const [hovered, setHovered] = useState<number>()
  const eventId = picked?.selection === selection ? picked?.id : findSelectedEvent(selection, model)
  const selected = eventId !== undefined && eventId < model.order.size ? eventId : undefined
  const cone = selected === undefined ? undefined : getCausalCone(model, selected)
  const onSelect = (id: number | undefined) => {
    const event = timeline.trace[findNamedEvent(model, id)?.id ?? id ?? -1]
    setPicked(event && { id: event.id, selection: goToEvent(player, model, event), previous: selected })
    if (!event) useUiStore.getState().select(null)
  }

  const [named, other] = [selected, selected === picked?.id ? picked?.previous : undefined].map((id) =>
    findNamedEvent(model, id),
  )
  const pointed = findNamedEvent(model, hovered)?.id ?? hovered
  const described = timeline.trace[pointed ?? selected ?? -1]
  const isSelected = cone !== undefined && described?.id === cone.id
  const canCompare = isSelected && named && !hasQuestionAhead(player)
  const order = canCompare && other && other !== named ? describeCausalOrder(model, other, named) : undefined
  const getHint = () => {
    if (!described)
      return plan.scenario.stage?.diagram
        ? 'Select two events to see whether they are ordered or concurrent.'
        : 'Select an event to highlight its possible causes and effects.'
    if (named) return canCompare && !order && 'Select another event to compare the two.'
    return isSelected && describeConcurrentEvents(model, cone)
  }
  return (
    <div className="spacetime">
      <SpaceTimeChart
        {...{ player, model, cone, onSelect, fitToWidth }}
        // The model of a long run is built in chunks; re-render after each.
        version={version + loadedChunks}
        frontierAt={frontier.at}
        modelStep={step}
        selectedNode={selection?.kind === 'node' ? selection.id : undefined}
        onHover={setHovered}
      >
        <p className="spacetime-text" aria-live="polite">
          {order ?? (described && narrateEvent(described, { plan, trace: timeline.trace }))}{' '}
          <span className="text-muted">{getHint()}</span>
        </p>
      </SpaceTimeChart>
    </div>
  )
}

function getEventSelection(event: TraceEvent, { plan }: SpaceTimeDiagramModel): UiSelection | null {
  switch (event.kind) {
    case 'send':
    case 'deliver':
    case 'undelivered':
      return { kind: 'message', messageId: event.messageId }
    case 'call':
      return event.operator ? { kind: 'node', id: event.node } : { kind: 'op', id: event.op.id }
    case 'return':
      return { kind: 'op', id: event.op }
    default: {
      const id = getEventNode(event, plan.script)
      return id === undefined ? null : { kind: 'node', id }
    }
  }
}

function goToEvent(player: Player, model: SpaceTimeDiagramModel, event: TraceEvent): UiSelection | null {
  const selection = getEventSelection(event, model)
  useUiStore.getState().select(selection)
  player.pause()
  player.seek(event.at)
  return selection
}

/** Returns the first event of a selection: a message's send or an operation's call. Nodes have none. */
function findSelectedEvent(selection: UiSelection | null, model: SpaceTimeDiagramModel): number | undefined {
  if (selection?.kind === 'message') return model.arrows.findByMessageId(selection.messageId)?.id
  if (selection?.kind !== 'op') return undefined
  return model.trace.find((event) => event.kind === 'call' && event.op.id === selection.id)?.id
}
