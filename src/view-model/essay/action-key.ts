import type { Intervention } from '../../core/engine/interventions.ts'
import type { UntimedIntervention } from '../../runtime/player/player.ts'
import type { Figure } from './figure.ts'

/** The name of an act of the figure that has all of these lines, whether they came by its verb or by a touch on the stage. */
export const verbOf = ({ acts }: Figure, lines: readonly Intervention[]): string | undefined =>
  Object.entries(acts).find(([, own]) => lines.every((line) => own.map(effectOf).includes(effectOf(line))))?.[0]

/** The same text for lines that do the same: whenever they come, wherever a crack was drawn, and from whichever end a link is named. */
function effectOf(line: UntimedIntervention): string {
  if (line.do === 'partition') return JSON.stringify(line.sides.map((side) => side.toSorted().join()).toSorted())
  const [from, to] = line.do === 'cut' && !line.oneWay ? [line.from, line.to].toSorted() : []
  const fields = Object.entries({ ...line, ...(from && { from, to }), atMs: 0 })
  return JSON.stringify(fields.toSorted(([a], [b]) => (a < b ? -1 : 1)))
}
