import { useMemo, useRef } from 'react'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { LoopInterval } from '../../../runtime/player/session.ts'
import { getActiveStops } from '../../../runtime/player/stops.ts'
import { formatTime } from '../../../view-model/scene/display-names.ts'
import { tickEvery, ticks } from '../pane/axis.ts'
import { usePlayheadEffect } from '../usePlayheadEffect.ts'

interface BelowProps {
  readonly plan: Plan
  readonly loop: LoopInterval | undefined
  readonly x: (at: number) => number
  readonly width: number
  /** Between two words of the axis. */
  readonly apart: number
  /** Where the lanes end. */
  readonly y: number
}

/** The ring of the playhead needs this much of the axis for itself. */
const RING_PX = 40

/** The axis, the places where the story stops, and the stretch that is played again and again. */
export function AxisRow({ plan, loop, x, width, apart, y }: BelowProps) {
  const scale = width / plan.endsAt
  const places = useMemo(
    () => (apart === 0 ? [] : ticks({ scale, origin: 0, left: 0, right: width }, apart)),
    [scale, width, apart],
  )
  const axis = useRef<HTMLDivElement>(null)
  usePlayheadEffect((player) => {
    const now = x(player.getState().at)
    for (const [i, at] of places.entries()) {
      const tick = axis.current?.children[i]
      const isHidden = Math.abs(x(at) - now) < RING_PX
      if (tick instanceof HTMLElement && tick.hidden !== isHidden) tick.hidden = isHidden
    }
  })
  return (
    <>
      {getActiveStops(plan).map(
        ({ when, say }) =>
          typeof when === 'number' && (
            <span key={say} className="lanes-stop" style={{ left: x(msToMicros(when)), top: y + 2 }} />
          ),
      )}
      {loop && <span className="lanes-loop" style={{ left: x(loop.from), width: x(loop.to) - x(loop.from), top: y }} />}
      <div ref={axis} className="lanes-axis" style={{ top: y + 13 }}>
        {places.map((at) => (
          <span key={at} style={{ left: x(at) }}>
            {formatTime(at, plan, tickEvery(scale, apart))}
          </span>
        ))}
      </div>
    </>
  )
}
