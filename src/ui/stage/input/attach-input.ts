import type { Player } from '../../../runtime/player/player.ts'
import type { StageRenderer } from '../draw/stage-renderer.ts'
import { intervene } from '../../state/intervene.ts'
import { inspectNode } from '../../state/inspector-actions.ts'
import { useUi } from '../../state/ui-store.ts'
import { deactivateTool, applyActiveTool } from '../tools/active-tool.ts'
import { createFaultGestures, type GestureHandlers } from './gestures.ts'
import { attachKeyboardInput } from './keyboard.ts'
import { markToolTargets } from '../tools/target-markers.ts'
import { attachPointerInput } from './pointer.ts'

/** Attaches pointer and keyboard input to the stage. Loaded after the first paint. Returns a cleanup function. */
export function attachStageInput(svg: SVGSVGElement, renderer: StageRenderer, player: Player): () => void {
  const handlers = createAppGestures(player)
  const cleanups = [
    attachPointerInput(svg, renderer, handlers),
    attachKeyboardInput(svg, renderer, handlers),
    markToolTargets(svg, renderer, player),
  ]
  return () => {
    for (const cleanup of cleanups) cleanup()
  }
}

function createAppGestures(player: Player): GestureHandlers {
  const faultGestures = createFaultGestures(player, (...interventions) => intervene(player, ...interventions))
  return {
    ...faultGestures,
    openMenu: (target, pointer) => useUi.getState().openMenu(target, pointer),
    select: (target) => (target?.kind === 'node' ? inspectNode(target.id) : useUi.getState().select(target)),
    applyTool: (target, pointer) => applyActiveTool(player, target, pointer),
    extendsStrokes: () => useUi.getState().onboardingStep === 'stage',
    getActiveTool: () => useUi.getState().tool,
    applyStroke(stroke) {
      faultGestures.applyStroke(stroke)
      deactivateTool(player)
    },
  }
}
