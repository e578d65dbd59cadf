import type { View, Micros, NodeId, Protocol } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import type { MessageId } from '../../core/engine/trace.ts'
import type { InFlightMessage, World } from '../../core/engine/world.ts'
import { faceOf, pillOf, pillText } from './node-face.ts'
import type { NameOf } from './display-names.ts'
import { areParted, partingOf } from './links.ts'
import { strings } from './strings.ts'

/** A message under way, as it looks until the next engine step. */
export interface PacketModel {
  readonly key: string
  readonly birth: MessageId
  readonly sentAt: Micros
  readonly arrivesAt: Micros
  readonly heldAt: Micros | undefined
  /** It will not get past the crack. */
  readonly barred: boolean
  readonly text: string
  readonly routine: boolean
  /** Things ride on it. */
  readonly isLaden: boolean
  /** Another of its sender says the same: this one is a dot without a word. */
  readonly isRepeated: boolean
  /** What its sender is now. */
  readonly tone: View['kind']
  /** Its place in the order of arrival, from 1. */
  readonly order: number
  readonly name: string
  /** The name, and how it travels. */
  readonly title: string
}

export const birthKey = ({ from, to, type, sentAt, k, copy }: MessageId): string =>
  `${from}>${to}:${type}@${sentAt}.${k}.${copy}`

export const isSameBirth = (a: MessageId, b: MessageId): boolean => a.sentAt === b.sentAt && birthKey(a) === birthKey(b)

export function packetsOf(world: World, plan: Plan, nameOf: NameOf): readonly PacketModel[] {
  const { protocol } = plan
  const tones = new Map<NodeId, View['kind']>(
    world.nodes.map(({ state: now, client }) => [now.id, client ? 'client' : faceOf(protocol, now).kind]),
  )
  const parting = partingOf(world, plan)
  const byArrival = world.inFlight.toSorted((a, b) => a.arrivesAt - b.arrivesAt)
  const orders = new Map(byArrival.map((flight, i) => [flight, i + 1]))
  const speakers = speakersOf(world.inFlight, protocol, (id) => tones.get(id) === 'client')
  return world.inFlight.map((flight) => {
    const { messageId: birth, message, heldAt } = flight
    const { routine, carries = [] } = pillOf(protocol, message)
    const text = pillText(protocol, message, nameOf)
    const name = strings.message({ message: text, from: nameOf(birth.from), to: nameOf(birth.to) })
    return {
      key: birthKey(birth),
      birth,
      sentAt: birth.sentAt,
      arrivesAt: flight.arrivesAt,
      heldAt,
      barred: areParted(birth.from, birth.to, parting),
      text,
      routine,
      isLaden: carries.length > 0,
      isRepeated: !speakers.has(flight),
      tone:
        tones.get(birth.from) === 'client' || tones.get(birth.to) === 'client'
          ? 'client'
          : (tones.get(birth.from) ?? 'other'),
      order: orders.get(flight) ?? 0,
      name,
      title: heldAt === undefined ? strings.inFlight({ message: name }) : strings.held({ message: name }),
    }
  })
}

/**
 * What is the same is said once: of equal messages, by that which is longest under way of those sent first. What a client sends or is sent
 * is about that client.
 */
function speakersOf(
  flights: readonly InFlightMessage[],
  protocol: Protocol,
  isClient: (id: NodeId) => boolean,
): ReadonlySet<InFlightMessage> {
  const speakers = new Map<string, InFlightMessage>()
  for (const flight of flights) {
    const { sentAt, from, to } = flight.messageId
    const client = [from, to].find(isClient) ?? ''
    const kind = `${client}: ${pillOf(protocol, flight.message).text}`
    const other = speakers.get(kind)
    const isFirst = !other || sentAt < other.messageId.sentAt
    if (isFirst || (sentAt === other.messageId.sentAt && flight.arrivesAt > other.arrivesAt)) speakers.set(kind, flight)
  }
  return new Set(speakers.values())
}

/** How far it has come, 0 to 1. */
export function progressOf(
  { sentAt, arrivesAt, heldAt }: Pick<PacketModel, 'sentAt' | 'arrivesAt' | 'heldAt'>,
  at: Micros,
): number {
  if (arrivesAt <= sentAt) return 1
  return Math.min(1, Math.max(0, ((heldAt ?? at) - sentAt) / (arrivesAt - sentAt)))
}

/**
 * Without motion a message waits half way, and then stands before its receiver. Those that would stand in one place, `ahead` of this
 * one, form a queue; and each way keeps to its own side of the middle.
 */
export const stillProgress = (progress: number, ahead: number): number =>
  Math.max(0.05, (isNearlyThere(progress) ? 0.88 : 0.45) - ahead * 0.12)

export const isNearlyThere = (progress: number): boolean => progress >= 0.7
