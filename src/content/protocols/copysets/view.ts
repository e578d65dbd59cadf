import type { NodeState, NodeRoleDisplay } from '../../../core/engine/protocol.ts'
import {
  createCollectionRowVisual,
  type ProtocolVisual,
  type CollectionVisualItem,
} from '../../../core/engine/protocol-visuals.ts'
import { getLastPowerOutage, formatCopysetMachineList, type CopysetsState, type PowerOutage } from './definitions.ts'

export function viewCopysetsNode({ context }: NodeState<CopysetsState>): NodeRoleDisplay {
  const outages = getLastPowerOutage(context)?.nth ?? 0
  const text = outages === 0 ? 'no outage' : `${context.disk?.losses} of ${outages} lost data`
  return { kind: 'other', label: text }
}

export const getCopysetsVisuals = ({ context: { disk } }: NodeState<CopysetsState>): readonly ProtocolVisual[] => [
  createCollectionRowVisual('outages', 'Recent outages', disk?.outages.map(outageItem) ?? []),
]

function outageItem({ nth, dead, lost }: PowerOutage): CollectionVisualItem {
  if (!lost)
    return { at: nth, text: 'intact', description: `Failed machines: ${dead}. Every chunk still has a replica.` }
  const description = `Machines ${formatCopysetMachineList(lost)} failed together and held all replicas of some chunks.`
  return { at: nth, text: 'loss', state: 'out', description }
}
