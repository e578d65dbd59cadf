import { useEffect, useReducer, useState } from 'react'
import { narrateEvent } from '../../../view-model/scene/narrate.ts'
import { getDiagramModel, type DiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import { getCausalCone } from '../../../view-model/scene/spacetime/causal-cone.ts'
import { describeConcurrentEvents } from '../../../view-model/scene/spacetime/concurrency-text.ts'
import { useUi, type Selection } from '../../state/ui-store.ts'
import { usePlayer, usePlayerState } from '../../state/usePlayer.ts'
import type { TraceEvent } from '../../../core/engine/trace.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getEventNode } from '../../../view-model/scene/spacetime/event-lanes.ts'
import { frontierOf } from '../frontier.ts'
import { SpaceTimeChart } from './SpaceTimeChart.tsx'
import { strings } from './strings.ts'
import './spacetime.css'

/** What was chosen here: of a message and of an operation there are several events. */
interface Chosen {
  readonly id: number
  readonly selection: Selection | null
}

/** The shown run, as far as it was shown, in space and time. */
export function SpaceTimeView({ isWhole }: { isWhole: boolean }) {
  const player = usePlayer()
  const { version } = usePlayerState()
  const { timeline, plan } = player.run()
  const frontier = frontierOf(player)
  const chronicle = getDiagramModel(timeline, frontier)
  const [learnt, learnMore] = useReducer((times: number) => times + 1, 0)
  const { step } = chronicle
  useEffect(() => {
    if (step >= frontier.step) return undefined
    const frame = requestAnimationFrame(learnMore)
    return () => cancelAnimationFrame(frame)
  }, [step, frontier.step])

  const selection = useUi((ui) => ui.selection)
  const [chosen, setChosen] = useState<Chosen>()
  const [hovered, setHovered] = useState<number>()
  const wanted = chosen?.selection === selection ? chosen?.id : eventOf(selection, chronicle)
  const selected = wanted !== undefined && wanted < chronicle.order.size ? wanted : undefined
  const cone = selected === undefined ? undefined : getCausalCone(chronicle, selected)
  const onSelect = (id: number | undefined) => {
    const event = timeline.trace[id ?? -1]
    if (event) {
      setChosen({ id: event.id, selection: showEvent(player, chronicle, event) })
      return
    }
    setChosen(undefined)
    useUi.getState().select(null)
  }

  const told = timeline.trace[hovered ?? selected ?? -1]
  const isSelected = cone !== undefined && told?.id === cone.id
  return (
    <div className="spacetime">
      <SpaceTimeChart
        {...{ player, chronicle, cone, onSelect, isWhole }}
        // What it learns of a long run, a part at a time, is to be seen as well.
        version={version + learnt}
        knownAt={frontier.at}
        knownStep={step}
        node={selection?.kind === 'node' ? selection.id : undefined}
        onHover={setHovered}
      >
        <p className="spacetime-words" aria-live="polite">
          {told ? (
            narrateEvent(told, { plan, trace: timeline.trace })
          ) : (
            <span className="text-muted">{strings.chooseAnEvent()}</span>
          )}
          {isSelected && <span className="text-muted"> {describeConcurrentEvents(chronicle, cone)}</span>}
        </p>
      </SpaceTimeChart>
    </div>
  )
}

/** What an event is about, as everything else on the page knows it. */
function selectionOf(event: TraceEvent, { plan }: DiagramModel): Selection | null {
  switch (event.kind) {
    case 'send':
    case 'deliver':
    case 'gone':
      return { kind: 'message', messageId: event.birth }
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

/** To the moment of an event, with the thing selected that it is about. Looking is not playing. */
function showEvent(player: Player, chronicle: DiagramModel, event: TraceEvent): Selection | null {
  const selection = selectionOf(event, chronicle)
  useUi.getState().select(selection)
  player.pause()
  player.seek(event.at)
  return selection
}

/** The event with which the story of what is selected begins: a message's sending, an operation's call. A node has no one event. */
function eventOf(selection: Selection | null, { arrows, trace }: DiagramModel): number | undefined {
  switch (selection?.kind) {
    case 'message':
      return arrows.findByMessageId(selection.messageId)?.id
    case 'op':
      return trace.find((event) => event.kind === 'call' && event.op.id === selection.id)?.id
    default:
      return undefined
  }
}
