import { use } from 'react'
import { isOutageSandbox } from '#engine/simulator/scenario/outage-sandbox.ts'
import { isLectureWorkspace, useLecturePosition } from '#visualizer/player/ui/state/lecture-position.ts'
import { useNavigation } from '#visualizer/player/ui/state/navigation.ts'
import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import { useWorkspace } from '#visualizer/player/ui/state/usePlayer.ts'
import { WorkspaceOpenerContext } from '#visualizer/player/ui/state/workspace-context.ts'
import { findStep, type Step } from './steps.ts'

/**
 * Returns the step of the course that the open scenario, sandbox or challenge is. There is none in an embed, a presentation
 * or a lecture (which includes its exercises), nor for an outage's sandbox, or a run that someone else wrote or that another
 * page generated.
 */
export function useRunStep(): Step | undefined {
  const workspace = useWorkspace()
  const path = useNavigation((state) => state.path)
  const isEmbed = use(WorkspaceOpenerContext) === null
  const isInLecture = useLecturePosition(() => isLectureWorkspace(workspace))
  const isPresenting = useUiStore((ui) => ui.isPresenting)
  const { isWelcome, shareLinkHasCustomText, parentPage } = workspace
  if (isEmbed || isInLecture || isPresenting || isOutageSandbox(workspace.origin)) return undefined
  return isWelcome || shareLinkHasCustomText || parentPage ? undefined : findStep(path)
}
