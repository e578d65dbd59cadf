import { memoizeWeak, type FigureInput, type NodeState, type OutlinedSet, type SetsFigureData } from '#kit'
import {
  findDeadCopyset,
  formatMachineList,
  getLastOutage,
  listCopysets,
  type Placement,
  type State,
} from '../protocol.ts'

type Machines = readonly number[]

const MAX_ROWS = 5
/** The rows and the columns of the grid. Further permutations would only add tangles. */
const SHOWN_PERMUTATIONS = 2
const MAX_COUNTED_SETS = 5000
const SERIES = { permutations: [0, 2], lost: 1 }

/** Returns the sets of `size` machines among the first `machines`. */
const listSubsets = (machines: number, size: number): readonly Machines[] =>
  size === 0
    ? [[]]
    : Array.from({ length: machines }, (_, last) => listSubsets(last, size - 1).map((rest) => [...rest, last])).flat()

const countSubsets = (machines: number, size: number): number =>
  size === 0 ? 1 : (countSubsets(machines - 1, size - 1) * machines) / size

const describeRisk = memoizeWeak((placement: Placement): string => {
  const { machines, replicas } = placement
  if (countSubsets(machines, replicas) > MAX_COUNTED_SETS) return 'Data is lost if all machines of a copyset fail.'
  const all = listSubsets(machines, replicas)
  const count = all.filter((set) => findDeadCopyset(placement, set)).length
  const pct = Number(((100 * count) / all.length).toPrecision(2))
  return `If ${replicas} machines fail, ${count} of ${all.length} cases (${pct}%) lose data.`
})

/** Each row is a copyset of the first permutation. It is sorted by the second, whose copysets then tend to be columns. */
function arrangeMachines({ machines, replicas }: Placement, [first, second = []]: readonly (readonly Machines[])[]) {
  const inOrder = Array.from({ length: Math.min(machines, MAX_ROWS * replicas) }, (_, machine) => machine)
  const listed = [...new Set(first?.flat() ?? inOrder)]
  const getColumn = (machine: number) => second.findIndex((set) => set.includes(machine))
  return Array.from({ length: Math.ceil(listed.length / replicas) }, (_, row) =>
    listed.slice(row * replicas, (row + 1) * replicas).toSorted((a, b) => getColumn(a) - getColumn(b)),
  )
}

function describeOutages(cluster: State): string {
  const outage = getLastOutage(cluster)
  if (!outage) return 'The power has not been cut yet.'
  const { nth, dead, failed = [] } = outage
  const who = failed.length > 1 ? `Machines ${formatMachineList(failed)}` : `${dead} of the machines`
  return `${who} failed. Outages with data loss: ${cluster.disk?.losses} of ${nth}.`
}

const toId = (machine: number): string => String(machine + 1)

function sets({ world, servers, selected }: FigureInput): SetsFigureData {
  const server = servers.find(({ id }) => id === selected) ?? servers[0]
  const cluster = (server as NodeState<State> | undefined)?.context
  if (!cluster?.disk) return { world, sets: [], grid: [], summary: ['The replicas are not placed yet.'] }

  const { placement } = cluster.disk
  const outage = getLastOutage(cluster)
  const lost = outage?.lost ?? []
  const failed = outage?.failed ?? lost

  const permutations = placement.scheme === 'copysets' ? listCopysets(placement, MAX_ROWS) : []
  const rows = addRowForMissing(arrangeMachines(placement, permutations), lost)
  const shown = rows.flat()

  // Only a few failed machines are recorded by number.
  const isComplete =
    shown.length === placement.machines &&
    permutations.length <= SHOWN_PERMUTATIONS &&
    failed.length === (outage?.dead ?? 0)
  return {
    world,
    sets: [...outlineIntactSets(permutations, shown, lost), ...outlineLostSet(lost)],
    grid: rows.map((row) => row.map((machine) => ({ id: toId(machine), isDown: failed.includes(machine) }))),
    summary: [describeRisk(placement) + (isComplete ? '' : ' Not all are shown.'), describeOutages(cluster)],
  }
}

/** Adds a row with those of `machines` that are in no row yet. */
function addRowForMissing(rows: readonly Machines[], machines: Machines): readonly Machines[] {
  const missing = machines.filter((machine) => !rows.flat().includes(machine))
  return missing.length > 0 ? [...rows, missing] : rows
}

function outlineIntactSets(permutations: readonly (readonly Machines[])[], shown: Machines, lost: Machines) {
  const isIntact = (set: Machines) => set.join() !== lost.join()
  const isShown = (set: Machines) => set.every((machine) => shown.includes(machine))

  return permutations
    .slice(0, SHOWN_PERMUTATIONS)
    .flatMap((copysets, i) =>
      copysets
        .filter((set) => isIntact(set) && isShown(set))
        .map((set): OutlinedSet => ({ series: SERIES.permutations[i] ?? 0, name: 'copyset', members: set.map(toId) })),
    )
}

const outlineLostSet = (lost: Machines): readonly OutlinedSet[] =>
  lost.length > 0 ? [{ series: SERIES.lost, name: 'data lost', members: lost.map(toId) }] : []

export const figures = { sets }
