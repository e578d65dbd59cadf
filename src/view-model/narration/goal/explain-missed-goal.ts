import { isFaultKind } from '../../../core/engine/interventions.ts'
import { fillTemplate, translate } from '../../../lib/i18n.ts'
import type {
  GoalAttemptResult,
  UnmetGoalRequirement,
} from '../../../runtime/exercise-grading/evaluate-goal-attempt.ts'
import { getFaultDisplayNames } from '../fault-names.ts'
import { formatNumber, getMetricLabel } from '../format-metrics.ts'
import { strings } from './strings.ts'

/** Explains why a run misses its goal: the first disallowed change, or else the first unmet requirement. */
export function explainMissedGoal({ excess, unmet }: Pick<GoalAttemptResult, 'excess' | 'unmet'>): string {
  const [firstExcess] = excess
  const [firstUnmet] = unmet
  return firstExcess ? describeExcess(firstExcess) : firstUnmet ? describeUnmetGoalRequirement(firstUnmet) : ''
}

function describeExcess(excess: GoalAttemptResult['excess'][number]): string {
  const title = translate(excess.title ?? '')
  switch (excess.is) {
    case 'faults':
      return strings.tooManyFaults({ added: strings.faultsAdded({ count: excess.count }), max: excess.max })
    case 'settings':
      return strings.tooManySettings({ count: excess.count, max: excess.max })
    case 'kind':
      return strings.faultNotAllowed({ fault: getFaultDisplayNames([excess.kind]).join('') })
    case 'faultsRemoved':
    case 'partitionChanged':
      return strings[excess.is]()
    case 'scriptChanged': {
      if (excess.kind === 'manual') return strings.deliveryLocked()
      if (!isFaultKind(excess.kind)) return strings.otherChangeNotAllowed()
      const fault = getFaultDisplayNames([excess.kind]).join('')
      if (excess.only === 'moved') return strings.onlyTimeMayChange({ fault })
      return strings[excess.only ? 'keepFaultTime' : 'keepAuthoredFault']({ fault })
    }
    case 'requestChanged':
      return strings[excess.only ? 'changeOnlyRequestTime' : 'otherRequest']({ request: title || excess.op })
    case 'set':
      return strings.settingLocked({ setting: title || excess.name })
  }
}

export function describeUnmetGoalRequirement(unmet: UnmetGoalRequirement): string {
  const title = translate(unmet.title ?? '')
  if (unmet.is === 'atRisk') return strings.writesAtRisk()
  if (unmet.whyUndecided !== undefined) return strings.undecided({ guarantee: title, why: unmet.whyUndecided })
  if (unmet.is === 'violated') return strings.newViolation({ guarantee: title || unmet.check })
  if (unmet.is === 'setting') {
    // Drop the list of options in parentheses after the title.
    const [setting = ''] = (title || unmet.name).split(' (')
    if (typeof unmet.value !== 'boolean') return strings.mustBeSet({ setting, value: String(unmet.value) })
    return strings[unmet.value ? 'mustBeOn' : 'mustBeOff']({ setting })
  }
  const { condition, actual } = unmet
  const value = formatNumber(actual)
  const hasNoValue = 'measure' in condition && actual === null
  if (hasNoValue && condition.nothing !== undefined) return translate(condition.nothing)
  if (hasNoValue && (condition.missed ?? '{came}').includes('{came}'))
    return strings.notMeasured({
      measure: getMetricLabel(condition.measure, [{ id: condition.measure, title: unmet.title }]),
    })
  if (condition.missed !== undefined) return fillTemplate(translate(condition.missed), { came: value })
  if ('check' in condition) {
    return strings[condition.holds ? 'mustHold' : 'mustBreak']({ guarantee: title || condition.check })
  }
  const { measure: id, min, max } = condition
  const params = { measure: getMetricLabel(id, [{ id, title: unmet.title }]), value }
  if (min === max) return strings.goalExactly({ ...params, wanted: min ?? 0 })
  if (max === undefined) return strings.goalAtLeast({ ...params, wanted: min ?? 0 })
  if (min === undefined) return strings.goalAtMost({ ...params, wanted: max })
  return strings.goalBetween({ ...params, min, max })
}
