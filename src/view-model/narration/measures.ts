import { translate } from '../../lib/i18n.ts'
import { measures as common, strings } from './strings.ts'

/** What a protocol calls its own measures, if it does. */
type Titled = readonly { readonly id: string; readonly title?: string | undefined }[]

const isCommon = (id: string): id is keyof typeof common => Object.hasOwn(common, id)

/** For a number with its unit: `ackLatencyMs` → `Median time until a write is OK`. */
export function measureName(id: string, measures: Titled): string {
  const title = measures.find((measure) => measure.id === id)?.title
  if (title !== undefined) return translate(title)
  if (isCommon(id)) return common[id]()
  const words = wordsOf(id.replace(/Ms$/, ''))
  return translate(`${words.charAt(0).toUpperCase()}${words.slice(1)}`)
}

/** For a bare number: `ackLatencyMs` → `Median time until a write is OK, ms`. */
export function measureText(id: string, measures: Titled): string {
  const measure = measureName(id, measures)
  return id.endsWith('Ms') ? strings.inMs({ measure }) : measure
}

/** 12345.678 as 12,345.68, alike everywhere; of what is less than one, two digits more. */
export function numberText(value: number | null): string {
  if (value === null) return '–'
  const [whole = '', decimals] = String(Number(value.toFixed(Math.abs(value) < 1 ? 4 : 2))).split('.')
  const grouped = whole.replaceAll(/\B(?=(\d{3})+$)/g, ',')
  return decimals === undefined ? grouped : `${grouped}.${decimals}`
}

/** `commitIndex` → `commit index`. */
export const wordsOf = (name: string): string =>
  name.replaceAll(/([a-z\d])([A-Z])/g, (_, before: string, after: string) => `${before} ${after.toLowerCase()}`)
