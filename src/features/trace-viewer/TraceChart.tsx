import { useLayoutEffect, useMemo, useRef, useState } from 'react'
import { happensBefore, type ShivizLog, type LogEvent } from '../../core/history-formats/read-shiviz.ts'
import { strings } from './strings.ts'

interface TraceChartProps {
  readonly log: ShivizLog
  /** Whether the edge between two events stands for a path through hidden hosts. */
  readonly isIndirect: (sender: LogEvent, receiver: LogEvent) => boolean
  readonly selected: LogEvent | undefined
  readonly isFound: (event: LogEvent) => boolean
  readonly onSelect: (event: LogEvent) => void
}

const columnPx = 32
const rowPx = 88
const leftPx = 140
/** What is drawn beyond both edges, so that nothing is missing while it moves. */
const marginPx = 600

const xOf = ({ depth }: LogEvent) => leftPx + columnPx * (depth + 0.5)
const yIn = (rows: ReadonlyMap<string, number>, { host }: LogEvent) => rowPx * ((rows.get(host) ?? 0) + 0.5)
const isWithin = (px: number, from: number, length: number) => px >= from - marginPx && px <= from + length + marginPx

/** What tells it from all others. */
export const nameOf = ({ host, clock }: LogEvent): string => `${clock[host]} ${host}`

/** A lane for each host; only clocks tell an order, so what stands right of something may have followed it, and never led to it. */
export function TraceChart({ log, isIndirect, selected, isFound, onSelect }: TraceChartProps) {
  const { hosts, events } = log
  const rows = useMemo(() => new Map(hosts.map((host, row) => [host, row])), [hosts])
  const frame = useRef<HTMLElement>(null)
  const [view, setView] = useState({ left: 0, top: 0, width: 2000, height: 1200 })
  const look = () => {
    const { scrollLeft = 0, scrollTop = 0, clientWidth = 2000, clientHeight = 1200 } = frame.current ?? {}
    setView({ left: scrollLeft, top: scrollTop, width: clientWidth, height: clientHeight })
  }
  useLayoutEffect(() => {
    const { current } = frame
    if (!selected || !current) return
    const x = xOf(selected)
    const isSeen = x > current.scrollLeft + leftPx && x < current.scrollLeft + current.clientWidth - columnPx
    if (!isSeen) current.scrollLeft = x - current.clientWidth / 2
    const y = yIn(rows, selected)
    const isInSight = y > current.scrollTop && y < current.scrollTop + current.clientHeight
    if (!isInSight) current.scrollTop = y - current.clientHeight / 2
  }, [rows, selected])
  const yOf = (event: LogEvent) => yIn(rows, event)
  const width = leftPx + columnPx * (events.reduce((most, { depth }) => Math.max(most, depth), 0) + 2)
  const height = rowPx * hosts.length
  const isNear = (event: LogEvent) =>
    isWithin(xOf(event), view.left, view.width) && isWithin(yOf(event), view.top, view.height)
  const concerns = (event: LogEvent) =>
    !selected || event === selected || happensBefore(event, selected) || happensBefore(selected, event)
  const shown = events.filter(isNear)
  const lanes = hosts
    .map((host, row) => ({ host, row }))
    .filter(({ row }) => isWithin(rowPx * (row + 0.5), view.top, view.height))
  return (
    <section
      ref={frame}
      aria-label={strings.chart()}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- what scrolls must be reached by keyboard
      tabIndex={0}
      onScroll={look}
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
          {shown.flatMap((event) =>
            event.from.map((place) => {
              const sender = events[place]
              const isFaint = !sender || !concerns(event) || !concerns(sender)
              return (
                sender && (
                  <line
                    key={`${place} ${nameOf(event)}`}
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
        {shown.map((event) => (
          <button
            key={nameOf(event)}
            type="button"
            aria-label={strings.eventOf({ host: event.host, text: event.text })}
            aria-pressed={event === selected}
            title={event.text}
            onClick={() => onSelect(event)}
            style={{ left: xOf(event) - columnPx / 2, top: yOf(event) - 22, width: columnPx }}
            className="absolute flex h-11 items-center justify-center"
          >
            <span
              className={`rounded-full border-2 ${concerns(event) ? 'border-ink' : 'border-border'} ${
                isFound(event) ? 'bg-ink' : 'bg-bg'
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
