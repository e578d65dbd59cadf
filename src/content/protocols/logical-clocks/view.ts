import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import { getLatestCheckpoint } from './checkpoints.ts'
import type { LogicalClocksMessage, ClockProcessState } from './definitions.ts'
import {
  formatLamportTime,
  formatProcessVectorClock,
  showsTimestamps,
  usesLamportClock,
  usesVectorClock,
} from './timestamps.ts'

export function viewClockProcessNode({ context }: NodeState<ClockProcessState>): NodeRoleDisplay {
  const showsLamport = showsTimestamps(context) && usesLamportClock(context)
  return {
    kind: 'other',
    label: '',
    ...(showsLamport && { detail: `L = ${formatLamportTime(context, context.disk.lamport)}` }),
  }
}

/** Shows the vector clock, or else the latest checkpoint. */
export function getProcessVisuals({ context }: NodeState<ClockProcessState>): readonly ProtocolVisual[] {
  if (showsTimestamps(context) && usesVectorClock(context))
    return [
      createRowVisual('vector', 'Vector clock', [{ at: 'V', text: formatProcessVectorClock(context.disk.vector) }]),
    ]
  const { number } = getLatestCheckpoint(context.disk)
  return [createRowVisual('checkpoint', 'Latest checkpoint', number > 0 ? [{ at: 'latest', text: `C${number}` }] : [])]
}

export function labelProcessMessage(message: LogicalClocksMessage | ClientServerMessage): MessageLabel | undefined {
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
