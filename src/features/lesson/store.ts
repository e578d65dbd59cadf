import { create } from 'zustand'
import type { RunEntry } from '../../runtime/player/run-list.ts'
import type { NarrationMode } from '../../runtime/player/stops.ts'
import { isHeldAtStops } from '../../ui/state/lecture-position.ts'
import { useProgress } from './progress/store.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { usePlayerState, useWorkspace } from '../../ui/state/usePlayer.ts'
import type { Workspace } from '../../ui/state/workspace.ts'
import { narrationOf } from './curriculum.ts'
import { isRetold } from './retold.ts'
import { taskOf } from './task.ts'

interface Desk {
  /** What the rest is about: another piece of work begins anew. */
  readonly work: Workspace | null
  /** The goal, if the learner has asked for it or put it away. */
  readonly isTrying?: boolean
  readonly hasHint?: boolean
  /** The learner wants to be told. */
  readonly isTold?: boolean
}

/** What the learner has chosen in the lesson that is open. */
const useDesk = create<Desk>()(() => ({ work: null }))

export function choose(work: Workspace, choice: Omit<Desk, 'work'>): void {
  const desk = useDesk.getState()
  useDesk.setState({ ...(desk.work === work ? desk : {}), ...choice, work }, true)
}

/** A run as it is told; variants, fixes and attempts are something to look at beside it. */
const isTheStory = ({ variant, title }: RunEntry) => variant === undefined && title === undefined

/** How much the lesson tells of the run that is shown. In a lecture hall, and of a demo, the lecturer decides. */
function narrationNow(work: Workspace): NarrationMode {
  if (isHeldAtStops(work)) return 'each'
  const { runs, shown } = work.player.getState()
  const entry = runs[shown]
  const desk = useDesk.getState()
  const isTold = desk.work === work && desk.isTold === true
  if (!work.isPreset || isTold || !entry || !isTheStory(entry)) return 'full'
  if (isRetold(entry, work.origin)) return 'each'
  if (useUi.getState().theme === 'projector') return 'full'
  const { telling, scenarios } = useProgress.getState()
  return telling === 'fading' ? narrationOf(work.origin.id, scenarios) : telling
}

export function keepNarration(work: Workspace): () => void {
  const { player } = work
  const update = () => {
    const narration = narrationNow(work)
    if (player.getState().narration !== narration) player.setNarration(narration)
  }
  update()
  const stops = [player, useProgress, useDesk, useUi].map((each) => each.subscribe(update))
  return () => stops.forEach((stop) => stop())
}

export function useHasHint(): boolean {
  const work = useWorkspace()
  const desk = useDesk()
  return desk.work === work && desk.hasHint === true
}

/** Whether a student is working on a lecturer's exercise. Its goal and its Hand in button cannot be dismissed. */
export function useIsInExercise(): boolean {
  const isPresenting = useUi(({ theme }) => theme === 'projector')
  return taskOf(useWorkspace())?.isExercise === true && !isPresenting
}

/** Whether the goal is shown: when it is tried, where nothing else is told, and where it is what the audience is to do. */
export function useIsTrying(): boolean {
  const work = useWorkspace()
  const desk = useDesk()
  const { narration } = usePlayerState()
  const chosen = desk.work === work ? desk.isTrying : undefined
  return useIsInExercise() || (chosen ?? narration === 'none')
}
