import type { Player } from '../../../runtime/player/player.ts'
import { getRoleChanges, getTermIntervals } from '../../../core/engine/role-history.ts'
import type { Moment, Timeline } from '../../../core/engine/timeline.ts'
import type { Run } from '../../../runtime/run.ts'
import { useUi } from '../../state/ui-store.ts'
import { untilViolation, untilQuietOrBroken } from './violation.ts'
import { strings } from './strings.ts'
import { runInterruptibly } from '../../state/time-slicing.ts'

export type Goal = 'broken' | 'leader' | 'quiet'

const goals: Readonly<Record<Goal, { find: (run: Run, now: Moment) => Moment | undefined; none: () => string }>> = {
  broken: { find: untilViolation, none: strings.neverBroken },
  leader: { find: ({ timeline }, now) => untilLed(timeline, now), none: strings.neverLed },
  quiet: { find: untilQuietOrBroken, none: strings.neverQuiet },
}

/** Plays on to the first such moment, past no question that waits for an answer; where there is none the playhead stays. */
export function runUntil(player: Player, goal: Goal): void {
  const { showToast } = useUi.getState()
  const { status, moment } = player.getState()
  if (status === 'asking') {
    showToast({ text: strings.answerFirst() })
    return
  }
  const { find, none } = goals[goal]
  const run = player.run()
  runInterruptibly(() => {
    if (player.run() !== run) return
    const found = find(run, moment)
    if (found) player.seekToMoment(found)
    else showToast({ text: none() })
  })
}

/** The next moment at which somebody leads a higher epoch than anybody so far. Undefined: nobody will. Plays the run to its end. */
export function untilLed(timeline: Timeline, now: Moment): Moment | undefined {
  timeline.advanceTo(timeline.plan.endsAt)
  const highest = Math.max(-1, ...getTermIntervals(getRoleChanges(timeline, now)).map(({ epoch }) => epoch))
  const next = getTermIntervals(getRoleChanges(timeline, timeline.frontier)).find(({ epoch }) => epoch > highest)
  return next && timeline.momentAt(next.from)
}
