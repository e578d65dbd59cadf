import type { NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import { lastOutageOf, named } from './definitions.ts'
import type { Cluster, Outage } from './definitions.ts'

export function view({ context }: NodeState<Cluster>): View {
  const outages = lastOutageOf(context)?.nth ?? 0
  return {
    kind: 'other',
    label: outages === 0 ? 'no outage' : `${context.disk?.losses} of ${outages} lost data`,
  }
}

export const marks = ({ context: { disk } }: NodeState<Cluster>): readonly Visual[] => [
  createRow('outages', 'Latest outages', disk?.outages.map(thingOf) ?? []),
]

const thingOf = ({ nth, dead, lost }: Outage): Item =>
  lost
    ? {
        at: nth,
        text: 'loss',
        state: 'out',
        description: `Machines ${named(lost)} died together, with all copies of some chunks.`,
      }
    : { at: nth, text: 'whole', description: `Machines that died: ${dead}. Every chunk kept a copy.` }
