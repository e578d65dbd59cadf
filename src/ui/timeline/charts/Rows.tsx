import { memo } from 'react'
import type { Micros } from '../../../core/engine/protocol.ts'
import type { LeadershipInterval, TermInterval } from '../../../core/engine/role-history.ts'
import type { ChartColumn, LatencySpread } from '../../../view-model/scene/charts/chart-columns.ts'
import { getCallLatency, type CompletedCall } from '../../../view-model/scene/charts/time-bins.ts'
import { formatDuration } from '../../../view-model/scene/format-duration.ts'
import { textWidth } from '../../stage/draw/text-measure.ts'

interface ColumnsProps {
  readonly columns: readonly ChartColumn[]
  readonly plot: Plot
}

/** One on the other: solid what was answered ok, hatched what failed, hollow what had no answer, pale what waited. */
function Stacked({ columns, plot, gap, heightsOf }: StackedProps) {
  const stacked = columns.map((column) => {
    let top = 0
    const spans = heightsOf(column).map((height) => [top, (top += height)] as const)
    return { ...column, spans }
  })
  return stack.map((look, i) => (
    <path key={look} className={`charts-${look}`} d={bars(stacked, plot, ({ spans }) => spans[i] ?? [0, 0], gap)} />
  ))
}

const stack = ['ok', 'failed', 'unknown', 'waiting'] as const

interface StackedProps extends ColumnsProps {
  readonly gap: number
  /** Of each of the stack, in pixels. */
  readonly heightsOf: (column: ChartColumn) => readonly number[]
}

/** `most` a second reaches the top. */
export const AnsweredRow = memo(function AnsweredRow({ columns, plot, most }: ColumnsProps & { most: number }) {
  const px = (rate: number) => (Math.min(rate, most) / most) * plot.height
  return (
    <Stacked {...{ columns, plot }} gap={1} heightsOf={({ ok, failed, unknown }) => [ok, failed, unknown].map(px)} />
  )
})

/** All calls of a bin reach the top. */
export const AvailabilityRow = memo(function AvailabilityRow({ columns, plot }: ColumnsProps) {
  return (
    <Stacked
      {...{ columns, plot }}
      gap={0}
      heightsOf={({ fractions: shares }) => stack.map((look) => (shares?.[look] ?? 0) * plot.height)}
    />
  )
})

/** Upwards: delivered; downwards, hatched: gone. Both on one scale, of which a message a second is so many pixels high. */
export const MessagesRow = memo(function MessagesRow(
  props: ColumnsProps & { readonly perMessage: number; readonly base: number },
) {
  const { columns, plot, perMessage, base } = props
  return (
    <>
      <path
        className="charts-delivered"
        d={bars(columns, plot, ({ delivered }) => [base, base + delivered * perMessage])}
      />
      <path
        className="charts-gone"
        d={bars(columns, plot, ({ undelivered: gone }) => [base - Math.max(gone > 0 ? 3 : 0, gone * perMessage), base])}
      />
    </>
  )
})

interface LatencyRowProps {
  readonly answers: readonly CompletedCall[]
  /** Where there are too many answers for a dot each. */
  readonly spreads: readonly LatencySpread[] | undefined
  readonly plot: Plot
  readonly yOf: (latency: Micros) => number
}

/** A dot for each answer; or for each bin a bar at the median, with a line up to the longest. */
export const LatencyRow = memo(function LatencyRow({ answers, spreads, plot, yOf }: LatencyRowProps) {
  const { scale } = plot
  if (!spreads) {
    const points = answers.map((answer) => ({ x: answer.at * scale, y: yOf(getCallLatency(answer)) }))
    return <path className="charts-dots" d={dots(points)} />
  }
  const lines = spreads.map(({ from, to, median, max: longest }) => {
    const middle = Math.round(((from + to) / 2) * scale)
    return `M${middle} ${yOf(median).toFixed(1)}V${yOf(longest).toFixed(1)}`
  })
  const medians = spreads.map(
    ({ from, to, median }) => `M${Math.round(from * scale)} ${yOf(median).toFixed(1)}H${Math.round(to * scale) - 1}`,
  )
  return (
    <>
      <path className="charts-longest" d={lines.join('')} />
      <path className="charts-median" d={medians.join('')} />
    </>
  )
})

