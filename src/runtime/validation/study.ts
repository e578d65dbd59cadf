import type { Scenario } from '../../core/engine/scenario.ts'
import type { SweepPoint } from '../batch/sweep.ts'

/**
 * What a study is: one published result, and how to play it here. A file `studies/<id>.ts` exports `study: Study`, pure data; its name is
 * the study's id. It is found by itself.
 */
export interface Study extends Experiment {
  readonly source: Source
  /** Where the numbers were read: the paper's text, or a file in its authors' repository. Never memory, never a quotation. */
  readonly readIn: string
  /** The source gives a rule or a model, and the numbers were worked out from it here: they are not published ones. */
  readonly isWorkedOut?: true
  /** Names each parameter that was fitted to the published numbers. The page and the CLI label the study as calibrated. */
  readonly calibration?: string
}

/** What can be played and compared. The library's scenarios give some, too. */
export interface Experiment {
  readonly title: string
  /** What the source has found, in a sentence or two of our own. */
  readonly claim: string
  /** Where our model differs from the source's, and what had to be chosen because the source does not say. */
  readonly assumptions: readonly string[]
  /** Why the tolerances are what they are: argued from sampling error and the model, before the result was seen. */
  readonly tolerance: string
  /** What all points have in common. */
  readonly scenario: Scenario
  /** What differs from point to point. Without a unit the points are cases, `x` only puts them in order, and no curve joins them. */
  readonly axis: { readonly title: string; readonly unit?: string }
  /** Runs of each point: under the scenario's seed and those that follow it. */
  readonly seeds: number
  /** What is read off the runs of a point, by ids of the study's own. All read the same runs. */
  readonly series: Readonly<Record<string, Series>>
  /** The source's own, ascending by `x`. */
  readonly points: readonly StudyPoint[]
}

type Source = Scenario['sources'][number] & {
  /** The section, table or figure. */
  readonly where: string
}

export type Series = (OfMeasure | OfCheck) & {
  readonly title: string
  /** Of the published numbers; empty where they are counts or ratios. */
  readonly unit: string
  /** Ours in the source's terms is `times` × what was read + `plus`: per cent from a share, periods from ms. */
  readonly times?: number
  readonly plus?: number
  /** The expected values of this series were calculated here, although the rest of the study uses published ones. */
  readonly isWorkedOut?: true
}

/** Where a run has nothing to measure, the point has no number: a mean of the others would flatter it. */
interface OfMeasure {
  readonly measure: string
  readonly take: Statistic
}

/** The share of runs in which it broke, from 0 to 1. If it is undecided in a run, the point has no number. */
interface OfCheck {
  readonly check: string
}

/** `percentile`: from 0 to 100. `within`: the share of runs, from 0 to 1, whose measure lies from the first number to the second. */
export type Statistic =
  | 'mean'
  | 'median'
  | 'max'
  | { readonly percentile: number }
  | { readonly within: readonly [number, number] }

export interface StudyPoint extends SweepPoint {
  /** By the id of the series. A series of which the source says nothing here is left out. */
  readonly published: Readonly<Record<string, Published>>
}

export interface Published {
  readonly value: number
  /** How far ours may lie from it, to either side, in the same unit; or from where to where. */
  readonly tolerance: number | readonly [number, number]
  /** How it comes about, where the study does not say that of all its numbers. */
  readonly says?: string
  /** The source gives only a bound: ours may lie any distance below it (`most`) or above it (`least`). */
  readonly at?: 'most' | 'least'
  /** Set if our result is known to lie outside the tolerance. A test checks that it does. */
  readonly differs?: Difference
}

export interface Difference {
  /** `model`: our model differs from the source's. `source`: an independent check cannot reproduce the source's number either. */
  readonly cause: 'model' | 'source'
  readonly why: string
}
