import { lazyComponent } from '../../../ui/components/lazy-component.tsx'
import { usePlayerState, usePlayer, useWorkspace, usePlayerSelector } from '../../../ui/state/usePlayer.ts'
import { usePair, endComparing, pairIn, pairOf, runText } from './pair.ts'
import { Sides } from './Sides.tsx'
import type { CSSProperties } from 'react'
import type { RunEntry } from '../../../runtime/player/run-list.ts'
import type { Player } from '../../../runtime/player/player.ts'
import { Button } from '../../../ui/components/Button.tsx'
import { useUi } from '../../../ui/state/ui-store.ts'
import { type FixCost, usePrice } from './fix-cost.ts'
import { isFixedVersion } from '../../../ui/state/variant-runs.ts'
import { strings } from './strings.ts'
import { formatTime } from '../../../view-model/scene/display-names.ts'
import {
  haveSameInitialState,
  describeDivergence,
  findRunDivergence,
  type TraceDivergence as Parted,
} from '../../../view-model/narration/compare/trace-divergence.ts'

const Lesson = lazyComponent(() => import('../../lesson/LessonCaption.tsx'), 'LessonCaption')

/** Two runs under one playhead: what became of each, and what the better one costs. A question takes the place of the price. */
export function Compare() {
  const pair = usePair()
  const { stop, status } = usePlayerState()
  if (!pair) return null
  return (
    <div className="compare">
      <Sides />
      {stop ? <Lesson stop={stop} status={status} /> : <Outcome pair={pair} />}
    </div>
  )
}

/** What the fix costs, where the two runs differ by one; where they part, and the ways on. */
function Outcome({ pair: [a, b] }: { pair: readonly [RunEntry, RunEntry] }) {
  const player = usePlayer()
  const openDrawer = useUi((ui) => ui.openDrawer)
  const isFix = isFixedVersion(a.run, b.run, useWorkspace())
  const price = usePrice(isFix ? [a, b] : undefined)
  return (
    <section aria-label={price ? strings.price() : strings.parting()} className="compare-outcome">
      <div className="min-w-0 flex-1">
        {price && (
          <>
            <p className="text-14 font-semibold text-muted">{strings.price()}</p>
            <p className="text-24 leading-tight font-bold text-balance">{price.text}</p>
          </>
        )}
        <Parting isAlone={!price} />
      </div>
      {price?.bars && <Bars bars={price.bars} />}
      <div className="compare-ways">
        <Button variant="filled" onClick={() => endComparing(player)}>
          {strings.done()}
        </Button>
        {isFix && (
          <Button variant="link" className="text-14" onClick={() => tryToBreak(player, b)}>
            {strings.breakTheFix()}
          </Button>
        )}
        <Button variant="link" className="text-14" onClick={() => openDrawer('compare')}>
          {strings.inDetail()}
        </Button>
      </div>
    </section>
  )
}

/** Alone on the stage and from the beginning, where every tool is at hand. */
function tryToBreak(player: Player, entry: RunEntry): void {
  const place = player.getState().runs.indexOf(entry)
  player.compare(null)
  player.show(place)
  player.seekToStart()
}

/** To scale, so that nobody has to read the numbers. */
function Bars({ bars }: { bars: NonNullable<FixCost['bars']> }) {
  const most = Math.max(...bars.map(({ value }) => value))
  return (
    <div aria-hidden="true" className="compare-bars">
      {bars.map(({ value, text }, side) => (
        <p key={side === 0 ? 'without' : 'with'} style={{ '--share': value / most } as CSSProperties}>
          {text}
        </p>
      ))}
    </div>
  )
}

/** Until when two runs are the same, as a way there; `isAlone`: and what comes next in each. */
function Parting({ isAlone }: { isAlone: boolean }) {
  const player = usePlayer()
  const { parting, isFromBeginning } = usePlayerSelector((each) => {
    const pair = pairIn(each.getState())
    return {
      parting: pair && findRunDivergence(pair),
      isFromBeginning: pair !== undefined && !haveSameInitialState(pair),
    }
  })
  const { plan } = player.run()
  if (!parting) {
    const text = isFromBeginning ? strings.apart() : strings.same()
    return <p className={isAlone ? 'text-20 font-bold' : 'text-14 text-muted'}>{text}</p>
  }
  const time = formatTime(parting.at, plan)
  return (
    <>
      <Button
        variant="link"
        className={isAlone ? 'text-16' : 'text-14'}
        aria-label={strings.goThere({ time })}
        onClick={() => goTo(player, parting)}
      >
        {time === formatTime(0, plan) ? strings.apart() : strings.sameUntil({ time })}
      </Button>
      {isAlone &&
        describeDivergence(parting, plan).map((text) => (
          <p key={text} className="text-14">
            {text}
          </p>
        ))}
    </>
  )
}

/** To the first event of the shown run that the other one does not have; before there is one, to where the other run has one. */
function goTo(player: Player, { at, a, b }: Parted): void {
  const state = player.getState()
  const { first } = pairOf(state)?.[0] === state.shown ? a : b
  const { timeline } = player.run()
  player.seekToMoment(first ? timeline.momentOfStep(first.step) : timeline.momentAt(at))
}

/** Below two stages there is one timeline: that of the run which was touched last. On a phone only that one is in sight. */
export function WhoseTime() {
  const { runs, shown } = usePlayerState()
  const entry = runs[shown]
  return (
    entry && (
      <p className="absolute start-6 top-2 max-w-64 truncate text-13 font-semibold max-laptop:hidden">
        {strings.timelineOf({ run: runText(entry) })}
      </p>
    )
  )
}