interface LeaderRowProps {
  readonly reigns: readonly LeadershipInterval[]
  readonly terms: readonly TermInterval[]
  readonly plot: Plot
  readonly knownAt: Micros
  /** From here on, at the latest, it is in view: who has led since before is named here. */
  readonly again: number
  /** Of letters. */
  readonly px: number
}

const AROUND_PX = 6

/** A solid bar while somebody leads, with its term where there is room; a hollow one while nobody does, with how long. */
export const LeaderRow = memo(function LeaderRow(props: LeaderRowProps) {
  const { reigns, terms, plot, knownAt, again, px } = props
  const x = (at: Micros) => Math.round(Math.min(at, knownAt) * plot.scale)
  const high = Math.min(plot.height, px + 7)
  const y = Math.round((plot.height - high) / 2)
  const middle = y + high / 2
  const wordsAt = (from: Micros) => Math.max(x(from), again) + AROUND_PX
  const fits = (words: string, from: Micros, to: Micros) => x(to) - wordsAt(from) > textWidth(words, px) + AROUND_PX
  const led = reigns.filter(({ leaders: who }) => who.length > 0)
  const gaps = reigns.filter(({ leaders: who }) => who.length === 0)
  return (
    <>
      {led.map(({ from, to }) => (
        <rect key={from} className="charts-led" x={x(from)} y={y} width={x(to) - x(from)} height={high} />
      ))}
      {terms.slice(1).map(({ from }) => (
        <path key={from} className="charts-turn" d={`M${x(from)} ${y}v${high}`} />
      ))}
      {terms.map(({ from, to, name }) =>
        fits(name, from, to) ? (
          <text key={from} className="charts-term" x={wordsAt(from)} y={middle}>
            {name}
          </text>
        ) : null,
      )}
      {gaps.map(({ from, to }) => (
        <g key={from} className="charts-leaderless">
          <rect x={x(from)} y={y} width={x(to) - x(from)} height={high} />
          <path d={`M${x(from)} ${y + 0.5}H${x(to)}M${x(from)} ${y + high - 0.5}H${x(to)}`} />
        </g>
      ))}
      {gaps.map(({ from, to }) => {
        const words = formatDuration(Math.min(to, knownAt) - from)
        return fits(words, from, to) ? (
          <text key={from} className="charts-without" x={wordsAt(from)} y={middle}>
            {words}
          </text>
        ) : null
      })}
    </>
  )
})

/** Where a chart draws, in pixels: time to the right from 0, values upwards from the base. */
export interface Plot {
  readonly scale: number
  /** Of its drawing; its base is the lower edge. */
  readonly height: number
}

interface Stretch {
  readonly from: Micros
  readonly to: Micros
}

/** What is there at all is to be seen; what is less than this is an error of calculation. */
const LEAST_PX = 2
const NOTHING_PX = 1e-6

/** A bar for each stretch, from one height to another above the base, in pixels; `gap` before the next one. */
function bars<S extends Stretch>(
  stretches: readonly S[],
  { scale, height }: Plot,
  spanOf: (stretch: S) => readonly [low: number, high: number],
  gap = 1,
): string {
  return stretches
    .map((stretch) => {
      const [low, high] = spanOf(stretch)
      if (high - low < NOTHING_PX) return ''
      const [left, right] = [Math.round(stretch.from * scale), Math.round(stretch.to * scale)]
      const base = height - Math.round(low)
      const top = Math.min(base - LEAST_PX, height - Math.round(high))
      return `M${left} ${base}V${top}H${Math.max(left + 1, right - gap)}V${base}Z`
    })
    .join('')
}

/** Dots, for a line with round caps. */
const dots = (points: readonly { readonly x: number; readonly y: number }[]): string =>
  points.map(({ x, y }) => `M${x.toFixed(1)} ${y.toFixed(1)}h0`).join('')
