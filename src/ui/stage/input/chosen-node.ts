import { useUi } from '../../state/ui-store.ts'
import type { StageTarget } from '../../state/stage-target.ts'
import { thingOf } from './hit-test.ts'

type Node = Extract<StageTarget, { kind: 'node' }>

/** The focused node, else the selected one. */
export function chosenNode(): Node | undefined {
  const focused = document.activeElement && thingOf(document.activeElement)
  if (focused?.kind === 'node') return focused
  const { selection } = useUi.getState()
  return selection?.kind === 'node' ? selection : undefined
}
