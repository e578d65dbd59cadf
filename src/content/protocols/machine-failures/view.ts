import type { NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import { inDays, lasting } from './calendar.ts'
import { hasBroken, isUp, outagesOf, servicesOf } from './definitions.ts'
import type { Outage, Rack } from './definitions.ts'

export function view({ context }: NodeState<Rack>): View {
  const services = servicesOf(context)
  const up = services.filter(isUp).length
  const broken = services.filter(hasBroken).length
  return {
    kind: 'other',
    label: `${up} of ${services.length} up`,
    ...(broken > 0 && { badge: `${broken} broken` }),
  }
}

export const marks = ({ context }: NodeState<Rack>): readonly Visual[] => [
  createRow('outages', 'Latest outages', outagesOf(context).map(thingOf)),
]

/** An outage: how long it was. */
function thingOf({ nth, service, from, until }: Outage): Item {
  const day = `day ${inDays(from)}`
  if (until === null)
    return {
      at: nth,
      text: 'down',
      state: 'open',
      description: `Service ${service + 1} has been down since ${day}.`,
    }
  const text = lasting(until - from)
  return { at: nth, text, description: `Service ${service + 1} went down on ${day}, for ${text}.` }
}
