import { diffNodes, type NodeDifferences } from '../../../view-model/narration/compare/node-differences.ts'
import { type ReactNode, useMemo } from 'react'
import { Stage } from '../../../ui/stage/Stage.tsx'
import type { RunEntry } from '../../../runtime/player/run-list.ts'
import { usePlayer, usePlayerState, useWorkspace, WorkspaceContext } from '../../../ui/state/usePlayer.ts'
import { translate } from '../../../lib/i18n.ts'
import { describeFork } from '../../../view-model/narration/compare/setup-differences.ts'
import { pairOf, runText, sidesOf, usePair } from './pair.ts'
import { isFixedVersion } from '../../../ui/state/variant-runs.ts'
import { strings } from './strings.ts'
import type { Timeline } from '../../../core/engine/timeline.ts'
import type { World } from '../../../core/engine/world.ts'
import type { Player, PlayerState } from '../../../runtime/player/player.ts'

/** One of two compared runs: what it is, its stage, and what became of it. Whichever is touched is the one that acts go to. */
export function Side({ entry, children }: { entry: RunEntry; children?: ReactNode }) {
  const player = usePlayer()
  const { runs, shown } = usePlayerState()
  const index = runs.indexOf(entry)
  const take = () => {
    if (index !== shown) player.show(index)
  }
  return (
    <Pane id={entry.id}>
      <section
        aria-label={runText(entry)}
        className="compare-side"
        data-shown={index === shown}
        onPointerDownCapture={take}
        onFocusCapture={take}
      >
        <Title entry={entry} />
        <div className="compare-stage">
          <OwnStage />
        </div>
        {children}
      </section>
    </Pane>
  )
}

/** Within the pane the player is that of its run. */
function OwnStage() {
  return <Stage player={usePlayer()} />
}

/** With more than two runs, which of them stands on this side. */
function Title({ entry }: { entry: RunEntry }) {
  const player = usePlayer()
  const state = usePlayerState()
  const text = useTitle(entry)
  const pair: readonly number[] = pairOf(state) ?? []
  const others = state.runs.filter((one, index) => !one.isHidden && !pair.includes(index))
  if (others.length === 0) return <h2 className="compare-title">{text}</h2>
  return (
    <select
      aria-label={strings.choose()}
      className="compare-title"
      value={entry.id}
      onChange={({ target }) => player.show(state.runs.findIndex(({ id }) => id === target.value))}
    >
      <option value={entry.id}>{text}</option>
      {others.map((one) => (
        <option key={one.id} value={one.id}>
          {runText(one)}
        </option>
      ))}
    </select>
  )
}

/** What it is called, and by what it differs. */
function useTitle(entry: RunEntry): string {
  const work = useWorkspace()
  const { runs } = usePlayerState()
  const other = usePair()?.find((one) => one !== entry)
  const name = runText(entry)
  const fix = work.origin.variants?.find(({ id }) => id === 'fixed')
  if (fix && other && isFixedVersion(other.run, entry.run, work)) {
    return strings.titled({ name, what: translate(fix.title) })
  }
  const parent = runs.find(({ id }) => id === entry.parent)
  return parent ? strings.titled({ name, what: describeFork(entry, parent) }) : name
}

/** Whatever is inside sees the run `id` as the one that is shown. */
function Pane({ id, children }: { id: string; children: ReactNode }) {
  const work = useWorkspace()
  const side = useMemo(() => ({ ...work, player: paneOf(work.player, id) }), [work, id])
  return <WorkspaceContext value={side}>{children}</WorkspaceContext>
}

/**
 * The player as if the run `id` were the one that is shown: what any view of a run can be drawn from. Acts still go to the shown one,
 * which is why a side is shown as soon as it is touched.
 */
function paneOf(player: Player, id: string): Player {
  let last: { readonly of: PlayerState; readonly state: PlayerState } | undefined
  let seen: { readonly timeline: Timeline; readonly world: World } | undefined

  const getState = (): PlayerState => {
    const of = player.getState()
    if (last?.of === of) return last.state
    const { runs, beside } = of
    const isBeside = beside !== undefined && runs[beside.index]?.id === id
    const state = isBeside
      ? { ...of, shown: beside.index, moment: beside.moment, beside: { index: of.shown, moment: of.moment } }
      : of
    last = { of, state }
    return state
  }
  const run = () => {
    const { runs, shown } = getState()
    return runs[shown]?.run ?? player.run()
  }
  const world = (): World => {
    const { timeline } = run()
    const { moment } = getState()
    if (seen?.timeline === timeline && seen.world.step === moment.step) return seen.world
    const now = timeline.worldAt(moment)
    seen = { timeline, world: now }
    return now
  }
  return { ...player, getState, run, world }
}

/** Where the two compared runs are not in the same state at the playhead. */
export function differencesAt(player: Player): readonly NodeDifferences[] {
  const [a, b] = sidesOf(player)
  return a && b ? diffNodes(a, b) : []
}
