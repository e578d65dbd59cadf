import { getUserEditsUpTo, getEditInterventions } from '../../core/engine/user-edits.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import type { Run } from '../../runtime/run.ts'
import type { Figure, Saying, Sentence, Setting } from './figure.ts'
import { judgedAt } from './play.ts'
import { readingsOf, type Readings, type Seen } from './metrics.ts'
import { holds, worded } from './templates.ts'
import { keyOf } from './setting.ts'
import { verbOf } from './action-key.ts'

/** What `sentenceAt` says, where it is one of the figure's own sentences: a page loads the lab's words only when they are needed. */
export function ownSentenceAt(figure: Figure, setting: Setting, run: Run, moment: Moment): Sentence | undefined {
  const known = getUserEditsUpTo(run.plan, Infinity).length === 0 && sentenceBeforehand(figure, setting)
  if (known) return known
  const seen = { figure, setting, run, moment: judgedAt(figure, run, moment) }
  const readings = readingsOf(seen)
  const saying = sayingOf(seen, readings)
  return saying && worded(saying, readings)
}

/** Of a figure with a table, without playing anything: it can be shown under a moving finger, before the run is there. */
export const sentenceBeforehand = (figure: Figure, setting: Setting): Sentence | undefined =>
  figure.table?.[keyOf(figure, setting)]

/** The first of the figure's sentences that holds. They were written for its own acts: after any other, only those that hold `anyhow`. */
export function sayingOf({ figure, run, moment }: Seen, readings: Readings): Saying | undefined {
  const isForeseen = getUserEditsUpTo(run.plan, moment.at).every(
    (act) => !act.isRemoved && getEditInterventions(act).every((line) => verbOf(figure, [line]) !== undefined),
  )
  return figure.says.find((saying) => (isForeseen || saying.anyhow) && holds(saying, readings))
}
