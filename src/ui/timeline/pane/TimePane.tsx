import { useEffect, useRef, type CSSProperties, type ReactNode } from 'react'
import { Button } from '../../components/Button.tsx'
import { frontierOf } from '../frontier.ts'
import { usePlayheadEffect } from '../usePlayheadEffect.ts'
import { tickEvery, ticks, type Sizes } from './axis.ts'
import { useZoomAndPick, type Pointing } from './useZoomAndPick.ts'
import type { Time } from './useTimePane.ts'
import { strings } from './strings.ts'
import './pane.css'

interface TimePaneProps<Thing> {
  readonly time: Time
  readonly label: string
  readonly sizes: Pick<Sizes, 'names' | 'axis'>
  /** Of all that is in it, in pixels, with the ruler. */
  readonly height: number
  /** `apart`: from one tick to the next. */
  readonly timeText: (at: number, apart: number) => string
  /** The time is that of the shown run, which has a playhead. */
  readonly isPlayed: boolean
  readonly pointing?: Pointing<Thing>
  /** When what is selected happened: it is brought into view. */
  readonly selectedAt?: number | undefined
  /** Of what is drawn over the time. */
  readonly className?: string
  /** At the left edge. */
  readonly names: ReactNode
  readonly style?: CSSProperties
  readonly children: ReactNode
}

/** Names at the left edge, a ruler along the bottom, the playhead, and between them whatever is drawn over the time. */
export function TimePane<Thing>(props: TimePaneProps<Thing>) {
  const { time, label, sizes, height, timeText, selectedAt, isPlayed, names, children, className = '' } = props
  const { pane, origin, scale, width, isMeasured, zoom, zoomBy, bring, follow } = time
  useEffect(() => {
    if (selectedAt !== undefined && isMeasured) bring(selectedAt)
  }, [selectedAt, isMeasured, bring])
  const { isScrubbing, ...pointing } = useZoomAndPick(time, props.pointing)
  return (
    // Time goes from left to right.
    <div
      className="chart"
      dir="ltr"
      style={{ '--names': `${sizes.names}px`, '--axis': `${sizes.axis}px`, ...props.style } as CSSProperties}
    >
      <fieldset ref={pane} aria-label={label} className="chart-pane" onScroll={time.look}>
        {names}
        <div className={`chart-lane ${className}`} style={{ width, height }} {...pointing}>
          {children}
          {isPlayed && isMeasured && (
            <Playhead scale={scale} onMove={(from, to) => !isScrubbing() && follow(from, to)} />
          )}
          <div className="chart-axis" aria-hidden="true">
            {ticks(time).map((at) => (
              <span key={at} style={{ left: (at - origin) * scale }}>
                {timeText(at, tickEvery(scale))}
              </span>
            ))}
          </div>
        </div>
      </fieldset>
      <div className="chart-zoom">
        <Button variant="bare" aria-label={strings.zoomIn()} onClick={() => zoomBy(2)}>
          <span aria-hidden="true">+</span>
        </Button>
        <Button variant="bare" aria-label={strings.zoomOut()} disabled={zoom <= 1} onClick={() => zoomBy(0.5)}>
          <span aria-hidden="true">−</span>
        </Button>
      </div>
    </div>
  )
}

interface PlayheadProps {
  /** Pixels for one microsecond. */
  readonly scale: number
  /** It has moved, in pixels; `from` is missing where it is the scale that has changed. */
  readonly onMove: (from: number | undefined, to: number) => void
}

/**
 * What nobody has seen yet is covered; the edge of the cover is the line for now, unless the playhead was put back before it. Each
 * is a layer of its own, and moves by whole pixels only: few frames have anything to do.
 */
function Playhead({ scale, onMove }: PlayheadProps) {
  const line = useRef<HTMLSpanElement>(null)
  const cover = useRef<HTMLSpanElement>(null)
  const last = useRef<{ readonly scale: number; readonly now: number; readonly known: number }>(undefined)
  usePlayheadEffect((player) => {
    const { at } = player.getState()
    const now = Math.round(at * scale)
    const known = Math.round(Math.max(at, frontierOf(player).at) * scale)
    const before = last.current?.scale === scale ? last.current : undefined
    last.current = { scale, now, known }
    if (known !== before?.known) move(cover.current, known)
    const isBack = now < known
    if (isBack) move(line.current, now)
    if (line.current && line.current.hidden === isBack) line.current.hidden = !isBack
    if (now !== before?.now) onMove(before?.now, now)
  })
  return (
    <>
      <span ref={cover} className="unseen" />
      <span ref={line} className="playhead" hidden />
    </>
  )
}

function move(element: HTMLElement | null, to: number): void {
  if (element) element.style.transform = `translateX(${to}px)`
}
