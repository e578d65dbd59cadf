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
export function toCodeProblem(error: unknown, plan: RunPlan): CodeProblem {
  if (!(error instanceof ProtocolError || error instanceof ScenarioError)) throw error

  const { line } = error as { readonly line?: number }
  return { message: withNodeDisplayNames(error.message, plan), line }
}

/** Returns the mistake in the code at which the shown run stops. The simulation may find it during playback. */
export const useRunProblem = (): CodeProblem | undefined =>
  usePlayerSelector((player) => {
    const { plan, timeline } = player.run()
    return timeline.codeError && toCodeProblem(timeline.codeError, plan)
  })
