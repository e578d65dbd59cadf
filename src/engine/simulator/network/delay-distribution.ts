import * as v from 'valibot'
import {
  shortListSchema,
  boundedListSchema,
  MAX_VIRTUAL_TIME_MS,
  nonNegativeMsSchema,
  percentSchema,
  positiveNumberSchema,
  strictObjectSchema,
  type DeepReadonly,
} from '../scenario/schema-primitives.ts'

/**
 * Schemas and sampling for random network delays. Sampling uses only + − × ÷, because `Math.pow` and `Math.log` differ
 * between JavaScript engines and share links depend on the exact values.
 */

const MAX_QUANTILES = 1000

type Quantile = readonly [percent: number, ms: number]

const coversAllPercents = (rows: readonly Quantile[]): boolean => rows[0]?.[0] === 0 && rows.at(-1)?.[0] === 100

const isAscending = (rows: readonly Quantile[]): boolean =>
  rows.every(([percent, ms], i) => {
    const previous = rows[i - 1]
    if (!previous) return true

    const [previousPercent, previousMs] = previous
    return previousPercent <= percent && previousMs <= ms
  })

const quantilesSchema = v.pipe(
  boundedListSchema(v.strictTuple([percentSchema, nonNegativeMsSchema], 'a pair [percent, ms]'), MAX_QUANTILES),
  v.check(
    (rows) => coversAllPercents(rows) && isAscending(rows),
    '[percent, ms] pairs in ascending order from 0 to 100 percent',
  ),
)

/** Creates the schema of one mixture component. `weight` is relative to the other components and defaults to 1. */
const componentSchema = <const Kind extends string, const Fields extends v.ObjectEntries>(kind: Kind, fields: Fields) =>
  strictObjectSchema({ is: v.literal(kind), weight: v.optional(positiveNumberSchema), ...fields })

const distributionSchema = v.variant(
  'is',
  [
    componentSchema('exponential', { meanMs: positiveNumberSchema }),
    /** Pareto distribution: P(delay > t) = (`minMs` / t) ^ `alpha`. */
    componentSchema('pareto', { minMs: positiveNumberSchema, alpha: positiveNumberSchema }),
    /** Empirical distribution, interpolated linearly between the given quantiles. */
    componentSchema('measured', { quantiles: quantilesSchema }),
  ],
  'a distribution whose "is" is one of exponential, pareto, measured',
)

export const delayMixtureSchema = v.pipe(
  shortListSchema(distributionSchema),
  v.minLength(1, 'at least one distribution'),
)

type Distribution = DeepReadonly<v.InferOutput<typeof distributionSchema>>
export type DelayMixture = readonly Distribution[]

/** Maps a uniform `u` in [0, 1) to a delay. `u` selects both the component and its quantile. */
export function sampleDelayMs(mix: DelayMixture, u: number): number {
  const totalWeight = mix.reduce((sum, { weight = 1 }) => sum + weight, 0)

  let rest = u * totalWeight
  for (const component of mix) {
    const { weight = 1 } = component
    if (rest < weight) return Math.min(quantileMs(component, rest / weight), MAX_VIRTUAL_TIME_MS)
    rest -= weight
  }

  // Reached only through floating-point rounding.
  return 0
}

function quantileMs(component: Distribution, p: number): number {
  if (component.is === 'exponential') return component.meanMs * negativeLog(1 - p)
  if (component.is === 'pareto') return component.minMs * exp(negativeLog(1 - p) / component.alpha)

  const pct = p * 100
  const index = component.quantiles.findIndex((row) => row[0] > pct)
  const [lowPct = 0, lowMs = 0] = component.quantiles[index - 1] ?? []
  const [highPct = 1, highMs = 0] = component.quantiles[index] ?? []
  return lowMs + ((highMs - lowMs) * (pct - lowPct)) / (highPct - lowPct)
}

// oxlint-disable-next-line oxc/approx-constant -- the last bit of `Math.LN2` is implementation-defined
const LN_2 = 0.693_147_180_559_945_3
/** The highest power in the series of `negativeLog`. */
const LOG_SERIES_DEGREE = 19
const EXP_SQUARINGS = 28

/** Returns −ln x for x in (0, 1], to nine decimals, from the series of 2 artanh((1 − x) / (1 + x)) for x ≥ ½. */
function negativeLog(x: number): number {
  if (x < 0.5) return LN_2 + negativeLog(2 * x)

  const z = (1 - x) / (1 + x)
  let sum = 0
  for (let n = LOG_SERIES_DEGREE; n > 0; n -= 2) sum = sum * z * z + 1 / n
  return 2 * z * sum
}

/** Approximates eˣ by squaring (1 + x / 2²⁸) 28 times. Accurate to six digits up to x = 20. */
function exp(x: number): number {
  let power = 1 + x / (1 << EXP_SQUARINGS)
  for (let i = 0; i < EXP_SQUARINGS; i++) power *= power
  return power
}
