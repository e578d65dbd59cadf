import { useEffect, useRef } from 'react'
import type { Player } from '../../runtime/player/player.ts'
import { ErrorBoundary, useThrowToBoundary } from '../components/error-boundary/ErrorBoundary.tsx'
import { mountStage } from './mount.ts'
import { strings } from './draw/strings.ts'
import './stage.css'

/** Shows the cluster as an SVG that fills its container. React only mounts it, and `StageRenderer` draws each frame. */
export const Stage = ({ player }: { player: Player }) => (
  <ErrorBoundary view="Stage" className="h-full">
    <Drawn player={player} />
  </ErrorBoundary>
)

function Drawn({ player }: { player: Player }) {
  const svg = useRef<SVGSVGElement>(null)
  const fail = useThrowToBoundary()

  useEffect(() => {
    if (svg.current) return mountStage(svg.current, player, fail)
  }, [player, fail])

  return (
    // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- SVG has no such tag, and its own role hides the things inside
    <svg ref={svg} className="stage" role="group" aria-label={strings.stage()} />
  )
}
