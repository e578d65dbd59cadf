import { useEffect, useRef } from 'react'
import type { Player } from '../../runtime/player/player.ts'
import { ErrorBoundary, useThrowToBoundary } from '../components/error-boundary/ErrorBoundary.tsx'
import { mountStage } from './mount-stage.ts'
import { strings } from './draw/strings.ts'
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
    <svg ref={svg} className="stage" role="group" aria-label={strings.stage()} />
  )
}
