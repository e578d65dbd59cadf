import { getUserEditsUpTo, getEditInterventions } from '../../core/engine/user-edits.ts'
import type { Moment } from '../../core/engine/timeline.ts'
import type { Run } from '../../runtime/run.ts'
import type { Figure, CaptionRule, FigureCaption, FigureSetting } from './figure.ts'
import { getCaptionMoment } from './run-to-end.ts'
import { createMetricReader, type MetricReader, type FigureSnapshot } from './figure-metrics.ts'
import { matchesCaptionRule, renderCaption } from './caption-rules.ts'
import { getSettingKey } from './figure-settings.ts'
import { findMatchingAction } from './match-action.ts'

/**
 * Returns the caption written by the figure's author, if one applies. Separate from `getFigureCaption` so that pages
 * load the generated narration only when they need it.
 */
export function getAuthoredCaption(
  figure: Figure,
  setting: FigureSetting,
  run: Run,
  moment: Moment,
): FigureCaption | undefined {
  const precomputed = getUserEditsUpTo(run.plan, Infinity).length === 0 && getPrecomputedCaption(figure, setting)
  if (precomputed) return precomputed
  const snapshot = { figure, setting, run, moment: getCaptionMoment(figure, run, moment) }
  const readMetric = createMetricReader(snapshot)
  const rule = findCaptionRule(snapshot, readMetric)
  return rule && renderCaption(rule, readMetric)
}

/** Looks up a precomputed caption. It needs no simulation, so it can be shown while a slider is dragged. */
export const getPrecomputedCaption = (figure: Figure, setting: FigureSetting): FigureCaption | undefined =>
  figure.table?.[getSettingKey(figure, setting)]

/** Returns the first matching caption rule. After an unplanned edit, only `anyhow` rules apply. */
export function findCaptionRule(
  { figure, run, moment }: FigureSnapshot,
  readMetric: MetricReader,
): CaptionRule | undefined {
  const usesOnlyFigureActions = getUserEditsUpTo(run.plan, moment.at).every(
    (edit) =>
      !edit.isRemoved &&
      getEditInterventions(edit).every((intervention) => findMatchingAction(figure, [intervention]) !== undefined),
  )
  return figure.says.find((rule) => (usesOnlyFigureActions || rule.anyhow) && matchesCaptionRule(rule, readMetric))
}
