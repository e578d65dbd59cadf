import { useEffect, useMemo, useState, type ReactNode } from 'react'
import { inputLimits } from '../../core/engine/input-limits.ts'
import { compareWithPublished, hasWideTolerance, type StudyComparison } from '../../runtime/validation/compare.ts'
import type { KnownDiscrepancy } from '../../runtime/validation/study.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { getOutcomeColumns, type OutcomeColumns } from '../../runtime/batch/outcome.ts'
import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import { Button } from '../../ui/components/Button.tsx'
import { useOpener } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import { ScenarioSources } from '../lesson/ScenarioSources.tsx'
import { isPublished, type Entry } from './entries.ts'
import { fitsStage, openPoint } from './openPoint.ts'
import { play, stop, useLiterature, type Playing } from './store.ts'
import { StudyCurve } from './StudyCurve.tsx'
import { Table } from './Table.tsx'
import { publishedIn, verdictText } from './wording.ts'
import { strings } from './strings.ts'

/** One experiment: its numbers beside ours, and all that they rest on. */
export function Result({ entry }: { entry: Entry }) {
  const { id, experiment } = entry
  const opener = useOpener()
  const playing = useLiterature(({ played }) => played[id])
  const names = useNames(experiment.scenario.protocol)
  const compared = names ? compareWithPublished(experiment, names, playing?.outcomes ?? []) : []
  const fitting = useMemo(() => experiment.points.filter((point) => fitsStage(experiment, point)), [experiment])
  const canOpen = ({ point }: StudyComparison) => fitting.includes(point)
  const open = (row: StudyComparison) => void (canOpen(row) && openPoint(opener, experiment, row))
  return (
    <div className="gap-x-12 pb-8 laptop:grid laptop:grid-cols-[3fr_2fr]">
      <div className="min-w-0">
        <p className="max-w-prose">{translate(experiment.claim)}</p>
        <Controls entry={entry} playing={playing} compared={compared} />
        {names === null && <p>{strings.notLoaded()}</p>}
        {Object.values(experiment.series).map((series) => {
          const rows = compared.filter((row) => row.series === series)
          return (
            <div key={series.title} className="pb-4">
              {isPublished(entry) && <StudyCurve axis={experiment.axis} rows={rows} onOpen={open} />}
              <Table
                entry={entry}
                series={series}
                rows={rows}
                status={playing?.status}
                canOpen={canOpen}
                onOpen={open}
              />
            </div>
          )
        })}
        <p className="text-14 text-muted">
          {fitting.length > 0 && strings.choosePoint()}{' '}
          {fitting.length < experiment.points.length && strings.tooMany({ count: inputLimits.nodes })}
        </p>
      </div>
      <Grounds entry={entry} />
    </div>
  )
}

/** Null where the protocol cannot be loaded. */
function useNames(protocol: string): OutcomeColumns | null | undefined {
  const [names, setNames] = useState<OutcomeColumns | null>()
  useEffect(
    () =>
      void loadProtocol(protocol)
        .then(getOutcomeColumns, () => null)
        .then(setNames),
    [protocol],
  )
  return names
}

interface ControlsProps {
  readonly entry: Entry
  readonly playing: Playing | undefined
  readonly compared: readonly StudyComparison[]
}

function Controls({ entry: { id, experiment, study }, playing, compared }: ControlsProps) {
  const count = experiment.seeds * experiment.points.length
  const runs = formatNumber(count)
  const done = formatNumber(playing?.outcomes.reduce((sum, { length }) => sum + length, 0) ?? 0)
  const isPlaying = playing?.status === 'playing'
  const ended = {
    playing: () => '',
    done: () => (compared.length === 0 ? '' : strings.done({ verdict: verdictText(compared, study) })),
    stopped: () =>
      playing?.trouble === undefined
        ? strings.stopped({ done, runs })
        : strings.failed({ why: translate(playing.trouble) }),
  }
  return (
    <div className="flex flex-wrap items-center gap-x-4 gap-y-2 py-4">
      <Button variant={isPlaying ? 'outline' : 'filled'} onClick={() => (isPlaying ? stop() : play(id, experiment))}>
        {isPlaying ? strings.stop() : playing ? strings.playAgain() : strings.play({ count, runs })}
      </Button>
      {isPlaying && <span className="text-14 text-muted tabular-nums">{strings.progress({ done, runs })}</span>}
      <output className="text-14 font-semibold">{playing && ended[playing.status]()}</output>
    </div>
  )
}

/** Why it differs where it does, what was assumed, and where the numbers are from. */
function Grounds({ entry: { experiment, study } }: { entry: Entry }) {
  const all = publishedIn(experiment)
  const reasons = (cause: KnownDiscrepancy['cause']) => [
    ...new Set(all.flatMap(({ discrepancy: differs }) => (differs?.cause === cause ? differs.why : []))),
  ]
  return (
    <div className="min-w-0 text-14 max-laptop:pt-4">
      <Part title={strings.modelDiffers()} texts={reasons('model')} />
      <Part title={strings.notReproducible()} texts={reasons('source')} />
      <Part title={strings.calibration()} texts={study?.calibration ? [study.calibration] : []} />
      <Part title={strings.assumptions()} texts={experiment.assumptions} />
      <Part
        title={strings.tolerance()}
        texts={[experiment.tolerance, ...(all.some(hasWideTolerance) ? [strings.aboutWeakChecks()] : [])]}
      />
      {study && (
        <Part
          title={strings.source()}
          texts={[strings.where({ where: translate(study.source.where), readIn: translate(study.provenance) })]}
        >
          <ScenarioSources scenario={{ sources: [study.source] }} />
        </Part>
      )}
    </div>
  )
}

function Part({ title, texts, children }: { title: string; texts: readonly string[]; children?: ReactNode }) {
  if (texts.length === 0) return null
  return (
    <section className="pb-3">
      <h4 className="font-bold">{title}</h4>
      {children}
      {texts.map((text) => (
        <p key={text} className="pb-2 wrap-anywhere">
          {translate(text)}
        </p>
      ))}
    </section>
  )
}
