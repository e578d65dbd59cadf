import type { Player } from '../../../runtime/player/player.ts'
import { intervene } from '../../state/intervene.ts'
import type { Point } from '../../../view-model/scene/layout/geometry.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import { useUi } from '../../state/ui-store.ts'
import { interventionForTool, fits, formOf, meantBy, standStill } from './tool.ts'
import type { FaultTool } from '../../state/stage-target.ts'

/** The run went on when the tool was taken, and does so again afterwards. */
let wasPlaying = false

/** Into the hand, or back where it is there already. */
export function activateTool(player: Player, tool: FaultTool): void {
  const { tool: held } = useUi.getState()
  if (held === tool) return deactivateTool(player)
  if (!held) wasPlaying = player.getState().status === 'playing'
  if (tool === 'drop') standStill(player)
  else player.pause()
  useUi.setState({ tool, menu: null })
}

export function deactivateTool(player: Player): void {
  if (!useUi.getState().tool) return
  useUi.setState({ tool: null })
  if (wasPlaying) player.play()
}

/** Uses what is in the hand. Whether there was anything: what it does not fit is left alone. */
export function applyActiveTool(player: Player, pointed: StageTarget | undefined, client: Point): boolean {
  const { tool, openMenu } = useUi.getState()
  if (!tool) return false
  const target = pointed && meantBy(tool, pointed)
  const world = player.world()
  const { plan } = player.run()
  if (!target || !fits(tool, target, world, plan)) return true
  const line = interventionForTool(tool, target, world)
  if (line) intervene(player, line)
  deactivateTool(player)
  if (!line) openMenu(target, client, formOf(tool, target, world, plan))
  return true
}
