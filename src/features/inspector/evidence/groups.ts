import type { OperationRow } from '../../../view-model/narration/operation-rows.ts'
import { strings } from './strings.ts'

/** Requests that are told as one: of one client and one kind, one after the other, and with the same end. */
export interface Group {
  /** Of its first request. */
  readonly id: string
  readonly who: string
  readonly what: string
  readonly kind: OperationRow['kind']
  readonly told: OperationRow['outcome']
  readonly fate?: OperationRow['risk']
  readonly words: string
  readonly where: string
  readonly rows: readonly OperationRow[]
}

/** `x = 51` is `x = ` and 51. */
const numbered = (text: string): readonly [stem: string, number: number] | undefined => {
  const [, stem, digits] = /^(.*[^\w.-])?(\d+)$/.exec(text) ?? []
  return digits === undefined ? undefined : [stem ?? '', Number(digits)]
}

const stemOf = (text: string): string => numbered(text)?.[0] ?? text

/** Of what one client asks in turns (writes and reads, say), each kind has its own row. */
export function groupsOf(rows: readonly OperationRow[]): readonly Group[] {
  const groups: OperationRow[][] = []
  const latest = new Map<string, OperationRow[]>()
  for (const row of rows) {
    const kind = `${row.clientName}\n${row.kind}\n${stemOf(row.request)}`
    const last = latest.get(kind)
    if (last?.[0] && endOf(last[0]) === endOf(row)) last.push(row)
    else {
      const next = [row]
      groups.push(next)
      latest.set(kind, next)
    }
  }
  return groups.flatMap((group) => {
    const [first] = group
    if (!first) return []
    const { op: id, clientName: who, kind, outcome: told, risk: fate, outcomeText: words, detail: where } = first
    const what = rangeText(group.map((row) => row.request))
    return [{ id, who, what, kind, told, ...(fate && { fate }), words, where, rows: group }]
  })
}

export const endOf = ({ outcome: told, risk: fate, outcomeText: words, detail: where }: OperationRow): string =>
  [told, fate, words, where].join('\n')

const NAMED = 3

/** `x = 1–51`; a few that do not follow each other are named, of more the first and the last. */
export function rangeText(texts: readonly string[]): string {
  const different = [...new Set(texts)]
  const [first = '', last = first] = [different[0], different.at(-1)]
  if (different.length < 2) return first
  const numbers = different.map(numbered)
  const [stem = '', from = 0] = numbers[0] ?? []
  if (numbers.every((each, i) => each?.[0] === stem && each[1] === from + i)) {
    return `${stem}${strings.fromTo({ first: from, last: from + different.length - 1 })}`
  }
  const isOneStem = numbers.every((each) => each?.[0] === stem)
  const short = isOneStem ? different.map((text) => text.slice(stem.length)) : different
  if (short.length > NAMED) return strings.among({ count: short.length, first, last: short.at(-1) ?? last })
  return `${isOneStem ? stem : ''}${short.join(', ')}`
}
