import type { StateTable, StateTableDefinition, StateTableInput } from '../../../core/engine/state-table-types.ts'
import { getLastPowerOutage, type CopysetsState } from './definitions.ts'
import { listCopysets, type ChunkReplicaPlacement } from './placement.ts'

const MAX_PERMUTATIONS = 4
const MAX_GROUPS = 4
const MAX_OUTAGES = 4

const formatMachines = (machines: readonly number[]): string => machines.map((machine) => machine + 1).join(' ')

function getCopysetTable(placement: ChunkReplicaPlacement, cluster: CopysetsState): StateTable {
  const permutations = listCopysets(placement, MAX_GROUPS)
  const lost = formatMachines(getLastPowerOutage(cluster)?.lost ?? [])
  const groups = Math.ceil(placement.machines / placement.replicas)
  const isComplete = groups <= MAX_GROUPS && permutations.length <= MAX_PERMUTATIONS
  return {
    title: isComplete ? 'Copysets' : `Copysets (some of ${groups * permutations.length} groups)`,
    columns: (permutations[0] ?? []).map((_, i) => ({ label: `group ${i + 1}` })),
    rows: permutations.slice(0, MAX_PERMUTATIONS).map((copysets, i) => ({
      label: `permutation ${i + 1}`,
      cells: copysets.map(formatMachines).map((text) => ({ text, status: text === lost ? 'out' : 'plain' })),
    })),
    legend: { out: 'lost in the last outage' },
  }
}

const getOutageTable = (id: string, cluster: CopysetsState): StateTable => ({
  title: `Power outages of ${id}`,
  columns: [{ label: 'failed machines' }, { label: 'lost copyset' }],
  rows: (cluster.disk?.outages ?? []).slice(-MAX_OUTAGES).map(({ nth, dead, failed, lost }) => ({
    label: `outage ${nth}`,
    cells: [
      failed ? formatMachines(failed) || 'none' : `${dead} machines`,
      lost ? { text: formatMachines(lost), status: 'out' } : 'none',
    ],
  })),
  footnote: `Outages with data loss: ${cluster.disk?.losses ?? 0} of ${getLastPowerOutage(cluster)?.nth ?? 0}.`,
})

export const stateTables: StateTableDefinition = {
  tables({ servers, selected }: StateTableInput<CopysetsState>) {
    const server = servers.find(({ id }) => id === selected) ?? servers[0]
    if (!server) return []
    const placement = server.context.disk?.placement
    const outages = getOutageTable(server.id, server.context)
    return placement?.scheme === 'copysets' ? [getCopysetTable(placement, server.context), outages] : [outages]
  },
}
