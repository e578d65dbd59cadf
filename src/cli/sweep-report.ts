import type { Plan } from '../core/engine/plan.ts'
import { getDefaultSweepValues, type SweepParameter } from '../runtime/batch/parameters.ts'
import { getOutcomeColumns, type OutcomeColumns, type RunOutcome } from '../runtime/batch/outcome.ts'
import { getBatchMetricId, getAvailableMetrics, getDefaultMetric } from '../runtime/batch/metrics.ts'
import { findRunAtPercentile, buildSample, type BatchMetric } from '../runtime/batch/sample.ts'
import { summarizeSample } from '../runtime/batch/summary.ts'
import { countVerdicts } from '../runtime/batch/totals.ts'
import {
  formatCensored,
  getParameterName,
  getParameterNotes,
  describeParameterSetting,
  formatParameterValue,
  formatCurrentParameterValue,
} from '../view-model/narration/parameter-labels.ts'
import { getMetricLabel } from '../view-model/narration/format-metrics.ts'
import { oneNamed, print, printWhole, type ExitStatus } from './command.ts'
import type { GridPoint, Job, Played } from './sweep-job.ts'
import { plural, section } from './table.ts'

/** What a sweep has come to, as tables or as JSON. It depends on the runs alone, not on who has played them or when. */

interface Swept {
  readonly job: Job
  readonly plan: Plan
  readonly points: readonly GridPoint[]
  /** One for each point. */
  readonly played: readonly Played[]
}

/** One run that fails is enough for a point to have none: the others alone would give a false picture. */
interface Row extends Pick<GridPoint, 'settings'> {
  readonly outcomes: readonly RunOutcome[]
  readonly whyNot: string | undefined
}

/** Throws a `UsageError` for what is neither measured nor checked. */
export function readingsNamed(ids: readonly string[], { checks, measures }: OutcomeColumns): readonly BatchMetric[] {
  const known = [...measures, ...checks].map(({ id }) => id)
  return ids.map((typed) => {
    const id = oneNamed('read', typed, known)
    return measures.some((each) => each.id === id) ? { measure: id } : { check: id }
  })
}

/** `asked`: empty where nobody has chosen. */
export function printSweep(swept: Swept, asked: readonly BatchMetric[], json: boolean): ExitStatus {
  const rows = swept.points.map(({ settings, cell }, place): Row => {
    const { outcomes = [], failure } = swept.played[place] ?? {}
    const whyNot = 'error' in cell ? cell.error : failure && `seed ${failure.seed}: ${failure.why}`
    return { settings, outcomes: whyNot === undefined ? outcomes : [], whyNot }
  })
  if (json) printWhole(JSON.stringify(reportOf(swept, rows, asked), null, 2))
  else print(linesOf(swept, rows, asked))
  return rows.every(({ whyNot }) => whyNot === undefined) ? 0 : 3
}

/** With the seeds of the runs at its ends and in its middle. */
function measured(outcomes: readonly RunOutcome[], measure: string, names: OutcomeColumns) {
  const sample = buildSample(outcomes, { measure }, names)
  const summary = summarizeSample(sample)
  const [min, median, max] = [0, 50, 100].map((percent) => findRunAtPercentile(sample, percent)?.seed)
  return summary && { ...summary, seeds: { min, median, max } }
}

function checked(outcomes: readonly RunOutcome[], check: string, names: OutcomeColumns) {
  const place = names.checks.findIndex(({ id }) => id === check)
  const worst = findRunAtPercentile(buildSample(outcomes, { check }, names), 100)
  return { ...countVerdicts(outcomes, place + 1)[place], firstBroken: worst?.amount === 1 ? worst.seed : null }
}

/** Its shape is a contract. A figure that is "not yet" is `{ atLeast }`, never a number. */
function reportOf({ job, plan }: Swept, rows: readonly Row[], asked: readonly BatchMetric[]) {
  const names = getOutcomeColumns(plan.protocol, plan.scenario)
  const byId = <T>(all: readonly { readonly id: string }[], of: (id: string) => T) =>
    Object.fromEntries(
      all
        .filter(({ id }) => asked.length === 0 || asked.map(getBatchMetricId).includes(id))
        .map(({ id }) => [id, of(id)]),
    )
  return {
    scenario: job.scenario.id,
    protocol: plan.protocol.id,
    firstSeed: job.scenario.seed,
    seeds: job.seeds,
    dials: job.dials,
    points: rows.map(({ settings, outcomes, whyNot }) => ({
      at: Object.fromEntries(settings.map(({ parameter: dial, value }) => [dial.id, value])),
      ...(whyNot === undefined
        ? {
            checks: byId(names.checks, (id) => checked(outcomes, id, names)),
            measures: byId(names.measures, (id) => measured(outcomes, id, names)),
          }
        : { whyNot }),
    })),
  }
}

