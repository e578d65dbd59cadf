import { groupBy } from '#engine/lib/lists.ts'
import { getBoxExtentAlongLink, type MessageFlightPath } from '../../network/flight-path.ts'
import { stripTermNumberSuffix } from '../../network/label-variants.ts'
import { rectAround, type Point, type Rect } from '../geometry.ts'
import { isStageRectUnoccupied, type TextWidthMeasurer, type OccupiedStageArea } from '../occupied-areas.ts'
import type { StageLayout } from '../stage-layout.ts'

/** Lines up the messages of manual delivery in front of their receivers, so that none covers another. */

export interface WaitingMessageToPlace {
  readonly id: string
  /** Equal for the messages that have the same sender and receiver. */
  readonly link: string
  readonly text: string
  readonly path: MessageFlightPath
}

interface WaitingMessageSlot extends Point {
  readonly link: string
  readonly text: string
  readonly halfSize: Point
}

export interface WaitingMessageSlots {
  readonly attempt?: PlacementAttempt
  /** By message id. A message for which there is no room has no slot. */
  readonly slots: ReadonlyMap<string, WaitingMessageSlot>
}

type StageMetrics = Pick<StageLayout, 'box' | 'sizes'>

/**
 * The attempts to place all messages, in order: the longest label, and the distance from the link in multiples of the
 * font size. Without a label, a message shows only its key.
 */
const ATTEMPTS = [
  ...[32, 20, 15, 12, 9].map((maxChars) => ({ maxChars, reachEm: 2.5 })),
  ...[15, 9, 6].map((maxChars) => ({ maxChars, reachEm: 8 })),
  { maxChars: 0, reachEm: 4 },
]
type PlacementAttempt = (typeof ATTEMPTS)[number]
/** The width of the key at the start of a message, in multiples of the font size. */
export const MESSAGE_HOTKEY_WIDTH_EM = 1.6
const GAP_PX = 1.5
const STEP_PX = 7
/** Leaves room for the arrowhead at the receiver. */
const ARROW_PX = 11

