import { useUi } from '../../ui/state/ui-store.ts'
import { showEvidence } from '../../ui/state/inspector-actions.ts'
import { getRunStatus } from '../../view-model/narration/run-status.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import type { Series } from './store.ts'
import { strings } from './texts.ts'
import { runInterruptibly } from '../../ui/state/time-slicing.ts'

/**
 * Opens the very run that was played under a seed, beside those that are open; where a promise broke in it, at the event that
 * broke it.
 */
export function openRun(work: Workspace, series: Series, seed: number, brokenCheck?: string): void {
  const others = work.player.getState().runs.length
  const { id: run, isNew } = show(work, series, seed)
  if (brokenCheck !== undefined) runInterruptibly(() => showViolation(work, brokenCheck))
  const told = isNew ? (others === 1 ? strings.opened : strings.openedToo) : strings.shown
  useUi.getState().showToast({ text: told({ run, seed }), undo: isNew })
  if (isStageCovered()) useUi.getState().openDrawer(null)
}

/** Two runs of a series, each with what it is called (`typical`); the first is shown. */
export function openPair(work: Workspace, series: Series, first: Named, second: Named): void {
  const one = show(work, series, first.seed)
  const other = show(work, series, second.seed)
  show(work, series, first.seed)
  useUi.getState().showToast({
    text: strings.openedPair({ run: one.id, is: first.name, other: other.id, otherIs: second.name }),
  })
}

export interface Named {
  readonly seed: number
  readonly name: string
}

/** Where the panel lies over the stage, a run would open unseen. */
export const isStageCovered = (): boolean =>
  useUi.getState().theme === 'projector' || !matchMedia('(min-width: 1000px)').matches

function show({ player }: Workspace, { scenario, differs }: Series, seed: number) {
  const run = player.run().derive({ ...scenario, seed }, scenario)
  const same = JSON.stringify(run.plan.scenario)
  const place = player.getState().runs.findIndex((entry) => JSON.stringify(entry.run.plan.scenario) === same)
  if (place < 0)
    player.addRun(run, { title: differs ? strings.seedOf({ what: differs, seed }) : strings.seed({ seed }) })
  else {
    if (player.getState().runs[place]?.isHidden) player.restore(place)
    player.show(place)
  }
  const { runs, shown } = player.getState()
  return { id: runs[shown]?.id ?? '', isNew: place < 0 }
}

function showViolation({ player }: Workspace, check: string): void {
  const run = player.run()
  const { timeline, plan } = run
  timeline.advanceTo(plan.endsAt)
  const violation = getRunStatus(run, timeline.momentAt(plan.endsAt)).violated.find((each) => each.check === check)
  if (violation) showEvidence(player, violation)
}
