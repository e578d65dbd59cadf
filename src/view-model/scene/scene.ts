import type { Micros, NodeId } from '../../core/engine/protocol.ts'
import type { NodeGroup } from '../../core/engine/visuals.ts'
import type { Plan } from '../../core/engine/plan.ts'
import type { CueFocus } from '../../core/engine/scenario.ts'
import type { MessageId, TraceEvent } from '../../core/engine/trace.ts'
import type { World } from '../../core/engine/world.ts'
import { nameOf, timeText, type NameOf } from './display-names.ts'
import { endingsOf, type Ending } from './undelivered.ts'
import type { Point } from './layout/geometry.ts'
import type { Layout } from './layout/layout.ts'
import { roomForSince } from './layout/partition-label.ts'
import { packetHalf } from './layout/sizes.ts'
import type { WordRoom } from './layout/label-slots.ts'
import { linksOf, pairKey, partingOf, unhurt, type LinkModel } from './links.ts'
import { endsOf, type End } from './undelivered-markers.ts'
import { marksOf } from './node-face.ts'
import { clockText, clockWords, dialAt, looksOf, ringOf, silent, type DialLook, type NodeModel } from './nodes.ts'
import { isNearlyThere, packetsOf, progressOf, stillProgress, type PacketModel } from './packets.ts'
import type { Risks } from './node-storage.ts'
import { receiptsOf, type Receipt } from './receipts.ts'
import { spokenTo } from './contacted-servers.ts'
import { coveredIn } from './visibility.ts'
import { tiesIn, type TieLook } from './groups.ts'
import { along, flown, reachAlong, wayBetween, type Places, type Way } from './link-geometry.ts'
import { strings } from './strings.ts'

export interface SceneNode extends Point {
  readonly look: NodeModel
  /** What is left of its next timer, 1 to 0. */
  readonly ring: number | undefined
  readonly dial: DialLook | undefined
  readonly clock: string
  /** The eye should be on something else. */
  readonly isBack: boolean
  /** And not on what it stores either. */
  readonly isStoreBack: boolean
}

/** `stores`: what every server stores is spoken of as well. */
export type Gaze = CueFocus & { readonly stores?: boolean }

export interface ScenePacket extends Point {
  readonly look: PacketModel
  readonly way: Way
  readonly isBack: boolean
}

/** Everything that is on the stage at one moment, as plain data. */
export interface Scene {
  readonly nodes: readonly SceneNode[]
  readonly links: readonly LinkModel[]
  /** Which nodes belong together. */
  readonly ties: readonly TieLook[]
  readonly packets: readonly ScenePacket[]
  readonly ends: readonly End[]
  readonly receipts: readonly Receipt[]
  /** `cut at 2.00 s`; empty without a partition. */
  readonly cutText: string
  /** Where that is written; undefined: there is no room. */
  readonly cutRoom: WordRoom | undefined
}

export interface SceneInput {
  readonly world: World
  /** The playhead: at or after the world's own time. */
  readonly at: Micros
  readonly plan: Plan
  readonly trace: readonly TraceEvent[]
  /** How many of its events have happened. */
  readonly traced: number
  /** Operations that were acknowledged and may be lost, or are. */
  readonly endangered: Risks
  /** What has become of these nobody is to see yet. */
  readonly hidden?: ReadonlySet<NodeId> | undefined
  /** What is spoken of. */
  readonly eye?: Gaze | undefined
  readonly layout: Layout
  /** Where nodes are while they move to where the layout has them. */
  readonly places: Places
  /** False where people ask for less of it: messages then stand instead of flying. */
  readonly motion: boolean
}

/** How long an end stays at 1×, in seconds of watching. */
const END_SECONDS = 1.8

export function sceneOf(input: SceneInput): Scene {
  const { world, at, plan, layout, places } = input
  const still = stillOf(input)
  const ways = new Map<string, Way | undefined>()
  const wayOf = (from: NodeId, to: NodeId): Way | undefined => {
    const key = `${from}>${to}`
    if (!ways.has(key)) ways.set(key, wayBetween(from, to, places, layout, still.radii(layout)))
    return ways.get(key)
  }
  const { since } = partingOf(world, plan)
  return {
    nodes: still.nodes.flatMap((look): SceneNode[] => {
      const place = places.get(look.id)
      if (!place) return []
      return [
        {
          look,
          x: place.x,
          y: place.y,
          ring: ringOf(look, at, world.at),
          dial: dialAt(look, at, world.at),
          clock: (plan.scenario.stage?.clocks ? clockWords : clockText)(look, at, plan),
          isBack: isBack(input.eye, look.id),
          isStoreBack: isBack(input.eye, look.id) && !input.eye?.stores,
        },
      ]
    }),
    links: still.links,
    ties: tiesIn(still.ties, places, layout.sizes, still.isUp),
    receipts: still.receipts,
    packets: packetsAt(still.packets, input, wayOf),
    ends: endsOf(still.endings, at, lastsUs(plan), plan.protocol, still.named, wayOf),
    cutText: since === undefined ? '' : strings.cutAt({ time: timeText(since, plan) }),
    cutRoom: roomForSince(layout, still.clients),
  }
}

