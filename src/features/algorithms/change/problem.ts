import { create } from 'zustand'
import type { RunPlan } from '#core/engine/plan.ts'
import { ProtocolError } from '#core/engine/protocol/error.ts'
import { ScenarioError } from '#core/engine/scenario/errors.ts'
import { usePlayerSelector } from '#ui/state/usePlayer.ts'
import { withNodeDisplayNames } from '#view-model/scene/text/event-sentences.ts'

export interface CodeProblem {
  readonly message: string
  readonly line: number | undefined
}

/** Describes an error that the user's code or settings have caused. Rethrows any other error. */
export function toCodeProblem(error: unknown, plan?: RunPlan): CodeProblem {
  if (!(error instanceof ProtocolError || error instanceof ScenarioError)) throw error

  const { line } = error as { readonly line?: number }
  return { message: plan ? withNodeDisplayNames(error.message, plan) : error.message, line }
}

/** The latest text that could not be applied or opened, and the reason. */
export const useRejectedCode = create<{ readonly text?: string; readonly problem?: CodeProblem }>()(() => ({}))

/** Returns the mistake in the code at which the shown run stops. The simulation may find it during playback. */
export const useRunProblem = (): CodeProblem | undefined =>
  usePlayerSelector((player) => {
    const { plan, timeline } = player.run()
    return timeline.codeError && toCodeProblem(timeline.codeError, plan)
  })
