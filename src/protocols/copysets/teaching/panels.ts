import type { Pseudocode, PseudocodeHandledEvent, StateTable, StateTableDefinition, StateTableInput } from '#kit'
import {
  formatMachineList,
  getLastOutage,
  listCopysets,
  type NoteName,
  type Placement,
  type State,
} from '../protocol.ts'

/** Follows §2 and §4 of the Copysets paper, with N machines, R replicas and the scatter width S. */
const text = `
# Replica placement
when the cluster is created                  @ do:placeReplicas show:parameters
  any R machines form a copyset              @ only:scheme=anywhere
  a machine and any R − 1 of the next S machines form a copyset   @ only:scheme=window
  P := ⌈S / (R − 1)⌉                         @ show:permutations only:scheme=copysets
  create P random permutations of the N machines   @ only:scheme=copysets
  split each into groups of R: the copysets  @ only:scheme=copysets
  store each chunk on one copyset
  (every copyset holds some chunk)

# Correlated failure
on a power outage or a restart               @ do:onPowerOutage
  if the settings changed, place the chunks again   @ line:placedAgain
  some random machines do not restart        @ show:failed
  if all machines of a copyset failed        @ holds:if:hasLostData show:deadCopyset
    its chunks are lost
  otherwise every chunk has a replica        @ note:survives
  replace the failed machines

## Requests
on a client request, respond with the number of outages that lost data   @ on:request
`

type Step = PseudocodeHandledEvent<State>

const values = {
  parameters({ after: { disk } }: Step) {
    if (!disk) return undefined
    const { machines, replicas, scatterWidth, scheme } = disk.placement
    return `N = ${machines}, R = ${replicas}${scheme === 'anywhere' ? '' : `, S = ${scatterWidth}`}`
  },
  permutations({ after: { disk } }: Step) {
    const { scatterWidth = 0, replicas = 2 } = disk?.placement ?? {}
    return `P = ${Math.ceil(scatterWidth / (replicas - 1))}`
  },
  failed({ after }: Step) {
    const { dead, failed = [] } = getLastOutage(after) ?? {}
    return failed.length > 1 ? `machines ${formatMachineList(failed)}` : `${dead} of ${after.disk?.placement.machines}`
  },
  deadCopyset({ after }: Step) {
    const lost = getLastOutage(after)?.lost
    return lost ? `${formatMachineList(lost)} form a copyset` : 'every copyset has a running machine'
  },
}

export const pseudocode: Pseudocode<NoteName, typeof text> = {
  model: () => ({
    timing: 'not modeled; an outage ends before the next one starts',
    links: 'not modeled; one node stands for a whole cluster',
    failures: 'correlated: a power outage permanently destroys random machines',
  }),
  text,
  values,
}

const MAX_PERMUTATIONS = 4
const MAX_GROUPS = 4
const MAX_OUTAGES = 4

const formatMachines = (machines: readonly number[]): string => machines.map((machine) => machine + 1).join(' ')

function getCopysetTable(placement: Placement, cluster: State): StateTable {
  const permutations = listCopysets(placement, MAX_GROUPS)
  const lost = formatMachines(getLastOutage(cluster)?.lost ?? [])
  const groups = Math.ceil(placement.machines / placement.replicas)
  const isComplete = groups <= MAX_GROUPS && permutations.length <= MAX_PERMUTATIONS
  return {
    title: isComplete ? 'Copysets' : `Copysets (some of ${groups * permutations.length} groups)`,
    columns: (permutations[0] ?? []).map((_, i) => ({ label: `group ${i + 1}` })),
    rows: permutations.slice(0, MAX_PERMUTATIONS).map((copysets, i) => ({
      label: `permutation ${i + 1}`,
      cells: copysets.map(formatMachines).map((set) => ({ text: set, status: set === lost ? 'out' : 'plain' })),
    })),
    legend: { out: 'lost in the last outage' },
  }
}

const getOutageTable = (id: string, cluster: State): StateTable => ({
  title: `Power outages of ${id}`,
  columns: [{ label: 'failed machines' }, { label: 'lost copyset' }],
  rows: (cluster.disk?.outages ?? []).slice(-MAX_OUTAGES).map(({ nth, dead, failed, lost }) => ({
    label: `outage ${nth}`,
    cells: [
      failed ? formatMachines(failed) || 'none' : `${dead} machines`,
      lost ? { text: formatMachines(lost), status: 'out' } : 'none',
    ],
  })),
  footnote: `Outages with data loss: ${cluster.disk?.losses ?? 0} of ${getLastOutage(cluster)?.nth ?? 0}.`,
})

export const stateTables: StateTableDefinition = {
  tables({ servers, selected }: StateTableInput<State>) {
    const server = servers.find(({ id }) => id === selected) ?? servers[0]
    if (!server) return []
    const placement = server.context.disk?.placement
    const outages = getOutageTable(server.id, server.context)
    return placement?.scheme === 'copysets' ? [getCopysetTable(placement, server.context), outages] : [outages]
  },
}
