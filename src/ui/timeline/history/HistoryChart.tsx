import { useEffect, useMemo, type CSSProperties } from 'react'
import type { Call, History } from '../../../core/checkers/history.ts'
import type { LinearizabilityResult } from '../../../core/checkers/linearizability/result.ts'
import { useStableCallback } from '../../hooks/useStableCallback.ts'
import { useLargeText } from '../../state/useLargeText.ts'
import { bandLines, headOf, large, usual, type Extent } from '../pane/axis.ts'
import { Bands } from '../pane/Bands.tsx'
import { TimePane } from '../pane/TimePane.tsx'
import { useTimePane } from '../pane/useTimePane.ts'
import { useRovingFocus } from '../pane/useRovingFocus.ts'
import { CallRow } from './CallRow.tsx'
import { extentOf, legibleZoom, layRows, rowsOf, startOf, type LateOf } from './chart.ts'
import { pointsOf } from './points.ts'
import { formatHistoryOp } from '../../../view-model/scene/format-requests.ts'
import './calls.css'

interface HistoryChartProps {
  readonly history: History
  /** The chart's accessible name. */
  readonly label: string
  /** Points where it holds, the evidence where it does not. */
  readonly result?: LinearizabilityResult | undefined
  /** A call's id. */
  readonly selected?: string | undefined
  readonly onSelect: (call: Call) => void
  /** A call in words; left out: by what it does. */
  readonly textOf?: (call: Call) => string
  /** Who asked: processes of one name share a row. */
  readonly nameOf?: (process: string) => string
  /** Rows that are there before anyone asks. */
  readonly names?: readonly string[]
  /** In the unit of the calls' `when`; of a ruler with ticks that are so far apart. */
  readonly timeText: (when: number, apart?: number) => string
  /** From where to where the time goes; left out: from the first call to the last. */
  readonly axis?: Extent
  /** It is that of the shown run, which has a playhead. */
  readonly isPlayed?: boolean
  /** All of the time at once, however narrow its calls are; it can still be enlarged. */
  readonly isWhole?: boolean
  /** Calls that may still be answered. */
  readonly waiting?: readonly string[]
  readonly lateOf?: LateOf
  /** Calls that some other broken promise names. */
  readonly accused?: readonly string[]
}

/** In pixels. A row is as high as a finger needs, and a call as wide as it takes to read it. */
const sizesOf = (isLarge: boolean) => (isLarge ? { ...large, row: 52, call: 130 } : { ...usual, row: 44, call: 84 })

const itself = (process: string) => process
const nobody: readonly string[] = []

/** A row per client, a bar per call from its start to its answer, faults as bands across them. */
export function HistoryChart(props: HistoryChartProps) {
  const { history, label, result, selected, onSelect, timeText, axis, isPlayed = false } = props
  const {
    textOf = formatHistoryOp,
    nameOf = itself,
    names = nobody,
    accused = nobody,
    waiting = nobody,
    lateOf,
  } = props
  const sizes = sizesOf(useLargeText())
  const rows = useMemo(() => rowsOf(history, nameOf, names, lateOf), [history, nameOf, names, lateOf])
  const extent = useMemo(() => axis ?? extentOf(history), [axis, history])
  const points = useMemo(() => pointsOf(history, result, extent[1]), [history, result, extent])

  const time = useTimePane(extent, sizes.names, (width) =>
    props.isWhole ? 1 : legibleZoom(rows, extent, width, sizes.call),
  )
  const { origin, scale, width, view, isMeasured } = time
  const { faults } = history
  const lines = bandLines(faults, scale, sizes.letter)
  // In a run a fault may come at any time; the stage above should not move then.
  const { topOf, height, drawnIn } = layRows(rows, headOf(lines, sizes, isPlayed ? 1 : 0), sizes)
  const x = (place: number) => (place - origin) * scale

  const bring = (id: string | undefined) => {
    const call = history.calls.find((each) => each.id === id)
    if (!call) return
    time.bring(startOf(call))
    const top = topOf(rows.findIndex(({ name }) => name === nameOf(call.process)))
    const seen = time.scrolled()
    const isInView = top >= seen.top && top + sizes.row <= seen.top + view.height - sizes.axis
    if (!isInView) time.scrollTo({ top: Math.max(0, top - sizes.lane) })
  }
  const culprit = result?.holds === false ? result.culprit : undefined
  const bringWhatMatters = useStableCallback((wanted: string | undefined) => bring(wanted ?? culprit ?? accused[0]))
  // What is found while a run plays does not take the playhead out of sight.
  const found = isPlayed ? undefined : culprit
  useEffect(() => {
    if (isMeasured) bringWhatMatters(selected ?? found)
  }, [isMeasured, selected, found, bringWhatMatters])

  const { box, active, activate, onKeyDown } = useRovingFocus<HTMLDivElement>(
    () => rows.map(({ bars }) => bars.map(({ call, from }) => ({ id: call.id, at: from }))),
    ({ id }) => bring(id),
  )
  const onPick = useStableCallback((call: Call) => {
    activate(call.id)
    onSelect(call)
  })

  const notable = new Set([...accused, culprit, ...(result?.holds === false ? result.part : [])])
  const calls = drawnIn(view, time, (id) => id === active || id === selected || notable.has(id))
  const shown = calls.flatMap(({ drawn: { bars } }) => bars.map(({ bar }) => bar.call.id))
  const stop = [active, selected].find((id) => id !== undefined && shown.includes(id)) ?? shown[0]

  return (
    <TimePane
      {...{ time, label, sizes, height, isPlayed, timeText }}
      style={{ '--row': `${sizes.row}px` } as CSSProperties}
      names={
        <div className="chart-names" aria-hidden="true" style={{ height }}>
          {calls.map(({ name, top }) => (
            <span key={name} style={{ top }}>
              {name}
            </span>
          ))}
        </div>
      }
    >
      <Bands lanePx={sizes.lane} {...{ faults, lines, x, width, timeText }} />
      {/* oxlint-disable-next-line jsx-a11y/no-static-element-interactions -- arrows lead from one of its buttons to the next */}
      <div ref={box} className="contents" onKeyDown={onKeyDown}>
        {calls.map(({ name, top, drawn }) => (
          <CallRow
            key={name}
            who={name}
            top={top}
            drawn={drawn}
            {...{ textOf, x, result, points, accused, waiting, lateOf, selected, stop, timeText, onPick }}
          />
        ))}
      </div>
    </TimePane>
  )
}
