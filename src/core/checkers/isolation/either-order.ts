import { groupBy } from '../../../lib/lists.ts'
import type { Anomaly, CycleName, Suffix } from './anomalies.ts'
import { families } from './anomalies.ts'
import { cycleAnomaly } from './cycle-story.ts'
import type { Arc } from './cycles.ts'
import { Cutter, kinds } from './graph.ts'
import type { Graph, Kind } from './graph.ts'
import { extra, firstCycle } from './patterns.ts'
import { reachIn } from './reach.ts'
import type { Survey } from './survey.ts'
import type { Version } from './unordered.ts'
import { stronglyConnectedComponents, layerOf } from './walks.ts'
import type { Rules } from './walks.ts'

/** Pairs that are looked at: more would take long, and what they tell stays untold. */
const LIMIT = 1_000_000

/** Two versions of a key. */
interface Order {
  readonly first: Version
  readonly second: Version
}

/** The other way round closes a cycle; `known` others were in order when that was found. */
interface Settled extends Order {
  readonly known: number
}

/** What a cycle may be made of. */
interface Sort {
  readonly name: CycleName
  readonly suffix: Suffix
}

/**
 * Where no read tells which of two writes came first, one order may close a cycle: then it was the other one, and that may settle more.
 * Where both do there is a cycle, whichever it was. So does PolySI (Huang et al., VLDB 2023) before it guesses. Without all that the
 * graph must have no cycle of this sort, nor a worse one.
 */
export function eitherOrder(
  graph: Graph,
  survey: Survey,
  unordered: readonly (readonly Version[])[],
  sort: Sort,
): Anomaly | undefined {
  const groups = unordered.flatMap((versions) => (sort.suffix === '-realtime' ? overlapping(versions) : [versions]))
  if (groups.length === 0) return undefined
  const cutter = new Cutter(graph)
  const tied = stronglyConnectedComponents(tiedIn(graph, groups), kindsOf(sort))
  const knotOf = new Map(tied.flatMap((nodes, knot) => nodes.map((node) => [node, knot] as const)))
  for (const [knot, own] of groupBy(groups, ([version]) => knotOf.get(version?.node ?? -1))) {
    const nodes = tied[knot ?? -1]
    if (nodes === undefined) continue
    const part = cutter.part(nodes)
    const settled = settledIn(part, placedIn(part, own), sort)
    const found = settled && told(part, settled, survey, sort)
    if (found) return found
  }
  return undefined
}

const kindsOf = ({ suffix }: Sort): number => kinds.ww | kinds.wr | extra[suffix].rw | extra[suffix].order

/** Where time counts, only what was written at once may have come in either order. */
function overlapping(versions: readonly Version[]): readonly (readonly Version[])[] {
  const groups: Version[][] = []
  let until = -Infinity
  for (const version of versions.toSorted((a, b) => a.written.txn.start - b.written.txn.start)) {
    const { start, end } = version.written.txn
    if (start > until) groups.push([])
    groups.at(-1)?.push(version)
    until = Math.max(until, end)
  }
  return groups.filter(({ length }) => length > 1)
}

/** The graph with a ring for each group: what lies on no cycle of it lies on none, in whatever order the versions came. */
function tiedIn(graph: Graph, groups: readonly (readonly Version[])[]): Graph {
  const links = graph.links.map((own) => [...own])
  const fact = { at: 0 }
  for (const versions of groups) {
    for (const [place, { node, readers }] of versions.entries()) {
      const to = versions[(place + 1) % versions.length]?.node ?? node
      links[node]?.push({ to, kind: kinds.ww, fact })
      for (const reader of readers) links[reader]?.push({ to, kind: kinds.rw, fact })
    }
  }
  return { ...graph, links }
}

/** The versions by the numbers that their transactions have in a part; who is not in it lies on no cycle. */
function placedIn({ nodes }: Graph, groups: readonly (readonly Version[])[]): typeof groups {
  const places = new Map(nodes.map((node, place) => [node, place]))
  return groups.map((versions) =>
    versions.map((version) => ({
      ...version,
      node: places.get(version.node) ?? -1,
      readers: version.readers.flatMap((reader) => places.get(reader) ?? []),
    })),
  )
}

