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
    const { welcome } = useUi.getState()
    const { moment, beside } = player.getState()
    const before = acts
    acts = countActs()
    if (acts > 0) visited.write('yes')
    if (beside || (welcome === 'tools' && acts > before)) return useUi.setState({ welcome: null })
    if (welcome === 'tools' || welcome === null) return
    const isOnStory = getWelcomeMessage(player.run(), moment) !== undefined
    const isBreaking = welcome === 'timeline' && acts > before
    useUi.setState({ welcome: isOnStory ? 'stage' : isBreaking ? 'tools' : 'timeline' })
    // There is no Play to press.
    if (acts > before || (acts < before && isOnStory)) player.play()
  }
  const start = player.session()
  player.play()
  const stops = [
    player.onFrame((at) => {
      if (at >= WELCOME_PARTITION_DEADLINE && acts === 0 && useUi.getState().welcome === 'stage')
        player.setSession(start, true)
    }),
    player.subscribe(look),
    useUi.subscribe(({ welcome, tool, theme, timeView, hasDetails, drawer }, before) => {
      if (welcome === null) return
      // The library had stopped a cluster that has no Play.
      if (before.drawer && !drawer && acts === 0) player.play()
      if (theme === 'projector' || hasDetails) useUi.setState({ welcome: null })
      else if (welcome !== 'tools' && (tool || timeView !== 'lanes')) useUi.setState({ welcome: 'tools' })
    }),
  ]
  return () => stops.forEach((stop) => stop())
}
