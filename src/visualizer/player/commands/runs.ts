import type { Run } from '#engine/run/run.ts'
import type { PlayerCore } from '../core.ts'
import {
  addRunToSession,
  hideRunListEntry,
  renameRun,
  setSideBySideRun,
  switchShownRun,
  unhideRunListEntry,
} from '../edits.ts'
import type { RunListEntryMetadata } from '../run-list.ts'

/** Changes the list of runs, and chooses the runs on screen. */
export interface RunList {
  /** Adds and shows another run at the same playhead. */
  addRun(run: Run, added?: RunListEntryMetadata): void
  show(runIndex: number): void
  /** Compares a run with the shown one under one playhead. `null` ends the comparison. */
  compare(runIndex: number | null): void
  /** Names a run. With an empty name, the run is shown by its letter. */
  rename(runIndex: number, name: string): void
  /** Hides a run until it is restored. */
  hide(runIndex: number): void
  restore(runIndex: number): void
}

export function createRunList({ view, change, move }: PlayerCore): RunList {
  return {
    addRun: (run, added) => move((session) => addRunToSession(session, run, added)),
    show: (index) => {
      // Switching between two compared runs keeps playing.
      const { status, beside } = view.getState()
      move((session) => switchShownRun(session, index), status === 'playing' && beside?.index === index)
    },
    compare: (index) => move((session) => setSideBySideRun(session, index)),
    rename: (index, name) => change((session) => renameRun(session, index, name)),
    hide: (index) => move((session) => hideRunListEntry(session, index)),
    restore: (index) => change((session) => unhideRunListEntry(session, index)),
  }
}
