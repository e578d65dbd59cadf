import type { Micros, NodeId } from '../../core/engine/protocol.ts'
import type { PartitionPath } from '../../core/engine/interventions.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { memoizeWeak } from '../../lib/memoize.ts'
import type { LinkView, NodeView, World } from '../../core/engine/world.ts'
import { commas, type NameOf } from './display-names.ts'
import { isRing } from './layout/ring-threshold.ts'
import { durationText } from './units.ts'
import { strings } from './strings.ts'

/** Both directions between two nodes, as one line. */
export interface LinkModel {
  readonly key: string
  readonly a: NodeId
  readonly b: NodeId
  /** One end is a client. */
  readonly client: boolean
  /** Of a client and a server that have nothing to do with each other now. */
  readonly idle: boolean
  /** Among very many links, nothing goes along this one now, and nothing was done to it. */
  readonly isFaint: boolean
  /** severed: its ends are on different sides; cut: by itself, `a` standing for a → b alone. */
  readonly state: 'whole' | 'severed' | 'cut' | 'cutA' | 'cutB'
  readonly line: 'plain' | 'slow' | 'lossy' | 'narrow'
  /** What was done to it, in short words. */
  readonly words: string
  readonly name: string
  /** The name, and what is wrong. */
  readonly title: string
}

/** As if nothing had been done to it. */
export const unhurt = (link: LinkModel): LinkModel => ({
  ...link,
  state: 'whole',
  line: 'plain',
  words: '',
  title: link.name,
})

/** Of more servers than these the links are a mesh, in which nobody sees one that matters. */
const MOST_CLEAR = 6
/** More lines than between every two of twelve say nothing: then only those with something to say are drawn. */
const MOST_LINES = 66
/** A declared topology is drawn up to this many links: four per node in the largest cluster. */
const MAX_TOPOLOGY_LINKS = 512

/** `spokenTo`: the servers that a client has turned to last. `isTied`: other lines between nodes say more than links do. */
export function linksOf(
  world: World,
  plan: Plan,
  nameOf: NameOf,
  spokenTo: (client: NodeId) => readonly NodeId[],
  isTied = false,
): readonly LinkModel[] {
  const busy = new Set(world.inFlight.map(({ messageId: birth }) => pairKey(birth.from, birth.to)))
  for (const { state: now, client } of world.nodes) {
    if (client) for (const server of spokenTo(now.id)) busy.add(pairKey(now.id, server))
  }
  const parting = partingOf(world, plan)
  const isMesh = isTied || world.nodes.filter(({ client }) => !client).length > MOST_CLEAR
  const looks = pairsOf(world, plan).map(([a, b]) => {
    const severed = areParted(a.state.id, b.state.id, parting)
    const look = lookOf(a.state.id, b.state.id, a.client || b.client, severed, world, nameOf)
    const isQuiet = look.words === '' && !busy.has(look.key)
    return { ...look, idle: isQuiet && look.client, isFaint: isQuiet && isMesh }
  })
  const limit = topologyOf(plan) ? MAX_TOPOLOGY_LINKS : MOST_LINES
  return looks.length > limit ? looks.filter((look) => look.words !== '') : looks
}

type Pair = readonly [NodeView, NodeView]

/** Whose links may be worth a line. */
function pairsOf({ nodes, links }: World, plan: Plan): readonly Pair[] {
  const allowed = topologyOf(plan)
  // Among very many most are like all others, and finding that out takes longer than a frame has.
  const isAny = allowed === null && isRing(nodes.length)
  const touched = isAny ? new Set(links.map(({ from, to }) => pairKey(from, to))) : undefined
  if (touched?.size === 0) return []
  return nodes.flatMap((a, i) =>
    nodes.slice(i + 1).flatMap((b): readonly Pair[] => {
      const key = pairKey(a.state.id, b.state.id)
      if (touched && !touched.has(key)) return []
      return (allowed ? allowed.has(key) : !a.client || !b.client) ? [[a, b]] : []
    }),
  )
}

/** Who cannot reach whom. */
export interface Parting {
  /** None, or two and more. Whoever is on none reaches them all. */
  readonly sides: readonly (readonly NodeId[])[]
  /** Undefined: nobody is parted. */
  readonly since: Micros | undefined
  readonly along: PartitionPath | undefined
}

/** By a partition, or because every link between some servers and the others is cut, one by one. */
export const partingOf = memoizeWeak((world: World, plan: Plan): Parting => {
  const { sides, partitionedAt, partitionPath: partitionedAlong } = world
  const partition = { sides, since: partitionedAt, along: partitionedAlong }
  const cuts = world.links.filter(
    ({ from, to, cut, isPartialCut: isLeaky }) => cut && !isLeaky && areLinked(from, to, plan),
  )
  const stopped = new Set(cuts.map(({ from, to }) => `${from}>${to}`))
  const meet = (a: NodeId, b: NodeId): boolean =>
    areLinked(a, b, plan) && !areParted(a, b, world) && !(stopped.has(`${a}>${b}`) && stopped.has(`${b}>${a}`))
  const apart = cuts.length > 0 ? groupsOf(world.nodes, meet) : []
  // Those who had no link before are not parted by a cut.
  const last = cuts.filter(({ from, to }) => areParted(from, to, { sides: apart })).map(({ since }) => since)
  return last.length > 0 && apart.length > sides.length
    ? { sides: apart, since: Math.max(...last), along: undefined }
    : partition
})

