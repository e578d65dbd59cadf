import { getUserEditsUpTo } from '#core/engine/scenario/user-edits.ts'
import type { RunMoment } from '#core/engine/timeline.ts'
import type { Run } from '#runtime/run.ts'
import { getStageCaption } from '#view-model/narration/caption.ts'
import { describeLastEditEffect } from '#view-model/narration/counterfactual/edit-effect.ts'
import { describeUserEdit } from '#view-model/narration/user-edit.ts'
import type { EssayFigure, FigureCaption, FigureControlValues } from '../figure/types.ts'
import { getAuthoredCaption } from './authored.ts'
import { getCaptionMoment } from '../figure/simulation.ts'

/**
 * Returns a figure's caption: the author's if one applies, otherwise a generated one. An animated figure's caption
 * describes `moment`. Any other describes the end of the run.
 * Too slow to call on every frame. Throws `InputLimitError` if the run has too many steps.
 */
export const getFigureCaption = (
  figure: EssayFigure,
  setting: FigureControlValues,
  run: Run,
  moment: RunMoment,
): FigureCaption => getAuthoredCaption(figure, setting, run, moment) ?? generateCaption(figure, run, moment)

/** Generates a caption that describes the reader's last change and its effect, or else the latest event. */
function generateCaption(figure: EssayFigure, run: Run, shown: RunMoment): FigureCaption {
  const moment = getCaptionMoment(figure, run, shown)
  const edit = getUserEditsUpTo(run.plan, moment.at).at(-1)
  const change = describeLastEditEffect(run, moment)
  const { leaderTitle: title } = run.plan.protocol
  const roleName = title && figure.stage?.roles?.[title]
  // Use the figure's own name for the leader role.
  const withRoleName = (text: string): string => (title && roleName ? text.replaceAll(title, () => roleName) : text)
  if (!edit || !change) return { lead: withRoleName(getStageCaption(run, moment).text), rest: '' }
  const { now, without } = change
  return {
    lead: describeUserEdit(edit, run.plan, moment.at),
    rest: withRoleName(without ? ` ${now} ${without}` : ` ${now}`),
  }
}
