import { isCensored, type CensoredNumber } from '../../runtime/batch/sample.ts'
import type { SweepPoint } from '../../runtime/batch/sweep.ts'
import { acrossOf, uprightOf, type Upright } from './axes.ts'

/** What a curve is made of, and where each thing stands: in hundredths of the plot, from its upper left corner. */

export type Tick = Pick<SweepPoint, 'label' | 'x'>

export interface Dot {
  /** null: there is none, so far. */
  readonly amount: CensoredNumber | null
  /** From and to, the widest first. */
  readonly bands?: readonly (readonly [CensoredNumber, CensoredNumber])[]
  readonly published?: { readonly value: number; readonly tolerance: number } | undefined
  /** It cannot be played. */
  readonly isRefused?: boolean
  /** All that it stands for, in words: what is heard of it. */
  readonly says: string
}

export interface Line {
  /** Shown where there are several. */
  readonly title: string
  /** One for each tick. */
  readonly dots: readonly Dot[]
}

/** A dot, by its places among the lines and the ticks. */
export interface Spot {
  readonly line: number
  readonly step: number
}

export interface Drawing {
  readonly upright: Upright
  readonly hasNotYet: boolean
  /** Of each tick. */
  readonly columns: readonly number[]
  readonly left: (spot: Spot) => number
  readonly top: (amount: CensoredNumber) => number
}

/** What has no number stands in a lane of its own above the axis: its middle, and where the axis begins below it. */
export const NOT_YET = { middle: 5, below: 17 }
const MARGIN = 4
/** Lines stand a little apart, so that none hides another where they agree. */
const APART = 1.8

export function drawingOf(ticks: readonly Tick[], lines: readonly Line[]): Drawing {
  const amounts = lines.flatMap(({ dots }) => dots.flatMap(amountsOf))
  const numbers = amounts.filter((amount) => typeof amount === 'number')
  const upright = uprightOf(numbers.length > 0 ? numbers : [0])
  const hasNotYet = numbers.length < amounts.length
  const height = 100 - MARGIN - (hasNotYet ? NOT_YET.below : MARGIN)
  const columns = acrossOf(ticks.map(({ x }) => x)).map((share) => 100 * share)
  const apart = Math.min(APART, 50 / (ticks.length * lines.length))
  return {
    upright,
    hasNotYet,
    columns,
    left: ({ line, step }) => (columns[step] ?? 0) + (line - (lines.length - 1) / 2) * apart,
    top: (amount) => (isCensored(amount) ? NOT_YET.middle : 100 - MARGIN - height * upright.shareOf(amount)),
  }
}

function amountsOf({ amount, bands = [], published }: Dot): readonly CensoredNumber[] {
  return [...(amount === null ? [] : [amount]), ...bands.flat(), ...(published ? toleratedOf(published) : [])]
}

/** From and to. Nothing that is published as 0 or more is taken to reach below 0. */
export const toleratedOf = ({ value, tolerance }: NonNullable<Dot['published']>): readonly [number, number] => [
  value < 0 ? value - tolerance : Math.max(value - tolerance, 0),
  value + tolerance,
]

/** Neighbours that both have something: nothing is drawn across a gap. */
export const neighboursOf = <T>(all: readonly (T | undefined)[]): readonly (readonly [T, T])[] =>
  all.flatMap((each, i) => {
    const next = all[i + 1]
    return each === undefined || next === undefined ? [] : [[each, next] as const]
  })
