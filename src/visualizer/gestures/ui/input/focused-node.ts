import { useUiStore } from '#visualizer/player/ui/state/ui-store.ts'
import type { StageClickTarget } from '#visualizer/player/ui/state/stage-targets.ts'
import { getElementStageTarget } from '#visualizer/drawing/ui/graph/element-targets.ts'

type NodeTarget = Extract<StageClickTarget, { kind: 'node' }>

export function getFocusedOrSelectedNode(): NodeTarget | undefined {
  const focused = document.activeElement && getElementStageTarget(document.activeElement)
  if (focused?.kind === 'node') return focused
  const { selection } = useUiStore.getState()
  return selection?.kind === 'node' ? selection : undefined
}
