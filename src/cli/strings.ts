import type { ExpectationResult } from '../core/checkers/expectations.ts'
import type { Verdict } from '../core/checkers/verdict.ts'
import type { Plan } from '../core/engine/plan.ts'
import type { TraceEvent } from '../core/engine/trace.ts'
import { formatTime } from '../view-model/scene/display-names.ts'
import { convertTimeUnits, narrateEvent } from '../view-model/scene/narrate.ts'
import { formatDuration } from '../view-model/scene/format-duration.ts'
import type { FinishedRun, VariantCost } from '../runtime/verdicts.ts'
import type { Report } from './report.ts'
import type { BatchTotals } from '../runtime/batch/totals.ts'
import { formatNumber } from '../view-model/narration/format-metrics.ts'
import { mark, plural, section } from './table.ts'

/** What people read where `--json` was not asked for. */

/** Exact, unless a second stands for something else. */
const lengthText = ({ endsAt, protocol }: Plan): string =>
  protocol.timeUnit === undefined ? `${formatNumber(endsAt / 1000)} ms` : formatDuration(endsAt, protocol)

export function storyOf(run: FinishedRun, report: Report): readonly string[] {
  const { scenario } = run.plan
  const { operations } = report
  const variant = report.variant === null ? '' : `, variant ${report.variant}`
  return [
    `${scenario.id} · ${scenario.title}${variant}`,
    `${report.protocol}, seed ${report.seed}, ${lengthText(run.plan)}, ${plural(report.events, 'event')}, checksum ${report.checksum}`,
    ...section(
      'Verdicts',
      run.verdicts.map(({ check, holds, why }) => [mark(holds), check, convertTimeUnits(why, run.plan)]),
    ),
    ...section('Measures', measureRows(report.measures)),
    ...section('Operations', [
      [`${operations.ok} ok, ${operations.failed} failed, ${operations.unknown} unknown, ${operations.open} open`],
    ]),
    ...section(
      'Nodes',
      Object.entries(report.nodes).map(([id, { up, role, state, epoch }]) => [
        id,
        up,
        role,
        epoch === undefined ? state : `${state}, epoch ${epoch}`,
      ]),
    ),
    ...(report.price ? section('Price', [[priceText(report.price)]]) : []),
  ]
}

const measureRows = (measures: Readonly<Record<string, number | null>>) =>
  Object.entries(measures).map(([name, value]) => [name, value === null ? '–' : formatNumber(value)])

function priceText(price: VariantCost): string {
  if ('words' in price) return price.words
  const [broken, fixed] = [price.broken, price.fixed].map((value) => (value === null ? '–' : formatNumber(value)))
  return `${price.name}: ${broken} → ${fixed} ${price.unit}`
}

export const talesOf = ({ runs, verdicts, measures, notYet = {} }: BatchTotals): readonly string[] => [
  plural(runs, 'run'),
  ...section(
    'Verdicts',
    verdicts.map(({ check, held, broke, undecided }) => [
      check,
      `held ${held}, broke ${broke}, undecided ${undecided}`,
    ]),
  ),
  ...section('Measures', [
    ['', 'min', 'mean', 'median', 'p95', 'max'],
    ...Object.entries(measures).map(([name, spread]) => [
      name,
      ...(spread
        ? [spread.min, spread.mean, spread.median, spread.p95, spread.max].map(formatNumber)
        : ['–', '–', '–', '–', '–']),
    ]),
  ]),
  ...section(
    'Not yet: above, these count only as far as they had come when the run ended',
    Object.entries(notYet).map(([name, count]) => [name, `not over in ${count} of ${plural(runs, 'run')}`]),
  ),
]

/** One reason for each check. */
export const undecidedOf = (verdicts: readonly Verdict[]): readonly string[] =>
  section('Undecided', [...new Map(verdicts.toReversed().map(({ check, why }) => [check, why]))].toReversed())

export const expectationsOf = (judged: readonly ExpectationResult[]): readonly string[] =>
  section(
    'Expected',
    judged.map(({ met, isUndecided, why }) => [mark(isUndecided ? null : met), why]),
  )

/** Of a virtual day there are three decimals, as of a millisecond. */
const FINE = 1000

/** One line for each event: when, and what happened. */
export function traceLines(trace: readonly TraceEvent[], plan: Plan): readonly string[] {
  const times = trace.map(({ at }) =>
    plan.protocol.timeUnit === undefined ? `${(at / 1000).toFixed(3)} ms` : formatTime(at, plan, FINE),
  )
  const width = times.at(-1)?.length ?? 0
  return trace.map((event, i) => `${times[i]?.padStart(width)}  ${narrateEvent(event, { plan, trace })}`)
}
