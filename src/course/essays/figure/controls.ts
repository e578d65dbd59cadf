import { formatNumber } from '#visualizer/captions/metrics.ts'
import type { FigureNumberControl, EssayFigure, FigureControlValues } from './types.ts'

export const getControlDefaults = ({ numbers, choices }: EssayFigure): FigureControlValues => ({
  ...Object.fromEntries(Object.entries(numbers).map(([name, { from, starts = from }]) => [name, starts])),
  ...Object.fromEntries(Object.entries(choices).map(([name, { of }]) => [name, Object.keys(of)[0] ?? ''])),
})

export const getNumberControlValues = ({ from, to, by }: FigureNumberControl): readonly number[] =>
  Array.from({ length: Math.floor((to - from) / by + 1e-9) + 1 }, (_, i) => Number((from + i * by).toFixed(6)))

export function getControlCombinations({ numbers, choices }: EssayFigure): readonly FigureControlValues[] {
  const ranges = [
    ...Object.entries(choices).map(([name, { of }]) => [name, Object.keys(of)] as const),
    ...Object.entries(numbers).map(([name, control]) => [name, getNumberControlValues(control)] as const),
  ]
  return ranges.reduce<readonly FigureControlValues[]>(
    (settings, [name, values]) => settings.flatMap((setting) => values.map((value) => ({ ...setting, [name]: value }))),
    [{}],
  )
}

/** Returns a lookup key for a figure's control values, with defaults filled in: `line=own jobs=8`. */
export const getControlValuesKey = (figure: EssayFigure, setting: FigureControlValues): string =>
  Object.entries(getControlDefaults(figure))
    .map(([name, start]) => `${name}=${setting[name] ?? start}`)
    .join(' ')

/** Formats a number control's value with the unit and decimals of the essay's text: 1500 (ms) → `1.5 s`. */
export function formatControlValue({ written }: EssayFigure, name: string, value: number): string {
  const [, decimals = '', unit = ''] = /^[-−]?[\d,]*(?:\.(\d+))?(.*)$/s.exec(written[name] ?? '') ?? []
  const [whole = '', digits = ''] = formatNumber(unit.trim() === 's' ? value / 1000 : value).split('.')
  const fraction = digits.padEnd(decimals.length, '0')
  return `${whole.replace('-', '−')}${fraction && '.'}${fraction}${unit}`
}
