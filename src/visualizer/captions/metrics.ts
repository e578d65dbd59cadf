import { capitalize } from '#engine/lib/format-text.ts'

type MetricTitles = readonly { readonly id: string; readonly title?: string | undefined }[]

/** Names of the common metrics, by their ids in `engine/checkers/registry.ts`. Protocols name their own. */
export const metricNames: Readonly<Record<string, string>> = {
  ok: 'Successful requests',
  failed: 'Failed requests',
  unknown: 'Timed-out requests',
  ackLatencyMs: 'Median write latency',
  ackLatencyP99Ms: '99th percentile write latency',
  longestWaitMs: 'Longest wait',
  ackedLost: 'Acknowledged writes lost',
  lostWindowMs: 'Data loss window (compare with the RPO)',
  availability: 'Availability (fraction of requests that succeed)',
  goodput: 'Goodput (successful requests per second)',
  timeToRestoreMs: 'Longest client outage (compare with the RTO)',
  messagesSent: 'Messages sent',
  bytesSent: 'Bytes sent',
  leaderlessMs: 'Time without a leader',
  idsOwnedTwice: 'IDs assigned twice',
  crossUserViews: 'Reads of another user’s row',
  aborts: 'Transactions rolled back',
  commits: 'Transactions committed',
}

/** Returns a metric's name without its unit: `ackLatencyMs` → `Median write latency`. */
export function getMetricName(id: string, metrics: MetricTitles): string {
  const title = metrics.find((metric) => metric.id === id)?.title
  if (title !== undefined) return title
  const commonName = Object.hasOwn(metricNames, id) ? metricNames[id] : undefined
  return commonName ?? capitalize(splitCamelCase(id.replace(/Ms$/, '')))
}

/** Returns a metric's name with its unit: `ackLatencyMs` → `Median write latency (ms)`. */
export function getMetricLabel(id: string, metrics: MetricTitles): string {
  const measure = getMetricName(id, metrics)
  return id.endsWith('Ms') ? `${measure} (ms)` : measure
}

/** Formats 12345.678 as `12,345.68`. Magnitudes below 1 get up to four decimals. */
export function formatNumber(value: number | null): string {
  if (value === null) return '–'
  const [whole = '', decimals] = String(Number(value.toFixed(Math.abs(value) < 1 ? 4 : 2))).split('.')
  const grouped = whole.replaceAll(/\B(?=(\d{3})+$)/g, ',')
  return decimals === undefined ? grouped : `${grouped}.${decimals}`
}

/** Splits a camelCase name into lower-case words: `commitIndex` → `commit index`. */
export const splitCamelCase = (name: string): string =>
  name.replaceAll(/([a-z\d])([A-Z])/g, (_, before: string, after: string) => `${before} ${after.toLowerCase()}`)
