import type { Found } from '../share-link/find.ts'
import type { Judgement } from './grade.ts'

/** A link that was handed in, and what became of it. */
export interface Row {
  readonly link: string
  /** How often that very link was handed in. */
  readonly times: number
  /** What stood beside it, each once. */
  readonly beside: readonly string[]
  /** Left out: nobody has played it yet. */
  readonly judgement?: Judgement | undefined
}

/** In the order in which they came; a link that is there already counts once more. */
export function withLinks(rows: readonly Row[], links: readonly Found[]): readonly Row[] {
  const all = new Map(rows.map((row) => [row.link, row]))
  for (const { link, beside: text } of links) {
    const there = all.get(link) ?? { link, times: 0, beside: [] }
    const beside = text === '' || there.beside.includes(text) ? there.beside : [...there.beside, text]
    all.set(link, { ...there, times: there.times + 1, beside })
  }
  return [...all.values()]
}

export const withJudgement = (rows: readonly Row[], link: string, judgement: Judgement | undefined): readonly Row[] =>
  rows.map((row) => (row.link === link ? { ...row, judgement } : row))

/** Earlier rows that have something in common with one, by their numbers from 1. */
export interface Alike {
  readonly sameActs?: number | undefined
  readonly sameName?: number | undefined
}

/** Of each row, the first in which the very same was done, and the first that bears the same name. */
export function alikeIn(rows: readonly Row[]): readonly Alike[] {
  const [acts, names] = [new Map<string, number>(), new Map<string, number>()]
  return rows.map(({ judgement }, at) => ({
    sameActs: firstWith(acts, judgement?.kind === 'judged' ? JSON.stringify(judgement.done) : '', at + 1),
    sameName: firstWith(names, judgement?.name?.toLowerCase().trim().replaceAll(/\s+/g, ' ') ?? '', at + 1),
  }))
}

function firstWith(known: Map<string, number>, key: string, number: number): number | undefined {
  const first = known.get(key)
  if (key !== '' && first === undefined) known.set(key, number)
  return first
}
