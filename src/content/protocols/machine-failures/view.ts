import type { NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import { toScaledDays, formatScaledDuration } from './time-scale.ts'
import { hasFailedMachine, isServiceUp, getRackOutages, getRackServices } from './definitions.ts'
import type { ServiceOutage, Rack } from './definitions.ts'

export function view({ context }: NodeState<Rack>): View {
  const services = getRackServices(context)
  const up = services.filter(isServiceUp).length
  const broken = services.filter(hasFailedMachine).length
  return {
    kind: 'other',
    label: `${up} of ${services.length} up`,
    ...(broken > 0 && { badge: `${broken} broken` }),
  }
}

export const visuals = ({ context }: NodeState<Rack>): readonly Visual[] => [
  createRow('outages', 'Latest outages', getRackOutages(context).map(outageItem)),
]

function outageItem({ nth, service, from, until }: ServiceOutage): Item {
  const day = `day ${toScaledDays(from)}`
  if (until === null)
    return {
      at: nth,
      text: 'down',
      state: 'open',
      description: `Service ${service + 1} has been down since ${day}.`,
    }
  const text = formatScaledDuration(until - from)
  return { at: nth, text, description: `Service ${service + 1} went down on ${day}, for ${text}.` }
}
