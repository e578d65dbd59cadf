import { isAuthoredRun, isSameRun } from '../../../core/engine/user-edits.ts'
import { createPlan } from '../../../core/engine/plan.ts'
import type { Run } from '../../../runtime/run.ts'
import { metricsAt, getVariantCost } from '../../../runtime/verdicts.ts'
import type { Workspace } from '../../../ui/state/workspace.ts'
import { translate } from '../../../lib/i18n.ts'
import { getMetricName, formatNumber } from '../../../view-model/narration/format-metrics.ts'
import { strings } from './strings.ts'
import { useEffect, useReducer } from 'react'
import type { RunEntry } from '../../../runtime/player/run-list.ts'
import { usePlayerState, useWorkspace } from '../../../ui/state/usePlayer.ts'
import { recordRun } from '../../../ui/state/time-slicing.ts'
import { LimitExceededError } from '../../../core/engine/errors.ts'

/** What a fix costs in two runs that differ by it alone. */
export interface FixCost {
  readonly text: string
  /** The two numbers of the sentence, without the fix and with it. */
  readonly bars?: readonly [Bar, Bar]
  /** What was measured, without the fix and with it. */
  readonly measured?: { readonly name: string; readonly numbers: readonly [number, number] }
}

interface Bar {
  readonly value: number
  readonly text: string
}

/** Of these less is worse. */
const shares: ReadonlySet<string> = new Set(['availability', 'leastAnsweredShare'])

/** Plays both to their end. Undefined where it costs nothing in them. */
export function priceIn(broken: Run, fixed: Run, { origin }: Pick<Workspace, 'origin'>): FixCost | undefined {
  const fix = origin.variants?.find(({ id }) => id === 'fixed')
  const { protocol } = broken.plan
  const [before, after] = [broken, fixed].map(measuresOf)
  const price = fix && getVariantCost(fix, protocol, before ?? {}, after ?? {})
  if (!fix?.price || !price) return undefined
  // Written for the scenario's own run and its fix.
  const isOwn = isAuthoredRun(broken.plan) && isSameRun(broken.plan.authored, createPlan(origin, protocol).scenario)
  if ('words' in price) return isOwn ? { text: translate(price.words) } : undefined
  const { name, unit } = price
  if (price.broken === null || price.fixed === null) return undefined
  const numbers = [price.broken, price.fixed] as const
  const measured = { name, numbers }
  if (isOwn && 'says' in fix.price && fix.price.says !== undefined) {
    const text = translate(fix.price.says)
    const bars = barsIn(text, numbers, unit)
    return { text, measured, ...(bars && { bars }) }
  }
  if (shares.has(name) ? price.fixed >= price.broken : price.fixed <= price.broken) return undefined
  const [one, other] = numbers.map((value) => ({ value, text: withUnit(formatNumber(value), unit) }))
  if (!one || !other) return undefined
  const values = { broken: one.text, fixed: other.text }
  const text =
    name === 'ackLatencyMs'
      ? strings.slowerWrites(values)
      : strings.costs({ measure: getMetricName(name, protocol.metrics), ...values })
  return { text, measured, bars: [one, other] }
}

function measuresOf(run: Run) {
  const { timeline, plan } = run
  timeline.advanceTo(plan.endsAt)
  return metricsAt(run, timeline.momentAt(plan.endsAt))
}

const withUnit = (number: string, unit: string): string => (unit === 'ms' ? strings.ms({ number }) : number)

/** A bar has the number that the sentence has, rounded as that is; none where it has others. */
function barsIn(text: string, numbers: readonly [number, number], unit: string): FixCost['bars'] {
  const named = text.match(/(?<!\w)\d+(?:\.\d+)?/g) ?? []
  for (const scale of unit === 'ms' ? [1, 1000] : [1]) {
    const [one, other] = numbers.map((value) => {
      const number = named.find((each) => (value / scale).toFixed(each.split('.')[1]?.length ?? 0) === each)
      return number === undefined ? undefined : { value, text: unitOf(number, unit, scale) }
    })
    if (one && other) return [one, other]
  }
  return undefined
}

const unitOf = (number: string, unit: string, scale: number): string =>
  scale === 1 ? withUnit(number, unit) : strings.s({ number })

const known = new WeakMap<Run, FixCost | undefined>()

/** After the stages are drawn, so that nobody waits for it. */
const LATER_MS = 100

/**
 * What the fix costs over the whole of both runs, wherever it is said. `pair`: a run, and the same with the fix. Undefined until it is known,
 * and beside a question.
 */
export function usePrice(pair: readonly [RunEntry, RunEntry] | undefined): FixCost | undefined {
  const work = useWorkspace()
  const { stop } = usePlayerState()
  const [, render] = useReducer((count: number) => count + 1, 0)
  const [broken, fixed] = pair?.map(({ run }) => run) ?? []
  useEffect(() => {
    if (!broken || !fixed || known.has(fixed)) return undefined
    const measure = async () => {
      try {
        for (const run of [broken, fixed]) await recordRun(run)
        known.set(fixed, priceIn(broken, fixed, work))
        render()
      } catch (error) {
        if (!(error instanceof LimitExceededError)) throw error
      }
    }
    const timer = setTimeout(() => void measure(), LATER_MS)
    return () => clearTimeout(timer)
  }, [broken, fixed, work])
  return fixed && !stop ? known.get(fixed) : undefined
}
