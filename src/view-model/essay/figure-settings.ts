import { formatNumber } from '../narration/format-metrics.ts'
import type { NumberControl, Figure, FigureSetting } from './figure.ts'

/** Returns the initial value of each of the figure's number and choice controls. */
export const getDefaultSetting = ({ numbers, choices }: Figure): FigureSetting => ({
  ...Object.fromEntries(Object.entries(numbers).map(([name, { from, starts = from }]) => [name, starts])),
  ...Object.fromEntries(Object.entries(choices).map(([name, { of }]) => [name, Object.keys(of)[0] ?? ''])),
})

/** Returns all values that a number control can take, in ascending order. */
export const getControlValues = ({ from, to, by }: NumberControl): readonly number[] =>
  Array.from({ length: Math.floor((to - from) / by + 1e-9) + 1 }, (_, i) => Number((from + i * by).toFixed(6)))

/** Returns every combination of values of the figure's controls. */
export function getAllSettings({ numbers, choices }: Figure): readonly FigureSetting[] {
  const ranges = [
    ...Object.entries(choices).map(([name, { of }]) => [name, Object.keys(of)] as const),
    ...Object.entries(numbers).map(([name, control]) => [name, getControlValues(control)] as const),
  ]
  return ranges.reduce<readonly FigureSetting[]>(
    (settings, [name, values]) => settings.flatMap((setting) => values.map((value) => ({ ...setting, [name]: value }))),
    [{}],
  )
}

/** Returns a canonical key for a setting, with defaults filled in: `line=own jobs=8`. */
export const getSettingKey = (figure: Figure, setting: FigureSetting): string =>
  Object.entries(getDefaultSetting(figure))
    .map(([name, start]) => `${name}=${setting[name] ?? start}`)
    .join(' ')

/** Formats a value with the unit and decimals used in the prose. If that unit is `s`, `value` is in ms. */
export function formatControlValue({ written }: Figure, name: string, value: number): string {
  const [, decimals = '', unit = ''] = /^[-−]?[\d,]*(?:\.(\d+))?(.*)$/s.exec(written[name] ?? '') ?? []
  const [whole = '', digits = ''] = formatNumber(unit.trim() === 's' ? value / 1000 : value).split('.')
  const fraction = digits.padEnd(decimals.length, '0')
  return `${whole.replace('-', '−')}${fraction && '.'}${fraction}${unit}`
}
