import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react'
import type { OutcomeColumns } from '../../runtime/batch/outcome.ts'
import { getWorstPercentile } from '../../runtime/batch/metrics.ts'
import { findRunAtPercentile, type SampleEntry, type BatchMetric } from '../../runtime/batch/sample.ts'
import { describeCensored } from '../../view-model/narration/parameter-labels.ts'
import { getMetricLabel } from '../../view-model/narration/format-metrics.ts'
import { RadioGroup } from '../../ui/components/Select.tsx'
import { Section } from '../../ui/components/Section.tsx'
import type { Workspace } from '../../ui/state/workspace.ts'
import { Checks } from './Checks.tsx'
import { Curve } from './Curve.tsx'
import { Distribution } from './Distribution.tsx'
import type { Spot } from './drawing.ts'
import { isStageCovered, openPair, openRun, type Named } from './openRun.ts'
import { dotOf, pointsOf, type Drawn, type SweptPoint } from './points.ts'
import { MetricPicker, type Read } from './MetricPicker.tsx'
import { useMany, type Many, type Sweep } from './store.ts'
import { SweepTable } from './SweepTable.tsx'
import { strings } from './texts.ts'
import { promiseText } from './strings.ts'

interface SweptProps {
  readonly many: Many
  readonly sweep: Sweep
  readonly names: OutcomeColumns
  readonly read: Read | undefined
  /** Below the curve. */
  readonly children: ReactNode
}

/** The curve of a sweep; and of the point that is chosen, all that is shown of many runs without a dial. */
export function SweepResults({ many, sweep, names, read, children }: SweptProps) {
  const reading = read?.reading
  const points = useMemo(() => pointsOf(many, sweep, reading, names), [many, sweep, reading, names])
  const spot = useMany((state) => state.spot)
  const chosen = spot && points[spot.line]?.[spot.step]
  return (
    <>
      {read && (
        <Section title={strings.theCurve()}>
          <MetricPicker {...read} names={names} />
          <Curves work={many.work} sweep={sweep} points={points} reading={read.reading} names={names} spot={spot} />
        </Section>
      )}
      <Refused points={points.flat()} />
      {chosen && reading && <AtPoint work={many.work} point={chosen} reading={reading} names={names} />}
      {children}
    </>
  )
}

interface CurvesProps {
  readonly work: Workspace
  readonly sweep: Sweep
  readonly points: readonly (readonly SweptPoint[])[]
  readonly reading: BatchMetric
  readonly names: OutcomeColumns
  readonly spot: Spot | undefined
}

/** It comes with the first runs of a sweep, below a form that fills the panel: so it brings itself into sight. */
function Curves({ work, sweep, points, reading, names, spot }: CurvesProps) {
  const [taken, setTaken] = useState<Exclude<Drawn, 'share'>>()
  const frame = useRef<HTMLDivElement>(null)
  useEffect(() => {
    frame.current?.scrollIntoView({ block: 'nearest' })
  }, [])
  const isCheck = 'check' in reading
  // Times have long tails; of something that happens in few runs the median says nothing.
  const drawn = isCheck ? 'share' : (taken ?? (reading.measure.endsWith('Ms') ? 'median' : 'mean'))
  const upright = isCheck
    ? strings.shareBroken({ promise: promiseText(reading.check, names) })
    : getMetricLabel(reading.measure, names.measures)
  const lines = points.map((line, i) => ({
    title: sweep.lines[i]?.title ?? '',
    dots: line.map((point) => dotOf(point, drawn)),
  }))
  const choose = (next: Spot) => {
    useMany.setState({ spot: next })
    const point = points[next.line]?.[next.step]
    const [typical, extreme] = point ? runsOf(point, reading, work) : []
    // Opening a run would close a panel that covers the stage: there the buttons below the curve do it.
    if (!point?.series || !typical || isStageCovered()) return
    if (extreme) openPair(work, point.series, typical, extreme)
    else openRun(work, point.series, typical.seed)
  }
  const hint = (isStageCovered() ? strings.aPointOffers : strings.aPointOpens)({
    extreme: extremeName(reading, work),
  })
  const legend = [
    isCheck ? strings.bandOfShare() : strings.bandsOfRuns(),
    ...(points.flat().some(({ sample }) => sample?.censoredCount) ? [strings.whatNotYetIs()] : []),
    ...(isCheck && points.flat().some(({ sample }) => sample?.missingCount) ? [strings.undecidedRuns()] : []),
  ]
  return (
    <>
      <div ref={frame}>
        <Curve
          across={sweep.across}
          upright={upright}
          ticks={sweep.ticks}
          lines={lines}
          chosen={spot}
          hint={hint}
          onChoose={choose}
        />
      </div>
      {drawn !== 'share' && (
        <RadioGroup
          label={strings.drawn()}
          options={[
            { id: 'median', title: strings.drawnMedian() },
            { id: 'mean', title: strings.drawnMean() },
          ]}
          value={drawn}
          onChange={setTaken}
        />
      )}
      <p className="text-13 text-muted">{legend.join(' ')}</p>
      <SweepTable sweep={sweep} points={points} caption={upright} isShare={isCheck} />
    </>
  )
}

