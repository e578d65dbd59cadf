import { bodyOf, nameOf } from '../node-extents.ts'
import { distanceTo, isWithin, overlap, rectAround, type Rect } from '../geometry.ts'
import type { Layout } from '../layout.ts'
import type { Placeable } from '../regions.ts'
import { rectOfRow, rectOfWords } from '../slots.ts'

/** The stage as it is on each screen, less what the tools take. */
export const stages = {
  laptop: { width: 956, height: 540, scale: 1 },
  lower: { width: 796, height: 432, scale: 1 },
  hall: { width: 1818, height: 668, scale: 27 / 14 },
  phone: { width: 390, height: 352, scale: 1 },
  tablet: { width: 768, height: 491, scale: 1 },
  wall: { width: 3682, height: 1338, scale: 3.16 },
}

/** Rooms for words, cells and receipts, as they would be if all of them were full. */
function writings({ rooms, regions, sizes }: Layout): readonly { what: string; rect: Rect }[] {
  const names = regions.map(({ name, rect }) => ({ what: `name of ${name}`, rect }))
  const written = [...rooms].flatMap(([id, { cells, text, receipt }]) => [
    ...(text.lines > 0 ? [{ what: `words of ${id}`, rect: rectOfWords(text, sizes) }] : []),
    ...(cells.width > 0 ? [{ what: `cells of ${id}`, rect: { ...rectOfRow(cells, sizes), ...cells.stretch } }] : []),
    ...(receipt ? [{ what: `receipt of ${id}`, rect: receipt }] : []),
  ])
  return [...names, ...written]
}

/** What lies on something else, or leaves the stage, if each room is full: the drawing cuts off what is longer than its room. */
export function clashesOf(layout: Layout, nodes: readonly Placeable[]): readonly string[] {
  const { box, sizes, places } = layout
  if (sizes.crowded) return clashesOnRing(layout)
  const whole = { left: 0, top: 0, right: box.width, bottom: box.height }
  const written = writings(layout)
  const bodies = nodes.map(({ id, client }) => ({ id, rect: bodyOf({ client, ...places.get(id)! }, sizes) }))
  const discs = nodes.map(({ id, client }) => {
    const half = client ? sizes.client : sizes.radius
    return { id, rect: rectAround(places.get(id)!, half, half) }
  })
  const covered = nodes
    .filter(({ client }) => client)
    .flatMap(({ id }) =>
      discs
        .filter((disc) => disc.id !== id && overlap(disc.rect, nameOf(places.get(id)!, sizes)))
        .map((disc) => `${disc.id} on the name of ${id}`),
    )
  const clashes = written.flatMap(({ what, rect }, i) => [
    ...(isWithin(rect, whole) ? [] : [`${what} leaves the stage`]),
    ...[...written.slice(i + 1).map((other) => ({ id: other.what, rect: other.rect })), ...bodies]
      .filter((other) => overlap(rect, other.rect))
      .map(({ id }) => `${what} on ${id}`),
  ])
  return [...covered, ...clashes]
}

/** Of very many nodes only names are written, and none is wider than `S42`, however much room there is. */
function clashesOnRing({ box, sizes, places, rooms }: Layout): readonly string[] {
  const { radius, small } = sizes
  const whole = { left: 0, top: 0, right: box.width, bottom: box.height }
  const names = [...rooms]
    .filter(([, { text }]) => text.lines > 0)
    .map(([id, { text }]) => ({
      id,
      rect: rectOfWords({ ...text, width: Math.min(text.width, small * 2) }, sizes),
    }))
  return names.flatMap(({ id, rect }, i) => [
    ...(isWithin(rect, whole) ? [] : [`name of ${id} leaves the stage`]),
    ...names
      .slice(i + 1)
      .filter((other) => overlap(rect, other.rect))
      .map((other) => `name of ${id} on name of ${other.id}`),
    ...[...places]
      .filter(([, place]) => distanceTo(rect, place) < radius - 0.01)
      .map(([other]) => `name of ${id} on ${other}`),
  ])
}
