import { useMemo, useRef, useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import { scaleLinear } from 'd3-scale'
import { useLargeText } from '../../state/useLargeText.ts'
import { useMediaQuery } from '../../hooks/useMediaQuery.ts'
import { useUi } from '../../state/ui-store.ts'
import { usePlayerState, usePlayer } from '../../state/usePlayer.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { getHiddenNodes, isOutcomeHidden } from '../../../runtime/player/spoilers.ts'
import type { Run } from '../../../runtime/run.ts'
import { useSize } from '../pane/useTimePane.ts'
import { subscribeThrottled } from '../../state/throttled-subscribe.ts'
import { useWithout } from '../counterfactual/useCounterfactual.ts'
import { frontierOf } from '../frontier.ts'
import { AxisRow } from './AxisRow.tsx'
import { fitted } from './group.ts'
import { CounterfactualLanes } from './CounterfactualLanes.tsx'
import { LaneBands } from './LaneBands.tsx'
import { Marks } from './Marks.tsx'
import { Playhead, Unseen } from './Playhead.tsx'
import { large, mostIn, placesOf, thin, usual } from './geometry.ts'
import { lanesOf, type RunInLanes } from './build-lanes.ts'
import './lanes.css'

const THIN = '(max-width: 999px)'

/** A lane for each client and server, as far as the run was shown; under them the axis. */
export function Lanes() {
  const { run, lanes: seen } = useLanes()
  const without = useWithout(run)
  const { loop } = usePlayerState()
  const selected = useUi(({ selection }) => (selection?.kind === 'node' ? selection.id : undefined))
  const box = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(box)
  const isLarge = useLargeText()
  const isThin = useMediaQuery(THIN)
  const sizes = isThin ? thin : isLarge ? large : usual
  const { plan } = run
  const lanes = fitted(seen.lanes, mostIn(sizes, height))
  const rowOf = (node: string | undefined) => lanes.findIndex(({ nodes }) => nodes.some((id) => id === node))
  const places = placesOf(sizes, lanes.length, height)
  // What lasts goes to the end.
  const x = useMemo(() => scaleLinear().domain([0, plan.endsAt]).range([0, width]).clamp(true), [plan.endsAt, width])
  return (
    <div ref={box} className="lanes" aria-hidden="true">
      {width > 0 && (
        <>
          <ul className="lanes-names">
            {lanes.map(({ node, nodes, name }, i) => (
              <li
                key={node}
                className={nodes.some((id) => id === selected) ? 'lanes-selected' : ''}
                style={{ top: places.yOf(i) }}
              >
                {name}
              </li>
            ))}
          </ul>
          <div className="lanes-seen">
            <svg width={width} height={height}>
              {seen.cracks.map(({ startedBy: event, from, to }) => (
                <rect
                  key={event}
                  className="lanes-parted"
                  x={x(from)}
                  width={x(to) - x(from)}
                  y={places.top}
                  height={places.bottom - places.top}
                />
              ))}
              {lanes.map((lane, i) => (
                <LaneBands key={lane.node} {...{ lane, x, sizes }} y={places.yOf(i)} />
              ))}
              {seen.breaks.map(({ at, node, feud }) => {
                if (!feud) return null
                const [from, to] = [places.yOf(rowOf(node)), places.yOf(rowOf(feud.with))]
                return (
                  <rect
                    key={`${node}${at}`}
                    className="lanes-feud"
                    x={x(at)}
                    width={Math.max(3, x(feud.to) - x(at))}
                    y={Math.min(from, to)}
                    height={Math.abs(to - from)}
                  />
                )
              })}
            </svg>
            <Unseen lanes={lanes} yOf={places.yOf} band={sizes.band} />
          </div>
          {without && <CounterfactualLanes {...{ plan, without, x, rowOf, places, sizes, width, height }} />}
          <Marks {...{ plan, seen, rowOf, x, places, sizes, width, height }} />
          <AxisRow {...{ x, plan, loop, width }} apart={sizes.apart} y={places.bottom} />
          <Playhead top={places.top} bottom={places.bottom} />
        </>
      )}
    </div>
  )
}

interface Seen {
  readonly run: Run
  readonly frontier: Moment
  readonly isVeiled: boolean
  readonly lanes: RunInLanes
}

/** The lanes of the shown run, as far as it was shown. */
function useLanes(): Seen {
  const player = usePlayer()
  const [seen, setSeen] = useState(() => look(player))
  const last = useRef(seen)
  useEffect(() => {
    const update = () => {
      last.current = look(player, last.current)
      return () => setSeen(last.current)
    }
    update()()
    return subscribeThrottled(player, update, flushSync)
  }, [player])
  return seen
}

/** The same object as long as nothing more of the run was shown. */
function look(player: Player, before?: Seen): Seen {
  const run = player.run()
  const frontier = frontierOf(player)
  const veiled = isOutcomeHidden(player)
  const isSame =
    before?.run === run &&
    before.isVeiled === veiled &&
    before.frontier.step === frontier.step &&
    before.frontier.at === frontier.at
  return isSame
    ? before
    : {
        run,
        frontier,
        isVeiled: veiled,
        lanes: lanesOf(run, frontier, veiled, getHiddenNodes(player, frontier.at)),
      }
}
