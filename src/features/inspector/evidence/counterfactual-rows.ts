import type { Verdict } from '../../../core/checkers/verdict.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { RunPlan } from '../../../core/engine/run-plan.ts'
import { formatViolationTime } from '../../../view-model/scene/format-names-and-times.ts'
import { formatDuration } from '../../../view-model/scene/format-duration.ts'
import type { CounterfactualDiff } from '../../../view-model/narration/counterfactual/diff-verdicts-and-metrics.ts'
import { getMetricName, formatNumber } from '../../../view-model/narration/format-metrics.ts'
import { acknowledgedWriteOutcomes } from '../../../view-model/narration/operation-table-rows.ts'
import { formatVerdictTitle } from '../../../view-model/narration/verdict-summary.ts'

const metricLabels: Readonly<Record<string, string>> = {
  ackedLost: acknowledgedWriteOutcomes.lost,
  outOfReach: acknowledgedWriteOutcomes.outOfReach,
  leaderlessMs: 'Time without a leader',
}

/** Returns a row for each metric and verdict that differs between the runs. `isOver` means the run has ended. */
export function getCounterfactualRows({ verdicts, metrics }: CounterfactualDiff, plan: RunPlan, isOver: boolean) {
  // The count of lost writes makes the `acked-writes-survive` verdict redundant.
  const hasLostCount = metrics.some(({ measure }) => measure === 'ackedLost')
  const verdictCell = (verdict: Verdict) => ({
    text:
      verdict.holds === false
        ? `violated at ${formatViolationTime(verdict, plan)}`
        : verdict.isVacuous
          ? 'not tested'
          : verdict.holds === null
            ? isOver
              ? 'cannot be decided'
              : 'not decided yet'
            : 'not violated',
    isBad: verdict.holds === false && !verdict.isNotGuaranteed,
  })
  const metricCell = (measure: string, value: number) => ({
    text: formatMetric(measure, value, plan),
    isBad: (measure === 'ackedLost' || measure === 'outOfReach') && value > 0,
  })
  return [
    ...metrics.map(({ measure, actual, counterfactual }) => ({
      label: metricLabels[measure] ?? getMetricName(measure, plan.protocol.metrics),
      actual: metricCell(measure, actual),
      counterfactual: metricCell(measure, counterfactual),
    })),
    ...verdicts
      .filter(({ actual }) => !hasLostCount || actual.check !== 'acked-writes-survive')
      .map(({ actual, counterfactual }) => ({
        label: formatVerdictTitle(actual),
        actual: verdictCell(actual),
        counterfactual: verdictCell(counterfactual),
      })),
    // Drop differences that disappear after formatting.
  ].filter(({ actual, counterfactual }) => actual.text !== counterfactual.text)
}

function formatMetric(measure: string, value: number, { protocol }: RunPlan): string {
  if (measure === 'leaderlessMs' && value === 0) return 'none'
  return measure.endsWith('Ms') ? formatDuration(msToMicros(value), protocol) : formatNumber(value)
}
