import { useLayoutEffect, useMemo } from 'react'
import { create } from 'zustand'
import { resolveInitialConfig } from '#core/engine/plan.ts'
import { getProgressSpec, STALL_TITLE } from '#core/engine/protocol/progress.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import type { ProgressReport, StallReport } from '#runtime/fault-search/progress.ts'
import { getSpoilerSafetyRules } from '#runtime/player/spoilers.ts'
import { reserveWorker } from '#ui/browser/workers.ts'
import { Icon } from '#ui/components/Icon.tsx'
import { Prose } from '#ui/components/Prose.tsx'
import { usePlayer } from '#ui/state/usePlayer.ts'
import { describeProgress, describeStall, PROGRESS_ASSUMPTIONS } from '#view-model/explore/progress.ts'
import { BLOCKED, formatWhatCanGoWrong } from '#view-model/narration/what-can-go-wrong.ts'
import { withNodeDisplayNames } from '#view-model/scene/text/event-sentences.ts'
import { useCounterexampleOpener } from '#features/simulator/fault-search/FaultSearchSection.tsx'
import { WitnessRow } from './WitnessRow.tsx'

/** The result of the check that is on screen. It is empty until the check has ended. */
const useProgress = create<{ readonly report?: ProgressReport | undefined; readonly error?: string }>()(() => ({}))

/** Returns true if the `ProgressAnswer` on screen has found a stall. */
export const useHasStall = (): boolean => useProgress(({ report }) => report?.outcome === 'stalls')

/** Returns true until the check has ended, if the protocol guarantees progress. */
export function useAwaitsProgress(): boolean {
  const { protocol, config } = usePlayer().run().plan
  const hasEnded = useProgress(({ report, error }) => (report ?? error) !== undefined)
  return !hasEnded && getProgressSpec(protocol, config) !== undefined
}

/** The headline of a stall while the exhaustive search has no answer. */
export function StallHeadline() {
  const { protocol } = usePlayer().run().plan
  return (
    <h3 className="explore-headline" data-outcome="violated">
      <Icon name="octagon" size={20} />
      {formatWhatCanGoWrong([BLOCKED], protocol)}
    </h3>
  )
}

interface ProgressAnswerProps {
  /** Another object starts a new check. */
  readonly scenario: Scenario
  readonly isCancelled: boolean
}

/** Says whether requests succeed once the faults have stopped, if the protocol guarantees that. */
export function ProgressAnswer({ scenario, isCancelled }: ProgressAnswerProps) {
  const { plan } = usePlayer().run()
  const { protocol } = plan
  const isDeclared = getProgressSpec(protocol, resolveInitialConfig(scenario, protocol)) !== undefined
  const { report, error } = useProgress()
  useProgressCheck(scenario, isDeclared && !isCancelled)

  if (!isDeclared) return null
  if (report?.outcome === 'stalls') return <StallRow report={report} />

  const pending = isCancelled ? 'Progress after faults was not checked.' : 'Checking progress after faults…'
  const failure = error && `Progress after faults could not be checked. ${withNodeDisplayNames(error, plan)}`
  return <p className="explore-note">{report ? describeProgress(report) : (failure ?? pending)}</p>
}

function useProgressCheck(scenario: Scenario, isEnabled: boolean): void {
  // The cleanup discards the result of the previous scenario before the next check starts.
  useLayoutEffect(() => () => useProgress.setState({}, true), [scenario])

  useLayoutEffect(() => {
    if (!isEnabled || useProgress.getState().report) return undefined

    const worker = reserveWorker('progress')
    void worker.api
      .check(scenario)
      .then(
        (report) => useProgress.setState({ report }, true),
        (error: unknown) => useProgress.setState({ error: error instanceof Error ? error.message : String(error) }),
      )
      .finally(worker.terminate)
    return worker.terminate
  }, [scenario, isEnabled])
}

function StallRow({ report }: { report: StallReport }) {
  const player = usePlayer()
  const { protocol } = player.run().plan
  const open = useCounterexampleOpener()
  const { why, cause, steps, scenario, failsAt } = useMemo(() => describeStall(report, protocol), [report, protocol])

  const changes = report.cause.kind === 'setup' ? report.cause.changes : []
  const isSpoiler = changes.some(({ rule = '' }) => getSpoilerSafetyRules(player).includes(rule))
  return (
    <ul aria-label="Progress" className="explore-properties">
      <WitnessRow title={STALL_TITLE} isAlwaysOpen onPlay={() => open(scenario, { at: failsAt, text: why })}>
        <p className="font-semibold text-lost">
          <Prose text={why} />
        </p>
        {!isSpoiler && <p className="mt-1">{cause}</p>}
        <ol className="explore-steps">
          {steps.map(({ index, time, summary }) => (
            <li key={index}>
              <span>{time}</span>
              <span>
                <Prose text={summary} />
              </span>
            </li>
          ))}
        </ol>
        <p className="explore-note">{PROGRESS_ASSUMPTIONS.join(' ')}</p>
      </WitnessRow>
    </ul>
  )
}
