import type { RunEntry } from '../../runtime/player/run-list.ts'
import type { Player } from '../../runtime/player/player.ts'
import type { Workspace } from '../../ui/state/workspace.ts'

/** What of each piece of work has a name, or a file of its own, by now. */
const kept = new WeakMap<Player, readonly RunEntry[]>()

/** Its runs are kept as they are now; with `[]` nothing of it is. */
export function markKept({ player }: Workspace, runs: readonly RunEntry[] = player.getState().runs): void {
  kept.set(player, runs)
}

/** Something was done in it: no preset has it, and no single link. To have looked at the fix is nothing done. */
export function isOwn({ player }: Workspace): boolean {
  const { runs, past } = player.session()
  const isFix = (entry?: RunEntry) => entry?.kind === 'fix'
  const fixes = runs.filter((entry) => isFix(entry) && !isFix(runs.find(({ id }) => id === entry.parent))).length
  return kept.has(player) || runs.length > 1 + fixes || past.length > fixes
}

/** Something of one's own that has no name yet, or was changed since: it would be missed. */
export function isUnsaved(work: Workspace): boolean {
  const { runs } = work.player.getState()
  return isOwn(work) && !areSame(kept.get(work.player) ?? [], runs)
}

/** The same runs under the same names, however far each was shown. */
export const areSame = (before: readonly RunEntry[], now: readonly RunEntry[]): boolean =>
  before.length === now.length &&
  now.every(({ run, name, isHidden: isPruned }, place) => {
    const then = before[place]
    return then?.run === run && then.name === name && then.isHidden === isPruned
  })
