import type { Plan } from '../../core/engine/plan.ts'
import { describeIntervention, knobName, knobText } from '../scene/intervention-labels.ts'
import type { SweepParameter } from '../../runtime/batch/parameters.ts'
import type { ParameterSetting } from '../../runtime/batch/sweep-grid.ts'
import { isCensored, lowerBoundOf, type CensoredNumber } from '../../runtime/batch/sample.ts'
import { defineStrings, translate } from '../../lib/i18n.ts'
import { numberText } from './measures.ts'

/** What the dials of a sweep are called, and what is read off their runs. */

const says = defineStrings('dials', {
  width: '{range}: its width',
  delay: 'Network delay',
  delays: 'All delays, as a multiple',
  loss: 'Messages lost',
  servers: 'Servers',
  line: 'Time of “{line}”',
  withUnit: '{name}, {unit}',
  setting: '{name} = {value}',
  valueWithUnit: '{value} {unit}',
  bothEnds: 'The numbers are its lower end; it stays as wide.',
  upperEnd: 'The numbers are its width; the lower end stays.',
  throughout: 'The script sets this too: here it holds from the beginning to the end.',
  endsMove: '“{line}” moves along, so the fault lasts as long each time.',
  endStays: 'What ends it stays at {number} ms, as it ends other faults too.',
  atLeast: '≥ {number}',
  notYet: 'not yet (at least {number})',
})

const capital = (text: string): string => `${text.charAt(0).toUpperCase()}${text.slice(1)}`

/** What it sets: both dials of a range have the same. */
function settingName({ target: turns }: SweepParameter, plan: Plan): string {
  if (turns.kind === 'knob') return capital(knobName(turns.knob))
  return turns.kind === 'line'
    ? says.line({ line: describeIntervention(turns.movable.intervention, plan) })
    : says[turns.kind]()
}

const isWidth = ({ target: turns }: Pick<SweepParameter, 'target'>): boolean =>
  'part' in turns && turns.part === 'width'

/** Among the others: `Election timeout: its width`. */
export function dialName(dial: SweepParameter, plan: Plan): string {
  const name = settingName(dial, plan)
  return isWidth(dial) ? says.width({ range: name }) : name
}

const units = { delay: 'ms', line: 'ms', loss: '%', delays: undefined, servers: undefined }

function unitOf({ target: turns }: SweepParameter): string | undefined {
  const unit = turns.kind === 'knob' ? turns.knob.unit : units[turns.kind]
  return unit && translate(unit)
}

/** Below its values: `Election timeout, ms`. */
export function axisText(dial: SweepParameter, plan: Plan): string {
  const [name, unit] = [settingName(dial, plan), unitOf(dial)]
  return unit === undefined ? name : says.withUnit({ name, unit })
}

/** `150–175`, `on`; a range without a width is one number. */
export function valueText({ parameter: dial, value }: ParameterSetting): string {
  const set = dial.settingAt(value)
  return translate(knobText(Array.isArray(set) && set[0] === set[1] ? set[0] : set))
}

function withUnit(value: string, dial: SweepParameter): string {
  const unit = unitOf(dial)
  return unit === undefined ? value : says.valueWithUnit({ value, unit })
}

/** Where it stands in the scenario, beside its name: of a width the width. */
export const presentText = (dial: SweepParameter): string =>
  withUnit(isWidth(dial) ? String(dial.current) : valueText({ parameter: dial, value: dial.current }), dial)

/** By itself: `Election timeout = 150–175 ms`. */
export const settingText = (setting: ParameterSetting, plan: Plan): string =>
  says.setting({ name: settingName(setting.parameter, plan), value: withUnit(valueText(setting), setting.parameter) })

/** What turning it does beyond what its name says, in sentences. */
export function dialNotes(
  { target: turns, current: present, settingAt }: SweepParameter,
  plan: Plan,
): readonly string[] {
  if (turns.kind === 'line') {
    const {
      ends: [end],
      latestMs,
    } = turns.movable
    return [
      ...(end ? [says.endsMove({ line: describeIntervention(end, plan) })] : []),
      ...(latestMs < Infinity ? [says.endStays({ number: numberText(latestMs) })] : []),
    ]
  }
  const range = settingAt(present)
  const isWide = Array.isArray(range) && range[0] !== range[1]
  return [
    ...(isWidth({ target: turns }) ? [says.upperEnd()] : isWide ? [says.bothEnds()] : []),
    ...(turns.kind === 'knob' && turns.isSetInScript ? [says.throughout()] : []),
  ]
}

/** In a table: `168.4`, `≥ 2,019`. */
export const amountText = (amount: CensoredNumber): string =>
  isCensored(amount) ? says.atLeast({ number: numberText(amount.atLeast) }) : numberText(amount)

/** In a sentence: `168.4`, `not yet (at least 2,019)`. */
export const amountInWords = (amount: CensoredNumber): string =>
  isCensored(amount) ? says.notYet({ number: numberText(lowerBoundOf(amount)) }) : numberText(amount)
