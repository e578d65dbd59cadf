import { useMemo } from 'react'
import { hasFixedDelays } from '../../runtime/batch/jitter.ts'
import { getOutcomeColumns, findWorstOutcome } from '../../runtime/batch/outcome.ts'
import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import { Button } from '../../ui/components/Button.tsx'
import { ViolationIcon } from '../../ui/components/Icon.tsx'
import { DrawerPanel } from '../../ui/components/DrawerPanel.tsx'
import { Section } from '../../ui/components/Section.tsx'
import { useUi } from '../../ui/state/ui-store.ts'
import { useWorkspace } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import { Checks } from './Checks.tsx'
import { startFrom } from './choose.ts'
import { Distribution } from './Distribution.tsx'
import { Predictions } from './Predictions.tsx'
import './many.css'
import { openRun } from './openRun.ts'
import { MetricPicker, useReading } from './MetricPicker.tsx'
import { Setup } from './Setup.tsx'
import { choose, useMany, type Many, type Series } from './store.ts'
import { SweepResults } from './SweepResults.tsx'
import { strings } from './texts.ts'
import { counted } from './strings.ts'

/** The same scenario under another seed each time: how often does what happens here happen? */
export function BatchPanel() {
  const close = useUi((ui) => ui.openDrawer)
  const work = useWorkspace()
  const many = useMany((state) => (state.many?.work === work ? state.many : null))
  return (
    <DrawerPanel title={strings.title()} onClose={() => close(null)}>
      <div className="many">
        <Setup isPlaying={many?.status === 'playing'}>
          {!many && <p className="mb-3 text-14 text-muted">{strings.about()}</p>}
        </Setup>
        {many && <Progress many={many} />}
        {many && (many.sweep || many.series.some(({ outcomes }) => outcomes.length > 0)) && <Results many={many} />}
      </div>
    </DrawerPanel>
  )
}

/** How far it is, and at each quarter for those who do not see it. */
function Progress({ many }: { many: Many }) {
  const { done, jobs, failures, trouble } = many
  const [failure] = failures
  return (
    <div className="mt-3 mb-6">
      <progress aria-label={strings.runsPlayed()} value={done} max={jobs} />
      <p className="flex justify-between gap-3 text-13 text-muted tabular-nums">
        <span>{statusText(many)}</span>
        <span>{paceText(many)}</span>
      </p>
      <output className="sr-only">{heardText(many)}</output>
      {trouble !== '' && (
        <p role="alert" className="mt-2 border-l-[3px] border-lost pl-3 text-14">
          {trouble}
        </p>
      )}
      {failure && !many.sweep && (
        <p className="mt-2 border-l-[3px] border-lost pl-3 text-14">
          {strings.notPlayed({
            ...counted(failures.length),
            seed: failure.seed,
            why: translate(failure.why),
          })}
        </p>
      )}
    </div>
  )
}

function statusText({ status, done, jobs }: Many): string {
  if (status === 'done') return strings.runs(counted(done))
  return strings[status]({ done: formatNumber(done), ...counted(jobs) })
}

function paceText({ done, tookMs }: Many): string {
  if (done === 0) return ''
  const seconds = tookMs / 1000
  return strings.pace({ seconds: seconds.toFixed(1), number: formatNumber(Math.round(done / seconds)) })
}

/** Changes four times only, so that it is heard four times only. */
function heardText(many: Many): string {
  if (many.status === 'cancelled' || many.jobs === 0) return statusText(many)
  const quarters = Math.floor((4 * many.done) / many.jobs)
  return quarters === 0 ? '' : statusText({ ...many, done: (quarters * many.jobs) / 4 })
}

/** What the runs that are in came to; each of them can be opened. */
function Results({ many }: { many: Many }) {
  const { work, series, sweep } = many
  const names = useMemo(() => getOutcomeColumns(work.protocol, work.origin), [work])
  const read = useReading(many, names)
  if (sweep) {
    return (
      <SweepResults many={many} sweep={sweep} names={names} read={read}>
        <Alike many={many} />
      </SweepResults>
    )
  }
  return (
    <>
      <Alike many={many} />
      <Worst many={many} />
      <Checks work={work} series={series} names={names} />
      <Predictions series={series} names={names} />
      {read && 'measure' in read.reading && (
        <Section title={strings.howSpread()}>
          <MetricPicker {...read} names={names} />
          <Distribution work={work} series={series} names={names} measure={read.reading.measure} />
        </Section>
      )}
    </>
  )
}

/** Where nothing is left to chance, one run tells everything. */
function Alike({ many: { work, status, series, sweep } }: { many: Many }) {
  if (status !== 'done' || series.length === 0 || !series.every(isAlike)) return null
  const again = () => {
    choose({ variesDelays: true })
    startFrom(work)
  }
  return (
    <div className="mb-6 rounded-card border-[1.5px] border-border px-4 pt-3 pb-2">
      <p className="text-14">
        {sweep ? strings.alikeAtEach() : strings.alike(counted(series[0]?.outcomes.length ?? 0))}
      </p>
      <Button variant="link" className="-ms-1 text-14" onClick={again}>
        {strings.varyAndRunAgain()}
      </Button>
    </div>
  )
}

function isAlike({ scenario, outcomes }: Series): boolean {
  const [first] = outcomes
  const same = String([first?.verdicts, first?.measures])
  return (
    outcomes.length > 1 &&
    hasFixedDelays(scenario) &&
    outcomes.every(({ verdicts, measures }) => String([verdicts, measures]) === same)
  )
}

/** Where some runs are worse than others. */
function Worst({ many: { work, series } }: { many: Many }) {
  const [asItIs] = series
  const found = asItIs && findWorstOutcome(asItIs.outcomes)
  if (!found || asItIs.outcomes.every(({ verdicts }) => String(verdicts) === String(found.outcome.verdicts)))
    return null
  const { outcome, violations: broke } = found
  return (
    <Button variant="outline" className="mb-6 max-w-full text-14" onClick={() => openRun(work, asItIs, outcome.seed)}>
      <ViolationIcon size={20} />
      {strings.seeTheWorst({ seed: outcome.seed, count: broke })}
    </Button>
  )
}
