import { getUserScriptEdits } from '../../core/engine/user-script-edits.ts'
import type { Player } from '../../runtime/player/player.ts'
import { getWelcomeTourMessage, WELCOME_PARTITION_DEADLINE } from '../../view-model/narration/welcome-tour.ts'
import { useUiStore } from '../../ui/state/ui-store.ts'
import { skipOnboardingFlag } from './visited-flag.ts'

/** Plays the welcome run and reveals the timeline, tools and side panel in steps. Returns a cleanup function. */
export function startOnboarding(player: Player): () => void {
  const countEdits = () => getUserScriptEdits(player.run().plan).length
  let editCount = countEdits()
  const updateStep = (): void => {
    const { onboardingStep } = useUiStore.getState()
    const { moment, beside } = player.getState()
    const previousCount = editCount
    editCount = countEdits()
    if (editCount > 0) skipOnboardingFlag.write('yes')
    if (beside || (onboardingStep === 'tools' && editCount > previousCount))
      return useUiStore.setState({ onboardingStep: null })
    if (onboardingStep === 'tools' || onboardingStep === null) return
    const isScripted = getWelcomeTourMessage(player.run(), moment) !== undefined
    const hasNewEdit = onboardingStep === 'timeline' && editCount > previousCount
    useUiStore.setState({ onboardingStep: isScripted ? 'stage' : hasNewEdit ? 'tools' : 'timeline' })
    // Resume automatically, because the Play button is not shown yet.
    if (editCount > previousCount || (editCount < previousCount && isScripted)) player.play()
  }
  const start = player.session()
  player.play()
  const unsubscribes = [
    player.onFrame((at) => {
      if (at >= WELCOME_PARTITION_DEADLINE && editCount === 0 && useUiStore.getState().onboardingStep === 'stage')
        player.setSession(start, true)
    }),
    player.subscribe(updateStep),
    useUiStore.subscribe(({ onboardingStep, tool, theme, timeView, isInspectorOpen, drawer }, previous) => {
      if (onboardingStep === null) return
      // Opening the library paused the run, and there is no Play button yet.
      if (previous.drawer && !drawer && editCount === 0) player.play()
      if (theme === 'projector' || isInspectorOpen) useUiStore.setState({ onboardingStep: null })
      else if (onboardingStep !== 'tools' && (tool || timeView !== 'lanes'))
        useUiStore.setState({ onboardingStep: 'tools' })
    }),
  ]
  return () => unsubscribes.forEach((unsubscribe) => unsubscribe())
}
