import type { Plan } from '../../../core/engine/plan.ts'
import type { World } from '../../../core/engine/world.ts'
import type { UntimedIntervention } from '../../../runtime/player/player.ts'
import { simplifyStroke, splitNodesByLine } from '../../../view-model/scene/layout/drawn-partition.ts'
import { distance, intersectSegments, type Point } from '../../../view-model/scene/layout/geometry.ts'
import { usesRingLayout } from '../../../view-model/scene/layout/ring-threshold.ts'
import type { StageBox } from '../../../view-model/scene/layout/stage-sizes.ts'
import type { NodePositions } from '../../../view-model/scene/link-geometry.ts'
import { areLinked, arePartitioned, pairKey, type LinkModel } from '../../../view-model/scene/link-model.ts'
import { healing, partingLine, type Ends } from './intervention-builders.ts'

/** A line that the user has drawn, and the stage under it. Coordinates are stage pixels. */
export interface FinishedStroke {
  readonly points: readonly Point[]
  readonly box: StageBox
  readonly places: NodePositions
  /** The visible links. */
  readonly links: readonly LinkModel[]
  /** Whether the line partitions the cluster even if it does not cross all links between its two sides. */
  readonly isForgiving: boolean
}

interface Link {
  readonly ends: Ends
  readonly lengthPx: number
  readonly hasClient: boolean
  readonly isVisible: boolean
  readonly isWhole: boolean
  readonly isCrossed: boolean
}

/** Nodes in a large cluster are too close to aim between. A line partitions it if it crosses more than this share of the links. */
const LARGE_PARTITION_SHARE = 0.5
/** A line heals a large cluster if the partition blocks at least this share of the crossed links: about 25° off on a ring. */
const LARGE_HEAL_SHARE = 0.75

/**
 * Returns the interventions for a drawn line; none if it crosses nothing. A line across the links between two groups of servers
 * partitions them, and a line along a partition heals it. A shorter line cuts the visible links that it crosses, or heals them if all
 * are cut.
 */
export function strokeInterventions(stroke: FinishedStroke, world: World, plan: Plan): readonly UntimedIntervention[] {
  const isLarge = usesRingLayout(world.nodes.length)
  const along = simplifyStroke(stroke.points, stroke.box)
  const [before] = splitNodesByLine(along, stroke.places, stroke.box)
  const links = linksUnder(stroke, world, plan, isLarge)
  const across = links.filter(({ ends: [a, b] }) => before.includes(a) !== before.includes(b))
  const ofServers = across.filter(({ hasClient }) => !hasClient)
  // A large cluster has no visible client links to cut, so a client is partitioned instead.
  const between = isLarge && ofServers.length === 0 ? across : ofServers
  const share = shareOf(between, ({ isCrossed }) => isCrossed)
  const isPartition =
    between.length > 0 && (stroke.isForgiving || share === 1 || (isLarge && share > LARGE_PARTITION_SHARE))

  const crossed = links.filter(({ isCrossed }) => isCrossed)
  const blocked = shareOf(isPartition ? between : crossed, ({ ends }) => arePartitioned(...ends, world))
  if (blocked >= (isLarge ? LARGE_HEAL_SHARE : 1)) return healing(endsOf(isPartition ? across : crossed), world)
  if (isPartition && [...between, ...crossed].some(({ isWhole }) => isWhole)) return [partingLine(before, along, world)]

  const visible = crossed.filter(({ isVisible }) => isVisible)
  const whole = visible.filter(({ isWhole }) => isWhole)
  return whole.length > 0
    ? endsOf(whole).map(([from, to]) => ({ do: 'cut', from, to }))
    : healing(endsOf(visible), world)
}

/** The visible links, and in a large cluster also the hidden ones. Shortest first, so that healing merges adjacent sides. */
function linksUnder(stroke: FinishedStroke, { nodes, sides }: World, plan: Plan, isLarge: boolean): Link[] {
  const { points, places } = stroke
  const visible = new Map(stroke.links.map((link) => [link.key, link]))
  const links = nodes.flatMap((one, i) =>
    nodes.slice(i + 1).flatMap((other): Link[] => {
      const ends = [one.state.id, other.state.id] as const
      const [a, b] = ends.map((id) => places.get(id))
      const shown = visible.get(pairKey(...ends))
      if (!a || !b || !(shown ?? (isLarge && areLinked(...ends, plan)))) return []
      return [
        {
          ends,
          lengthPx: distance(a, b),
          hasClient: one.client || other.client,
          isVisible: shown !== undefined,
          isWhole: shown ? shown.state === 'whole' : !arePartitioned(...ends, { sides }),
          isCrossed: points.some((point, k) => intersectSegments(points[k - 1] ?? point, point, a, b) !== undefined),
        },
      ]
    }),
  )
  return links.toSorted((a, b) => a.lengthPx - b.lengthPx)
}

const endsOf = (links: readonly Link[]): readonly Ends[] => links.map(({ ends }) => ends)

const shareOf = (links: readonly Link[], matches: (link: Link) => boolean): number =>
  links.filter(matches).length / Math.max(1, links.length)
