import { useEffect, useMemo } from 'react'
import { getProgramCrashes } from '../../core/engine/user-program-types-and-errors.ts'
import type { Run } from '../../runtime/run.ts'
import { useStableCallback } from '../../ui/hooks/useStableCallback.ts'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '../../ui/state/usePlayer.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { UngradedProgramNotice } from './UngradedProgramNotice.tsx'
import { ChallengeBrief, ChallengeNav } from './ChallengeBrief.tsx'
import {
  getProgramEditingContext,
  isOwnChallengeAttempt,
  getProgramText,
  updateStoredProgram,
  type ProgramEditingContext,
} from './editing-context.ts'
import { lintProgram, type ProgramDiagnostic } from './editor/lint.ts'
import { RESERVED_TYPE_WARNING } from './editor/lint-message-fields.ts'
import { challengeUrlParam } from './challenge-url-param.ts'
import { findLinesSendingTypeField } from './program-line-events.ts'
import { CodeEditor, ProgramDiagnosticList } from './CodeEditor.tsx'
import { getStoredProgram, useStoredPrograms } from './program-storage.ts'
import { showChallengeEditorPanel, showProgramOrRunPane, useChallengeEditorUi } from './ui-state.ts'
import { ProgramStepSummaryView } from './ProgramStepSummaryView.tsx'
import { ChallengeEditorPanels, ProgramEditorToolbar, NotOwnAttemptNotice } from './ProgramEditorToolbar.tsx'
import { hasProgramPassedSoFar, useGradingPrefetch, useChallengeGrading } from './useChallengeGrading.ts'
import type { ChallengeGradingState } from './useChallengeGrading.ts'
import { useRerunOnProgramEdit, useDebouncedText, type ProgramRerunProblem } from './useRerunOnProgramEdit.ts'
import { useGradedRunOnStage } from './useGradedRunOnStage.ts'
import { GradingVerdictView } from './GradingVerdictView.tsx'
import './challenge-editor.css'

/** Adds the program editor and grader to the page. `setWorkspace` swaps runs without asking for confirmation. */
export function ChallengeEditor({ setWorkspace }: { setWorkspace: (workspace: Workspace) => void }) {
  const workspace = useWorkspace()
  const context = getProgramEditingContext(workspace)
  useEffect(() => {
    useUiStore.setState({ hasProgramEditor: true })
    return () => {
      useUiStore.setState({ hasProgramEditor: false })
      showChallengeEditorPanel(null)
      challengeUrlParam.write(null)
    }
  }, [])
  const isStored = useStoredPrograms(({ programs }) => programs.has(context.key))
  useEffect(() => challengeUrlParam.write(isStored ? context.key : null), [context, isStored])
  return (
    <>
      <SideTabs />
      <ProgramEditorPane key={context.key} context={context} setWorkspace={setWorkspace} />
    </>
  )
}

function SideTabs() {
  const side = useChallengeEditorUi((ui) => ui.side)
  return (
    <div className="page-tabs" data-side={side}>
      {(['program', 'run'] as const).map((tab) => (
        <button key={tab} type="button" aria-pressed={tab === side} onClick={() => showProgramOrRunPane(tab)}>
          {tab === 'run' ? 'Run' : 'Program'}
        </button>
      ))}
    </div>
  )
}

