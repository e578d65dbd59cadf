import { memo, type KeyboardEvent } from 'react'
import type { Micros } from '../../../core/engine/protocol.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getNodeName, formatTime } from '../../../view-model/scene/display-names.ts'
import { narrateEvent } from '../../../view-model/scene/narrate.ts'
import type { DiagramModel, LaneMark } from '../../../view-model/scene/spacetime/diagram-model.ts'
import type { CausalCone, CausalRelation } from '../../../view-model/scene/spacetime/causal-cone.ts'
import { getMarksAround, getLaneMarks, findNearestMark } from '../../../view-model/scene/spacetime/diagram-model.ts'
import { getLaneY, type DiagramCoordinates } from '../../../view-model/scene/spacetime/coordinates.ts'
import { getLaneStateAt, getLaneSpans, type LaneState } from '../../../view-model/scene/spacetime/lane-spans.ts'
import { translate } from '../../../lib/i18n.ts'
import { useRovingFocus } from '../pane/useRovingFocus.ts'
import { strings } from './strings.ts'

interface EventListProps {
  readonly player: Player
  readonly chronicle: DiagramModel
  readonly cone: CausalCone | undefined
  readonly sheet: DiagramCoordinates
  /** The player's: with it the present moves on. */
  readonly version: number
  readonly onSelect: (event: number | undefined) => void
  /** Scrolls to a moment. */
  readonly bring: (at: Micros) => void
}

/** On each lane, on either side of where one is: with all its lanes the list stays short, however long the run. */
const AROUND = 12
const MOST_BUTTONS = 300

/**
 * The events around one moment as buttons: one stop of Tab, from there by arrows. While a run plays they stay as they were; nothing
 * is added to the page then.
 */
export const EventList = memo(function EventList(props: EventListProps) {
  const { player, chronicle, cone, sheet, onSelect, bring } = props
  const { plan, trace } = chronicle
  const { box, active, activate, onKeyDown, onBlur } = useRovingFocus<HTMLDivElement>(
    () =>
      chronicle.lanes.map((node) =>
        getLaneMarks(chronicle, node).map(({ event }) => ({ id: `${event.id}`, at: event.at })),
      ),
    (stop) => bring(stop.at),
  )

  const own = active === undefined ? cone?.id : Number(active)
  const at = trace[own ?? -1]?.at ?? player.getState().at
  const around = Math.max(2, Math.min(AROUND, Math.floor(MOST_BUTTONS / sheet.lanes.length / 2)))
  const lanes = getMarksAround(chronicle, at, around)
  const shown = lanes.flatMap(({ marks }) => marks)
  const stop = (shown.find(({ event }) => event.id === own) ?? findNearestMark(shown, at))?.event.id
  const spans = getLaneSpans(chronicle.roleChanges)

  const onKey = (event: KeyboardEvent) => {
    if (event.key !== 'Escape' || !cone) return onKeyDown(event)
    event.stopPropagation()
    onSelect(undefined)
  }
  const onPick = (id: number) => {
    activate(`${id}`)
    onSelect(id)
  }
  return (
    // oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- arrows lead from one of its buttons to the next
    <div ref={box} className="event-list" onKeyDown={onKey} onBlur={onBlur}>
      {lanes.map(({ node, marks }) => (
        <ul key={node} aria-label={laneText(getNodeName(plan, node), getLaneStateAt(spans.get(node), at))}>
          {marks.map((mark) => (
            <li key={mark.event.id}>
              <EventButton {...{ mark, chronicle, cone, sheet, onPick }} isStop={mark.event.id === stop} />
            </li>
          ))}
        </ul>
      ))}
    </div>
  )
})

/** `S1, LEADER T4, stale`; a client is only itself. */
function laneText(name: string, look: LaneState | undefined): string {
  if (!look || (look.kind === 'client' && look.up === 'up')) return name
  if (look.up === 'down') return strings.isDown({ node: name })
  if (look.up === 'paused') return strings.isPaused({ node: name })
  const values = { node: name, role: translate(look.label) }
  return look.stale ? strings.isStale(values) : strings.is(values)
}

/** How it stands to the selected event is told as well. */
function related(event: string, relation: CausalRelation | undefined): string {
  return relation === undefined || relation === 'itself' ? event : strings[relation]({ event })
}

interface EventButtonProps {
  readonly mark: LaneMark
  readonly chronicle: DiagramModel
  readonly cone: CausalCone | undefined
  readonly sheet: DiagramCoordinates
  readonly isStop: boolean
  readonly onPick: (id: number) => void
}

/** What is seen of it is on the canvas; the focus is seen around its place. */
function EventButton({ mark, chronicle, cone, sheet, isStop, onPick }: EventButtonProps) {
  const { plan, trace } = chronicle
  const { event, node } = mark
  const words = strings.event({ time: formatTime(event.at, plan), event: narrateEvent(event, { plan, trace }) })
  return (
    <button
      type="button"
      data-stop={event.id}
      tabIndex={isStop ? 0 : -1}
      aria-pressed={event.id === cone?.id}
      aria-label={related(words, cone?.relationOf(event.id))}
      style={{ left: event.at * sheet.scale, top: getLaneY(sheet, node) ?? 0 }}
      onClick={() => onPick(event.id)}
    />
  )
}
