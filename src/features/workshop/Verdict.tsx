import { useState, type KeyboardEvent, type ReactNode } from 'react'
import type { Micros } from '../../core/engine/protocol.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import { challenges } from '../../content/challenges/registry.ts'
import type { Challenge } from '../../content/challenges/challenge.ts'
import { GRADING_RUNS, type GradedRun } from '../../runtime/challenge-grading/grade.ts'
import { getArrowKeyStep } from '../../ui/browser/arrow-keys.ts'
import { Button } from '../../ui/components/Button.tsx'
import { openInspector } from '../../ui/state/inspector-actions.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { useOpener, usePlayerSelector, useWorkspace } from '../../ui/state/usePlayer.ts'
import { translate } from '../../lib/i18n.ts'
import { enterWorkshop } from './enter.ts'
import { heldIn, tallyOf, undecidedIn, type Trials } from './grader-pool.ts'
import { LineButton } from './LineButton.tsx'
import { lineBehind } from './lines.ts'
import { ShownRun } from './ShownRun.tsx'
import { showPanel } from './state.ts'
import type { Judging, Story } from './useGrading.ts'
import { strings } from './strings.ts'

/** Puts a run of the program on the stage, at that time or at its beginning. */
type Show = (scenario: Scenario, at?: Micros) => void

interface VerdictProps {
  readonly rung: Challenge
  readonly judging: Judging
  /** The text in the editor is no longer the one that was judged. */
  readonly isStale: boolean
  readonly onShow: Show
}

/** How the program does in the runs of its rung: one sentence, a dot for each run, and the shortest story of what broke. */
export function Verdict({ rung, judging, isStale, onShow }: VerdictProps) {
  const { trials, story, trouble, undecided = [] } = judging
  const is = overallStateOf(trials)
  const count = trials.filter(Boolean).length
  return (
    <VerdictBand
      is={isStale ? 'open' : is}
      headline={isStale ? strings.notJudged() : headlineOf(judging)}
      beside={story && !isStale && <Steps story={story} onShow={onShow} />}
    >
      {/* Not what changes with every key: only what has come of it. */}
      <p aria-live="polite" className="sr-only">
        {!isStale && (story || (is !== 'broken' && count === GRADING_RUNS) || trouble) && headlineOf(judging)}
      </p>
      <div inert={isStale} className={isStale ? 'opacity-40' : ''}>
        <div className="clear-both flex items-center gap-x-3 max-laptop:flex-wrap">
          <Dots trials={trials} onShow={onShow} />
          {count > 0 && <p className="grow basis-20 text-14 leading-tight">{tallyOf(trials)}</p>}
        </div>
        {trouble !== undefined && <p>{translate(trouble)}</p>}
        {is === 'undecided' &&
          undecided.map((reason) => (
            <p key={reason} className="mt-1 leading-snug wrap-anywhere">
              {reason}
            </p>
          ))}
        <ShownRun rung={rung} judging={judging} />
        {story && <p className="mt-1 leading-snug">{translate(story.why)}</p>}
        {is === 'held' && <Next after={rung} />}
      </div>
    </VerdictBand>
  )
}

function overallStateOf(trials: Trials): BandProps['is'] {
  if (trials.some((trial) => trial?.violation)) return 'broken'
  if (undecidedIn(trials) > 0) return 'undecided'
  return heldIn(trials) === GRADING_RUNS ? 'held' : 'open'
}

function headlineOf({ trials, story, trouble }: Judging): string {
  if (story) return translate(story.headline)
  if (trials.some((trial) => trial?.violation)) return trouble === undefined ? strings.shortening() : strings.broke()
  if (trouble !== undefined) return strings.cannotJudge()
  if (trials.includes(undefined)) return strings.judging({ count: GRADING_RUNS })
  return heldIn(trials) === GRADING_RUNS ? strings.holds({ count: GRADING_RUNS }) : strings.undecided()
}

interface BandProps {
  readonly is: 'open' | 'held' | 'broken' | 'undecided'
  readonly headline: string
  readonly children: ReactNode
  /** In a column of its own where there is room, else below. */
  readonly beside?: ReactNode
}

