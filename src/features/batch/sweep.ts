import { inputLimits } from '../../core/engine/input-limits.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import { commas } from '../../view-model/scene/display-names.ts'
import { dialsOf, scaleOf, usualValues } from '../../runtime/batch/parameters.ts'
import { cellAt, settingsOf, type Setting, type SweepAxis } from '../../runtime/batch/grid.ts'
import { spanAround, STEPS, valuesIn, type Span } from '../../runtime/batch/steps.ts'
import { axisText, settingText, valueText } from '../../view-model/narration/parameter-labels.ts'
import type { Asked, DialChoice, Series } from './store.ts'

/** From the dials that are chosen to the series that are played. */

export const dialsOnPage = memoizeWeak((plan: Plan) => dialsOf(plan, inputLimits.nodes))

/** Along the axis, and curves: more could not be told apart. */
export const STEPS_MOST = [25, 5] as const

/** A finger needs wider columns. */
const usualSteps = (place: number): number => (place > 0 ? 3 : matchMedia('(pointer: coarse)').matches ? 7 : STEPS)

/** `span`: undefined where the dial takes no numbers. */
export type ChosenTurn = SweepAxis & { readonly span: Span | undefined }

/** As far as the plan has such dials: a line of the script may have been taken away since. */
export function turnsOf(plan: Plan, chosen: readonly DialChoice[]): readonly ChosenTurn[] {
  const turns: ChosenTurn[] = []
  for (const [place, { id, span: given }] of chosen.entries()) {
    const dial = dialsOnPage(plan).find((each) => each.id === id)
    if (!dial) break
    const scale = scaleOf(dial)
    const span = scale && (given ?? spanAround(Number(dial.present), scale, usualSteps(place)))
    turns.push({ dial, span, values: span ? valuesIn(span, scale) : usualValues(dial) })
  }
  return turns
}

/** A curve for each of the series that there would be without a dial, or for each value of a second one. */
export function sweepOf(plan: Plan, plain: readonly Series[], first: SweepAxis, second: SweepAxis | undefined): Asked {
  const lines = plain.flatMap((base): readonly { base: Series; settings: readonly Setting[] }[] => {
    if (!second) return [{ base, settings: [] }]
    return settingsOf(second).map((setting) => {
      const title = settingText(setting, plan)
      return { base: { ...base, title, within: title }, settings: [setting] }
    })
  })
  const cells = lines.flatMap(({ base, settings }, line) =>
    settingsOf(first).map((setting, step) => {
      const all = [setting, ...settings]
      const differs = commas([...(base.differs ? [base.differs] : []), ...all.map((each) => settingText(each, plan))])
      const series = { ...base, differs, spot: { line, step }, expect: [] }
      return { series, cell: cellAt(base.scenario, plan.protocol, all) }
    }),
  )
  return {
    series: cells.flatMap(({ series, cell }) => ('scenario' in cell ? [{ ...series, ...cell }] : [])),
    sweep: {
      across: axisText(first.dial, plan),
      ticks: settingsOf(first).map((setting, step) => ({
        label: valueText(setting),
        x: typeof setting.value === 'number' ? setting.value : step,
        title: settingText(setting, plan),
      })),
      lines: lines.map(({ base: { title, within } }) => ({ title, within })),
      refused: cells.flatMap(({ series: { spot }, cell }) => ('whyNot' in cell ? [{ spot, why: cell.whyNot }] : [])),
    },
  }
}
