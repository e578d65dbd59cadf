import { capitalize } from '../../lib/format-text.ts'
import { metricNames } from './strings.ts'

type MetricTitles = readonly { readonly id: string; readonly title?: string | undefined }[]

const isCommonMetric = (id: string): id is keyof typeof metricNames => Object.hasOwn(metricNames, id)

/** Returns a metric's name without its unit: `ackLatencyMs` → `Median write latency`. */
export function getMetricName(id: string, metrics: MetricTitles): string {
  const title = metrics.find((metric) => metric.id === id)?.title
  if (title !== undefined) return title
  if (isCommonMetric(id)) return metricNames[id]()
  return capitalize(splitCamelCase(id.replace(/Ms$/, '')))
}

/** Returns a metric's name with its unit: `ackLatencyMs` → `Median write latency (ms)`. */
export function getMetricLabel(id: string, metrics: MetricTitles): string {
  const measure = getMetricName(id, metrics)
  return id.endsWith('Ms') ? `${measure} (ms)` : measure
}

/** Formats 12345.678 as `12,345.68` in every locale. Magnitudes below 1 get up to four decimals. */
export function formatNumber(value: number | null): string {
  if (value === null) return '–'
  const [whole = '', decimals] = String(Number(value.toFixed(Math.abs(value) < 1 ? 4 : 2))).split('.')
  const grouped = whole.replaceAll(/\B(?=(\d{3})+$)/g, ',')
  return decimals === undefined ? grouped : `${grouped}.${decimals}`
}

/** Splits a camelCase name into lower-case words: `commitIndex` → `commit index`. */
export const splitCamelCase = (name: string): string =>
  name.replaceAll(/([a-z\d])([A-Z])/g, (_, before: string, after: string) => `${before} ${after.toLowerCase()}`)
