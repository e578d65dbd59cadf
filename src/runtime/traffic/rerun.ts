import { isFault, isRepair, type Intervention } from '../../core/engine/faults/interventions.ts'
import { areConnected } from '../../core/engine/network/reachability.ts'
import { microsToMs, msToMicros, type Micros } from '../../core/engine/protocol.ts'
import { getAddedInterventions } from '../../core/engine/scenario/user-edits.ts'
import type { WorldSnapshot } from '../../core/engine/world.ts'
import type { Run } from '../run.ts'

/** Moves a fault into the only execution of an algorithm that runs once. The seed stays the same. */

/** An algorithm that sends nothing for this many seconds of playback has finished. */
const SILENCE_SECONDS = 20

/** Returns true if no message is in flight at `at`, and none follows. */
export function hasFinished({ timeline, plan }: Run, at: Micros): boolean {
  const until = at + msToMicros(plan.pace * SILENCE_SECONDS)
  timeline.advanceTo(until)
  const moment = timeline.momentAt(at)
  const later = timeline.trace.slice(timeline.traceCount(moment), timeline.traceCount(timeline.momentAt(until)))
  return later.every(({ kind }) => kind !== 'send' && kind !== 'deliver')
}

/** Returns the time just before the run's first message. */
export const getStartTime = ({ timeline }: Run): Micros =>
  Math.max(0, (timeline.trace.find(({ kind }) => kind === 'send')?.at ?? 0) - 1)

/** Returns the script in which the faults at `at` come before the first message, and those that have ended are gone. */
export function moveFaultsToStart(run: Run, at: Micros): readonly Intervention[] {
  const { plan, timeline } = run
  const world = timeline.worldAt(timeline.momentAt(at))
  const added = getAddedInterventions(plan)
  const atMs = microsToMs(getStartTime(run))

  return plan.script.flatMap((entry) => {
    if (!added.includes(entry)) return entry
    if (isFault(entry) && msToMicros(entry.atMs) === at) return { ...entry, atMs }
    return isRepair(entry) || hasEnded(entry, world) ? [] : entry
  })
}

function hasEnded(entry: Intervention, world: WorldSnapshot): boolean {
  switch (entry.do) {
    case 'crash':
    case 'pause':
      return world.nodes.some(({ state }) => state.id === entry.node && state.up === 'up')
    case 'cut':
      return areConnected(world, entry.from, entry.to)
    case 'partition':
      return world.partitionedAt !== msToMicros(entry.atMs)
    default:
      return false
  }
}
