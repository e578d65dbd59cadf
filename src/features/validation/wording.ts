import { hasWideTolerance, type StudyComparison } from '../../runtime/validation/compare.ts'
import type { Experiment, PublishedValue, Study } from '../../runtime/validation/study.ts'
import { isCensored, type CensoredNumber } from '../../runtime/batch/sample.ts'
import { formatNumber } from '../../view-model/narration/format-metrics.ts'
import { translate } from '../../lib/i18n.ts'
import { strings } from './strings.ts'

/** Four digits; a small share keeps them, where `formatNumber` would make a 0 of it. */
function figureText(value: number): string {
  const short = Number(value.toPrecision(4))
  return Math.abs(value) < 10 ? String(short) : formatNumber(Math.abs(value) < 1000 ? short : Math.round(value))
}

/** As the source prints it, without what a multiplication leaves in the last digits. */
const printedText = (value: number): string =>
  Math.abs(value) < 1000 ? String(Number(value.toPrecision(10))) : formatNumber(value)

export const oursText = (ours: CensoredNumber | null): string =>
  ours === null ? '–' : isCensored(ours) ? strings.atLeast({ number: figureText(ours.atLeast) }) : figureText(ours)

export function theirsText({ value, bound: at }: PublishedValue): string {
  const number = printedText(value)
  return at === undefined ? number : at === 'most' ? strings.atMost({ number }) : strings.atLeast({ number })
}

export const toleranceText = (published: PublishedValue): string =>
  hasWideTolerance(published) ? strings.weakCheck({ tolerance: rangeText(published) }) : rangeText(published)

function rangeText({ tolerance, bound: at }: PublishedValue): string {
  if (typeof tolerance !== 'number')
    return strings.fromTo({ from: printedText(tolerance[0]), to: printedText(tolerance[1]) })
  if (tolerance > 0) return strings.plusMinus({ number: printedText(tolerance) })
  return at === undefined ? strings.exactly() : ''
}

export const inUnit = ({ title, unit }: { title: string; unit?: string }): string =>
  unit ? strings.inUnit({ title: translate(title), unit: translate(unit) }) : translate(title)

export const publishedIn = ({ points }: Experiment): readonly PublishedValue[] =>
  points.flatMap(({ published }) => Object.values(published))

type Result = Pick<StudyComparison, 'isMatch' | 'published'>

/** The results that the tests expect, for a study that has not been run on this page. */
export const expectedResults = (experiment: Experiment): readonly Result[] =>
  publishedIn(experiment).map((published) => ({ published, isMatch: !published.discrepancy }))

export function verdictText(results: readonly Result[], study: Study | undefined): string {
  const verdict = countText(results)
  return study?.calibration === undefined ? verdict : strings.calibrated({ verdict })
}

function countText(results: readonly Result[]): string {
  const all = results.length
  const differing = results.filter(({ isMatch }) => isMatch === false)
  const open = results.filter(({ isMatch }) => isMatch === null).length
  if (differing.length > 0) {
    const isSourceAtFault = differing.every(({ published }) => published.discrepancy?.cause === 'source')
    return (isSourceAtFault ? strings.someNotReproducible : strings.someDiffer)({
      count: differing.length,
      all,
    })
  }
  return open > 0 ? strings.someOpen({ count: open, all }) : strings.allMatch({ count: all })
}
