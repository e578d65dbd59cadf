import { ScenarioError } from '../../core/engine/errors.ts'
import { describeIntervention } from '../../view-model/scene/intervention-labels.ts'
import type { UntimedIntervention, Player } from '../../runtime/player/player.ts'
import { getStopsForExport } from '../../runtime/player/stops.ts'
import type { Run } from '../../runtime/run.ts'
import { translate } from '../../lib/i18n.ts'
import { useUi } from './ui-store.ts'
import { strings } from '../strings.ts'

/** Whether the engine takes it; what it refuses is said in words, and nothing has happened. */
export function isTaken(work: () => void): boolean {
  try {
    work()
    return true
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    useUi.getState().showToast({ text: translate(error.message) })
    return false
  }
}

/**
 * Everything that people do to a run goes through here: the act becomes a line of the script, or several, and a toast offers to take it
 * back.
 */
export function intervene(player: Player, ...lines: readonly UntimedIntervention[]): void {
  const before = player.run()
  const runs = player.getState().runs.length
  if (!isTaken(() => player.intervene(...lines))) return
  const { runs: now, shown } = player.getState()
  const words = lines.map((line) => describeIntervention({ ...line, atMs: 0 }, before.plan)).join('. ')
  const fork = now.length > runs ? now[shown]?.id : undefined
  const done = fork === undefined ? strings.done({ act: words }) : strings.doneInNewRun({ act: words, id: fork })
  if (!tellOfDoubt(player, before, done)) {
    useUi.getState().showToast({ text: done, undo: true, acts: player.session().past.length })
  }
}

/** Of stops that may be untrue since the run was changed: they stay, and somebody should look at them. False: there are no more than before. */
export function tellOfDoubt(player: Player, before: Run, done = ''): boolean {
  const count = inDoubt(player.run()) - inDoubt(before)
  if (count <= 0) return false
  const text = strings.inDoubt({ done, count }).trim()
  useUi.getState().showToast({ text, undo: true, acts: player.session().past.length, isNews: true })
  return true
}

const inDoubt = ({ timeline }: Run): number =>
  getStopsForExport(timeline).filter(({ mayBeUntrue }) => mayBeUntrue).length