/** Shortens a label: drops the term, then abbreviates `AppendEntries` to `AE`, then cuts the name or its arguments. */
function shortenLabel(text: string, maxChars: number): string {
  if (maxChars === 0) return ''
  const brief = stripTermNumberSuffix(text)
  const initials = brief.replace(/^(?:[A-Z][a-z]+){2,}/, (name) => name.replaceAll(/[a-z]/g, ''))
  const [name = ''] = initials.split(/[(,]/)
  const tight = initials.replaceAll(', ', ',')
  const variants = [text, brief, initials, tight, tight.replace(/^(\w{4})\w+(?=\()/, '$1'), name]
  const fitting = variants.find(({ length }) => length <= maxChars)
  return fitting ?? `${name.slice(0, maxChars - 1).trimEnd()}…`
}

/** Lists the positions along a link and beside it, best first: near the receiver, and on the link or to its right. */
function listPositions(path: MessageFlightPath, halfSize: Point, reach: number): readonly Point[] {
  const { start, end } = path
  const length = Math.max(path.length, 1)
  const back = { x: (start.x - end.x) / length, y: (start.y - end.y) / length }
  const first = Math.min(getBoxExtentAlongLink(path, halfSize) + ARROW_PX, length / 2)
  const positions: (Point & { readonly cost: number })[] = []
  for (let along = first; along <= Math.max(first, length * 0.7); along += STEP_PX) {
    for (let step = -Math.floor(reach / STEP_PX); step * STEP_PX <= reach; step++) {
      const aside = step * STEP_PX
      positions.push({
        x: end.x + back.x * along + back.y * aside,
        y: end.y + back.y * along - back.x * aside,
        cost: along + Math.abs(aside) * (aside < 0 ? 3.5 : 3) + Math.max(0, along - length / 2) * 4,
      })
    }
  }
  return positions.sort((a, b) => a.cost - b.cost)
}

const getSlotRect = (center: Point, { x, y }: Point): Rect => rectAround(center, x + GAP_PX, y + GAP_PX)

/**
 * Places the messages, which must be in the order in which they were sent, with the longest labels that fit. Messages
 * keep their slots from `before` if possible, so that they do not move away from the pointer.
 */
export function placeWaitingMessages(
  messages: readonly WaitingMessageToPlace[],
  fixed: readonly OccupiedStageArea[],
  { box, sizes }: StageMetrics,
  measure: TextWidthMeasurer,
  before?: WaitingMessageSlots,
): WaitingMessageSlots {
  const space = { fixed, box, sizes, measure }
  const ordered = sortByQueuePosition(messages)

  const fresh = placeWithLongestLabels(ordered, space)
  if (!fresh) return { slots: new Map() }
  if (fresh.attempt !== before?.attempt) return fresh

  const steady = tryPlacing(ordered, fresh.attempt, space, findKeptSlots(before, messages, space))
  return steady && steady.slots.size >= fresh.slots.size ? steady : fresh
}

interface MessageSpace extends StageMetrics {
  readonly fixed: readonly OccupiedStageArea[]
  readonly measure: TextWidthMeasurer
}

/** The fronts of all queues come first. */
const sortByQueuePosition = (messages: readonly WaitingMessageToPlace[]): readonly WaitingMessageToPlace[] =>
  [...groupBy(messages, ({ link }) => link).values()]
    .flatMap((queue) => queue.map((message, position) => ({ message, position })))
    .sort((a, b) => a.position - b.position)
    .map(({ message }) => message)

function placeWithLongestLabels(messages: readonly WaitingMessageToPlace[], space: MessageSpace) {
  const attempts = space.sizes.crowded ? ATTEMPTS.slice(-1) : ATTEMPTS
  for (const attempt of attempts) {
    const placed = tryPlacing(messages, attempt, space)
    if (placed) return placed
  }
  return undefined
}

/** Fails if a message has no room. Only the attempt without labels leaves such a message out instead. */
function tryPlacing(
  messages: readonly WaitingMessageToPlace[],
  attempt: PlacementAttempt,
  space: MessageSpace,
  kept: WaitingMessageSlots['slots'] = new Map(),
): Required<WaitingMessageSlots> | undefined {
  const slots = new Map(kept)
  const occupied = [...space.fixed, ...[...kept.values()].map((slot) => getSlotRect(slot, slot.halfSize))]

  for (const message of messages) {
    if (slots.has(message.id)) continue

    const slot = findSlot(message, attempt, occupied, space)
    if (!slot && attempt.maxChars > 0) return undefined
    if (!slot) continue

    slots.set(message.id, slot)
    occupied.push(getSlotRect(slot, slot.halfSize))
  }
  return { attempt, slots }
}

function findSlot(
  message: WaitingMessageToPlace,
  { maxChars, reachEm }: PlacementAttempt,
  occupied: readonly OccupiedStageArea[],
  { box, sizes: { pill }, measure }: MessageSpace,
): WaitingMessageSlot | undefined {
  const text = shortenLabel(message.text, maxChars)
  const width = pill * MESSAGE_HOTKEY_WIDTH_EM + (text === '' ? pill * 0.3 : measure(text, pill) + pill * 0.65)
  const halfSize = { x: width / 2, y: pill * (text === '' ? 0.95 : 0.85) }

  const isFree = (center: Point) => isStageRectUnoccupied(getSlotRect(center, halfSize), occupied, box)
  const position = listPositions(message.path, halfSize, pill * reachEm).find(isFree)
  return position && { x: position.x, y: position.y, link: message.link, text, halfSize }
}

function findKeptSlots(
  { slots }: WaitingMessageSlots,
  messages: readonly WaitingMessageToPlace[],
  { fixed, box }: MessageSpace,
): WaitingMessageSlots['slots'] {
  const ids = new Set(messages.map(({ id }) => id))
  const unlabeled = new Set(messages.filter(({ text }) => text === '').map(({ id }) => id))
  // A queue advances when one of its messages leaves.
  const advancing = new Set([...slots].filter(([id]) => !ids.has(id)).map(([, { link }]) => link))

  const kept = [...slots].filter(([id, slot]) => {
    const hasLostLabel = slot.text !== '' && unlabeled.has(id)
    if (advancing.has(slot.link) || hasLostLabel) return false
    return isStageRectUnoccupied(getSlotRect(slot, slot.halfSize), fixed, box)
  })
  return new Map(kept)
}
