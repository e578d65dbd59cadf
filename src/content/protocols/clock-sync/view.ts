import type { MessageLabel, NodeRoleDisplay, NodeState } from '../../../core/engine/protocol.ts'
import { createCollectionRowVisual, type ProtocolVisual } from '../../../core/engine/protocol-visuals.ts'
import type { ClientServerMessage } from '../../../core/protocol-kit/client-messages.ts'
import type { ClockSyncMessage, ClockSyncState } from './definitions.ts'
import { formatMsWithoutUnit, formatSignedMs } from './offset-estimates.ts'
import { isTimeServerOrCoordinator, usesBerkeley } from './rules.ts'

export function viewClockSyncNode({ context }: NodeState<ClockSyncState>): NodeRoleDisplay {
  if (isTimeServerOrCoordinator(context))
    return { kind: 'leader', label: usesBerkeley(context) ? 'coordinator' : 'server' }
  return { kind: 'follower', label: usesBerkeley(context) ? 'member' : 'client' }
}

/** Shows a node's latest correction. The description adds a client's error bound. */
export function getClockSyncVisuals({ context }: NodeState<ClockSyncState>): readonly ProtocolVisual[] {
  const { correction, estimate } = context
  if (!correction) return []
  const by = formatSignedMs(correction.byUs)
  const bound = estimate ? ` ± ${formatMsWithoutUnit(estimate.bound)}` : ''
  const description = `The node’s latest correction of its clock was ${by}${bound} ms.`
  return [createCollectionRowVisual('correction', 'Correction', [{ at: 0, text: `${by} ms`, description }])]
}

export function labelClockSyncMessage(message: ClockSyncMessage | ClientServerMessage): MessageLabel | undefined {
  switch (message.type) {
    case 'timeRequest':
      return { text: 'TIME?', routine: false }
    case 'time': {
      const times = message.t2 === undefined ? [message.t3] : [message.t2, message.t3]
      return { text: `TIME(${times.map(formatMsWithoutUnit).join(', ')})`, routine: false }
    }
    case 'adjust':
      return { text: `ADJUST(${formatSignedMs(message.byUs)})`, routine: false }
    default:
      return undefined
  }
}
