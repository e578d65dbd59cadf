import { useEffect, useReducer, useRef, useState } from 'react'
import { offers } from '#core/engine/capabilities.ts'
import { narrateEvent } from '#view-model/scene/text/event-sentences.ts'
import {
  getPreviewDiagram,
  getSpaceTimeDiagram,
  hasPreview,
  type SpaceTimeDiagramModel,
} from '#view-model/scene/spacetime/diagram-model.ts'
import { getCausalCone } from '#view-model/scene/spacetime/causal-cone.ts'
import { describeConcurrentEvents } from '#view-model/scene/spacetime/concurrent-events.ts'
import { describeCausalOrder, findNamedEvent, getNamedEvents } from '#view-model/scene/spacetime/named-events.ts'
import { hasQuestionAhead } from '#runtime/player/spoilers.ts'
import { useDiagramSelection } from '#ui/state/diagram-selection.ts'
import { useUiStore, type UiSelection } from '#ui/state/ui-store.ts'
import { useHighlight } from '#ui/state/useHighlight.ts'
import { usePlayer, usePreviewState } from '#ui/state/usePlayer.ts'
import { msToMicros } from '#core/engine/protocol.ts'
import type { Timeline } from '#core/engine/timeline.ts'
import type { TraceEvent } from '#core/engine/trace.ts'
import type { Player } from '#runtime/player/player.ts'
import { getEventNode } from '#view-model/scene/spacetime/drawn-events.ts'
import { getDrawnMoment } from '../furthest-moment.ts'
import { Icon } from '#ui/components/Icon.tsx'
import { lazyComponent } from '#ui/components/lazy-component.tsx'
import { MenuButton } from '#ui/components/MenuButton.tsx'
import type { ActionMenuProps } from '#ui/components/DropdownMenu.tsx'
import { Prose } from '#ui/components/Prose.tsx'
import { navigate } from '#ui/state/navigation.ts'
import type { ChartProps, DiagramView } from './DiagramLayers.tsx'
import { useFaultMapSwitch } from './faults/useFaultMapSwitch.tsx'
import { FigureChart } from './FigureChart.tsx'
import { TimeChart } from './TimeChart.tsx'
import { showStatechart } from '#ui/state/actions/inspector.ts'
import './spacetime.css'

const ActionMenu = lazyComponent<'ActionMenu', ActionMenuProps>(
  () => import('#ui/components/DropdownMenu.tsx'),
  'ActionMenu',
)

function describeFigure(timeline: Timeline, model: SpaceTimeDiagramModel, isCausal: boolean): string {
  const { plan, columns } = model
  const hasColumnHint = isCausal && !plan.protocol.rounds
  const span = msToMicros(plan.scenario.stage?.spanMs ?? Infinity)
  const countDrawn = (diagram: SpaceTimeDiagramModel) =>
    isCausal ? diagram.columns.messages.size : diagram.arrows.between(0, span).length
  const hasFaintArrows = hasPreview(plan) && countDrawn(getPreviewDiagram(timeline)) > countDrawn(model)
  return [
    plan.scenario.stage?.legend ?? (hasColumnHint && 'Columns show causal order, not time.'),
    hasFaintArrows && 'Faint arrows are in the future.',
    hasColumnHint && columns.hasHidden && 'Routine messages and repeated retries are hidden.',
  ]
    .filter(Boolean)
    .join(' ')
}

const toUsageHint = (text: string) => <span className="usage-hint">{text}</span>

