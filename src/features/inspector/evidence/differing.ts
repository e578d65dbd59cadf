import type { Verdict } from '../../../core/checkers/verdict.ts'
import { msToMicros } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { formatViolationTime } from '../../../view-model/scene/display-names.ts'
import { formatDuration } from '../../../view-model/scene/format-duration.ts'
import type { CounterfactualDiff } from '../../../view-model/narration/counterfactual/diff-results.ts'
import { translate } from '../../../lib/i18n.ts'
import { getMetricName, formatNumber } from '../../../view-model/narration/format-metrics.ts'
import { strings as tells } from '../../../view-model/narration/strings.ts'
import { strings } from './strings.ts'

const names: Readonly<Record<string, () => string>> = {
  ackedLost: tells.thenLost,
  outOfReach: tells.outOfReach,
  leaderlessMs: strings.leaderless,
}

/** Promises that only one of the two runs has broken, and what is counted otherwise. `isOver`: nothing more will be decided. */
export function rowsOf({ verdicts: broken, metrics: measured }: CounterfactualDiff, plan: Plan, isOver: boolean) {
  // How many are lost says that one is.
  const isCounted = measured.some(({ measure }) => measure === 'ackedLost')
  const standing = (verdict: Verdict) => ({
    text:
      verdict.holds === false
        ? strings.brokenAt({ time: formatViolationTime(verdict, plan) })
        : verdict.isVacuous
          ? strings.notJudged()
          : verdict.holds === null
            ? strings[isOver ? 'neverDecided' : 'undecided']()
            : strings.notBroken(),
    isBad: verdict.holds === false,
  })
  const amount = (measure: string, value: number) => ({
    text: amountText(measure, value, plan),
    isBad: (measure === 'ackedLost' || measure === 'outOfReach') && value > 0,
  })
  return [
    ...measured.map(({ measure, actual: yours, counterfactual: story }) => ({
      what: names[measure]?.() ?? getMetricName(measure, plan.protocol.metrics),
      yours: amount(measure, yours),
      story: amount(measure, story),
    })),
    ...broken
      .filter(({ actual: yours }) => !isCounted || yours.check !== 'acked-writes-survive')
      .map(({ actual: yours, counterfactual: story }) => ({
        what: translate(yours.title),
        yours: standing(yours),
        story: standing(story),
      })),
    // Less than people are told.
  ].filter(({ yours, story }) => yours.text !== story.text)
}

function amountText(measure: string, value: number, { protocol }: Plan): string {
  if (measure === 'leaderlessMs' && value === 0) return strings.never()
  return measure.endsWith('Ms') ? formatDuration(msToMicros(value), protocol) : formatNumber(value)
}
