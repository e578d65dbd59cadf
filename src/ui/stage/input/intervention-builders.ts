import { microsToMs, type NodeId } from '../../../core/engine/protocol.ts'
import type { PartitionPath } from '../../../core/engine/interventions.ts'
import type { MessageId } from '../../../core/engine/trace.ts'
import type { InFlightMessage, World } from '../../../core/engine/world.ts'
import { arePartitioned } from '../../../view-model/scene/link-model.ts'
import { isSameMessageId } from '../../../view-model/scene/packet-model.ts'
import type { UntimedIntervention } from '../../../runtime/player/player.ts'

/** Lines of the script that one stroke on the stage stands for. */

/** How a click names a message: by its birth. */
export const refOf = ({ from, to, type, sentAt, k, copy }: MessageId) => ({
  from,
  to,
  type,
  sentAtMs: microsToMs(sentAt),
  ...(k > 0 && { k }),
  ...(copy > 0 && { copy }),
})

export const dropLine = (birth: MessageId): UntimedIntervention => ({ do: 'drop', ...refOf(birth) })

/** What arrives in this very instant is there before any act. */
export const catchableIn = ({ inFlight: flights, at }: World): readonly InFlightMessage[] =>
  flights.filter(({ arrivesAt, heldAt }) => arrivesAt > at || heldAt !== undefined)

/** Undefined once nothing can be done to the message any more. */
export const flightOf = (birth: MessageId, world: World): InFlightMessage | undefined =>
  catchableIn(world).find((each) => isSameMessageId(each.messageId, birth))

export type Ends = readonly [NodeId, NodeId]
type Sides = readonly NodeId[][]

/** Heals the partition that separates the two nodes, or else the link's own faults. Cuts a healthy link in both directions. */
export function toggleLine(from: NodeId, to: NodeId, world: World): UntimedIntervention {
  if (arePartitioned(from, to, world)) return reconnecting([[from, to]], world)
  return isTroubled(from, to, world) ? { do: 'heal', from, to } : { do: 'cut', from, to }
}

/** Heals the partition if it separates the ends of one of the links, and otherwise each link. */
export const healing = (links: readonly Ends[], world: World): readonly UntimedIntervention[] =>
  links.some(([from, to]) => arePartitioned(from, to, world))
    ? [reconnecting(links, world)]
    : links.map(([from, to]) => ({ do: 'heal', from, to }))

/** Merges the sides that the links connect, earlier links first. Two sides that none of the links connects stay apart. */
function reconnecting(links: readonly Ends[], world: World): UntimedIntervention {
  const sideOf = new Map(world.sides.flatMap((side, i) => side.map((id) => [id, i] as const)))
  const pairs = links.map(([a, b]) => [sideOf.get(a) ?? -1, sideOf.get(b) ?? -1] as const)
  const touched = new Set(pairs.flatMap(([p, q]) => [`${p} ${q}`, `${q} ${p}`]))
  let groups = world.sides.map((_, i) => [i])
  for (const pair of pairs) {
    const [one, other] = pair.map((side) => groups.find((group) => group.includes(side)))
    if (!one || !other || one === other) continue
    if (!one.every((p) => other.every((q) => touched.has(`${p} ${q}`)))) continue
    groups = groups.flatMap((group) => (group === other ? [] : [group === one ? [...one, ...other] : group]))
  }
  return withSides(
    groups.map((group) => group.flatMap((i) => world.sides[i] ?? [])),
    world,
  )
}

/** Replaces the partition, or heals it if only one side is left. Faults on individual links remain. */
function withSides(sides: Sides, { links }: World): UntimedIntervention {
  const left = sides.filter((side) => side.length > 0)
  if (left.length > 1) return { do: 'partition', sides: left }
  return links.length > 0 ? { do: 'heal', partitionOnly: true } : { do: 'heal' }
}

/**
 * Partitions `group` from all other nodes. Nodes that are already partitioned from each other stay so. A partition cannot express
 * that a node reaches only some sides, so a node that was on no side joins the largest side of its half.
 */
export function separating(group: readonly NodeId[], world: World): UntimedIntervention {
  const ids = world.nodes.map(({ state: now }) => now.id)
  const placed = world.sides.flat()
  const split = (half: NodeId[]): Sides => {
    const parts = world.sides.map((side) => half.filter((id) => side.includes(id)))
    const [largest] = parts.toSorted((a, b) => b.length - a.length)
    if (!largest) return [half]
    return parts.map((part) =>
      part === largest ? half.filter((id) => part.includes(id) || !placed.includes(id)) : part,
    )
  }
  const halves = [ids.filter((id) => group.includes(id)), ids.filter((id) => !group.includes(id))]
  return { do: 'partition', sides: halves.flatMap(split).filter((side) => side.length > 0) }
}

/** Partitions a region from all other nodes, or reconnects it to all of them if it is cut off. */
export function regionLine(region: readonly NodeId[], world: World): UntimedIntervention {
  if (!isCutOff(region, world)) return separating(region, world)
  // A node that is on no side reaches every side.
  const others = world.sides.filter((side) => !side.some((id) => region.includes(id)))
  return withSides(
    others.map((side) => [...side]),
    world,
  )
}

/** Partitions the nodes along a drawn line. With only two sides, the crack is shown where the line was drawn. */
export function partingLine(before: readonly NodeId[], along: PartitionPath, world: World): UntimedIntervention {
  const line = separating(before, world)
  return line.do === 'partition' && line.sides.length === 2 ? { ...line, along } : line
}

/** Nobody in it reaches anybody outside, and they all reach each other. */
export const isCutOff = (region: readonly NodeId[], { sides, nodes }: World): boolean =>
  sides.flat().length === nodes.length &&
  sides.some((side) => side.length === region.length && side.every((id) => region.includes(id)))

export const isTroubled = (a: NodeId, b: NodeId, { links }: World): boolean =>
  links.some((link) => (link.from === a && link.to === b) || (link.from === b && link.to === a))
