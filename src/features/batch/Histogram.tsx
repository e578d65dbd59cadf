import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import { useState, type KeyboardEvent } from 'react'
import { findBinIndex, type HistogramBin } from '../../runtime/batch/histogram.ts'
import { isCensored, type SampleEntry } from '../../runtime/batch/sample.ts'
import type { SampleSummary } from '../../runtime/batch/summary.ts'
import { strings } from './texts.ts'
import { binText, counted } from './strings.ts'

interface HistogramProps {
  readonly bins: readonly HistogramBin[]
  readonly areWhole: boolean
  /** What is not yet a number lies in no bin. */
  readonly observed: readonly SampleEntry[]
  readonly summary: SampleSummary
  /** What is published of the mean, if anything. */
  readonly published: number | undefined
  readonly present: { readonly name: string; readonly seed: number } | undefined
  readonly onOpen: (seed: number) => void
}

/** A bar for each bin, as a button as high as the chart: it opens one of its runs. One stop of Tab, arrows among the bars. */
export function Histogram({
  bins,
  areWhole,
  observed,
  summary: { median, p95 },
  published,
  present,
  onOpen,
}: HistogramProps) {
  const [looked, setLooked] = useState<number | null>(null)
  const [inTab, setInTab] = useState(0)
  const seeds = seedsIn(bins, observed)
  const most = Math.max(...seeds.map(({ length }) => length))
  const filled = [...seeds.keys()].filter((bin) => seeds[bin]?.length)
  const axis = axisOf(bins, areWhole)
  const value = observed.find(({ seed }) => seed === present?.seed)?.amount
  const textOf = (bin: number) =>
    strings.bar({
      bin: binText(bins[bin] ?? { from: 0, to: 0 }, areWhole),
      ...counted(seeds[bin]?.length ?? 0),
    })
  return (
    <div className="many-chart">
      <div className="many-plot" dir="ltr">
        {!isCensored(median) && <Mark at={axis.shareOf(median)} name={strings.median()} />}
        {published !== undefined && <Mark at={axis.shareOf(published)} name={strings.publishedMean()} isSecond />}
        {!isCensored(p95) && p95 !== median && <Mark at={axis.shareOf(p95)} name={strings.p95()} isSecond />}
        {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- arrows move among its buttons */}
        <ul className="many-bars" onKeyDown={moveFocus} onPointerLeave={() => setLooked(null)}>
          {seeds.map((each, bin) => (
            <li key={bins[bin]?.from}>
              {each.length > 0 && (
                <button
                  type="button"
                  tabIndex={bin === (filled.includes(inTab) ? inTab : filled[0]) ? 0 : -1}
                  aria-label={strings.openBar({ bar: textOf(bin), seed: each[0] ?? '' })}
                  onPointerEnter={() => setLooked(bin)}
                  onFocus={() => {
                    setInTab(bin)
                    setLooked(bin)
                  }}
                  onBlur={() => setLooked(null)}
                  onClick={() => each[0] !== undefined && onOpen(each[0])}
                >
                  <span style={{ height: `${(100 * each.length) / most}%` }} />
                </button>
              )}
            </li>
          ))}
        </ul>
      </div>
      <div className="many-axis" dir="ltr" aria-hidden="true">
        {axis.labels.map(({ at, value: label }) => (
          <span
            key={label}
            className={at < 0.03 ? 'many-first' : at > 0.97 ? 'many-last' : ''}
            style={{ left: `${100 * at}%` }}
          >
            {formatNumber(label)}
          </span>
        ))}
      </div>
      {typeof value === 'number' && present && (
        <div className="many-present" dir="ltr">
          <span className={sideOf(axis.shareOf(value))} style={{ left: `${100 * axis.shareOf(value)}%` }}>
            <b aria-hidden="true">▲</b> {strings.presentValue({ run: present.name, value: formatNumber(value) })}
          </span>
        </div>
      )}
      <p aria-hidden="true" className="min-h-5 text-13 text-muted">
        {looked === null
          ? strings.aBarOpens()
          : strings.barAndSeed({ bar: textOf(looked), seed: seeds[looked]?.[0] ?? '' })}
      </p>
    </div>
  )
}

/** Words stand on the side where there is room. */
const sideOf = (share: number) => (share > 0.6 ? 'many-left' : '')

function Mark({ at, name, isSecond = false }: { at: number; name: string; isSecond?: boolean }) {
  return (
    <span className={`many-mark ${isSecond ? 'many-mark-second' : ''} ${sideOf(at)}`} style={{ left: `${100 * at}%` }}>
      <span>{name}</span>
    </span>
  )
}

/** Ascending, by bin. */
function seedsIn(bins: readonly HistogramBin[], observed: readonly SampleEntry[]): readonly (readonly number[])[] {
  const seeds = bins.map((): number[] => [])
  for (const { seed, amount } of observed.toSorted((a, b) => a.seed - b.seed)) {
    if (!isCensored(amount)) seeds[findBinIndex(bins, amount)]?.push(seed)
  }
  return seeds
}

function moveFocus(event: KeyboardEvent<HTMLUListElement>): void {
  const bars = [...event.currentTarget.querySelectorAll('button')]
  const at = bars.findIndex((bar) => bar === document.activeElement)
  const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: bars.length - 1 }[event.key]
  if (to === undefined) return
  event.preventDefault()
  event.stopPropagation()
  bars[Math.max(0, Math.min(to, bars.length - 1))]?.focus()
}

const LABELS_MOST = 5

interface Axis {
  /** Where a value stands, as a share of the width. */
  readonly shareOf: (value: number) => number
  readonly labels: readonly { readonly at: number; readonly value: number }[]
}

/** Bins side by side, equally wide. A whole number stands in the middle of its place: 3 is between the edges 3 and 4. */
export function axisOf(bins: readonly HistogramBin[], areWhole: boolean): Axis {
  const from = bins[0]?.from ?? 0
  const to = bins.at(-1)?.to ?? 0
  const middle = areWhole ? 0.5 : 0
  const shareOf = (value: number) => (to > from ? (value + middle - from) / (to - from) : 0.5)
  const every = Math.ceil(bins.length / LABELS_MOST)
  const edges = [...bins.map((bin) => bin.from), ...(areWhole ? [] : [to])]
  return {
    shareOf,
    labels: edges.filter((_, i) => i % every === 0).map((value) => ({ at: shareOf(value), value })),
  }
}
