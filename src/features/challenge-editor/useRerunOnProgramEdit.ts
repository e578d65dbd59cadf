import { useEffect, useState } from 'react'
import { ScenarioError } from '../../core/engine/scenario-errors.ts'
import { ProgramLoadError, type ProgramErrorDetails } from '../../core/engine/user-program-types-and-errors.ts'
import { useStableCallback } from '../../ui/hooks/useStableCallback.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { getProgramText } from './editing-context.ts'
import { replayWithProgram } from './open-program.ts'

const DEBOUNCE_MS = 400

export function useDebouncedText(text: string): string {
  const [settled, setSettled] = useState(text)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [text])
  return settled
}

/** Why a program cannot run: an error on one of its lines, or a mismatch with the scenario. */
export type ProgramRerunProblem = { readonly failure: ProgramErrorDetails } | { readonly message: string }

/** Converts a `ProgramLoadError` or `ScenarioError` to a problem to display. Rethrows any other error. */
function toProblem(error: unknown): ProgramRerunProblem {
  if (error instanceof ProgramLoadError) return { failure: error }
  if (error instanceof ScenarioError) return { message: error.message }
  throw error
}

/** Reruns the shown run with `text` as its program. On failure, keeps the old run and returns the problem. */
export function useRerunOnProgramEdit(
  workspace: Workspace,
  text: string,
  onReplayed: (workspace: Workspace) => void,
): ProgramRerunProblem | undefined {
  const [failed, setFailed] = useState<{ text: string; workspace: Workspace; problem: ProgramRerunProblem }>()
  const notify = useStableCallback(onReplayed)
  useEffect(() => {
    if (text === getProgramText(workspace)) return undefined
    const abort = new AbortController()
    const { signal } = abort
    const replay = async () => {
      try {
        const next = await replayWithProgram(workspace, text, signal)
        if (!signal.aborted) notify(next)
      } catch (error) {
        if (!signal.aborted) setFailed({ text, workspace, problem: toProblem(error) })
      }
    }
    void replay()
    return () => abort.abort()
  }, [workspace, text, notify])
  return failed?.text === text && failed.workspace === workspace ? failed.problem : undefined
}