/** Only where it is known that more of it is bad, or less. */
const extremeName = (reading: BatchMetric, { origin }: Workspace): string =>
  getWorstPercentile(reading, origin) === undefined ? strings.highestRun() : strings.worstRun()

/** The run in the middle; then the worst, unless it is no worse. */
function runsOf({ sample }: SweptPoint, reading: BatchMetric, work: Workspace): readonly (Named & SampleEntry)[] {
  const typical = sample && findRunAtPercentile(sample, 50)
  const extreme = sample && findRunAtPercentile(sample, getWorstPercentile(reading, work.origin) ?? 100)
  if (!typical || !extreme) return []
  return [
    { ...typical, name: strings.typicalRun() },
    ...(extreme.seed === typical.seed ? [] : [{ ...extreme, name: extremeName(reading, work) }]),
  ]
}

function Refused({ points }: { points: readonly SweptPoint[] }) {
  const refused = points.flatMap(({ title, whyNot }) =>
    whyNot === undefined ? [] : [strings.refused({ point: title, why: whyNot })],
  )
  if (refused.length === 0) return null
  return (
    <ul className="mb-6 border-s-[3px] border-lost ps-3 text-14 wrap-anywhere">
      {refused.map((text) => (
        <li key={text} className="mb-1">
          {text}
        </li>
      ))}
    </ul>
  )
}

interface AtPointProps extends Pick<CurvesProps, 'work' | 'reading' | 'names'> {
  readonly point: SweptPoint
}

function AtPoint({ work, point, reading, names }: AtPointProps) {
  const { series } = point
  const alone = useMemo(() => (series ? [series] : []), [series])
  if (!series || series.outcomes.length === 0) return null
  const check = 'check' in reading ? reading.check : undefined
  return (
    <>
      <Section title={point.title}>
        <ul className="many-stops many-pair">
          {runsOf(point, reading, work).map(({ name, seed, amount }) => (
            <li key={name}>
              <button type="button" onClick={() => openRun(work, series, seed, amount === 1 ? check : undefined)}>
                <span className="text-14 font-semibold">{strings.openNamed({ name })}</span>{' '}
                <span className="text-13 text-muted">
                  {strings.seedWith({
                    seed,
                    value: check
                      ? amount === 1
                        ? strings.itBroke()
                        : strings.itDidNotBreak()
                      : describeCensored(amount),
                  })}
                </span>
              </button>
            </li>
          ))}
        </ul>
        {'measure' in reading && <Distribution work={work} series={alone} names={names} measure={reading.measure} />}
      </Section>
      <Checks work={work} series={alone} names={names} />
    </>
  )
}
