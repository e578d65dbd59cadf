import type { NodeId } from './protocol.ts'
import type { NodeSpec, Scenario } from './scenario.ts'

/** What people call the nodes of a scenario, and whom they mean by it: they write what they see. */

/** Where a scenario only counts its nodes, they have these ids. */
export const numbered = (letter: 'n' | 'c', given: Scenario['nodes']): readonly NodeSpec[] =>
  typeof given === 'number' ? Array.from({ length: given }, (_, i) => ({ id: `${letter}${i + 1}` })) : given

/** "S1 told Ana that x = 2 is safe" is a story; "n1 told c1" is not. */
export const shownName = ({ id, name }: Pick<NodeSpec, 'id' | 'name'>, isClient: boolean): string =>
  name ?? (isClient ? clientName(id) : id.replace(/^n(\d+)$/i, 'S$1'))

const CLIENT_NAMES = ['Ana', 'Ben', 'Chi', 'Dana', 'Eli', 'Fay', 'Gus', 'Hana']
function clientName(id: string): string {
  const number = Number(/^c(\d+)$/i.exec(id)?.[1])
  return CLIENT_NAMES[number - 1] ?? id
}

interface Named {
  readonly id: NodeId
  readonly name: string
}

/** Who is shown under a name, in small letters; null where several are. What is an id, or begins as a role does, is nobody's name. */
export function calledIn(nodes: readonly Named[], ids: Iterable<NodeId>): ReadonlyMap<string, NodeId | null> {
  const called = new Map<string, NodeId | null>()
  for (const { id, name } of nodes) {
    const shown = name.toLowerCase()
    if (!shown.startsWith('@')) called.set(shown, called.has(shown) ? null : id)
  }
  for (const id of ids) called.delete(id.toLowerCase())
  return called
}

/** Fields that name nodes. */
const naming: ReadonlySet<string> = new Set(['node', 'client', 'from', 'to', 'sides', 'topology', 'hides', 'nodes'])

/** The same scenario with ids wherever it names nodes as they are shown. What requests say is for their protocol to read. */
export function byIds(scenario: Scenario): Scenario {
  const { workload, script, network, beats } = scenario
  const named = (specs: readonly NodeSpec[], isClient: boolean): readonly Named[] =>
    specs.map((spec) => ({ id: spec.id, name: shownName(spec, isClient) }))
  const nodes = [...named(numbered('n', scenario.nodes), false), ...named(numbered('c', scenario.clients ?? 1), true)]
  const added = script.flatMap((line) => (line.do === 'add' ? [line.node] : []))
  const called = calledIn(nodes, [...nodes.map(({ id }) => id), ...added])

  const meant = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(meant)
    return typeof value === 'string' ? (called.get(value.toLowerCase()) ?? value) : value
  }
  const inIds = <Part extends object>(part: Part): Part =>
    Object.fromEntries(
      Object.entries(part).map(([field, value]) => [field, naming.has(field) ? meant(value) : value]),
    ) as Part

  return {
    ...scenario,
    ...(workload && { workload: workload.map(inIds) }),
    script: script.map(inIds),
    ...(network && {
      network: { ...inIds(network), ...(network.links && { links: network.links.map(inIds) }) },
    }),
    ...(beats && {
      beats: beats.map((beat) => ({ ...inIds(beat), ...(beat.eye && { eye: inIds(beat.eye) }) })),
    }),
  }
}