function packetsAt(
  looks: readonly PacketModel[],
  { at, eye, layout, motion }: SceneInput,
  wayOf: (from: NodeId, to: NodeId) => Way | undefined,
): readonly ScenePacket[] {
  const queues = new Map<string, number>()
  const standing = (look: PacketModel, progress: number): number => {
    const place = `${look.birth.from}>${look.birth.to}:${isNearlyThere(progress)}`
    const ahead = queues.get(place) ?? 0
    queues.set(place, ahead + 1)
    return stillProgress(progress, ahead)
  }
  return looks.flatMap((look) => {
    const { from, to } = look.birth
    const way = wayOf(from, to)
    if (!way) return []
    const pill = packetHalf(look.text, look.routine || look.isRepeated, layout.sizes)
    // One whose words are longer than its way goes all of it, as a dot.
    const half = reachAlong(way, pill) * 2 > way.length ? packetHalf('', true, layout.sizes) : pill
    const progress = progressOf(look, at)
    const place = along(way, motion ? flown(progress) : standing(look, progress), look.barred, half)
    return { look, way, ...place, isBack: isBack(eye, from, to) }
  })
}

/** Whether the eye should be on something else than these nodes, and what passes between them. */
export const isBack = (eye: CueFocus | undefined, ...ids: readonly NodeId[]): boolean =>
  eye !== undefined && !ids.every((id) => eye.nodes?.includes(id))

const lastsUs = ({ pace }: Plan): Micros => END_SECONDS * pace * 1000

/** What stays the same from one engine step to the next. */
interface Still {
  readonly nodes: readonly NodeModel[]
  readonly links: readonly LinkModel[]
  readonly ties: readonly NodeGroup[]
  readonly clients: ReadonlySet<NodeId>
  readonly isUp: (id: NodeId) => boolean
  readonly packets: readonly PacketModel[]
  readonly endings: readonly Ending[]
  readonly receipts: readonly Receipt[]
  readonly named: NameOf
  readonly endangered: Risks
  readonly hidden: SceneInput['hidden']
  radii(layout: Layout): (id: NodeId) => number
}

const stills = new WeakMap<World, Still>()

function stillOf({ world, plan, trace, traced, endangered, hidden }: SceneInput): Still {
  const known = stills.get(world)
  if (known && known.endangered === endangered && known.hidden === hidden) return known
  const names = new Map(world.nodes.map(({ state: now }) => [now.id, nameOf(plan, now.id)]))
  const named: NameOf = (id) => names.get(id) ?? id
  const clients = new Set(world.nodes.filter((view) => view.client).map((view) => view.state.id))
  const isOpen = ({ from, to }: Pick<MessageId, 'from' | 'to'>) => !hidden?.has(from) && !hidden?.has(to)
  const isCovered = hidden !== undefined && hidden === coveredIn(plan)
  const ties = tiesOf(world, plan, hidden)
  const turnedTo = (client: NodeId) => spokenTo(client, trace, traced, plan)
  const links = linksOf(
    world,
    plan,
    named,
    turnedTo,
    ties.some(({ nodeIds: ends }) => ends.length > 1),
  ).map((link) => (isOpen({ from: link.a, to: link.b }) ? link : unhurt(link)))
  // Once a cut is healed, nothing tells any more of what it stopped.
  const whole = new Set(links.flatMap(({ a, b, state }) => (state === 'whole' ? [pairKey(a, b)] : [])))
  const isHealed = ({ why, birth }: Ending) => why === 'blocked' && whole.has(pairKey(birth.from, birth.to))
  const downs = new Set(
    world.nodes.flatMap(({ state: now }) => (now.up === 'down' && !hidden?.has(now.id) ? now.id : [])),
  )
  const still: Still = {
    nodes: looksOf(world, plan.protocol, named, endangered, plan.scenario.stage).map((look) =>
      hidden?.has(look.id) ? silent(look, isCovered ? strings.covered() : strings.silent()) : look,
    ),
    links,
    ties,
    clients,
    isUp: (id) => !downs.has(id),
    // What is sent to somebody of whom nothing is heard is seen to leave; whether it arrives is not known.
    packets: packetsOf(world, plan, named).flatMap((look) => {
      if (isOpen(look.birth)) return look
      if (!hidden?.has(look.birth.from)) return { ...look, barred: false }
      return isCovered && !look.barred ? look : []
    }),
    endings: endingsOf(trace, traced, world.at - lastsUs(plan)).filter(
      (ending) => !isHealed(ending) && isOpen(ending.birth),
    ),
    receipts: receiptsOf(world.operations, endangered, trace, plan),
    named,
    endangered,
    hidden,
    radii:
      ({ sizes }) =>
      (id) =>
        clients.has(id) ? sizes.client : sizes.radius,
  }
  stills.set(world, still)
  return still
}

/** Each once, as the first one who is up knows of it. */
function tiesOf({ nodes }: World, { protocol }: Plan, hidden: SceneInput['hidden']): readonly NodeGroup[] {
  const ties = new Map<string, NodeGroup>()
  for (const { state: now } of nodes) {
    if (now.up !== 'up' || hidden?.has(now.id)) continue
    for (const mark of marksOf(protocol, now)) if (mark.is === 'tie' && !ties.has(mark.key)) ties.set(mark.key, mark)
  }
  return [...ties.values()]
}
