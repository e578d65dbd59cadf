import { isRecord } from '../../../core/engine/errors.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { NodeSpec, Scenario } from '../../../core/engine/scenario.ts'
import { withNeighbours } from './links.ts'
import { freeId, isSame, listed, nodeOf, regionsOf, type At } from './listed.ts'
import { omit } from '../../../lib/omit.ts'

/** Edits of a scenario: each gives another one that can run as well, or the same where there is nothing to change. */

export function addServer(scenario: Scenario, at: At): Scenario {
  const { nodes } = listed(scenario)
  const id = freeId(scenario, 'n')
  return withNeighbours({ ...scenario, nodes: [...nodes, { id, at }] }, id)
}

export function addClient(scenario: Scenario, at: At): Scenario {
  const { clients } = listed(scenario)
  const id = freeId(scenario, 'c')
  return withNeighbours({ ...scenario, clients: [...clients, { id, at }] }, id)
}

/** The last server stays. */
export const canRemove = (scenario: Scenario, id: string): boolean => {
  const { nodes, clients } = listed(scenario)
  return nodes.length > 1 ? nodeOf(scenario, id) !== undefined : clients.some((spec) => isSame(spec.id, id))
}

export function removeNode(scenario: Scenario, id: string): Scenario {
  if (!canRemove(scenario, id)) return scenario
  const { nodes, clients } = listed(scenario)
  const others = (specs: readonly NodeSpec[]) =>
    specs
      .filter((spec) => !isSame(spec.id, id))
      .map((spec) => {
        const disk = withoutNode(spec.disk, id)
        return disk === undefined ? omit(spec, 'disk') : { ...spec, disk }
      })
  return withoutLostRegions({
    ...withoutReferences(scenario, id),
    nodes: others(nodes),
    clients: others(clients),
  })
}

/** Fields of a disk that hold user data, which may look like the id of a node. */
const DATA_FIELDS = new Set(['key', 'value', 'rows'])

/** Removes the references to a node from a disk, or from a part of one. Undefined if the value referred to nothing else. */
function withoutNode(value: unknown, id: string): unknown {
  if (typeof value === 'string') return isSame(value, id) ? undefined : value
  if (Array.isArray(value)) {
    const items = value.map((item) => withoutNode(item, id)).filter((item) => item !== undefined)
    return items.length === 0 && value.length > 0 ? undefined : items
  }
  if (!isRecord(value)) return value
  return Object.fromEntries(
    Object.entries(value)
      .map(([name, field]) => [name, DATA_FIELDS.has(name) ? field : withoutNode(field, id)])
      .filter(([, field]) => field !== undefined),
  )
}

function changeNode(scenario: Scenario, id: string, change: (spec: NodeSpec) => NodeSpec): Scenario {
  const { nodes, clients } = listed(scenario)
  const changed = (specs: readonly NodeSpec[]) => specs.map((spec) => (isSame(spec.id, id) ? change(spec) : spec))
  return { ...scenario, nodes: changed(nodes), clients: changed(clients) }
}

const places = 1000
/** Finer than a pixel of any stage. */
const rounded = (share: number): number => Math.round(Math.min(1, Math.max(0, share)) * places) / places

export const moveNode = (scenario: Scenario, id: string, [x, y]: At): Scenario =>
  changeNode(scenario, id, (spec) => ({ ...omit(spec, 'upright'), at: [rounded(x), rounded(y)] }))

/** Whoever has no place of their own stays where they are drawn now, whatever comes or goes. */
export function pinned(scenario: Scenario, drawn: ReadonlyMap<string, At>): Scenario {
  return [...drawn].reduce((before, [id, at]) => (nodeOf(before, id)?.at ? before : moveNode(before, id, at)), scenario)
}

/** What people call it; empty: as the page calls it by itself. */
export const renameNode = (scenario: Scenario, id: string, name: string): Scenario =>
  changeNode(scenario, id, (spec) => (name === '' ? omit(spec, 'name') : { ...spec, name }))

/** What was on its disk is of the role that it had. */
export const giveRole = (scenario: Scenario, id: string, role: string): Scenario =>
  changeNode(scenario, id, (spec) => ({ ...omit(spec, 'disk'), role }))

/** Empty: in no region. */
export const placeInRegion = (scenario: Scenario, id: string, region: string): Scenario =>
  withoutLostRegions(changeNode(scenario, id, (spec) => (region === '' ? omit(spec, 'region') : { ...spec, region })))

/** Between regions where nobody is there are no delays. */
function withoutLostRegions(scenario: Scenario): Scenario {
  const { network } = scenario
  if (!network?.regions) return scenario
  const names = regionsOf(scenario)
  const regions = network.regions.filter(({ a, b }) => names.includes(a) && names.includes(b))
  return {
    ...scenario,
    network: { ...omit(network, 'regions'), ...(regions.length > 0 && { regions }) },
  }
}

/** Where a line of a scenario names nodes. */
interface Naming {
  readonly op?: string
  readonly client?: string | undefined
  readonly node?: string | undefined
  readonly from?: string | undefined
  readonly to?: string | undefined
}

/** Who is gone asks for nothing, is asked for nothing, and nothing happens to it. */
function withoutReferences(scenario: Scenario, id: string): Scenario {
  const { workload, script, network, beats } = scenario
  const [first] = listed(scenario).clients
  const isOther = (each: string | undefined) => each === undefined || !isSame(each, id)
  const isOfOthers = (line: object) => {
    const { op, client, node, from, to }: Naming = line
    // Whoever names no client means the first.
    const who = op !== undefined && node === undefined ? (client ?? first?.id) : client
    return [who, node, from, to].every(isOther)
  }
  const links = network?.links?.filter(isOfOthers) ?? []
  return {
    ...scenario,
    ...(workload && { workload: workload.filter(isOfOthers) }),
    script: script.flatMap((line): readonly Intervention[] => {
      if (line.do !== 'partition') return isOfOthers(line) ? [line] : []
      const sides = line.sides.map((side) => side.filter(isOther)).filter(({ length }) => length > 0)
      return sides.length > 1 ? [{ ...line, sides }] : []
    }),
    ...(network && {
      network: {
        ...omit(network, 'links'),
        ...(links.length > 0 && { links }),
        ...(network.topology && { topology: network.topology.filter((pair) => pair.every(isOther)) }),
      },
    }),
    ...(beats && {
      beats: beats.map(({ hides, eye, ...told }) => ({
        ...told,
        ...(hides && { hides: hides.filter(isOther) }),
        ...(eye && { eye: { ...eye, ...(eye.nodes && { nodes: eye.nodes.filter(isOther) }) } }),
      })),
    }),
  }
}
