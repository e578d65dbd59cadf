import type { NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import { microsToModelDays, formatRackDuration } from './time-scale.ts'
import { hasFailedMachine, isRackServiceUp, getRackOutages, getRackServices } from './definitions.ts'
import type { ServiceOutage, RackState } from './definitions.ts'

export function viewMachineRackNode({ context }: NodeState<RackState>): NodeRoleDisplay {
  const services = getRackServices(context)
  const up = services.filter(isRackServiceUp).length
  const broken = services.filter(hasFailedMachine).length
  return {
    kind: 'other',
    label: `${up} of ${services.length} up`,
    ...(broken > 0 && { badge: `${broken} failed` }),
  }
}

export const getRackVisuals = ({ context }: NodeState<RackState>): readonly ProtocolVisual[] => [
  createCollectionRowVisual('outages', 'Recent outages', getRackOutages(context).map(outageItem)),
]

function outageItem({ nth, service, from, until }: ServiceOutage): CollectionVisualItem {
  const day = `day ${microsToModelDays(from)}`
  if (until === null)
    return { at: nth, text: 'down', state: 'open', description: `Service ${service + 1} has been down since ${day}.` }
  const text = formatRackDuration(until - from)
  return { at: nth, text, description: `Service ${service + 1} went down on ${day} and was down for ${text}.` }
}
