import { useEffect, useMemo } from 'react'
import { getProgramCrashes } from '../../core/engine/user-program.ts'
import { GRADING_RUNS } from '../../runtime/challenge-grading/grade.ts'
import type { Run } from '../../runtime/run.ts'
import { useStableCallback } from '../../ui/hooks/useStableCallback.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '../../ui/state/usePlayer.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { translate } from '../../lib/i18n.ts'
import { FreePlay } from './FreePlay.tsx'
import { Brief, Rungs } from './Brief.tsx'
import { deskOf, isOnLadder, programOf, write, type EditingContext } from './editing-context.ts'
import { adviceOn, type Remark } from './editor/lint.ts'
import { workshopAddress } from './address.ts'
import { dismissAll, heldIn, undecidedIn } from './grader-pool.ts'
import { linesLosingType } from './lines.ts'
import { Program, Remarks } from './Program.tsx'
import { sheetAt, useSheets } from './program-storage.ts'
import { showPanel, showSide, useShowing } from './state.ts'
import { Step } from './Step.tsx'
import { Panels, Tools, Whose } from './Tools.tsx'
import { useHeadStart, useGrading } from './useGrading.ts'
import { useReplay, useSettled, type Problem } from './useReplay.ts'
import { useStaging } from './useStaging.ts'
import { Verdict } from './Verdict.tsx'
import { strings } from './strings.ts'
import './workshop.css'

/** What the lab's page has in addition while its run is one of a program. `put` replaces that run, and asks nobody. */
export function Workshop({ put }: { put: (work: Workspace) => void }) {
  const work = useWorkspace()
  const desk = deskOf(work)
  useEffect(() => {
    useUi.setState({ hasProgramEditor: true })
    return () => {
      useUi.setState({ hasProgramEditor: false })
      showPanel(null)
      workshopAddress.write(null)
      dismissAll()
    }
  }, [])
  const isKept = useSheets(({ all }) => all.has(desk.key)) || isOnLadder(desk)
  useEffect(() => workshopAddress.write(isKept ? desk.key : null), [desk, isKept])
  return (
    <>
      <Sides />
      <Bench key={desk.key} desk={desk} put={put} />
    </>
  )
}

function Sides() {
  const side = useShowing((showing) => showing.side)
  return (
    <div className="page-sides" data-side={side}>
      {(['program', 'run'] as const).map((each) => (
        <button key={each} type="button" aria-pressed={each === side} onClick={() => showSide(each)}>
          {each === 'run' ? strings.runSide() : strings.programSide()}
        </button>
      ))}
    </div>
  )
}

function Bench({ desk, put }: { desk: EditingContext; put: (work: Workspace) => void }) {
  const work = useWorkspace()
  const { rung } = desk
  const text = useSheets(({ all }) => all.get(desk.key)?.text ?? desk.first)
  const [settled, played] = [useSettled(text), programOf(work)]
  const judging = useGrading(rung, played)
  useHeadStart(rung, text, played)
  const { replay, show } = useStaging(desk, judging, put)
  const problem = useReplay(work, settled, replay)
  const remarks = useRemarks(settled, problem, judging.story?.run)
  useNoting(desk, heldIn(judging.trials) === GRADING_RUNS, undecidedIn(judging.trials) > 0)
  const isStale = text !== played
  return (
    <>
      <section aria-label={strings.workshop()} className="page-program" data-unplayable={problem && ''}>
        <Rungs current={isOnLadder(desk) ? rung : undefined} />
        <Whose desk={desk} text={text} />
        {rung && <Brief rung={rung} />}
        <Program
          text={text}
          isPlayed={!isStale}
          remarks={text === settled ? remarks : undefined}
          onType={(typed) => write(desk, work, { text: typed })}
        />
        <Remarks remarks={remarks} problem={problem && 'sentence' in problem ? problem.sentence : undefined} />
        <Tools desk={desk} text={text} />
      </section>
      {rung ? <Verdict rung={rung} judging={judging} isStale={isStale} onShow={show} /> : <FreePlay />}
      <Step isStale={isStale} />
      <Panels desk={desk} text={text} />
    </>
  )
}

/** The sheet learns what could be played and where, and what has held. A program that one has only looked at gets none. */
function useNoting(desk: EditingContext, holds: boolean, isUndecided: boolean): void {
  const work = useWorkspace()
  const note = useStableCallback((now: Workspace, isSolution: boolean, isNoSolution: boolean) => {
    const [sheet, played] = [sheetAt(desk.key), programOf(now)]
    if (isSolution && isOnLadder(desk) && sheet?.solution !== played) write(desk, now, { played, solution: played })
    // An earlier version of the checks may have passed this program.
    else if (isNoSolution && sheet?.solution === played) write(desk, now, { played, solution: undefined })
    else if (sheet?.text === played && (isOnLadder(desk) ? sheet.played !== played : !now.sharedScript))
      write(desk, now, { played })
  })
  useEffect(() => note(work, holds, isUndecided), [work, holds, isUndecided, note])
}

/** Of that text, one for each line: why it cannot be read, else what servers died of in its runs; then what looks wrong in it. */
function useRemarks(text: string, problem: Problem | undefined, story: Run | undefined): readonly Remark[] {
  const { runs, shown } = usePlayerState()
  const run = runs[shown]?.run
  return useMemo(() => {
    const own = [run, story].filter((each) => each?.plan.protocol.source?.text === text)
    const unread = problem && 'mistake' in problem ? [problem.mistake] : []
    const mistakes = [...unread, ...own.flatMap((each) => getProgramCrashes(each?.timeline.trace ?? []))]
    const errors = mistakes.map(({ line, text: what }): Remark => ({
      line,
      text: translate(what),
      severity: 'error',
    }))
    const advice = adviceOn(text)
    // What a spread or a variable brings into a message, only a run shows.
    const isTold = advice.some((each) => each.text === strings.typeIsName())
    const losing = own.flatMap((each) => (each && !isTold ? linesLosingType(each) : []))
    const warnings = losing.map((line): Remark => ({ line, text: strings.typeIsName(), severity: 'warning' }))
    const all = [...errors, ...advice, ...warnings]
    return all.filter(({ line }, place) => all.findIndex((other) => other.line === line) === place)
  }, [text, problem, run, story])
}
