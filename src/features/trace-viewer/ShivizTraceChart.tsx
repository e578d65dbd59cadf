import { useLayoutEffect, useMemo, useRef, useState } from 'react'
import { shivizEventHappensBefore, type ShivizLog, type ShivizEvent } from '../../core/history-formats/read-shiviz.ts'

interface TraceChartProps {
  readonly log: ShivizLog
  /** Returns true if the edge between two events stands for a path through hidden hosts. */
  readonly isIndirect: (sender: ShivizEvent, receiver: ShivizEvent) => boolean
  readonly selected: ShivizEvent | undefined
  readonly isMatch: (event: ShivizEvent) => boolean
  readonly onSelect: (event: ShivizEvent) => void
}

const columnPx = 32
const rowPx = 88
const leftPx = 140
/** Extra area rendered beyond the viewport, so that scrolling shows no gaps. */
const overscanPx = 600

const xOf = ({ depth }: ShivizEvent) => leftPx + columnPx * (depth + 0.5)
const getEventY = (rows: ReadonlyMap<string, number>, { host }: ShivizEvent) => rowPx * ((rows.get(host) ?? 0) + 0.5)
const isWithin = (px: number, from: number, length: number) =>
  px >= from - overscanPx && px <= from + length + overscanPx

/** Returns a unique key for an event: its host's own clock entry and the host name. */
export const getShivizEventKey = ({ host, clock }: ShivizEvent): string => `${clock[host]} ${host}`

/** Draws a ShiViz log with one lane per host. Events are ordered by vector clock, causes left of effects. */
export function ShivizTraceChart({ log, isIndirect, selected, isMatch, onSelect }: TraceChartProps) {
  const { hosts, events } = log
  const rows = useMemo(() => new Map(hosts.map((host, row) => [host, row])), [hosts])
  const paneRef = useRef<HTMLElement>(null)
  const [view, setView] = useState({ left: 0, top: 0, width: 2000, height: 1200 })
  const syncView = () => {
    const { scrollLeft = 0, scrollTop = 0, clientWidth = 2000, clientHeight = 1200 } = paneRef.current ?? {}
    setView({ left: scrollLeft, top: scrollTop, width: clientWidth, height: clientHeight })
  }
  useLayoutEffect(() => {
    const { current } = paneRef
    if (!selected || !current) return
    const x = xOf(selected)
    const isXVisible = x > current.scrollLeft + leftPx && x < current.scrollLeft + current.clientWidth - columnPx
    if (!isXVisible) current.scrollLeft = x - current.clientWidth / 2
    const y = getEventY(rows, selected)
    const isYVisible = y > current.scrollTop && y < current.scrollTop + current.clientHeight
    if (!isYVisible) current.scrollTop = y - current.clientHeight / 2
  }, [rows, selected])
  const yOf = (event: ShivizEvent) => getEventY(rows, event)
  const width = leftPx + columnPx * (events.reduce((max, { depth }) => Math.max(max, depth), 0) + 2)
  const height = rowPx * hosts.length
  const isNear = (event: ShivizEvent) =>
    isWithin(xOf(event), view.left, view.width) && isWithin(yOf(event), view.top, view.height)
  const isRelated = (event: ShivizEvent) =>
    !selected ||
    event === selected ||
    shivizEventHappensBefore(event, selected) ||
    shivizEventHappensBefore(selected, event)
  const visible = events.filter(isNear)
  const lanes = hosts
    .map((host, row) => ({ host, row }))
    .filter(({ row }) => isWithin(rowPx * (row + 0.5), view.top, view.height))
  return (
    <section
      ref={paneRef}
      aria-label="Space-time diagram with one lane per host. Causes appear to the left of their effects."
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- a scrollable region must be focusable
      tabIndex={0}
      onScroll={syncView}
      className="relative min-h-0 flex-1 overflow-auto outline-offset-[-3px]"
    >
      <div className="relative" style={{ width, height }}>
        <svg width={width} height={height} className="absolute inset-0" aria-hidden="true">
          {lanes.map(({ host, row }) => (
            <line
              key={host}
              x1={leftPx}
              x2={width}
              y1={rowPx * (row + 0.5)}
              y2={rowPx * (row + 0.5)}
              className="stroke-border"
            />
          ))}
          {visible.flatMap((event) =>
            event.from.map((index) => {
              const sender = events[index]
              const isFaint = !sender || !isRelated(event) || !isRelated(sender)
              return (
                sender && (
                  <line
                    key={`${index} ${getShivizEventKey(event)}`}
                    x1={xOf(sender)}
                    y1={yOf(sender)}
                    x2={xOf(event)}
                    y2={yOf(event)}
                    strokeWidth={1.5}
                    strokeDasharray={isIndirect(sender, event) ? '5 4' : undefined}
                    className={isFaint ? 'stroke-line' : 'stroke-ink'}
                  />
                )
              )
            }),
          )}
        </svg>
        {visible.map((event) => (
          <button
            key={getShivizEventKey(event)}
            type="button"
            aria-label={`${event.host}: ${event.text}`}
            aria-pressed={event === selected}
            title={event.text}
            onClick={() => onSelect(event)}
            style={{ left: xOf(event) - columnPx / 2, top: yOf(event) - 22, width: columnPx }}
            className="absolute flex h-11 items-center justify-center"
          >
            <span
              className={`rounded-full border-2 ${isRelated(event) ? 'border-ink' : 'border-border'} ${
                isMatch(event) ? 'bg-ink' : 'bg-bg'
              } ${event === selected ? 'size-5 border-4' : 'size-3'}`}
            />
          </button>
        ))}
        <span className="block" style={{ height: rowPx * (lanes[0]?.row ?? 0) }} />
        {lanes.map(({ host }) => (
          <span
            key={host}
            className="sticky left-0 flex items-center truncate bg-bg px-4 text-14 font-semibold"
            style={{ height: rowPx, width: leftPx - 12 }}
          >
            {host}
          </span>
        ))}
      </div>
    </section>
  )
}
