import { useUi } from '../../state/ui-store.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import { getElementTarget } from './hit-test.ts'

type NodeTarget = Extract<StageTarget, { kind: 'node' }>

export function getFocusedOrSelectedNode(): NodeTarget | undefined {
  const focused = document.activeElement && getElementTarget(document.activeElement)
  if (focused?.kind === 'node') return focused
  const { selection } = useUi.getState()
  return selection?.kind === 'node' ? selection : undefined
}