function ProgramEditorPane({
  context,
  setWorkspace,
}: {
  context: ProgramEditingContext
  setWorkspace: (workspace: Workspace) => void
}) {
  const workspace = useWorkspace()
  const { challenge } = context
  const text = useStoredPrograms(({ programs }) => programs.get(context.key)?.text ?? context.initialText)
  const [debounced, played] = [useDebouncedText(text), getProgramText(workspace)]
  const isStale = text !== played
  const grading = useChallengeGrading(challenge, played, isStale)
  useGradingPrefetch(challenge, text, played)
  const { replay, show } = useGradedRunOnStage(context, grading, setWorkspace)
  const problem = useRerunOnProgramEdit(workspace, debounced, replay)
  const diagnostics = useDiagnostics(debounced, problem, grading.failure?.run)
  useRecordProgress(context, grading)
  return (
    <>
      <section aria-label="Challenges" className="page-program" data-unplayable={problem && ''}>
        <ChallengeNav current={isOwnChallengeAttempt(context) ? challenge : undefined} />
        <NotOwnAttemptNotice context={context} text={text} />
        {challenge && <ChallengeBrief challenge={challenge} />}
        <CodeEditor
          text={text}
          matchesRun={!isStale}
          diagnostics={text === debounced ? diagnostics : undefined}
          onType={(typed) => updateStoredProgram(context, workspace, { text: typed })}
        />
        <ProgramDiagnosticList
          diagnostics={diagnostics}
          problem={problem && 'message' in problem ? problem.message : undefined}
        />
        <ProgramEditorToolbar context={context} text={text} />
      </section>
      {challenge ? (
        <GradingVerdictView challenge={challenge} grading={grading} isStale={isStale} onShow={show} />
      ) : (
        <UngradedProgramNotice />
      )}
      <ProgramStepSummaryView isStale={isStale} />
      <ChallengeEditorPanels context={context} text={text} />
    </>
  )
}

/** Stores the last version of the program that ran, and the last one that passed its challenge with no known bug. */
function useRecordProgress(context: ProgramEditingContext, grading: ChallengeGradingState): void {
  const workspace = useWorkspace()
  const { results, hasSearchFailure = false } = grading
  const [hasPassed, hasFailed] = [hasProgramPassedSoFar(grading), results.some((run) => run && run.holds !== true)]
  const record = useStableCallback(
    (current: Workspace, isSolution: boolean, isNoSolution: boolean, isRefuted: boolean) => {
      const [stored, played] = [getStoredProgram(context.key), getProgramText(current)]
      const isNew = isOwnChallengeAttempt(context) && stored?.refuted !== played
      if (isRefuted && isNew)
        updateStoredProgram(context, current, {
          played,
          refuted: played,
          ...(stored?.solution === played && { solution: undefined }),
        })
      else if (isSolution && isNew && stored?.solution !== played)
        updateStoredProgram(context, current, { played, solution: played })
      // An earlier version of the checks may have passed this program.
      else if (isNoSolution && stored?.solution === played)
        updateStoredProgram(context, current, { played, solution: undefined })
      else if (
        stored?.text === played &&
        (isOwnChallengeAttempt(context) ? stored.played !== played : !current.sharedScript)
      )
        updateStoredProgram(context, current, { played })
    },
  )
  useEffect(
    () => record(workspace, hasPassed, hasFailed, hasSearchFailure),
    [workspace, hasPassed, hasFailed, hasSearchFailure, record],
  )
}

/** Returns at most one diagnostic per line: compile errors first, then run-time errors, then lint warnings. */
function useDiagnostics(
  text: string,
  problem: ProgramRerunProblem | undefined,
  failureRun: Run | undefined,
): readonly ProgramDiagnostic[] {
  const { runs, shown } = usePlayerState()
  const run = runs[shown]?.run
  return useMemo(() => {
    const matching = [run, failureRun].filter((candidate) => candidate?.plan.protocol.source?.text === text)
    const compileErrors = problem && 'failure' in problem ? [problem.failure] : []
    const failures = [
      ...compileErrors,
      ...matching.flatMap((candidate) => getProgramCrashes(candidate?.timeline.trace ?? [])),
    ]
    const errors = failures.map(({ line, text: message }): ProgramDiagnostic => ({
      line,
      text: message,
      severity: 'error',
    }))
    const lintWarnings = lintProgram(text)
    // Only a run can reveal a `type` field that comes from a spread or a variable.
    const isAlreadyReported = lintWarnings.some((warning) => warning.text === RESERVED_TYPE_WARNING)
    const overwriting = matching.flatMap((candidate) =>
      candidate && !isAlreadyReported ? findLinesSendingTypeField(candidate) : [],
    )
    const warnings = overwriting.map((line): ProgramDiagnostic => ({
      line,
      text: RESERVED_TYPE_WARNING,
      severity: 'warning',
    }))
    const all = [...errors, ...lintWarnings, ...warnings]
    return all.filter(({ line }, index) => all.findIndex((other) => other.line === line) === index)
  }, [text, problem, run, failureRun])
}
