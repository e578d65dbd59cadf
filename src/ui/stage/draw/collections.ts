import type { Point } from '../../../view-model/scene/layout/geometry.ts'
import type { CellSlot } from '../../../view-model/scene/layout/node-slots.ts'
import type { StageSizes } from '../../../view-model/scene/layout/stage-sizes.ts'
import { stackCollections } from '../../../view-model/scene/layout/collection-stack.ts'
import type { ItemGroup, CollectionModel } from '../../../view-model/scene/node-storage.ts'
import type { SvgNode } from './svg-node.ts'
import { partOf, type Motion } from './motion.ts'
import { laid, CollectionRenderer, type LaidPile } from './collection.ts'
import { widthOf } from './item.ts'

const SLIDE_MS = 500

/** Seen from the node, which stands at `place`; the room is in the stage's own pixels. */
export const laidUnder = (
  piles: readonly CollectionModel[],
  room: CellSlot,
  place: Point,
  sizes: StageSizes,
): readonly LaidPile[] =>
  stackCollections(piles, room, sizes).entries.map(({ collection: pile, centerY: middle, lines }, i) => {
    const y = room.y - place.y - sizes.cellHeight / 2 + middle
    // What stands further down has only the width of the room.
    const { stretch, ...rest } = room
    const wider = i === 0 && stretch && { stretch: { left: stretch.left - place.x, right: stretch.right - place.x } }
    return laid(pile, { ...rest, ...wider, x: room.x - place.x, y }, lines, sizes)
  })

/** The same, with the first row in several lines if it is too wide and all of it finds room so. */
export const laidInLines: typeof laidUnder = (piles, room, place, sizes) => {
  const deep = { ...room, depth: room.maxDepth ?? room.depth }
  return laidUnder(inLines(piles, deep, sizes), deep, place, sizes)
}

function inLines(piles: readonly CollectionModel[], room: CellSlot, sizes: StageSizes): readonly CollectionModel[] {
  const [first, ...rest] = piles
  if (first?.as !== 'row') return piles
  const lines: ItemGroup[][] = []
  let left = 0
  for (const bundle of first.groups) {
    const width = widthOf(bundle, sizes)
    if (width > left) {
      lines.push([])
      left = room.width
    }
    lines.at(-1)?.push(bundle)
    left -= width + sizes.gap
  }
  const rows = lines.map((bundles) => ({ ...first, isTable: false, groups: bundles }))
  return stackCollections(rows, room, sizes).entries.length < rows.length ? piles : [...rows, ...rest]
}

/** What lies on a node, under it. */
export class Piles {
  private readonly group: SvgNode<'g'>
  private readonly drawn: CollectionRenderer[] = []
  private readonly motion: Motion
  private piles: readonly LaidPile[] | undefined
  private sizes: StageSizes | undefined
  private chosen: string | undefined

  constructor(parent: SvgNode, motion: Motion) {
    this.group = parent.add('g', 'piles')
    this.motion = motion
  }

  /** `brought`: by a message, just now; false: nothing comes about now. */
  draw(piles: readonly LaidPile[], sizes: StageSizes, brought: readonly string[] | false): void {
    if (piles === this.piles) return
    const before = brought && sizes === this.sizes ? this.spots() : undefined
    this.piles = piles
    this.sizes = sizes
    this.motion.stop()
    while (this.drawn.length < piles.length) this.drawn.push(new CollectionRenderer(this.group))
    for (const [i, drawing] of this.drawn.entries()) {
      const pile = piles[i]
      if (pile) drawing.draw(pile, sizes)
      else drawing.hide()
    }
    this.choose(this.chosen)
    if (brought && before) this.slide(before, new Set(brought), sizes)
  }

  /** Rings what this operation has left here. */
  choose(op: string | undefined): void {
    this.chosen = op
    for (const { boxes } of this.drawn) for (const box of boxes) box.ring(op)
  }

  private spots(): readonly Spot[] {
    return this.drawn.flatMap(({ key, boxes }) =>
      boxes.flatMap(({ bundle, at }) => (bundle ? [{ pile: key, ops: new Set(bundle.ops), at }] : [])),
    )
  }

  /**
   * Moves items from their previous collection on this node. An item that a message has just brought slides in along its row: on a path
   * from the node, the node would hide it for most of the time while writes keep arriving.
   */
  private slide(before: readonly Spot[], brought: ReadonlySet<string>, { cell }: StageSizes): void {
    const moves = this.drawn.flatMap(({ key, boxes }) =>
      boxes.flatMap((box) => {
        const { ops = [] } = box.bundle ?? {}
        const known = before.filter((spot) => ops.some((op) => spot.ops.has(op)))
        const isNew = known.length === 0 && ops.length > 0 && ops.every((op) => brought.has(op))
        const isFromElsewhere = known.every(({ pile }) => pile !== key)
        const from = isNew ? { ...box.at, x: box.at.x + cell } : isFromElsewhere ? known[0]?.at : undefined
        return from ? [{ box, from, to: box.at }] : []
      }),
    )
    if (moves.length === 0) return
    this.motion.run(SLIDE_MS, (ageMs) => {
      const share = partOf(ageMs, 0, SLIDE_MS)
      for (const { box, from, to } of moves)
        box.moveTo({ x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share })
    })
  }
}

interface Spot {
  readonly pile: string | undefined
  readonly ops: ReadonlySet<string>
  readonly at: Point
}
