import type { Player } from '../../../runtime/player/player.ts'
import type { StageRenderer } from '../draw/stage-renderer.ts'
import { intervene } from '../../state/intervene.ts'
import { inspectNode } from '../../state/inspector-actions.ts'
import { useUi } from '../../state/ui-store.ts'
import { deactivateTool, applyActiveTool } from '../tools/active-tool.ts'
import { breakingOf, type GestureHandlers } from './gestures.ts'
import { listenToKeys } from './keyboard.ts'
import { markTargets } from '../tools/targets.ts'
import { listenToPointers } from './pointer.ts'

/** What hands can do on the stage, by mouse, finger or key. Comes right after the first paint. Returns how to stop listening. */
export function attachInput(svg: SVGSVGElement, drawing: StageRenderer, player: Player): () => void {
  const grammar = grammarOf(player)
  const stops = [
    listenToPointers(svg, drawing, grammar),
    listenToKeys(svg, drawing, grammar),
    markTargets(svg, drawing, player),
  ]
  return () => {
    for (const stop of stops) stop()
  }
}

/** In the lab there are also menus, a panel and tools. */
function grammarOf(player: Player): GestureHandlers {
  const breaking = breakingOf(player, (...lines) => intervene(player, ...lines))
  return {
    ...breaking,
    openMenu: (target, client) => useUi.getState().openMenu(target, client),
    select: (target) => (target?.kind === 'node' ? inspectNode(target.id) : useUi.getState().select(target)),
    use: (target, client) => applyActiveTool(player, target, client),
    isForgiving: () => useUi.getState().onboardingStep === 'stage',
    held: () => useUi.getState().tool,
    cutAll(stroke) {
      breaking.cutAll(stroke)
      deactivateTool(player)
    },
  }
}