/** Orders that cannot all be; undefined: as far as this tells, there are some in which no cycle closes. */
function settledIn(graph: Graph, groups: readonly (readonly Version[])[], sort: Sort): readonly Settled[] | undefined {
  const rules: Rules = {
    kinds: kindsOf(sort),
    apart: sort.name === 'G-nonadjacent-item',
    once: sort.name === 'G-single-item',
  }
  const settled: Settled[] = []
  let open = pairsOf(groups, sort)
  while (open.length + settled.length > 0) {
    const known = settled.length
    const reaches = reachIn(inOrder(graph, settled), rules)
    if (!reaches) return undefined
    const closes = (first: Version, second: Version): boolean => closesIn(reaches, rules, first, second)
    if (settled.some(({ first, second }) => closes(first, second))) return settled
    open = open.filter(([one, other]) => {
      if (closes(one, other)) settled.push({ first: other, second: one, known })
      else if (closes(other, one)) settled.push({ first: one, second: other, known })
      else return true
      return false
    })
    if (settled.length === known) return undefined
  }
  return undefined
}

/** Whether something leads from the second back to whoever wrote the first, or read it and so missed the second. */
function closesIn(
  reaches: (from: number, to: number) => boolean,
  rules: Rules,
  first: Version,
  second: Version,
): boolean {
  const from = second.node * 2
  const writer = first.node * 2
  const missing = from + layerOf(kinds.rw, rules)
  const layer = rules.once === true ? 1 : 0
  return (
    reaches(from, writer) ||
    reaches(from, writer + 1) ||
    first.readers.some((reader) => reader !== second.node && reaches(missing, reader * 2 + layer))
  )
}

function pairsOf(groups: readonly (readonly Version[])[], { suffix }: Sort): readonly (readonly [Version, Version])[] {
  const pairs: (readonly [Version, Version])[] = []
  for (const versions of groups) {
    for (const [place, one] of versions.entries()) {
      for (const other of versions.slice(place + 1)) if (isOpen(one, other, suffix)) pairs.push([one, other])
      if (pairs.length > LIMIT) return []
    }
  }
  return pairs
}

/** Neither a read nor, where that counts, time puts them in order. */
function isOpen(one: Version, other: Version, suffix: Suffix): boolean {
  const [a, b] = [one.written.txn, other.written.txn]
  if (one.earlier.has(other.written) || other.earlier.has(one.written)) return false
  const isApart = a.end < b.start || b.end < a.start
  return !isApart || suffix === '' || (suffix === '-process' && a.process !== b.process)
}

/** The graph with what it means that of each pair the first came first: whoever read it missed the second. */
function inOrder(graph: Graph, orders: readonly Order[]): Graph {
  const links = graph.links.map((own) => [...own])
  for (const [settled, { first, second }] of orders.entries()) {
    const { key, value } = first.written
    const { value: wrote } = second.written
    const link = (from: number, kind: Kind, fact: object) => {
      if (from === second.node) return
      links[from]?.push({ to: second.node, kind, fact: { key, wrote, at: Infinity, settled, ...fact } })
    }
    link(first.node, kinds.ww, { prior: value })
    for (const reader of first.readers) link(reader, kinds.rw, { seen: value })
  }
  return { ...graph, links }
}

/** The cycle; with each order in it that no read tells, what the other way round would mean. */
function told(graph: Graph, settled: readonly Settled[], survey: Survey, sort: Sort): Anomaly | undefined {
  const { name, suffix } = sort
  const storyOf = (orders: readonly Order[], proofOf?: (arc: Arc) => string) => {
    const arcs = cycleIn(inOrder(graph, orders), sort)
    return arcs && cycleAnomaly(`${name}${suffix}`, arcs, survey, proofOf)
  }
  return storyOf(settled, ({ fact }) => {
    const order = settled[fact.settled ?? -1]
    if (!order) return ''
    const back = { first: order.second, second: order.first }
    const whys = storyOf([...settled.slice(0, order.known), back])?.cycle.map(({ why }) => why) ?? []
    return whys.length === 0 ? '' : ` (the other way round, ${whys.join('; yet ')})`
  })
}

/** A cycle of this sort or a worse one. */
export function cycleIn(graph: Graph, sort: Sort): readonly Arc[] | undefined {
  const names = families[1].slice(0, families[1].indexOf(sort.name as 'G2-item') + 1)
  const cutter = new Cutter(graph)
  for (const nodes of stronglyConnectedComponents(graph, kindsOf(sort))) {
    const cycle = firstCycle(cutter.part(nodes), [...families[0], ...names], sort.suffix)
    if (cycle)
      return cycle.arcs.map((arc) => ({
        ...arc,
        from: graph.nodes[arc.from] as number,
        to: graph.nodes[arc.to] as number,
      }))
  }
  return undefined
}
