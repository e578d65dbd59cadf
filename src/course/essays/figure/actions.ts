import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { UntimedIntervention } from '#visualizer/player/commands/editing.ts'
import type { EssayFigure } from './types.ts'

/** Returns the name of the figure's first action that contains all of `interventions`, if any. */
export const findFigureAction = ({ acts }: EssayFigure, interventions: readonly Intervention[]): string | undefined =>
  Object.entries(acts).find(([, action]) =>
    interventions.every((intervention) => action.map(getEffectKey).includes(getEffectKey(intervention))),
  )?.[0]

/** Returns a key that is equal for interventions with the same effect, whenever and however they were entered. */
function getEffectKey(intervention: UntimedIntervention): string {
  if (intervention.do === 'partition')
    return JSON.stringify(intervention.sides.map((side) => side.toSorted().join()).toSorted())
  const [from, to] =
    intervention.do === 'cut' && !intervention.oneWay ? [intervention.from, intervention.to].toSorted() : []
  const fields = Object.entries({ ...intervention, ...(from && { from, to }), atMs: 0 })
  return JSON.stringify(fields.toSorted(([a], [b]) => (a < b ? -1 : 1)))
}
