import { useEffect, useRef } from 'react'
import type { Player } from '../../runtime/player/player.ts'
import { ErrorBoundary, useThrowToBoundary } from '../components/error-boundary/ErrorBoundary.tsx'
import { markPagePartLoading } from '../browser/page-ready-marker.ts'
import { useUiStore } from '../state/ui-store.ts'
import { bindStageToPlayer } from './bind-player.ts'
import { attachStageInput } from './input/attach-input.ts'
import './stage.css'

/** Shows the cluster as an SVG that fills its container. React only mounts it, and `StageRenderer` draws each frame. */
export const Stage = ({ player }: { player: Player }) => (
  <ErrorBoundary view="Stage" className="h-full">
    <StageSvg player={player} />
  </ErrorBoundary>
)

function StageSvg({ player }: { player: Player }) {
  const svg = useRef<SVGSVGElement>(null)
  const onError = useThrowToBoundary()

  useEffect(() => {
    if (svg.current) return mountStage(svg.current, player, onError)
  }, [player, onError])

  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- SVG has no group tag, and its default role hides its children
    <svg
      ref={svg}
      {...{ translate: 'no' }}
      className="stage"
      role="group"
      aria-label="Graph of nodes, messages and links"
    />
  )
}

/** Mounts the interactive stage in `svg` and returns an unmount function. Errors after mounting go to `onError`. */
function mountStage(svg: SVGSVGElement, player: Player, onError: (error: unknown) => void): () => void {
  const binding = bindStageToPlayer(svg, player, onError)
  const { renderer } = binding
  const select = (): void => renderer.highlighter.select(useUiStore.getState().selection)
  const markDiffering = (): void => renderer.highlighter.setDiffering(useUiStore.getState().differingNodes)
  select()
  markDiffering()
  renderer.hideRows(useUiStore.getState().isLogInTable)
  renderer.highlighter.setTabStop(undefined)

  const cleanups = [
    useUiStore.subscribe((ui, before) => {
      if (ui.selection !== before.selection) select()
      if (ui.differingNodes !== before.differingNodes) markDiffering()
      if (ui.isLogInTable !== before.isLogInTable) renderer.hideRows(ui.isLogInTable)
      if (ui.theme !== before.theme) requestAnimationFrame(binding.measure)
    }),
  ]
  let isUnmounted = false
  const loadDeferredParts = async (): Promise<void> => {
    const [callout, conflictLine, faultEffects, responseCards] = await Promise.all([
      import('./draw/prediction-result-callout.ts'),
      import('./draw/conflict-line.ts'),
      import('./draw/fault-animations.ts'),
      import('./draw/response-cards.ts'),
    ])
    renderer.faultEffects = new faultEffects.FaultAnimations(renderer)
    if (!isUnmounted) {
      responseCards.addResponseCards(renderer)
      cleanups.push(
        attachStageInput(svg, renderer, player),
        conflictLine.attachViolationLine(renderer, player),
        callout.attachPredictionResultCallout(renderer, player),
      )
    }
  }
  void loadDeferredParts().finally(markPagePartLoading())
  return () => {
    isUnmounted = true
    binding.dispose()
    for (const cleanup of cleanups) cleanup()
  }
}