function linesOf({ job, plan }: Swept, rows: readonly Row[], asked: readonly BatchMetric[]): readonly string[] {
  const names = getOutcomeColumns(plan.protocol, plan.scenario)
  const { id, title, seed } = job.scenario
  const dials = rows[0]?.settings.map(({ parameter: dial }) => dial) ?? []
  const offered = getAvailableMetrics(
    rows.flatMap(({ outcomes }) => outcomes),
    names,
  )
  const usual = getDefaultMetric(offered, job.scenario)
  const readings = asked.length > 0 ? asked : usual === undefined ? [] : [{ measure: usual }]
  const others = [...offered.varying, ...offered.violated].filter(
    (each) => !readings.map(getBatchMetricId).includes(each),
  )
  const tables = readings.flatMap((reading) => tableOf(reading, rows, dials, names))
  return [
    `${id} · ${title}`,
    `${plan.protocol.id}, ${plural(rows.length, 'point')} of ${plural(job.seeds, 'run')} each, from seed ${seed} on`,
    ...dials.map((dial) =>
      [`${dial.id}: ${getParameterName(dial, plan)}.`, ...getParameterNotes(dial, plan)].join(' '),
    ),
    ...tables,
    ...(tables.some((line) => line.includes('≥'))
      ? ['', '≥: not yet. Some runs ended before it was over, so only the least is known.']
      : []),
    ...section(
      'Cannot be played',
      rows.flatMap(({ settings, whyNot }) =>
        whyNot === undefined ? [] : [[settings.map((each) => describeParameterSetting(each, plan)).join(', '), whyNot]],
      ),
    ),
    ...(others.length > 0 ? ['', `What else differs or breaks, for --read: ${others.join(', ')}`] : []),
  ]
}

const figures = ['min', 'p5', 'median', 'p95', 'max', 'mean'] as const

function tableOf(
  reading: BatchMetric,
  rows: readonly Row[],
  dials: readonly SweepParameter[],
  names: OutcomeColumns,
): readonly string[] {
  const table = (
    title: string,
    heads: readonly string[],
    cellsOf: (outcomes: readonly RunOutcome[]) => readonly (string | number | null | undefined)[],
  ) =>
    section(title, [
      [...dials.map(({ id }) => id), ...heads],
      ...rows.map(({ settings, outcomes, whyNot }) => {
        const cells = whyNot === undefined ? cellsOf(outcomes) : []
        return [...settings.map(formatParameterValue), ...heads.map((_, i) => String(cells[i] ?? '–'))]
      }),
    ])
  if ('check' in reading) {
    return table(reading.check, ['held', 'broke', 'undecided', 'first seed that broke it'], (outcomes) => {
      const { held, broke, undecided, firstBroken } = checked(outcomes, reading.check, names)
      return [held, broke, undecided, firstBroken]
    })
  }
  const heads = [...figures, 'not yet', 'lack it', 'seeds of min, median, max']
  return table(`${reading.measure}: ${getMetricLabel(reading.measure, names.measures)}`, heads, (outcomes) => {
    const summary = measured(outcomes, reading.measure, names)
    if (!summary) return [...figures.map(() => null), 0, outcomes.length]
    const { notYet, silent, seeds } = summary
    return [
      ...figures.map((figure) => formatCensored(summary[figure])),
      notYet,
      silent,
      Object.values(seeds).join(', '),
    ]
  })
}

export const dialLines = (dials: readonly SweepParameter[], plan: Plan): readonly string[] => [
  `${plan.scenario.id} · ${plan.scenario.title}`,
  ...section('Dials', [
    ['', '', 'now', 'usual values'],
    ...dials.map((dial) => [
      dial.id,
      getParameterName(dial, plan),
      formatCurrentParameterValue(dial),
      getDefaultSweepValues(dial).join(','),
    ]),
  ]),
]
