import { useDeferredValue, useMemo, type CSSProperties, type ReactNode } from 'react'
import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { formatTime, getNodeName } from '../../../view-model/scene/display-names.ts'
import type { DiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import type { CausalCone } from '../../../view-model/scene/spacetime/causal-cone.ts'
import { findEventAtPoint, getLaneY, type DiagramCoordinates } from '../../../view-model/scene/spacetime/coordinates.ts'
import { useStableCallback } from '../../hooks/useStableCallback.ts'
import { useLargeText } from '../../state/useLargeText.ts'
import { formatTimeOffset } from '../../../view-model/scene/format-duration.ts'
import { useUi } from '../../state/ui-store.ts'
import { usePlayerSelector } from '../../state/usePlayer.ts'
import { Button } from '../../components/Button.tsx'
import { downloadImage, type ImageFormat } from '../../browser/download.ts'
import { frontierOf } from '../frontier.ts'
import { rowsIn, type RowSizes } from '../pane/axis.ts'
import { TimePane } from '../pane/TimePane.tsx'
import { useTimePane } from '../pane/useTimePane.ts'
import { CanvasLayer } from './CanvasLayer.tsx'
import { EventList } from './EventList.tsx'
import { large, legibleZoom, usual } from './sizes.ts'
import { strings } from './strings.ts'
import { svgOf } from './save.ts'

interface SpaceTimeChartProps {
  readonly player: Player
  /** The player's: raised by everything but playing on. */
  readonly version: number
  /** As far as the run was shown, and the chronicle has learnt of it. */
  readonly knownAt: Micros
  readonly knownStep: number
  readonly chronicle: DiagramModel
  readonly cone: CausalCone | undefined
  /** All of the time at once. */
  readonly isWhole: boolean
  /** Selected. */
  readonly node: NodeId | undefined
  /** By its trace id; undefined: nothing any more. */
  readonly onSelect: (event: number | undefined) => void
  readonly onHover: (event: number | undefined) => void
  /** What is said above it. */
  readonly children: ReactNode
}

/** Lanes and messages on a canvas; over it, for the keyboard and for screen readers, the events around the present as buttons. */
export function SpaceTimeChart(props: SpaceTimeChartProps) {
  const { player, version, knownAt, knownStep, chronicle, cone, node, onSelect, onHover, children } = props
  const { plan, lanes } = chronicle
  const sizes = useLargeText() ? large : usual
  const time = useTimePane([0, plan.endsAt], sizes.names, (width) => (props.isWhole ? 1 : legibleZoom(plan, width)))
  const { scale, left, right, again, bring } = time
  const { pitch, height, wanted } = rowsIn(sizes, lanes.length, time.view.height)
  const first = Math.max(Math.round(pitch * 0.64), sizes.px + 5)
  const sheet = useMemo<DiagramCoordinates>(
    () => ({ scale, left, right, repeatLabelX: again, lanes, laneSpacing: pitch, firstLaneY: first }),
    [scale, left, right, again, lanes, pitch, first],
  )

  const selectedAt = cone && chronicle.trace[cone.id]?.at
  const onPick = useStableCallback(onSelect)
  // Whoever scrubs does not wait for what is only heard.
  const shown = useDeferredValue(version)
  const seen = (): [number, number] => [time.scrolled().left, time.scrolled().left + time.seen]
  return (
    <>
      <div className="spacetime-bar">
        {children}
        <SaveButtons {...{ player, chronicle, cone, sheet, sizes, seen }} />
      </div>
      <TimePane
        {...{ time, sizes, height, selectedAt }}
        label={strings.chart()}
        isPlayed
        timeText={(at, apart) => formatTime(at, plan, apart)}
        className="spacetime-lane"
        style={{ '--wanted': `${wanted}px` } as CSSProperties}
        names={<LaneNames {...{ chronicle, sheet, height }} selected={node} />}
        pointing={{
          player,
          hitAt: (point, reach) => findEventAtPoint(chronicle, sheet, frontierOf(player).at, point, reach),
          onSelect,
          onHover,
        }}
      >
        <CanvasLayer
          {...{ player, chronicle, cone, sheet, knownAt, knownStep }}
          height={height - sizes.axis}
          px={sizes.px}
        />
        <EventList {...{ player, chronicle, cone, sheet, bring }} version={shown} onSelect={onPick} />
      </TimePane>
    </>
  )
}

interface LaneNamesProps {
  readonly chronicle: DiagramModel
  readonly sheet: DiagramCoordinates
  readonly height: number
  readonly selected: NodeId | undefined
}

/** Whose lane it is, and how far its clock is from the observer's at the playhead. */
function LaneNames({ chronicle, sheet, height, selected }: LaneNamesProps) {
  const { lanes, clocks, plan } = chronicle
  const offsets = usePlayerSelector((player) => {
    const { at } = player.getState()
    return lanes.map((node) => clocks.offsetAt(node, at))
  })
  const select = useUi((ui) => ui.select)
  return (
    <ul className="chart-names lane-names" aria-label={strings.nodes()} style={{ height }}>
      {lanes.map((node, i) => {
        const offset = offsets[i] ?? 0
        return (
          <li
            key={node}
            style={{ top: (getLaneY(sheet, node) ?? 0) - sheet.laneSpacing / 2, height: sheet.laneSpacing }}
          >
            <button
              type="button"
              aria-pressed={node === selected}
              onClick={() => select(node === selected ? null : { kind: 'node', id: node })}
            >
              {getNodeName(plan, node)}
              {offset !== 0 && <small className="lane-clock">{formatTimeOffset(offset, plan.protocol)}</small>}
            </button>
          </li>
        )
      })}
    </ul>
  )
}

interface SaveButtonsProps {
  readonly player: Player
  readonly chronicle: DiagramModel
  readonly cone: CausalCone | undefined
  readonly sheet: DiagramCoordinates
  readonly sizes: RowSizes
  /** From where to where the sheet is seen, in pixels. */
  readonly seen: () => readonly [number, number]
}

/** What is seen, as a file for lecture notes: black on white, whatever the screen is. */
function SaveButtons({ player, chronicle, cone, sheet, sizes, seen }: SaveButtonsProps) {
  const save = async (kind: ImageFormat) => {
    const [left, right] = seen()
    const page = { ...sheet, left, right, repeatLabelX: left }
    const svg = await svgOf(player, { chronicle, cone, sheet: page, sizes, theme: 'light' })
    await downloadImage(`${chronicle.plan.scenario.id}-space-time.${kind}`, svg, kind)
  }
  return (['svg', 'png'] as const).map((kind) => (
    <Button
      key={kind}
      variant="bare"
      className="spacetime-save text-13"
      aria-label={strings.saveAs({ format: kind.toUpperCase() })}
      onClick={() => void save(kind)}
    >
      {kind.toUpperCase()}
    </Button>
  ))
}
