import { useMemo } from 'react'
import type { Scenario } from '../../core/engine/scenario.ts'
import { buildHistogramBins } from '../../runtime/batch/histogram.ts'
import type { OutcomeColumns } from '../../runtime/batch/outcome.ts'
import { isCensored, findRunAtPercentile, buildSample, type MetricSample } from '../../runtime/batch/sample.ts'
import { summarizeSample, type SampleSummary } from '../../runtime/batch/summary.ts'
import { describeCensored } from '../../view-model/narration/parameter-labels.ts'
import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import { useMediaQuery } from '../../ui/hooks/useMediaQuery.ts'
import { usePlayerState } from '../../ui/state/usePlayer.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { Histogram } from './Histogram.tsx'
import { openRun } from './openRun.ts'
import type { Series } from './store.ts'
import { strings } from './texts.ts'
import { binText, meanText } from './strings.ts'

interface DistributionProps {
  readonly work: Workspace
  readonly series: readonly Series[]
  readonly names: OutcomeColumns
  readonly measure: string
}

/** How one measure is spread over the runs, and the ways to those at its ends and in its middle. */
export function Distribution({ work, series, names, measure }: DistributionProps) {
  const { runs, shown } = usePlayerState()
  const isTouched = useMediaQuery('(pointer: coarse)')
  const { bins, areWhole, samples } = useMemo(() => {
    const each = series.map(({ outcomes }) => buildSample(outcomes, { measure }, names))
    const all = each
      .flatMap(({ entries: observed }) => observed.flatMap(({ amount }) => (isCensored(amount) ? [] : [amount])))
      .sort((a, b) => a - b)
    return {
      samples: each,
      areWhole: all.every((value) => Number.isInteger(value)),
      bins: buildHistogramBins(all, isTouched ? 7 : 20),
    }
  }, [series, names, measure, isTouched])
  const entry = runs[shown]
  const [only] = bins
  if (
    only &&
    bins.length === 1 &&
    samples.every(({ censoredCount: notYet, missingCount: silent }) => notYet + silent === 0)
  ) {
    return <p className="text-14">{strings.inEveryRun({ value: binText(only, areWhole) })}</p>
  }
  return series.map((each, i) => {
    const sample = samples[i]
    const summary = sample && summarizeSample(sample)
    const present = entry && isOneOf(entry.run.plan.scenario, each.scenario) && entry
    const onOpen = (seed: number) => openRun(work, each, seed)
    return (
      <section key={each.title} aria-label={each.title} className="mb-4">
        <h4 className="flex flex-wrap justify-between gap-x-3 text-13 text-muted">
          <span className="font-semibold text-ink">{series.length > 1 && each.title}</span>
          <span>{summary ? meanText(summary) : strings.nothingToMeasure()}</span>
        </h4>
        {summary && summary.notYet < summary.runs && (
          <Histogram
            bins={bins}
            areWhole={areWhole}
            observed={sample.entries}
            summary={summary}
            published={publishedMean(each, measure)}
            present={
              present ? { name: strings.presentRun({ run: present.id }), seed: present.run.plan.seed } : undefined
            }
            onOpen={onOpen}
          />
        )}
        {summary && summary.notYet > 0 && <p className="text-13 text-muted">{strings.whatNotYetIs()}</p>}
        {summary && <Stops sample={sample} summary={summary} onOpen={onOpen} />}
      </section>
    )
  })
}

interface StopsProps {
  readonly sample: MetricSample
  readonly summary: SampleSummary
  readonly onOpen: (seed: number) => void
}

function Stops({ sample, summary: { min, median, p95, max }, onOpen }: StopsProps) {
  const stops = [
    [strings.lowest(), min, 0],
    [strings.median(), median, 50],
    [strings.atMostP95(), p95, 95],
    [strings.highest(), max, 100],
  ] as const
  return (
    <ul className="many-stops">
      {stops.map(([name, amount, percent]) => {
        // What says "not yet" opens a run that is not over.
        const open = isCensored(amount) ? sample.entries.findLast((run) => isCensored(run.amount)) : undefined
        const there = findRunAtPercentile(sample, percent)
        const seed = (there && isCensored(there.amount) ? there : (open ?? there))?.seed ?? 0
        return (
          <li key={name}>
            <button
              type="button"
              title={strings.openSeed({ seed })}
              aria-label={strings.openStop({ stop: name, value: describeCensored(amount), seed })}
              onClick={() => onOpen(seed)}
            >
              <span className="text-13 text-muted">{name}</span>
              <span className="text-16 font-semibold tabular-nums">
                {isCensored(amount) ? strings.notYet() : formatNumber(amount)}
              </span>
            </button>
          </li>
        )
      })}
    </ul>
  )
}

const publishedMean = ({ expect }: Series, id: string): number | undefined =>
  expect.find((each) => 'measure' in each && each.measure === id && each.over?.mean)?.over?.published?.value

/** Whether a run is one of those that were played: the same but for its seed. */
const isOneOf = (run: Scenario, scenario: Scenario): boolean =>
  JSON.stringify({ ...run, seed: 0 }) === JSON.stringify({ ...scenario, seed: 0 })
