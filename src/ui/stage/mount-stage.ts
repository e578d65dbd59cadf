import type { Player } from '../../runtime/player/player.ts'
import { markPagePartLoading } from '../browser/page-ready-flag.ts'
import { useUiStore } from '../state/ui-store.ts'
import { bindStageToPlayer } from './bind-player.ts'

/** Mounts the interactive stage in `svg` and returns an unmount function. Errors after mounting go to `onError`. */
export function mountStage(svg: SVGSVGElement, player: Player, onError: (error: unknown) => void): () => void {
  const binding = bindStageToPlayer(svg, player, onError)
  const { renderer } = binding
  const select = (): void => renderer.highlighter.select(useUiStore.getState().selection)
  const markDiffering = (): void => renderer.highlighter.setDiffering(useUiStore.getState().differingNodes)
  select()
  markDiffering()
  renderer.highlighter.setTabStop(undefined)

  const cleanups = [
    useUiStore.subscribe((ui, before) => {
      if (ui.selection !== before.selection) select()
      if (ui.differingNodes !== before.differingNodes) markDiffering()
      if (ui.theme !== before.theme) requestAnimationFrame(binding.measure)
    }),
  ]
  let isUnmounted = false
  const loadDeferredParts = async (): Promise<void> => {
    const markLoaded = markPagePartLoading()
    const [
      { attachStageInput: attachInput },
      { attachPredictionCallout },
      { attachConflictLine },
      { FaultAnimations },
      { addResponseCards },
    ] = await Promise.all([
      import('./input/attach-input.ts'),
      import('./draw/callout.ts'),
      import('./draw/conflict-line.ts'),
      import('./draw/fault-effects.ts'),
      import('./draw/response-cards.ts'),
    ])
    renderer.faultEffects = new FaultAnimations(renderer)
    if (!isUnmounted) {
      addResponseCards(renderer)
      cleanups.push(
        attachInput(svg, renderer, player),
        attachConflictLine(renderer, player),
        attachPredictionCallout(renderer, player),
      )
    }
    markLoaded()
  }
  void loadDeferredParts()
  return () => {
    isUnmounted = true
    binding.dispose()
    for (const cleanup of cleanups) cleanup()
  }
}
