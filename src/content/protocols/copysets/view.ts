import type { NodeState, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import { getLastOutage, formatMachines } from './definitions.ts'
import type { StorageCluster, PowerOutage } from './definitions.ts'

export function view({ context }: NodeState<StorageCluster>): View {
  const outages = getLastOutage(context)?.nth ?? 0
  return {
    kind: 'other',
    label: outages === 0 ? 'no outage' : `${context.disk?.losses} of ${outages} lost data`,
  }
}

export const visuals = ({ context: { disk } }: NodeState<StorageCluster>): readonly Visual[] => [
  createRow('outages', 'Latest outages', disk?.outages.map(outageItem) ?? []),
]

const outageItem = ({ nth, dead, lost }: PowerOutage): Item =>
  lost
    ? {
        at: nth,
        text: 'loss',
        state: 'out',
        description: `Machines ${formatMachines(lost)} died together, with all copies of some chunks.`,
      }
    : { at: nth, text: 'whole', description: `Machines that died: ${dead}. Every chunk kept a copy.` }
