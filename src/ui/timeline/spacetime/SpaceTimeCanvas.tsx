import { memo, useEffect, useLayoutEffect, useRef, useState } from 'react'
import type { Micros } from '../../../core/engine/protocol.ts'
import type { Player } from '../../../runtime/player/player.ts'
import type { SpaceTimeDiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import type { CausalCone } from '../../../view-model/scene/spacetime/causal-cone.ts'
import type { SpaceTimeCoordinates } from '../../../view-model/scene/spacetime/coordinates.ts'
import { useStableCallback } from '../../hooks/useStableCallback.ts'
import { AtRiskWritesCache } from '../../state/at-risk-writes.ts'
import { subscribeToPlayerThrottled } from '../../state/throttled-subscribe.ts'
import { getFurthestPlayedMoment } from '../furthest-played-moment.ts'
import { createSpaceTimePaintInput } from './paint-input.ts'
import { SpaceTimeCanvasPainter } from './paint-diagram.ts'
import { useDiagramPalette } from './palette.ts'

interface CanvasLayerProps {
  readonly player: Player
  readonly model: SpaceTimeDiagramModel
  readonly cone: CausalCone | undefined
  readonly coords: SpaceTimeCoordinates
  readonly height: number
  readonly fontSize: number
  /** The furthest time that playback has reached. Passed, like `modelStep`, only to trigger a repaint. */
  readonly frontierAt: Micros
  readonly modelStep: number
}

/** Minimum time between paints during playback. The playhead still moves on every frame. */
const PAINT_INTERVAL_MS = 45

/** The diagram's canvas. Repaints fully on each render, and incrementally during playback. */
export const SpaceTimeCanvas = memo(function SpaceTimeCanvas(props: CanvasLayerProps) {
  const { player, model, cone, coords, height, fontSize } = props
  const canvas = useRef<HTMLCanvasElement>(null)
  const painter = useRef<SpaceTimeCanvasPainter>(null)
  const paintedAt = useRef(0)
  const [atRisk] = useState(() => new AtRiskWritesCache(player, getFurthestPlayedMoment))
  const palette = useDiagramPalette()
  const getInput = () =>
    palette && createSpaceTimePaintInput(player, atRisk, { model, coords, palette, fontSize, cone })
  useLayoutEffect(() => {
    const input = getInput()
    if (!canvas.current || !input || coords.right <= coords.left) return
    painter.current ??= new SpaceTimeCanvasPainter(canvas.current)
    painter.current.repaint(input, height)
  })
  const onFrame = useStableCallback(() => {
    const now = performance.now()
    if (player.getState().status !== 'playing' || now - paintedAt.current < PAINT_INTERVAL_MS) return
    paintedAt.current = now
    model.advance(getFurthestPlayedMoment(player))
    cone?.grow()
    const input = getInput()
    if (input) painter.current?.update(input)
  })
  useEffect(() => player.onFrame(onFrame), [player, onFrame])
  useEffect(() => subscribeToPlayerThrottled(player, () => atRisk.refresh()), [player, atRisk])
  const { left, right } = coords
  return <canvas ref={canvas} aria-hidden="true" style={{ left, width: right - left, height }} />
})
