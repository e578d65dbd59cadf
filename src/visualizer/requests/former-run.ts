import type { RunPlan } from '#engine/simulator/plan.ts'
import { msToMicros, type Micros } from '#engine/simulator/protocol.ts'
import { getShownRunEntry, type RunListEntry } from '#visualizer/player/run-list.ts'
import type { PlayerSession } from '#visualizer/player/session.ts'

/** Returns the run that the user had watched before their latest change of its past, from the undo history. */
export function findFormerRun(session: PlayerSession): RunListEntry | undefined {
  let newer = getShownRunEntry(session)
  for (const step of session.past.toReversed()) {
    const older = getShownRunEntry(step)
    // A step from before a reload has not been simulated.
    if (step.isRestored || !isEditOf(newer, older)) return undefined
    if (changesPast(older, newer.run.plan)) return older
    newer = older
  }
  return undefined
}

/** An entry that is added at the furthest moment changes no past, but one that is taken from there does. */
function changesPast({ run: { plan }, frontier }: RunListEntry, newer: RunPlan): boolean {
  if (findChangeTime(plan, newer) < frontier.at) return true

  const last = plan.script.findLast(({ atMs }) => msToMicros(atMs) <= frontier.at)
  return last !== undefined && !newer.script.includes(last)
}

/** The user may have switched to another run since, or gone back to the original. */
const isEditOf = (newer: RunListEntry, older: RunListEntry): boolean =>
  (newer.id === older.id || newer.parent === older.id) && Boolean(newer.isOriginal) === Boolean(older.isOriginal)

/** Returns Infinity if the runs are the same. An edit keeps the objects that it does not change. */
export function findChangeTime(a: RunPlan, b: RunPlan): Micros {
  if (a.protocol !== b.protocol || a.config !== b.config) return 0

  const differing = a.script.findIndex((entry, index) => entry !== b.script[index])
  const first = differing < 0 ? a.script.length : differing
  const atMs = Math.min(a.script[first]?.atMs ?? Infinity, b.script[first]?.atMs ?? Infinity)
  return atMs === Infinity ? Infinity : msToMicros(atMs)
}
