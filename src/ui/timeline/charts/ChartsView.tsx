import { useDeferredValue, useMemo, useState, type CSSProperties } from 'react'
import { getBinWidth } from '../../../view-model/scene/charts/nice-numbers.ts'
import {
  getCallLatency,
  countCompletedCalls,
  countUndelivered,
  type CompletedCall,
  type TimeBins,
} from '../../../view-model/scene/charts/time-bins.ts'
import { getSuccessfulCallsBetween } from '../../../view-model/scene/charts/chart-columns.ts'
import { formatTime } from '../../../view-model/scene/display-names.ts'
import { getMedianServerDelay } from '../../../view-model/scene/median-delay.ts'
import type { Point } from '../../../view-model/scene/layout/geometry.ts'
import { useStableCallback } from '../../hooks/useStableCallback.ts'
import { useMediaQuery } from '../../hooks/useMediaQuery.ts'
import { useLargeText } from '../../state/useLargeText.ts'
import { usePlayer } from '../../state/usePlayer.ts'
import { showOperation } from '../../state/inspector-actions.ts'
import { bandLines, headOf, large as largeAxis, rowsIn, usual as usualAxis, type RowSizes } from '../pane/axis.ts'
import { Bands } from '../pane/Bands.tsx'
import { TimePane } from '../pane/TimePane.tsx'
import { useTimePane } from '../pane/useTimePane.ts'
import { AnswerList } from './AnswerList.tsx'
import { ChartsTable } from './ChartsTable.tsx'
import { Plots } from './Plots.tsx'
import { chartsOf, readingsAt, type ChartId, type Reading } from './present.ts'
import { scalesOf } from './scales.ts'
import { useSeries } from './useSeries.ts'
import { strings } from './strings.ts'
import './charts.css'

/** So high there is room for more lines with the words of faults. */
const ROOMY_PX = 260

const usual: RowSizes = { ...usualAxis, names: 236, pitch: [22, 52] }
const large: RowSizes = { ...largeAxis, names: 330, pitch: [24, 64] }
/** On a phone a label stands above its value. */
const narrow: RowSizes = { ...usualAxis, names: 130, pitch: [56, 56] }
const NARROW = '(max-width: 699px)'

/** Above what is drawn of each chart, and below the last. */
const AIR_PX = 6

/** No more bins than can be told apart, and than anyone would read. */
const BIN_PX = 6
const MOST_BINS = 120
const binsIn = (width: number): number => Math.max(1, Math.min(MOST_BINS, Math.floor(width / BIN_PX)))

