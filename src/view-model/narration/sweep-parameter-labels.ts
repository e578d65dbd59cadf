import type { RunPlan } from '../../core/engine/run-plan.ts'
import { capitalize } from '../../lib/format-text.ts'
import { describeIntervention, getKnobName, formatKnobValue } from '../scene/intervention-labels.ts'
import type { SweepParameter } from '../../runtime/batch/sweep-parameters.ts'
import type { SweepParameterSetting } from '../../runtime/batch/sweep-grid.ts'
import { isCensoredNumber, censoredLowerBound, type CensoredNumber } from '../../runtime/batch/metric-sample.ts'
import { defineStrings, translate } from '../../lib/i18n.ts'
import { formatNumber } from './format-metrics.ts'

const strings = defineStrings('dials', {
  width: '{range}: range width',
  delay: 'Network delay',
  delays: 'Multiplier for all delays',
  loss: 'Message loss',
  servers: 'Servers',
  interventionTime: 'Time of “{line}”',
  withUnit: '{name} ({unit})',
  setting: '{name} = {value}',
  valueWithUnit: '{value} {unit}',
  lowerEndNote: 'The sweep varies the lower bound of the range and keeps its width fixed.',
  widthNote: 'The sweep varies the width of the range and keeps its lower bound fixed.',
  overridesScript:
    'This setting is normally changed by a scheduled action. During the sweep, it stays fixed for the whole run.',
  endsMove: 'The action “{line}” is shifted by the same amount, so the fault always has the same duration.',
  endStays: 'The fault still ends at {number} ms, because the action that ends it also ends other faults.',
  atLeast: '≥ {number}',
  notYet: 'unfinished (at least {number})',
})

function getSettingName({ target }: SweepParameter, plan: RunPlan): string {
  if (target.kind === 'knob') return capitalize(getKnobName(target.knob))
  return target.kind === 'intervention'
    ? strings.interventionTime({ line: describeIntervention(target.movable.intervention, plan) })
    : strings[target.kind]()
}

const isWidth = ({ target }: Pick<SweepParameter, 'target'>): boolean => 'part' in target && target.part === 'width'

/** Returns a parameter's name for use in a list, e.g. `Election timeout: range width`. */
export function getSweepParameterName(parameter: SweepParameter, plan: RunPlan): string {
  const name = getSettingName(parameter, plan)
  return isWidth(parameter) ? strings.width({ range: name }) : name
}

const units = { delay: 'ms', intervention: 'ms', loss: '%', delays: undefined, servers: undefined }

function getUnit({ target }: SweepParameter): string | undefined {
  const unit = target.kind === 'knob' ? target.knob.unit : units[target.kind]
  return unit && translate(unit)
}

export function getSweepAxisLabel(parameter: SweepParameter, plan: RunPlan): string {
  const [name, unit] = [getSettingName(parameter, plan), getUnit(parameter)]
  return unit === undefined ? name : strings.withUnit({ name, unit })
}

/** Formats a parameter value, e.g. `150–175` or `on`. A zero-width range is shown as one number. */
export function formatSweepParameterValue({ parameter, value }: SweepParameterSetting): string {
  const set = parameter.settingAt(value)
  const knob = parameter.target.kind === 'knob' ? parameter.target.knob : undefined
  return translate(formatKnobValue(Array.isArray(set) && set[0] === set[1] ? set[0] : set, knob))
}

function withUnit(value: string, parameter: SweepParameter): string {
  const unit = getUnit(parameter)
  if (unit?.startsWith('%')) return `${value}${unit}`
  return unit === undefined ? value : strings.valueWithUnit({ value, unit })
}

/** Formats the value that the scenario currently gives a sweep parameter, with its unit. */
export const formatCurrentSweepValue = (parameter: SweepParameter): string =>
  withUnit(
    isWidth(parameter) ? String(parameter.current) : formatSweepParameterValue({ parameter, value: parameter.current }),
    parameter,
  )

/** Describes a parameter and its value, e.g. `Election timeout = 150–175 ms`. */
export const describeSweepParameterValue = (setting: SweepParameterSetting, plan: RunPlan): string =>
  strings.setting({
    name: getSettingName(setting.parameter, plan),
    value: withUnit(formatSweepParameterValue(setting), setting.parameter),
  })

/** Returns sentences that explain the side effects of changing a parameter. */
export function getSweepParameterNotes(
  { target, current, settingAt }: SweepParameter,
  plan: RunPlan,
): readonly string[] {
  if (target.kind === 'intervention') {
    const { ends, latestMs } = target.movable
    const [end] = ends
    return [
      ...(end ? [strings.endsMove({ line: describeIntervention(end, plan) })] : []),
      ...(latestMs < Infinity ? [strings.endStays({ number: formatNumber(latestMs) })] : []),
    ]
  }
  const range = settingAt(current)
  const isWide = Array.isArray(range) && range[0] !== range[1]
  return [
    ...(isWidth({ target }) ? [strings.widthNote()] : isWide ? [strings.lowerEndNote()] : []),
    ...(target.kind === 'knob' && target.isSetInScript ? [strings.overridesScript()] : []),
  ]
}

/** Formats a measurement, which may be only a lower bound, for a table: `168.4` or `≥ 2,019`. */
export const formatValueOrLowerBound = (amount: CensoredNumber): string =>
  isCensoredNumber(amount) ? strings.atLeast({ number: formatNumber(amount.atLeast) }) : formatNumber(amount)

/** Formats a measurement, which may be only a lower bound, for a sentence: `168.4` or `unfinished (at least 2,019)`. */
export const describeValueOrLowerBound = (amount: CensoredNumber): string =>
  isCensoredNumber(amount) ? strings.notYet({ number: formatNumber(censoredLowerBound(amount)) }) : formatNumber(amount)
