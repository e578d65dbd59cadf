import type { Player, UntimedIntervention } from '#runtime/player/player.ts'
import { distanceToRect, distance, type Point } from '#view-model/scene/layout/geometry.ts'
import { applyUserInterventions } from '#ui/state/actions/interventions.ts'
import type { StageClickTarget } from '#ui/state/stage-targets.ts'
import { useUiStore } from '#ui/state/ui-store.ts'
import type { StageRenderer } from '../draw/stage-renderer.ts'
import { getElementStageTarget } from './element-targets.ts'
import type { StageGestureHandlers } from './fault-gestures.ts'
import { findDroppableMessage } from './interventions.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import type { WorldSnapshot } from '#core/engine/world.ts'
import { getFirstVisitActions } from './actions/first-visit-actions.ts'
import { drawnLineToInterventions, type DrawnPartitionStroke } from './partition-stroke.ts'

/** A press within this distance of a message hits the message, not the link under it. */
const MESSAGE_REACH_PX = 24
/** Playback waits this long after a press on a message, so that the message does not arrive before the release. */
const MESSAGE_HOLD_MS = 1000
/** The menu opens this far below its target. Below a node, it leaves room for the log. */
const MENU_GAP_PX = { node: 44, other: 16 }

const reportMiss = (): void => useUiStore.setState(({ missedGestures }) => ({ missedGestures: missedGestures + 1 }))

/** Adapts the stage's gestures for first-time visitors, so that even a miss gets a visible response. */
export function adaptGesturesForFirstVisit(
  app: StageGestureHandlers,
  { highlighter }: StageRenderer,
  player: Player,
): StageGestureHandlers {
  function openMenu(target: StageClickTarget, pointer: Point): void {
    const box =
      target.kind === 'node' && highlighter.getElement(target)?.querySelector('.outer')?.getBoundingClientRect()
    const { x, y } = box ? { x: box.left + box.width / 2, y: box.bottom } : pointer
    app.openMenu(target, { x, y: y + (box ? MENU_GAP_PX.node : MENU_GAP_PX.other) })
  }

  function findMessageNear(pointer: Point): StageClickTarget | undefined {
    const [nearest] = highlighter
      .getFocusGroups()
      .flat()
      .flatMap((element) => {
        const target = getElementStageTarget(element)
        const box = target?.kind === 'message' && element.querySelector('.body')?.getBoundingClientRect()
        return box ? { target, gap: distanceToRect(box, pointer) } : []
      })
      .toSorted((a, b) => a.gap - b.gap)
    return nearest && nearest.gap <= MESSAGE_REACH_PX ? nearest.target : undefined
  }

  return {
    ...app,
    isIntro: () => true,
    openMenu,
    resolvePress(hit, pointer) {
      const target = hit?.kind === 'node' ? hit : (findMessageNear(pointer) ?? hit)
      if (target?.kind === 'message') player.holdPlayback(MESSAGE_HOLD_MS)
      return target
    },
    select: reportMiss,
    toggleFault(target) {
      if (target.kind !== 'message' || findDroppableMessage(target.messageId, player.world())) app.toggleFault(target)
      else reportMiss()
    },
    startStroke: () => useUiStore.getState().closeMenu(),
    applyStroke(stroke) {
      const interventions = introStrokeToInterventions(stroke, player.world(), player.run().plan)
      if (interventions.length > 0) applyUserInterventions(player, ...interventions)
      else reportMiss()
    },
  }
}

/** A drawn line that turns this many radians around a node circles it, even if its ends do not meet. */
const CIRCLE_ANGLE = 1.5 * Math.PI
/** A drawn line runs along a link if it is within this angle of the link and both of its ends are near it. */
const ALONG_LINK_ANGLE = Math.PI / 15
const ALONG_LINK_MIN_PX = 24
const ALONG_LINK_FRACTION = 0.1

/** Turns a first-time visitor's drawn line into faults. Circling a node isolates it; tracing a link is ignored. */
function introStrokeToInterventions(
  stroke: DrawnPartitionStroke,
  world: WorldSnapshot,
  plan: RunPlan,
): readonly UntimedIntervention[] {
  const { points, positions, links } = stroke
  const ids = plan.nodes.map(({ id }) => id)
  const circled = [...positions].flatMap(([id, center]) => (isCircled(center, points) ? id : []))
  if (circled.length > 0) {
    const servers = plan.nodes.flatMap(({ id, client }) => (client ? [] : id))
    const inside = servers.filter((id) => circled.includes(id))
    // A circle around several servers separates them from the remaining server, or else from the client.
    const id = inside.length > 1 ? ids.find((other) => !circled.includes(other)) : (inside[0] ?? circled[0])
    const actions = id === undefined ? [] : getFirstVisitActions({ kind: 'node', id }, world, plan)
    return actions.flatMap((action) => (action.id === 'isolate' ? action.intervention : []))
  }
  return links.some(({ a, b }) => isAlong(points, positions.get(a), positions.get(b)))
    ? []
    : drawnLineToInterventions(stroke, world, plan)
}

function angleBetween(a: Point, b: Point, c: Point, d: Point): number {
  const ux = b.x - a.x
  const uy = b.y - a.y
  const vx = d.x - c.x
  const vy = d.y - c.y
  return Math.atan2(ux * vy - uy * vx, ux * vx + uy * vy)
}

const isCircled = (center: Point, points: readonly Point[]): boolean =>
  Math.abs(points.reduce((sum, point, i) => sum + angleBetween(center, points[i - 1] ?? point, center, point), 0)) >=
  CIRCLE_ANGLE

function isAlong(points: readonly Point[], a: Point | undefined, b: Point | undefined): boolean {
  const first = points[0]
  const last = points.at(-1)
  if (!first || !last || !a || !b) return false
  const maxOffset = Math.max(ALONG_LINK_MIN_PX, ALONG_LINK_FRACTION * distance(a, b))
  const sineToLink = (from: Point, to: Point) => Math.abs(Math.sin(angleBetween(from, to, a, b)))
  return (
    sineToLink(first, last) < Math.sin(ALONG_LINK_ANGLE) &&
    [first, last].every((end) => distance(a, end) * sineToLink(a, end) < maxOffset)
  )
}
