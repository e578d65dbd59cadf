import { useEffect, useState } from 'react'
import { ScenarioError } from '../../core/engine/errors.ts'
import { ProgramError, type ProgramFailure } from '../../core/engine/user-program.ts'
import { useStableCallback } from '../../ui/hooks/useStableCallback.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { translate } from '../../lib/i18n.ts'
import { programOf } from './editing-context.ts'
import { replayed } from './open.ts'

const AFTER_LAST_KEY_MS = 400

/** The text as it was when typing last paused. */
export function useSettled(text: string): string {
  const [settled, setSettled] = useState(text)
  useEffect(() => {
    const timer = setTimeout(() => setSettled(text), AFTER_LAST_KEY_MS)
    return () => clearTimeout(timer)
  }, [text])
  return settled
}

/** Why a text cannot be played: a mistake in one of its lines, or something between it and the scenario. */
export type Problem = { readonly mistake: ProgramFailure } | { readonly sentence: string }

/** Throws what is the fault of neither program nor scenario. */
function problemIn(error: unknown): Problem {
  if (error instanceof ProgramError) return { mistake: error }
  if (error instanceof ScenarioError) return { sentence: translate(error.message) }
  throw error
}

/** Has the run that is shown played again with this text. Where that cannot be done the run stays, and the reason is returned. */
export function useReplay(work: Workspace, text: string, onPlayed: (work: Workspace) => void): Problem | undefined {
  const [failed, setFailed] = useState<{ text: string; work: Workspace; problem: Problem }>()
  const played = useStableCallback(onPlayed)
  useEffect(() => {
    if (text === programOf(work)) return undefined
    const stopping = new AbortController()
    const { signal } = stopping
    const replay = async () => {
      try {
        const next = await replayed(work, text, signal)
        if (!signal.aborted) played(next)
      } catch (error) {
        if (!signal.aborted) setFailed({ text, work, problem: problemIn(error) })
      }
    }
    void replay()
    return () => stopping.abort()
  }, [work, text, played])
  return failed?.text === text && failed.work === work ? failed.problem : undefined
}