/** Its place under the run, with the way to the panel, for which there is no room unless it is asked for. */
export function VerdictBand({ is, headline, children, beside }: BandProps) {
  const hasDetails = useUi((ui) => ui.isInspectorOpen)
  return (
    <section aria-label={strings.verdict()} className="page-verdict" data-is={is}>
      <div>
        <Button
          variant="link"
          className="float-end -my-2 text-14 max-laptop:hidden"
          aria-expanded={hasDetails}
          onClick={() => (hasDetails ? useUi.setState({ isInspectorOpen: false }) : openInspector('evidence'))}
        >
          {hasDetails ? strings.closePanel() : strings.openPanel()}
        </Button>
        <h2 className="text-18 leading-snug font-bold">{headline}</h2>
        {children}
      </div>
      {beside}
    </section>
  )
}

function stateOf(trial: GradedRun | undefined): 'waiting' | 'held' | 'broken' | 'undecided' {
  if (!trial) return 'waiting'
  return trial.holds === null ? 'undecided' : trial.holds ? 'held' : 'broken'
}

const dotNames = {
  waiting: strings.runWaits,
  held: strings.runHeld,
  broken: strings.runBroke,
  undecided: strings.runUndecided,
}

function toNextDot(event: KeyboardEvent<HTMLElement>): void {
  const by = getArrowKeyStep(event)
  if (by === undefined) return
  event.preventDefault()
  const dots = [...event.currentTarget.querySelectorAll<HTMLElement>('button:enabled')]
  dots.at((dots.findIndex((dot) => dot === event.target) + by) % dots.length)?.focus()
}

function Dots({ trials, onShow }: { trials: Trials; onShow: Show }) {
  const { origin } = useWorkspace()
  const numbered = trials.map((trial, place) => ({ trial, number: place + 1 }))
  // One stop for Tab, where the focus was last; arrows move within.
  const [focused, setFocused] = useState(1)
  const stop = trials[focused - 1] ? focused : trials.findIndex(Boolean) + 1
  return (
    <div role="toolbar" tabIndex={-1} aria-label={strings.runs()} className="run-dots" onKeyDown={toNextDot}>
      {numbered.map(({ trial, number }) => {
        const name = dotNames[stateOf(trial)]({ number })
        return (
          <button
            key={number}
            type="button"
            className="run-dot"
            data-is={stateOf(trial)}
            title={name}
            aria-label={name}
            aria-current={trial?.scenario === origin || undefined}
            disabled={!trial}
            tabIndex={number === stop ? 0 : -1}
            onFocus={() => setFocused(number)}
            onClick={() => trial && onShow(trial.scenario)}
          />
        )
      })}
    </div>
  )
}

function Steps({ story, onShow }: { story: Story; onShow: Show }) {
  const { size, steps, scenario, run } = story
  const { origin } = useWorkspace()
  const reached = usePlayerSelector((player) =>
    origin === scenario ? steps.findLastIndex(({ at }) => at <= player.getState().at) : -1,
  )
  const rows = steps.map((step, place) => ({ ...step, place, line: lineBehind(run, step) }))
  return (
    <div>
      {size !== '' && <h3 className="mt-0.5 text-14 font-semibold">{translate(size)}</h3>}
      <ol>
        {rows.map(({ at, time, what, kind, place, line }) => (
          <li key={place} className="flex items-center gap-2">
            <button
              type="button"
              className="story-step"
              data-kind={kind}
              aria-current={place === reached ? 'step' : undefined}
              onClick={() => onShow(scenario, at)}
            >
              <span className="w-[4.6em] shrink-0 font-normal whitespace-nowrap">{time}</span>{' '}
              {kind === 'broken' ? strings.breaksHere() : translate(what)}
            </button>
            {line !== undefined && <LineButton line={line} />}
          </li>
        ))}
      </ol>
    </div>
  )
}

function Next({ after }: { after: Challenge }) {
  const opener = useOpener()
  const next = challenges[after.number]
  return (
    <p className="mt-1 flex flex-wrap items-center gap-x-4">
      <Button variant="filled" onClick={() => (next ? enterWorkshop(opener, next.id) : showPanel('programs'))}>
        {next ? strings.next({ title: translate(next.title) }) : strings.beyond()}
      </Button>
      <span className="text-14">{strings.noProof()}</span>
    </p>
  )
}
