import type { Verdict } from '../../../core/checkers/verdict.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import {
  isMomentAfter,
  findNextMoment,
  findPreviousMoment,
  getQuietPeriodUs,
  findNextQuietMoment,
} from '../../../runtime/player/stepping.ts'
import type { Player } from '../../../runtime/player/player.ts'
import type { Run } from '../../../runtime/run.ts'
import { verdictsAt } from '../../../runtime/verdicts.ts'
import { runInterruptibly } from '../../state/time-slicing.ts'

/** The next moment at which a promise is broken that is not broken now. Undefined: nothing more breaks in this run. Plays it to its end. */
export function untilViolation(run: Run, now: Moment): Moment | undefined {
  const { timeline, plan } = run
  timeline.advanceTo(plan.endsAt)
  return breaksBetween(run, now, timeline.momentAt(plan.endsAt))[0]
}

/** Until it is quiet, or to where a promise breaks before that: also in the midst of what would else be the quiet. */
export function untilQuietOrBroken(run: Run, now: Moment): Moment | undefined {
  const { timeline, plan } = run
  const quiet = findNextQuietMoment(timeline, now)
  if (!quiet) return untilViolation(run, now)
  return breaksBetween(run, now, timeline.momentAt(quiet.at + getQuietPeriodUs(plan)))[0] ?? quiet
}

/** To the next or previous event worth telling, or to where a promise breaks before that: often nothing else happens then. */
export const stepSignificant = (player: Player, by: 1 | -1): void => runInterruptibly(() => stepAtOnce(player, by))

function stepAtOnce(player: Player, by: 1 | -1): void {
  const run = player.run()
  const { timeline } = run
  const { moment: now, at } = player.getState()
  const event =
    by === 1
      ? (findNextMoment(timeline, now, 'significant') ?? timeline.frontier)
      : (findPreviousMoment(timeline, at, now, 'significant') ?? START)
  const [first, last] = by === 1 ? [now, event] : [event, now]
  const between = breaksBetween(run, first, last).filter((broke) => isMomentAfter(last, broke))
  const broke = between.at(by === 1 ? 0 : -1)
  if (broke) player.seekToMoment(broke)
  else player.stepSignificant(by)
}

const START: Moment = { at: 0, step: 0 }

/** Where promises break that are not broken at `from`. */
function breaksBetween(run: Run, from: Moment, to: Moment): readonly Moment[] {
  const before = new Set(brokenAt(run, from).map(({ check }) => check))
  const isNew = ({ check }: Verdict) => !before.has(check)
  const times = brokenAt(run, to)
    .filter(isNew)
    .map(({ at = to.at }) => at)
  return [...new Set(times)]
    .toSorted((a, b) => a - b)
    .map((at) => run.timeline.momentAt(at))
    .filter((moment) => brokenAt(run, moment).some(isNew))
}

const brokenAt = (run: Run, moment: Moment): readonly Verdict[] =>
  verdictsAt(run, moment).filter(({ holds }) => holds === false)
