import type { NodeId } from '../../core/engine/protocol.ts'
import type { OperationRecord } from '../../core/engine/world.ts'
import type { Player } from '../../runtime/player/player.ts'
import { useUi, type Tab } from './ui-store.ts'
import type { DisplayVerdict } from '../../view-model/narration/run-status.ts'

/** To the first moment at which it could be known, with the operation or the node that it names selected: what broke it may have come before. */
export function showEvidence(player: Player, { evidence, since }: DisplayVerdict): void {
  const [op] = evidence.operations ?? []
  const [node] = evidence.nodes ?? []
  const { select } = useUi.getState()
  if (op !== undefined) select({ kind: 'op', id: op })
  else if (node !== undefined) select({ kind: 'node', id: node })
  if (since !== undefined) player.seek(since)
}

/** To an operation's answer, or to its call while there is none, with it selected. */
export function showOperation(
  player: Player,
  { op, calledAt, returnedAt = calledAt }: Pick<OperationRecord, 'op' | 'calledAt' | 'returnedAt'>,
): void {
  useUi.getState().select({ kind: 'op', id: op.id })
  player.seek(returnedAt)
}

/** Below this width the panel is away until it is asked for. */
export const BESIDE = '(min-width: 1000px)'

/** Opens the panel on one of its tabs. */
export function openPanel(tab: Tab): void {
  useUi.setState(({ hasDetails, hasProgram }) => ({
    tab,
    welcome: null,
    hasDetails: hasDetails || hasProgram || !matchMedia(BESIDE).matches,
  }))
}

/** Selects a node, and shows it from inside. */
export function inspect(id: NodeId): void {
  useUi.getState().select({ kind: 'node', id })
  // A newcomer who touches a server has not asked for the whole lab.
  if (useUi.getState().welcome !== 'stage') openPanel('node')
}