export function SpaceTimeView({ size }: Pick<ChartProps, 'size'>) {
  const player = usePlayer()
  const { version } = usePreviewState()
  const highlight = useHighlight(player)
  const { timeline, plan } = player.run()
  const { diagram, cut, legend } = plan.scenario.stage ?? {}
  const [isCausal, setCausal] = useState(diagram === 'causal')
  const isFigure = isCausal || Boolean(diagram)
  const frontier = getDrawnMoment(player, isFigure)
  const model = getSpaceTimeDiagram(timeline, frontier, isFigure ? 'figure' : 'timeline')
  const [loadedChunks, loadNextChunk] = useReducer((count: number) => count + 1, 0)
  const { step } = model
  useEffect(() => {
    if (step >= frontier.step) return undefined
    const frame = requestAnimationFrame(loadNextChunk)
    return () => cancelAnimationFrame(frame)
  }, [step, frontier.step])

  const [hidesRoutine, setHidesRoutine] = useState(diagram !== true)
  const [showsCut, setShowsCut] = useState(cut !== undefined)
  const [cutStatus, setCutStatus] = useState<HTMLElement | null>(null)
  const hasNamedEvents = getNamedEvents(model).byLane.size > 0
  const canCut = size === 'main' && !isCausal && (hasNamedEvents || showsCut)
  const { mapSwitch, mapLegend, faultMap } = useFaultMapSwitch(size === 'main')
  const isEmbedded = useUiStore((ui) => ui.isEmbedded)
  const viewRef = useRef<DiagramView>(null)
  const download = async (format: 'svg' | 'tikz') => {
    const { downloadDiagram } = await import('./export.ts')
    if (viewRef.current) downloadDiagram(player, model, viewRef.current, format)
  }

  // A menu selects its target, but must not change the picture in which the user has just clicked.
  const selection = useUiStore((ui) => (ui.menu ? null : ui.selection))
  const picked = useDiagramSelection((state) => state.picked)
  const [hovered, setHovered] = useState<number>()
  const eventId = picked?.selection === selection ? picked?.id : findSelectedEvent(selection, model)
  const selected = eventId !== undefined && eventId < model.order.size ? eventId : undefined
  const cone = selected === undefined ? undefined : getCausalCone(model, selected)
  const onSelect = (id: number | undefined) => {
    const event = timeline.trace[findNamedEvent(model, id)?.id ?? id ?? -1]
    useDiagramSelection.setState({
      picked: event && { id: event.id, selection: selectEvent(player, model, event), previous: selected },
    })
    if (!event) useUiStore.getState().select(null)
    // A figure ends at the playhead, so seeking would hide the event's effects.
    else if (!isFigure) player.seek(event.at)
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
    if (!described && isFigure && (legend || !hasNamedEvents)) return describeFigure(timeline, model, isCausal)
    if (!described && hasNamedEvents)
      return toUsageHint('Select two events to see whether they are ordered or concurrent.')
    if (!described) return toUsageHint('Select an event to highlight its possible causes and effects.')
    if (named) return canCompare && !order && toUsageHint('Select another event to compare the two.')
    return isSelected && describeConcurrentEvents(model, cone)
  }
  const chart = {
    player,
    model,
    cone,
    highlight,
    size,
    hidesRoutine,
    faultMap,
    viewRef,
    onSelect,
    onHover: setHovered,
    // The model of a long run is built in chunks; re-render after each.
    version: version + loadedChunks,
    frontierAt: frontier.at,
    modelStep: step,
  }

  const actions: ActionMenuProps['actions'] = [
    { title: isCausal ? 'Arrange by real time' : 'Arrange in columns', onAction: () => setCausal(!isCausal) },
    !isCausal && {
      title: `${hidesRoutine ? 'Show' : 'Hide'} heartbeats and acks`,
      onAction: () => setHidesRoutine(!hidesRoutine),
    },
    canCut && { title: showsCut ? 'Hide the cut' : 'Show a cut', onAction: () => setShowsCut(!showsCut) },
    !isEmbedded &&
      offers(plan.protocol, 'serverState') && { title: 'Show a server’s statechart', onAction: showStatechart },
    !isEmbedded && { title: 'Open in worksheet', onAction: () => navigate('/practice/worksheet/#run') },
    { title: 'Download as SVG', onAction: () => void download('svg') },
    { title: 'Download as TikZ', onAction: () => void download('tikz') },
  ]
  return (
    <div className="spacetime" data-size={size}>
      <div className="spacetime-bar">
        <p className="spacetime-text" aria-live="polite">
          <Prose text={order ?? (described && narrateEvent(described, { plan, trace: timeline.trace }))} />{' '}
          <span className="text-muted">{getHint()}</span>
        </p>
        {mapSwitch}
        <MenuButton Menu={ActionMenu} menuProps={{ label: 'Diagram', actions }} className="text-14 whitespace-nowrap">
          Diagram
          <Icon name="chevron" size={16} />
        </MenuButton>
      </div>
      {canCut && showsCut && <p ref={setCutStatus} className="spacetime-cut" aria-live="polite" />}
      {mapLegend}
      {isFigure ? <FigureChart {...chart} {...{ isCausal, cutStatus }} /> : <TimeChart {...chart} />}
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

function selectEvent(player: Player, model: SpaceTimeDiagramModel, event: TraceEvent): UiSelection | null {
  const selection = getEventSelection(event, model)
  useUiStore.getState().select(selection)
  player.pause()
  return selection
}

/** Returns the first event of a selection: a message's send or an operation's call. Nodes have none. */
function findSelectedEvent(selection: UiSelection | null, model: SpaceTimeDiagramModel): number | undefined {
  if (selection?.kind === 'message') return model.arrows.findByMessageId(selection.messageId)?.id
  if (selection?.kind !== 'op') return undefined
  return model.trace.find((event) => event.kind === 'call' && event.op.id === selection.id)?.id
}
