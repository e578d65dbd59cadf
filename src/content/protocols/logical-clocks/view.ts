import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getLatestProcessCheckpoint } from './checkpoints.ts'
import type { LogicalClocksMessage, LogicalClocksNodeState } from './definitions.ts'
import {
  formatLamportTime,
  formatProcessVectorClock,
  showsLogicalTimestamps,
  usesLamportClock,
  usesVectorClock,
} from './timestamps.ts'

export function viewLogicalClocksNode({ context }: NodeState<LogicalClocksNodeState>): NodeRoleDisplay {
  const showsLamport = showsLogicalTimestamps(context) && usesLamportClock(context)
  return {
    kind: 'other',
    label: '',
    ...(showsLamport && { detail: `L = ${formatLamportTime(context, context.disk.lamport)}` }),
  }
}

/** Shows the vector clock, or else the latest checkpoint. */
export function getLogicalClocksVisuals({ context }: NodeState<LogicalClocksNodeState>): readonly ProtocolVisual[] {
  if (showsLogicalTimestamps(context) && usesVectorClock(context))
    return [
      createCollectionRowVisual('vector', 'Vector clock', [
        { at: 'V', text: formatProcessVectorClock(context.disk.vector) },
      ]),
    ]
  const { number } = getLatestProcessCheckpoint(context.disk)
  return [
    createCollectionRowVisual(
      'checkpoint',
      'Latest checkpoint',
      number > 0 ? [{ at: 'latest', text: `C${number}` }] : [],
    ),
  ]
}

export function labelLogicalClocksMessage(
  message: LogicalClocksMessage | ClientServerMessage,
): MessageLabel | undefined {
  switch (message.type) {
    case 'msg':
      return { text: message.name, routine: false }
    case 'marker':
      return { text: 'MARKER', routine: false }
    case 'rollback':
      return { text: 'ROLLBACK', routine: false }
    default:
      return undefined
  }
}
