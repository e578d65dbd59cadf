import { isAuthoredRun } from '../../../core/engine/user-edits.ts'
import type { RunEntry } from '../../../runtime/player/run-list.ts'
import type { Player, PlayerState } from '../../../runtime/player/player.ts'
import type { RunSnapshot } from '../../../view-model/narration/compare/outcomes.ts'
import { translate } from '../../../lib/i18n.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { usePlayerState } from '../../../ui/state/usePlayer.ts'
import { strings } from './strings.ts'

/** The indexes of the two compared runs, the older one on the left. */
export function pairOf({ shown, beside }: PlayerState): readonly [number, number] | undefined {
  if (!beside) return undefined
  return shown < beside.index ? [shown, beside.index] : [beside.index, shown]
}

/** Both compared runs, in order; undefined while nothing is compared. */
export function pairIn(state: PlayerState): readonly [RunEntry, RunEntry] | undefined {
  const [a, b] = (pairOf(state) ?? []).map((index) => state.runs[index])
  return a && b && [a, b]
}

export const usePair = () => pairIn(usePlayerState())

/** Each up to the playhead; none while nothing is compared. */
export function sidesOf(player: Player): readonly RunSnapshot[] {
  const state = player.getState()
  return (pairOf(state) ?? []).flatMap((index) => {
    const run = state.runs[index]?.run
    const moment = index === state.shown ? state.moment : state.beside?.moment
    return run && moment ? [{ run, moment }] : []
  })
}

/** What a run is called, wherever it is spoken of. */
export function runText({ id, name, title, run }: RunEntry): string {
  if (name !== '') return name
  if (title !== undefined) return capital(translate(title))
  return isAuthoredRun(run.plan) ? strings.asTold() : strings.run({ id })
}

const capital = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

/** Of the others in sight: the one that the shown run was made of, else the latest that was made of it, else the latest. */
function otherOf({ runs, shown }: PlayerState): number | undefined {
  const present = runs[shown]
  const others = runs.flatMap((entry, index) => (index === shown || entry.isHidden ? [] : [{ entry, index }]))
  const other =
    others.find(({ entry }) => entry.id === present?.parent) ??
    others.findLast(({ entry }) => entry.parent === present?.id) ??
    others.at(-1)
  return other?.index
}

const isTheFix = (entry: RunEntry | undefined): boolean => entry?.kind === 'fix'

/** One stage again: not that of the fix, but of the run that it mends, and at its end if that was reached. */
export function endComparing(player: Player): void {
  const { runs, shown, beside } = player.getState()
  const [present, other] = [runs[shown], runs[beside?.index ?? -1]]
  const hasFix = isTheFix(present) !== isTheFix(other)
  if (beside && isTheFix(present) && hasFix) player.show(beside.index)
  player.compare(null)
  const { run, frontier } = (isTheFix(present) ? other : present) ?? {}
  if (hasFix && run && frontier && frontier.at >= run.plan.endsAt) player.seekToEnd()
}

/** Two stages under one playhead, or one again. */
export function toggleCompare(player: Player): void {
  const state = player.getState()
  if (state.beside) return endComparing(player)
  const other = otherOf(state)
  if (other === undefined) return useUi.getState().showToast({ text: strings.onlyOne() })
  player.compare(other)
}
