import type { LedgerRow } from '../../../view-model/narration/ledger.ts'
import { strings } from './strings.ts'

/** Requests that are told as one: of one client and one kind, one after the other, and with the same end. */
export interface Group {
  /** Of its first request. */
  readonly id: string
  readonly who: string
  readonly what: string
  readonly kind: LedgerRow['kind']
  readonly told: LedgerRow['told']
  readonly fate?: LedgerRow['fate']
  readonly words: string
  readonly where: string
  readonly rows: readonly LedgerRow[]
}

/** `x = 51` is `x = ` and 51. */
const numbered = (text: string): readonly [stem: string, number: number] | undefined => {
  const [, stem, digits] = /^(.*[^\w.-])?(\d+)$/.exec(text) ?? []
  return digits === undefined ? undefined : [stem ?? '', Number(digits)]
}

const stemOf = (text: string): string => numbered(text)?.[0] ?? text

/** Of what one client asks in turns (writes and reads, say), each kind has its own row. */
export function groupsOf(rows: readonly LedgerRow[]): readonly Group[] {
  const groups: LedgerRow[][] = []
  const latest = new Map<string, LedgerRow[]>()
  for (const row of rows) {
    const kind = `${row.who}\n${row.kind}\n${stemOf(row.what)}`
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
    const { op: id, who, kind, told, fate, words, where } = first
    const what = rangeText(group.map((row) => row.what))
    return [{ id, who, what, kind, told, ...(fate && { fate }), words, where, rows: group }]
  })
}

export const endOf = ({ told, fate, words, where }: LedgerRow): string => [told, fate, words, where].join('\n')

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
