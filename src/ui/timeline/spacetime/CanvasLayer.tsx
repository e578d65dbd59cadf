import { memo, useEffect, useLayoutEffect, useRef, useState } from 'react'
import type { Micros } from '../../../core/engine/protocol.ts'
import type { Player } from '../../../runtime/player/player.ts'
import type { DiagramModel } from '../../../view-model/scene/spacetime/diagram-model.ts'
import type { CausalCone } from '../../../view-model/scene/spacetime/causal-cone.ts'
import type { DiagramCoordinates } from '../../../view-model/scene/spacetime/coordinates.ts'
import { useStableCallback } from '../../hooks/useStableCallback.ts'
import { AtRiskWritesCache } from '../../state/at-risk-writes.ts'
import { subscribeThrottled } from '../../state/throttled-subscribe.ts'
import { frontierOf } from '../frontier.ts'
import { pictureOf } from './picture.ts'
import { Painter } from './paint.ts'
import { usePalette } from './palette.ts'

interface CanvasLayerProps {
  readonly player: Player
  readonly chronicle: DiagramModel
  readonly cone: CausalCone | undefined
  readonly sheet: DiagramCoordinates
  readonly height: number
  /** Of letters, in pixels. */
  readonly px: number
  /** As far as the run was shown, and the chronicle has learnt of it; where the playhead is makes no difference. */
  readonly knownAt: Micros
  readonly knownStep: number
}

/** While playing, the canvas is painted no more often: the line for now moves with every frame. */
const BETWEEN_PAINTS_MS = 45

/** All of it whenever something else is to be shown; while a run plays, what is new. */
export const CanvasLayer = memo(function CanvasLayer(props: CanvasLayerProps) {
  const { player, chronicle, cone, sheet, height, px } = props
  const canvas = useRef<HTMLCanvasElement>(null)
  const painter = useRef<Painter>(null)
  const paintedAt = useRef(0)
  const [dangers] = useState(() => new AtRiskWritesCache(player, frontierOf))
  const palette = usePalette()
  const picture = () => palette && pictureOf(player, dangers, { chronicle, sheet, palette, px, cone })
  useLayoutEffect(() => {
    const shown = picture()
    if (!canvas.current || !shown || sheet.right <= sheet.left) return
    painter.current ??= new Painter(canvas.current)
    painter.current.show(shown, height)
  })
  const onFrame = useStableCallback(() => {
    const now = performance.now()
    if (player.getState().status !== 'playing' || now - paintedAt.current < BETWEEN_PAINTS_MS) return
    paintedAt.current = now
    chronicle.advance(frontierOf(player))
    cone?.grow()
    const shown = picture()
    if (shown) painter.current?.goOn(shown)
  })
  useEffect(() => player.onFrame(onFrame), [player, onFrame])
  useEffect(() => subscribeThrottled(player, () => dangers.refresh()), [player, dangers])
  const { left, right } = sheet
  return <canvas ref={canvas} aria-hidden="true" style={{ left, width: right - left, height }} />
})
