import { numberText } from '../narration/measures.ts'
import type { Dial, Figure, Setting } from './figure.ts'

/** What the reader may set in a figure. */

/** Every number and every choice, as it is before anybody touches it. */
export const startOf = ({ numbers, choices }: Figure): Setting => ({
  ...Object.fromEntries(Object.entries(numbers).map(([name, { from, starts = from }]) => [name, starts])),
  ...Object.fromEntries(Object.entries(choices).map(([name, { of }]) => [name, Object.keys(of)[0] ?? ''])),
})

/** All that a number can be, in order. */
export const valuesOf = ({ from, to, by }: Dial): readonly number[] =>
  Array.from({ length: Math.floor((to - from) / by + 1e-9) + 1 }, (_, i) => Number((from + i * by).toFixed(6)))

/** Every value of each number with every option of each choice. */
export function settingsOf({ numbers, choices }: Figure): readonly Setting[] {
  const ranges = [
    ...Object.entries(choices).map(([name, { of }]) => [name, Object.keys(of)] as const),
    ...Object.entries(numbers).map(([name, dial]) => [name, valuesOf(dial)] as const),
  ]
  return ranges.reduce<readonly Setting[]>(
    (settings, [name, values]) => settings.flatMap((each) => values.map((value) => ({ ...each, [name]: value }))),
    [{}],
  )
}

/** The same text for the same setting, whatever is left out of it: `line=own jobs=8`. */
export const keyOf = (figure: Figure, setting: Setting): string =>
  Object.entries(startOf(figure))
    .map(([name, start]) => `${name}=${setting[name] ?? start}`)
    .join(' ')

/** A number as the prose writes it, with the unit that it has there. One that is written in `s` is counted in ms. */
export function dialText({ written }: Figure, name: string, value: number): string {
  const [, decimals = '', unit = ''] = /^[-−]?[\d,]*(?:\.(\d+))?(.*)$/s.exec(written[name] ?? '') ?? []
  const [whole = '', own = ''] = numberText(unit.trim() === 's' ? value / 1000 : value).split('.')
  const fraction = own.padEnd(decimals.length, '0')
  return `${whole.replace('-', '−')}${fraction && '.'}${fraction}${unit}`
}
