import type { Moment } from '../../core/engine/timeline.ts'
import type { Run } from '../../runtime/run.ts'
import type { Figure } from './figure.ts'

/** So many steps take about a frame. */
const STRIDE = 256

/** Simulates a run to its end, which it returns. Yields steps as they are played. Throws a `LimitExceededError` for a run that has too many. */
export function* playing({ timeline, plan }: Run): Generator<number, Moment> {
  for (let steps = 1; timeline.advanceStep(); steps++) {
    if (steps % STRIDE === 0) yield STRIDE
  }
  timeline.advanceTo(plan.endsAt)
  return timeline.momentAt(plan.endsAt)
}

/** What is played in turns, played at once. */
export function atOnce<T>(turns: Generator<number, T>): T {
  for (;;) {
    const turn = turns.next()
    if (turn.done) return turn.value
  }
}

/** The same as `playing`, without a pause. */
export const endOf = (run: Run): Moment => atOnce(playing(run))

/** The moment of which a figure speaks while another is shown: a whole one speaks of its end. */
export const judgedAt = ({ runs }: Figure, run: Run, shown: Moment): Moment => (runs === 'whole' ? endOf(run) : shown)
