import type { Player } from '../../../runtime/player/player.ts'
import { getRoleChanges, getTermIntervals } from '../../../core/engine/role-history.ts'
import type { Moment, Timeline } from '../../../core/engine/timeline.ts'
import type { Run } from '../../../runtime/run.ts'
import { useUi } from '../../state/ui-store.ts'
import { findNextViolation, findNextQuietOrViolation } from './next-violation.ts'
import { strings } from './strings.ts'
import { runInterruptibly } from '../../state/time-slicing.ts'

export type RunUntilTarget = 'broken' | 'leader' | 'quiet'

const targets: Readonly<
  Record<RunUntilTarget, { find: (run: Run, now: Moment) => Moment | undefined; notFound: () => string }>
> = {
  broken: { find: findNextViolation, notFound: strings.noViolationFound },
  leader: { find: ({ timeline }, now) => findNextLeader(timeline, now), notFound: strings.noLeaderFound },
  quiet: { find: findNextQuietOrViolation, notFound: strings.noQuietFound },
}

/** Seeks to the next moment that matches `target`, but not past an unanswered question. Shows a toast if none. */
export function runUntil(player: Player, target: RunUntilTarget): void {
  const { showToast } = useUi.getState()
  const { status, moment } = player.getState()
  if (status === 'asking') {
    showToast({ text: strings.answerFirst() })
    return
  }
  const { find, notFound } = targets[target]
  const run = player.run()
  runInterruptibly(() => {
    if (player.run() !== run) return
    const found = find(run, moment)
    if (found) player.seekToMoment(found)
    else showToast({ text: notFound() })
  })
}

/** Returns the next moment at which a leader of a higher epoch appears, if any. Simulates the run to its end. */
export function findNextLeader(timeline: Timeline, now: Moment): Moment | undefined {
  timeline.advanceTo(timeline.plan.endsAt)
  const highest = Math.max(-1, ...getTermIntervals(getRoleChanges(timeline, now)).map(({ epoch }) => epoch))
  const next = getTermIntervals(getRoleChanges(timeline, timeline.frontier)).find(({ epoch }) => epoch > highest)
  return next && timeline.momentAt(next.from)
}
