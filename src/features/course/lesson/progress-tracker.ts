import { getApplicablePausePoints } from '#runtime/player/pause-points.ts'
import { isUneditedRun } from '#core/engine/scenario/user-edits.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import { hasEditedPausePoints } from './edited-pause-points.ts'
import type { Workspace } from '#ui/state/workspace.ts'
import { recordScenarioProgress } from './progress.ts'

/** Records which built-in scenarios the learner finishes and the answers given. Returns an unsubscribe function. */
export function trackLearnerProgress({ player, origin, isPreset }: Workspace): () => void {
  const onChange = () => {
    const { isPresenting, onboardingStep } = useUiStore.getState()
    // Presenting, rehearsing and onboarding do not count as progress.
    if (isPresenting || onboardingStep !== null) return
    const { runs, shown, stop, status } = player.getState()
    const entry = runs[shown]
    if (!entry || !(entry.source?.isPreset ?? isPreset)) return
    const { id } = entry.source?.origin ?? origin
    // A run with user edits does not count either.
    if (!isUneditedRun(entry.run.plan)) return
    if (status === 'ended') recordScenarioProgress(id, { seen: true })
    // Questions in edited stops belong to the lecturer, not to the scenario.
    if (hasEditedPausePoints(entry, origin)) return
    const last = getApplicablePausePoints(entry.run.plan).length - 1
    if (stop?.index === last) recordScenarioProgress(id, { seen: true })
    if (typeof stop?.answer === 'number') {
      recordScenarioProgress(id, { answers: { [`${entry.variant ?? ''}:${stop.index}`]: stop.answer } })
    }
  }
  return player.subscribe(onChange)
}
