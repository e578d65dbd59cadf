import type { Player } from '../../../runtime/player/player.ts'
import { intervene } from '../../state/intervene.ts'
import type { Point } from '../../../view-model/scene/layout/geometry.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import { useUi } from '../../state/ui-store.ts'
import { interventionForTool, canApplyTool, getToolForm, resolveToolTarget, pauseAtMessage } from './fault-tools.ts'
import type { FaultTool } from '../../state/stage-target.ts'

/** Whether the run was playing when the tool was activated. If so, playback resumes afterwards. */
let wasPlaying = false

/** Activates the tool and pauses the run, or deactivates the tool if it is already active. */
export function activateTool(player: Player, tool: FaultTool): void {
  const { tool: active } = useUi.getState()
  if (active === tool) return deactivateTool(player)
  if (!active) wasPlaying = player.getState().status === 'playing'
  if (tool === 'drop') pauseAtMessage(player)
  else player.pause()
  useUi.setState({ tool, menu: null })
}

export function deactivateTool(player: Player): void {
  if (!useUi.getState().tool) return
  useUi.setState({ tool: null })
  if (wasPlaying) player.play()
}

/**
 * Applies the active tool to the clicked target, or opens a form if the tool needs more input. Returns true if a tool
 * was active, even if it does not apply to this target.
 */
export function applyActiveTool(player: Player, clicked: StageTarget | undefined, pointer: Point): boolean {
  const { tool, openMenu } = useUi.getState()
  if (!tool) return false
  const target = clicked && resolveToolTarget(tool, clicked)
  const world = player.world()
  const { plan } = player.run()
  if (!target || !canApplyTool(tool, target, world, plan)) return true
  const intervention = interventionForTool(tool, target, world)
  if (intervention) intervene(player, intervention)
  deactivateTool(player)
  if (!intervention) openMenu(target, pointer, getToolForm(tool, target, world, plan))
  return true
}
