import { useRef, useState, type CSSProperties, useLayoutEffect, type RefObject } from 'react'
import { logOrders, type LogOrder } from '../../core/engine/scenario.ts'
import { getNodeName, formatTime } from '../../view-model/scene/display-names.ts'
import { formatLogLine, getMergedLog } from '../../view-model/scene/logs/merged-log.ts'
import type { Player } from '../../runtime/player/player.ts'
import { Button } from '../../ui/components/Button.tsx'
import { Icon } from '../../ui/components/Icon.tsx'
import { usePlayerSelector } from '../../ui/state/usePlayer.ts'
import { strings } from './strings.ts'
import './logs.css'

/** What is further from the end was the end at an earlier moment. */
const MOST = 200

const sorted = { clock: strings.clock, request: strings.request, cause: strings.cause } as const
const explained = { clock: strings.byClock, request: strings.byRequest, cause: strings.byCause } as const

interface LogsProps {
  readonly by: LogOrder
  readonly onSort: (by: LogOrder) => void
  readonly onClose: () => void
}

/** In the place of the stage: what is left of a run for whoever has to find out what happened. */
export function LogsOnly({ by, onSort, onClose }: LogsProps) {
  const [picked, choose] = useState<number>()
  const lines = usePlayerSelector((player) => linesAt(player, by, picked))
  // Before it was written, and in another run, it is not there.
  const chosen = lines.find(({ id }) => id === picked)?.id
  const latest = usePlayerSelector((player) => linesOf(player, 'cause').at(-1)?.id)
  const pane = useRef<HTMLOListElement>(null)
  // What was written last is seen, wherever that is.
  useStacked(
    pane,
    lines.findIndex(({ id }) => id === (chosen ?? latest)),
  )
  return (
    <section aria-label={strings.logs()} className="logs">
      <div className="logs-bar">
        <fieldset aria-label={strings.sortBy()} className="logs-sort">
          <span aria-hidden="true">{strings.sortBy()}</span>
          {logOrders.map((order) => (
            <button key={order} type="button" aria-pressed={order === by} onClick={() => onSort(order)}>
              {sorted[order]()}
            </button>
          ))}
        </fieldset>
        <Button variant="bare" aria-label={strings.close()} title={strings.close()} onClick={onClose}>
          <Icon name="close" />
        </Button>
      </div>
      <p className="logs-how" aria-live="polite">
        {lines.length === 0 ? strings.nothing() : chosen === undefined ? explained[by]() : strings.chosen()}
      </p>
      <ol ref={pane} className="logs-lines">
        {/* In one order for the page, so that a line that changes its place is seen to move. */}
        {lines
          .map((line, place) => ({ ...line, place }))
          .toSorted((a, b) => a.id - b.id)
          .map(({ id, place, server, name, time, words, stands }) => (
            <li key={id} data-place={place} style={{ '--server': server } as CSSProperties}>
              <button
                type="button"
                data-stands={stands}
                aria-pressed={id === chosen}
                onClick={() => choose(id === chosen ? undefined : id)}
              >
                <time>{time}</time>
                <b>{name}</b>
                <span>{words}</span>
                {stands && <i>{strings[stands]()}</i>}
              </button>
            </li>
          ))}
      </ol>
    </section>
  )
}

const linesOf = (player: Player, by: LogOrder) =>
  getMergedLog(player.run().timeline).linesAt(player.getState().moment, by)

function linesAt(player: Player, by: LogOrder, picked: number | undefined) {
  const { timeline, plan } = player.run()
  const book = getMergedLog(timeline)
  const lines = linesOf(player, by).slice(-MOST)
  const chosen = lines.find(({ id }) => id === picked)?.id
  const standsTo = chosen === undefined ? undefined : book.relationTo(chosen)
  const servers = plan.nodes.filter(({ client }) => !client).map(({ id }) => id)
  return lines.map((line) => {
    const { id, node, wall } = line
    return {
      id,
      server: servers.indexOf(node),
      name: getNodeName(plan, node),
      // A clock shows as much as was asked of it, and servers ask for milliseconds.
      time: formatTime(wall, { ...plan, pace: 1 }),
      words: formatLogLine(line, { plan, trace: timeline.trace }),
      ...(standsTo && id !== chosen && { stands: standsTo(id) }),
    }
  })
}

/** Lines, one below the other by their `data-place`, each as high as what it says; the one at the place `seen` comes into sight. */
function useStacked(list: RefObject<HTMLElement | null>, seen: number): void {
  useLayoutEffect(() => {
    const { current } = list
    if (!current) return undefined
    const watch = new ResizeObserver(() => stack(current, seen))
    watch.observe(current)
    return () => watch.disconnect()
  })
}

function stack(list: HTMLElement, seen: number): void {
  const lines = [...list.querySelectorAll('li')].toSorted((a, b) => placeOf(a) - placeOf(b))
  // All are measured before the first one moves.
  const heights = lines.map(({ offsetHeight }) => offsetHeight)
  let top = 0
  for (const [place, line] of lines.entries()) {
    const bottom = top + (heights[place] ?? 0)
    line.style.top = `${top}px`
    // On its way there it is elsewhere yet.
    if (place === seen) list.scrollTop = Math.min(top, Math.max(list.scrollTop, bottom - list.clientHeight))
    top = bottom
  }
}

const placeOf = ({ dataset }: HTMLElement): number => Number(dataset['place'])
