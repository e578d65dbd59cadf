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
import type { Asked, DialChoice, Series } from './store.ts'

/** From the dials that are chosen to the series that are played. */

export const dialsOnPage = memoizeWeak((plan: Plan) => getSweepParameters(plan, inputLimits.nodes))

/** Along the axis, and curves: more could not be told apart. */
export const STEPS_MOST = [25, 5] as const

/** A finger needs wider columns. */
const usualSteps = (place: number): number =>
  place > 0 ? 3 : matchMedia('(pointer: coarse)').matches ? 7 : DEFAULT_SWEEP_STEPS

/** `span`: undefined where the dial takes no numbers. */
export type ChosenTurn = SweepAxis & { readonly span: SweepRange | undefined }

/** As far as the plan has such dials: a line of the script may have been taken away since. */
export function turnsOf(plan: Plan, chosen: readonly DialChoice[]): readonly ChosenTurn[] {
  const turns: ChosenTurn[] = []
  for (const [place, { id, span: given }] of chosen.entries()) {
    const dial = dialsOnPage(plan).find((each) => each.id === id)
    if (!dial) break
    const scale = getParameterScale(dial)
    const span = scale && (given ?? getRangeAround(Number(dial.current), scale, usualSteps(place)))
    turns.push({ parameter: dial, span, values: span ? getRangeValues(span, scale) : getDefaultSweepValues(dial) })
  }
  return turns
}

/** A curve for each of the series that there would be without a dial, or for each value of a second one. */
export function sweepOf(plan: Plan, plain: readonly Series[], first: SweepAxis, second: SweepAxis | undefined): Asked {
  const lines = plain.flatMap((base): readonly { base: Series; settings: readonly ParameterSetting[] }[] => {
    if (!second) return [{ base, settings: [] }]
    return getAxisSettings(second).map((setting) => {
      const title = describeParameterSetting(setting, plan)
      return { base: { ...base, title, within: title }, settings: [setting] }
    })
  })
  const cells = lines.flatMap(({ base, settings }, line) =>
    getAxisSettings(first).map((setting, step) => {
      const all = [setting, ...settings]
      const differs = joinWithCommas([
        ...(base.differs ? [base.differs] : []),
        ...all.map((each) => describeParameterSetting(each, plan)),
      ])
      const series = { ...base, differs, spot: { line, step }, expect: [] }
      return { series, cell: buildSweepCell(base.scenario, plan.protocol, all) }
    }),
  )
  return {
    series: cells.flatMap(({ series, cell }) => ('scenario' in cell ? [{ ...series, ...cell }] : [])),
    sweep: {
      across: getParameterAxisLabel(first.parameter, plan),
      ticks: getAxisSettings(first).map((setting, step) => ({
        label: formatParameterValue(setting),
        x: typeof setting.value === 'number' ? setting.value : step,
        title: describeParameterSetting(setting, plan),
      })),
      lines: lines.map(({ base: { title, within } }) => ({ title, within })),
      refused: cells.flatMap(({ series: { spot }, cell }) => ('error' in cell ? [{ spot, why: cell.error }] : [])),
    },
  }
}