/** Servers that reach each other, if need be through others; with each group the clients that meet no other. */
function groupsOf(nodes: readonly NodeView[], meet: (a: NodeId, b: NodeId) => boolean): readonly (readonly NodeId[])[] {
  const left = new Set(nodes.flatMap(({ state: now, client }) => (client ? [] : now.id)))
  const groups: NodeId[][] = []
  for (const first of left) {
    const group = [first]
    left.delete(first)
    for (const id of group) {
      for (const other of left) {
        if (!meet(id, other)) continue
        group.push(other)
        left.delete(other)
      }
    }
    groups.push(group)
  }
  for (const { state: now, client } of nodes) {
    if (!client) continue
    const met = groups.filter((group) => group.some((id) => meet(now.id, id)))
    if (met.length === 0) groups.push([now.id])
    else if (met.length === 1) met[0]?.push(now.id)
  }
  return groups
}

/** The same for both directions. */
export const pairKey = (a: NodeId, b: NodeId): string => (a < b ? `${a}|${b}` : `${b}|${a}`)

/** By a partition, which is healed as a whole. Who is on no side is parted from nobody. */
export function areParted(a: NodeId, b: NodeId, { sides }: Pick<World, 'sides'>): boolean {
  const [p = -1, q = -1] = [a, b].map((id) => sides.findIndex((side) => side.includes(id)))
  return p >= 0 && q >= 0 && p !== q
}

/** Nothing gets from one to the other now. */
export const isCut = (from: NodeId, to: NodeId, world: World): boolean =>
  areParted(from, to, world) || world.links.some((link) => link.cut && link.from === from && link.to === to)

/** Whether anything can ever go from one to the other. */
export const areLinked = (a: NodeId, b: NodeId, plan: Plan): boolean => topologyOf(plan)?.has(pairKey(a, b)) ?? true

/** Whether the scenario allows any link at all, drawn or not. */
export const hasLinks = (plan: Plan): boolean => plan.nodes.length > 1 && topologyOf(plan)?.size !== 0

const topologyOf = memoizeWeak(({ scenario, nodes }: Plan): ReadonlySet<string> | null => {
  const ids = new Map(nodes.map(({ id }) => [id.toLowerCase(), id]))
  const idOf = (id: string): NodeId => ids.get(id.toLowerCase()) ?? id
  const pairs = scenario.network?.topology
  return pairs ? new Set(pairs.map(([a, b]) => pairKey(idOf(a), idOf(b)))) : null
})

function lookOf(
  a: NodeId,
  b: NodeId,
  client: boolean,
  severed: boolean,
  world: World,
  nameOf: NameOf,
): Omit<LinkModel, 'idle' | 'isFaint'> {
  const find = (from: NodeId, to: NodeId) => world.links.find((link) => link.from === from && link.to === to)
  const [ab, ba] = [find(a, b), find(b, a)]
  const name = strings.link({ a: nameOf(a), b: nameOf(b) })
  const words = wordsOf(ab, ba, [nameOf(a), nameOf(b)])
  return {
    key: pairKey(a, b),
    a,
    b,
    client,
    state: severed ? 'severed' : ab?.cut ? (ba?.cut ? 'cut' : 'cutA') : ba?.cut ? 'cutB' : 'whole',
    line: lineOf(ab, ba),
    words,
    name,
    title: severed ? strings.severedLink({ link: name }) : words === '' ? name : commas([name, words]),
  }
}

function lineOf(...ways: readonly (LinkView | undefined)[]): LinkModel['line'] {
  if (ways.some((way) => way !== undefined && way.lossPct > 0)) return 'lossy'
  if (ways.some((way) => way !== undefined && way.slowUs > 0)) return 'slow'
  return ways.some((way) => way?.kbps !== undefined) ? 'narrow' : 'plain'
}

function wordsOf(ab: LinkView | undefined, ba: LinkView | undefined, [a, b]: readonly [a: string, b: string]): string {
  const troubles: Readonly<
    Record<Exclude<keyof LinkView, 'from' | 'to' | 'since' | 'isLeaky'>, (way: LinkView) => string>
  > = {
    cut: (way) => (way.cut ? strings.isCut() : ''),
    slowUs: (way) => (way.slowUs > 0 ? strings.slowBy({ time: durationText(way.slowUs) }) : ''),
    lossPct: (way) => (way.lossPct > 0 ? strings.losing({ share: strings.percent({ number: way.lossPct }) }) : ''),
    kbps: (way) => (way.kbps === undefined ? '' : strings.bandwidth({ number: way.kbps })),
  }
  return Object.values(troubles)
    .map((trouble) => {
      const [there, back] = [ab ? trouble(ab) : '', ba ? trouble(ba) : '']
      if (there === back) return there
      return commas([
        ...(there === '' ? [] : [strings.oneWay({ what: there, from: a, to: b })]),
        ...(back === '' ? [] : [strings.oneWay({ what: back, from: b, to: a })]),
      ])
    })
    .filter((word) => word !== '')
    .join(' · ')
}
