import { useMemo, useRef } from 'react'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/run-plan.ts'
import type { PlaybackLoopInterval } from '../../../runtime/player/session.ts'
import { getActiveStops } from '../../../runtime/player/lesson-stops.ts'
import { formatTime } from '../../../view-model/scene/format-names-and-times.ts'
import { getTickInterval, getAxisTicks } from '../pane/time-axis.ts'
import { usePlayheadEffect } from '../usePlayheadEffect.ts'

interface AxisRowProps {
  readonly plan: Plan
  readonly loop: PlaybackLoopInterval | undefined
  readonly x: (at: number) => number
  readonly width: number
  /** Minimum distance between ticks in pixels, or 0 for no ticks. */
  readonly tickGap: number
  /** The bottom edge of the lanes. */
  readonly y: number
}

/** Ticks this close to the playhead's handle are hidden. */
const HANDLE_CLEARANCE_PX = 40

export function TimeAxisRow({ plan, loop, x, width, tickGap, y }: AxisRowProps) {
  const scale = width / plan.endsAt
  const ticks = useMemo(
    () => (tickGap === 0 ? [] : getAxisTicks({ scale, origin: 0, left: 0, right: width }, tickGap)),
    [scale, width, tickGap],
  )
  const axis = useRef<HTMLDivElement>(null)
  usePlayheadEffect((player) => {
    const playheadX = x(player.getState().at)
    for (const [i, at] of ticks.entries()) {
      const tick = axis.current?.children[i]
      const isHidden = Math.abs(x(at) - playheadX) < HANDLE_CLEARANCE_PX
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
        {ticks.map((at) => (
          <span key={at} style={{ left: x(at) }}>
            {formatTime(at, plan, getTickInterval(scale, tickGap))}
          </span>
        ))}
      </div>
    </>
  )
}
