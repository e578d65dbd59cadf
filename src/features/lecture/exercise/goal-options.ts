import type { Expectation, GoalSpec } from '../../../core/engine/scenario.ts'
import type { RunResult } from '../../../core/checkers/expectations.ts'
import type { Protocol } from '../../../core/engine/protocol.ts'
import { translate } from '../../../lib/i18n.ts'
import { getMetricLabel } from '../../../view-model/narration/format-metrics.ts'
import { strings } from './strings.ts'

/** What a goal of one's own can ask for: one promise, or one measure. */
export type Wish =
  | { readonly kind: 'breaks' | 'holds'; readonly id: string }
  | { readonly kind: Limit; readonly id: string; readonly amount: number }

export const limits = ['exactly', 'least', 'most'] as const
export type Limit = (typeof limits)[number]

export const isMeasured = (wish: Wish): wish is Extract<Wish, { readonly amount: number }> => 'amount' in wish

/** Undefined for what only a scenario asks for: several things, or a range. */
export function wishOf({ expect }: GoalSpec): Wish | undefined {
  const [only, ...others] = expect
  if (!only || others.length > 0) return undefined
  if ('check' in only) return { kind: only.holds ? 'holds' : 'breaks', id: only.check }
  const { measure: id, min, max } = only
  if (min !== undefined && min === max) return { kind: 'exactly', id, amount: min }
  if (max === undefined && min !== undefined) return { kind: 'least', id, amount: min }
  return min === undefined && max !== undefined ? { kind: 'most', id, amount: max } : undefined
}

export function expectationOf(wish: Wish): Expectation {
  if (!isMeasured(wish)) return { check: wish.id, holds: wish.kind === 'holds' }
  const { kind, id, amount } = wish
  return {
    measure: id,
    ...(kind !== 'most' && { min: amount }),
    ...(kind !== 'least' && { max: amount }),
  }
}

/** What can be said of a run: by it a goal is chosen. */
export type Judges = RunResult & { readonly protocol: Protocol }

const measured = { exactly: strings.measureExactly, least: strings.measureLeast, most: strings.measureMost }

/** A goal in words, as long as nobody has written better ones. */
export function sentenceOf(reached: GoalSpec, { verdicts, protocol }: Judges): string {
  const wish = wishOf(reached)
  if (!wish) return ''
  if (isMeasured(wish))
    return measured[wish.kind]({
      measure: getMetricLabel(wish.id, protocol.metrics),
      wanted: wish.amount,
    })
  const promise = translate(verdicts.find(({ check }) => check === wish.id)?.title ?? wish.id)
  return strings[wish.kind === 'breaks' ? 'breakIt' : 'keepIt']({ promise })
}
