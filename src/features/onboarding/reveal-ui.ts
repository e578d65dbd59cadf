import { getUserEdits } from '../../core/engine/user-edits.ts'
import type { Player } from '../../runtime/player/player.ts'
import { getWelcomeMessage, WELCOME_PARTITION_DEADLINE } from '../../view-model/narration/welcome-tour.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { visited } from './visited.ts'

/**
 * Plays a newcomer's run, and brings each part of the page when it is first of use: the timeline where the run leaves the story, the tools
 * with a second act off it, and the panel with the first act that tools were there for. Returns how to stop.
 */
export function accompany(player: Player): () => void {
  const countActs = () => getUserEdits(player.run().plan).length
  let acts = countActs()
  const look = (): void => {
    const { onboardingStep: welcome } = useUi.getState()
    const { moment, beside } = player.getState()
    const before = acts
    acts = countActs()
    if (acts > 0) visited.write('yes')
    if (beside || (welcome === 'tools' && acts > before)) return useUi.setState({ onboardingStep: null })
    if (welcome === 'tools' || welcome === null) return
    const isOnStory = getWelcomeMessage(player.run(), moment) !== undefined
    const isBreaking = welcome === 'timeline' && acts > before
    useUi.setState({ onboardingStep: isOnStory ? 'stage' : isBreaking ? 'tools' : 'timeline' })
    // There is no Play to press.
    if (acts > before || (acts < before && isOnStory)) player.play()
  }
  const start = player.session()
  player.play()
  const stops = [
    player.onFrame((at) => {
      if (at >= WELCOME_PARTITION_DEADLINE && acts === 0 && useUi.getState().onboardingStep === 'stage')
        player.setSession(start, true)
    }),
    player.subscribe(look),
    useUi.subscribe(
      ({ onboardingStep: welcome, tool, theme, timeView, isInspectorOpen: hasDetails, drawer }, before) => {
        if (welcome === null) return
        // The library had stopped a cluster that has no Play.
        if (before.drawer && !drawer && acts === 0) player.play()
        if (theme === 'projector' || hasDetails) useUi.setState({ onboardingStep: null })
        else if (welcome !== 'tools' && (tool || timeView !== 'lanes')) useUi.setState({ onboardingStep: 'tools' })
      },
    ),
  ]
  return () => stops.forEach((stop) => stop())
}
