import { inputLimits } from '../../core/engine/input-limits.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { joinWithCommas } from '../../view-model/scene/display-names.ts'
import { getSweepParameters, getParameterScale, getDefaultSweepValues } from '../../runtime/batch/parameters.ts'
import {
  buildSweepCell,
  getAxisSettings,
  type ParameterSetting,
  type SweepAxis,
} from '../../runtime/batch/sweep-grid.ts'
import {
  getRangeAround,
  DEFAULT_SWEEP_STEPS,
  getRangeValues,
  type SweepRange,
} from '../../runtime/batch/sweep-values.ts'
import {
  getParameterAxisLabel,
  describeParameterSetting,
  formatParameterValue,
} from '../../view-model/narration/parameter-labels.ts'
import type { BatchSpec, ParameterChoice, BatchSeries } from './store.ts'

export const getBatchParameters = memoizeWeak((plan: Plan) => getSweepParameters(plan, inputLimits.nodes))

/** The most ticks on the x axis, and the most lines. More would be unreadable. */
export const MAX_SWEEP_STEPS = [25, 5] as const

/** Returns the default number of values for a sweep axis. Touch screens get fewer, wider columns. */
const getDefaultSteps = (index: number): number =>
  index > 0 ? 3 : matchMedia('(pointer: coarse)').matches ? 7 : DEFAULT_SWEEP_STEPS

/** A sweep axis selected in the form. `range` is `undefined` for a non-numeric parameter. */
export type SelectedAxis = SweepAxis & { readonly range: SweepRange | undefined }

/** Resolves the chosen parameters, up to the first that the plan lacks (its intervention may have been removed). */
export function getSelectedAxes(plan: Plan, chosen: readonly ParameterChoice[]): readonly SelectedAxis[] {
  const axes: SelectedAxis[] = []
  for (const [index, { id, range: chosenRange }] of chosen.entries()) {
    const parameter = getBatchParameters(plan).find((candidate) => candidate.id === id)
    if (!parameter) break
    const scale = getParameterScale(parameter)
    const range = scale && (chosenRange ?? getRangeAround(Number(parameter.current), scale, getDefaultSteps(index)))
    axes.push({ parameter, range, values: range ? getRangeValues(range, scale) : getDefaultSweepValues(parameter) })
  }
  return axes
}

/** Builds a sweep along `first`, with one line per base series or per value of `second`. */
export function buildSweepSpec(
  plan: Plan,
  baseSeries: readonly BatchSeries[],
  first: SweepAxis,
  second: SweepAxis | undefined,
): BatchSpec {
  const lines = baseSeries.flatMap((base): readonly { base: BatchSeries; settings: readonly ParameterSetting[] }[] => {
    if (!second) return [{ base, settings: [] }]
    return getAxisSettings(second).map((setting) => {
      const title = describeParameterSetting(setting, plan)
      return { base: { ...base, title, inlineTitle: title }, settings: [setting] }
    })
  })
  const cells = lines.flatMap(({ base, settings }, line) =>
    getAxisSettings(first).map((setting, step) => {
      const cellSettings = [setting, ...settings]
      const difference = joinWithCommas([
        ...(base.difference ? [base.difference] : []),
        ...cellSettings.map((item) => describeParameterSetting(item, plan)),
      ])
      const series = { ...base, difference, pointIndex: { line, step }, expect: [] }
      return { series, cell: buildSweepCell(base.scenario, plan.protocol, cellSettings) }
    }),
  )
  return {
    series: cells.flatMap(({ series, cell }) => ('scenario' in cell ? [{ ...series, ...cell }] : [])),
    sweep: {
      xLabel: getParameterAxisLabel(first.parameter, plan),
      ticks: getAxisSettings(first).map((setting, step) => ({
        label: formatParameterValue(setting),
        x: typeof setting.value === 'number' ? setting.value : step,
        title: describeParameterSetting(setting, plan),
      })),
      lines: lines.map(({ base: { title, inlineTitle } }) => ({ title, inlineTitle })),
      invalid: cells.flatMap(({ series: { pointIndex }, cell }) =>
        'error' in cell ? [{ pointIndex, reason: cell.error }] : [],
      ),
    },
  }
}
