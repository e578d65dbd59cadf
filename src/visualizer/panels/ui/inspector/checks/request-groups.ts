import type { OperationTableRow } from '#visualizer/captions/operation-rows.ts'

/** Consecutive requests of one client with the same kind and outcome, shown as one row. */
export interface RequestGroup {
  /** The operation id of the first request. */
  readonly id: string
  readonly clientName: string
  readonly summary: string
  readonly kind: OperationTableRow['kind']
  readonly outcome: OperationTableRow['outcome']
  readonly risk?: OperationTableRow['risk']
  readonly outcomeText: string
  readonly detail: string
  readonly rows: readonly OperationTableRow[]
}

/** Splits `x = 51` into `x = ` and 51. */
const splitTrailingNumber = (text: string): readonly [stem: string, number: number] | undefined => {
  const [, prefix, digits] = /^(.*[^\w.-])?(\d+)$/.exec(text) ?? []
  return digits === undefined ? undefined : [prefix ?? '', Number(digits)]
}

const getPrefix = (text: string): string => splitTrailingNumber(text)?.[0] ?? text

/** Groups each client's consecutive requests by outcome. Interleaved kinds (reads, writes) are grouped separately. */
export function groupRequestsByOutcome(rows: readonly OperationTableRow[]): readonly RequestGroup[] {
  const groups: OperationTableRow[][] = []
  const latest = new Map<string, OperationTableRow[]>()
  for (const row of rows) {
    const key = `${row.clientName}\n${row.kind}\n${getPrefix(row.request)}`
    const last = latest.get(key)
    if (last?.[0] && getRequestOutcomeKey(last[0]) === getRequestOutcomeKey(row)) last.push(row)
    else {
      const next = [row]
      groups.push(next)
      latest.set(key, next)
    }
  }
  return groups.flatMap((group) => {
    const [first] = group
    if (!first) return []
    const { op: id, clientName, kind, outcome, risk, outcomeText, detail } = first
    const summary = formatRequestRange(group.map((row) => row.request))
    return [{ id, clientName, summary, kind, outcome, ...(risk && { risk }), outcomeText, detail, rows: group }]
  })
}

export const getRequestOutcomeKey = ({ outcome, risk, outcomeText, detail }: OperationTableRow): string =>
  [outcome, risk, outcomeText, detail].join('\n')

const MAX_LISTED = 3

/** Formats requests as a range such as `x = 1–51`. Non-consecutive ones are listed, or abbreviated if many. */
export function formatRequestRange(texts: readonly string[]): string {
  const unique = [...new Set(texts)]
  const first = unique[0] ?? ''
  const last = unique.at(-1) ?? first
  if (unique.length < 2) return first
  const numbers = unique.map(splitTrailingNumber)
  const [prefix = '', from = 0] = numbers[0] ?? []
  if (numbers.every((parts, i) => parts?.[0] === prefix && parts[1] === from + i)) {
    return `${prefix}${from}–${from + unique.length - 1}`
  }
  const hasSamePrefix = numbers.every((parts) => parts?.[0] === prefix)
  const short = hasSamePrefix ? unique.map((text) => text.slice(prefix.length)) : unique
  if (short.length > MAX_LISTED) return `${short.length} between ${first} and ${short.at(-1) ?? last}`
  return `${hasSamePrefix ? prefix : ''}${short.join(', ')}`
}