/** Small charts over one axis of virtual time, of the shown run as far as it was shown; faults are bands behind them all. */
export function ChartsView() {
  const { plan } = usePlayer().run()
  const isLarge = useLargeText()
  const isNarrow = useMediaQuery(NARROW)
  const sizes = isLarge ? large : isNarrow ? narrow : usual
  const time = useTimePane([0, plan.endsAt], sizes.names)
  const { view, zoom, seen, width, scale, left, right, again, isMeasured, bring } = time
  const hop = useMemo(() => getMedianServerDelay(plan), [plan])
  const series = useSeries(getBinWidth(plan.endsAt / zoom, binsIn(seen), hop), left / scale, right / scale)
  const { player, version, now, knownAt, tally, reigns, faults, selected, chosen } = series

  const hasLeaders = reigns.length > 0
  const shown = useMemo(() => chartsOf(plan, hasLeaders), [plan, hasLeaders])
  const lines = bandLines(faults, scale, sizes.letter, view.height < ROOMY_PX ? 2 : 3)
  // A fault may come at any time; the stage above should not move then.
  const head = headOf(lines, sizes, 1)
  const { pitch, height, wanted } = rowsIn(sizes, shown.length, view.height, head + AIR_PX)
  const plot = useMemo(() => ({ scale, height: pitch - AIR_PX - 1 }), [scale, pitch])
  const { max: most, width: binWidth } = tally
  const scales = useMemo(
    () => scalesOf({ max: most, width: binWidth }, plot.height),
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- `most` grows in its place
    [most.completed, most.delivered, most.undelivered, most.latency, binWidth, plot.height],
  )
  const topOf = (chart: number) => head + chart * pitch
  const plotTopOf = (chart: number) => topOf(chart) + AIR_PX
  const latencyTop = plotTopOf(shown.indexOf('latency'))

  const [isOver, setOver] = useState(false)
  const onPick = useStableCallback(({ op, calledAt, at }: CompletedCall) =>
    showOperation(player, { op, calledAt, returnedAt: at }),
  )
  const hitAt = ({ x, y }: Point, reach: number): CompletedCall | undefined =>
    getSuccessfulCallsBetween(tally, (x - reach) / scale, (x + reach) / scale)
      .map((answer) => {
        const isOff = { x: answer.at * scale - x, y: latencyTop + scales.yOf(getCallLatency(answer)) - y }
        return { answer, distance: Math.hypot(isOff.x, isOff.y) }
      })
      .filter(({ distance }) => distance <= reach)
      .toSorted((a, b) => b.distance - a.distance)
      .at(-1)?.answer
  // Whoever scrubs does not wait for what is only heard.
  const heard = useDeferredValue(version)

  return (
    <div className="charts" dir="ltr">
      <Key total={tally.total} />
      <TimePane
        {...{ time, sizes, height }}
        label={strings.charts()}
        isPlayed
        selectedAt={chosen?.at}
        timeText={(at, apart) => formatTime(at, plan, apart)}
        className={`charts-lane ${isOver ? 'charts-over' : ''}`}
        style={{ '--wanted': `${wanted}px` } as CSSProperties}
        names={
          <Readings
            readings={readingsAt(tally, reigns, now, knownAt)}
            tops={scales.tops}
            {...{ shown, topOf, pitch, height }}
          />
        }
        pointing={{
          player,
          hitAt,
          onSelect: (answer) => answer && onPick(answer),
          onHover: (answer) => setOver(answer !== undefined),
        }}
      >
        <Bands
          {...{ faults, lines, width }}
          lanePx={sizes.lane}
          x={(at) => at * scale}
          timeText={(at) => formatTime(at, plan)}
        />
        {isMeasured && (
          <Plots
            topOf={plotTopOf}
            height={height - sizes.axis}
            px={sizes.px}
            {...{ series, shown, scales, plot, width, again }}
          />
        )}
        <AnswerList
          top={latencyTop}
          yOf={scales.yOf}
          version={heard}
          {...{ player, tally, selected, scale, onPick, bring }}
        />
      </TimePane>
      <ChartsTable {...{ player, tally, hasLeaders }} version={heard} />
    </div>
  )
}

/** What each pattern stands for, of those that occur. */
function Key({ total }: { total: TimeBins['total'] }) {
  const entries = [
    { look: 'ok', title: strings.keyOk(), isThere: countCompletedCalls(total) > 0 },
    { look: 'failed', title: strings.keyFailed(), isThere: total.failed > 0 },
    { look: 'unknown', title: strings.keyUnknown(), isThere: total.unknown > 0 },
    { look: 'waiting', title: strings.keyWaiting(), isThere: total.openThrough > 0 },
    { look: 'delivered', title: strings.keyDelivered(), isThere: total.delivered > 0 },
    { look: 'gone', title: strings.keyGone(), isThere: countUndelivered(total) > 0 },
  ]
  return (
    <ul className="charts-key" aria-hidden="true">
      {entries
        .filter(({ isThere }) => isThere)
        .map(({ look, title }) => (
          <li key={look}>
            <svg width={16} height={11}>
              <rect className={`charts-${look}`} x={0.5} y={0.5} width={15} height={10} />
            </svg>
            {title}
          </li>
        ))}
    </ul>
  )
}

interface ReadingsProps {
  readonly shown: readonly ChartId[]
  readonly readings: Readonly<Record<ChartId, Reading>>
  /** What the upper edge of a chart stands for. */
  readonly tops: Readonly<Partial<Record<ChartId, string>>>
  readonly topOf: (chart: number) => number
  readonly pitch: number
  readonly height: number
}

/** What each chart is, and its value at the playhead. */
function Readings({ shown, readings, tops, topOf, pitch, height }: ReadingsProps) {
  return (
    <ul className="chart-names charts-readings" aria-label={strings.atPlayhead()} style={{ height }}>
      {shown.map((id, i) => {
        const { value, isSum, gone } = readings[id]
        return (
          <li key={id} style={{ top: topOf(i), height: pitch }}>
            <span className="charts-label">{strings[id]()}</span>
            <span className="charts-value">
              {gone !== undefined && <span className="charts-value-gone">{gone}</span>}
              {value}
              {isSum && <small> {strings.soFar()}</small>}
            </span>
            <span className="charts-top" aria-hidden="true">
              {tops[id]}
            </span>
          </li>
        )
      })}
    </ul>
  )
}
