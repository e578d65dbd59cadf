import { median, percentile } from '../../core/checkers/service-metrics.ts'
import { formatChoices, ScenarioError, formatValue } from '../../core/engine/errors.ts'
import { BROKE, UNDECIDED, type Names, type Outcome } from './outcome.ts'

/**
 * What is read off many runs, and what it comes to. Of a time that is not over when its run ends only the least is known (statisticians
 * call it right-censored). So every figure is worked out twice, with those times at their least and with them endless: it is a number
 * only where both agree.
 */

/** A measure by its id; or of a check by its id whether it broke, as 1 or 0, so that the mean is the share of runs in which it did. */
export type Reading = { readonly measure: string } | { readonly check: string }

/** A number, or "not yet": what it depends on had not happened when the runs ended. */
export type Amount = number | { readonly atLeast: number }

export const isCensored = (amount: Amount): amount is Exclude<Amount, number> => typeof amount !== 'number'
export const leastOf = (amount: Amount): number => (isCensored(amount) ? amount.atLeast : amount)

export interface Observed {
  readonly seed: number
  readonly amount: Amount
}

export interface Sample {
  /** Ascending by the least that each can be; then what is over before what is not, then by seed. */
  readonly observed: readonly Observed[]
  /** How many of those are "not yet". */
  readonly notYet: number
  /** Runs with nothing to measure, which are not among those; of a check, runs that left it undecided, which are, as 0. */
  readonly silent: number
}

/** `outcomes` ascend by seed. Throws a `ScenarioError` where the protocol has no such measure or check. */
export function sampleOf(outcomes: readonly Outcome[], reading: Reading, names: Names): Sample {
  const place = placeOf(reading, names)
  const isCheck = 'check' in reading
  const observed = outcomes
    .flatMap((outcome): readonly Observed[] => {
      const amount = isCheck ? Number(outcome.verdicts[place] === BROKE) : amountIn(outcome, place)
      return amount === null ? [] : [{ seed: outcome.seed, amount }]
    })
    .sort(({ amount: a }, { amount: b }) => leastOf(a) - leastOf(b) || Number(isCensored(a)) - Number(isCensored(b)))
  return {
    observed,
    notYet: observed.filter(({ amount }) => isCensored(amount)).length,
    silent: isCheck
      ? outcomes.filter(({ verdicts }) => verdicts[place] === UNDECIDED).length
      : outcomes.length - observed.length,
  }
}

/** Its place among the names. Throws a `ScenarioError` where it has none. */
function placeOf(reading: Reading, { checks, measures }: Names): number {
  const [path, id, known] =
    'check' in reading ? ['check', reading.check, checks] : ['measure', reading.measure, measures]
  const ids = known.map((each) => each.id)
  if (!ids.includes(id)) throw new ScenarioError(path, formatValue(id), formatChoices(ids))
  return ids.indexOf(id)
}

/** `measure` is its place among the names; null where the run has nothing to measure. */
export function amountIn({ measures, notYet }: Outcome, measure: number): Amount | null {
  const atLeast = notYet?.[measure]
  return atLeast === undefined ? (measures[measure] ?? null) : { atLeast }
}

/** `figure` must not fall when one of its values rises. */
function bounded({ observed }: Sample, figure: (sorted: readonly number[]) => number | null): Amount | null {
  const least = figure(observed.map(({ amount }) => leastOf(amount)))
  const over = observed.flatMap(({ amount }) => (isCensored(amount) ? [] : [amount]))
  const most = figure(observed.map((_, i) => over[i] ?? Infinity))
  return least === null || least === most ? least : { atLeast: least }
}

/** These three are null where no run has anything to measure. */
export const meanOf = (sample: Sample): Amount | null =>
  bounded(sample, (all) => (all.length === 0 ? null : all.reduce((sum, each) => sum + each, 0) / all.length))

export const medianOf = (sample: Sample): Amount | null => bounded(sample, median)

/** The smallest value that at least so many percent do not exceed: 0 is the lowest, 100 the highest. */
export const percentileOf = (sample: Sample, percent: number): Amount | null =>
  bounded(sample, (sorted) => percentile(sorted, percent))

/** The run that stands at that percentile; of several alike, the one with the lowest seed. */
export function runAt({ observed }: Sample, percent: number): Observed | undefined {
  const there = observed[percentile([...observed.keys()], percent) ?? 0]?.amount
  if (there === undefined) return undefined
  return observed.find(({ amount }) => leastOf(amount) === leastOf(there) && isCensored(amount) === isCensored(there))
}
