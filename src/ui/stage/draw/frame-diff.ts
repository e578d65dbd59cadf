import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { Visual } from '../../../core/engine/visuals.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import { memoizeWeak } from '../../../lib/memoize.ts'
import type { Moment } from '../../../core/engine/timeline.ts'
import type { Run } from '../../../runtime/run.ts'
import { getMessageLabel } from '../../../view-model/scene/protocol-view-cache.ts'
import { getMedianServerDelay } from '../../../view-model/scene/median-delay.ts'
import { getLostCrownAt, type LostCrown } from '../../../view-model/scene/crown.ts'
import type { SceneInput } from '../../../view-model/scene/scene.ts'
import { getVisibleWorld } from '../../../view-model/scene/visibility.ts'

/** What there is to draw: a run at its playhead. */
export interface Shown extends Pick<SceneInput, 'world' | 'at' | 'plan' | 'trace' | 'eventCount' | 'risks' | 'hidden'> {
  readonly crown?: LostCrown | undefined
  /** What lies on no node; undefined where nothing ever does. */
  readonly picture?: readonly Visual[] | undefined
  readonly isPlaying: boolean
}

/** What the run itself has to show. `at`: the playhead, at or after the moment. */
export function shownOf(
  { timeline, plan }: Pick<Run, 'timeline' | 'plan'>,
  moment: Moment,
  at: Micros,
): Pick<Shown, 'world' | 'at' | 'plan' | 'trace' | 'eventCount' | 'crown'> {
  return {
    world: getVisibleWorld(timeline.worldAt(moment), plan),
    at,
    plan,
    trace: timeline.trace,
    eventCount: timeline.traceCount(moment),
    crown: getLostCrownAt(timeline, moment),
  }
}

/** What has come about since the last drawing. */
export interface FrameDiff {
  /** It happens now: the run plays, or somebody has acted. Else the playhead was put here. */
  readonly isLive: boolean
  /** Who has got a message, and the operations whose things came with it. */
  readonly reached: ReadonlyMap<NodeId, readonly string[]>
  /** Which clients have asked something, as often as they did. */
  readonly asked: readonly NodeId[]
  /** How far the playhead has moved by itself. */
  readonly stride: Micros
  /** Too far for a message to be seen on its way. */
  readonly isHurried: boolean
}

/** What takes less than so many frames is not seen to fly. */
export const LEAST_FRAMES = 4

export function diffFrames(
  { at, plan, trace, eventCount: traced, isPlaying }: Shown,
  before: Shown | undefined,
): FrameDiff {
  const isLive = before !== undefined && (isPlaying || before.isPlaying || plan !== before.plan)
  const reached = new Map<NodeId, readonly string[]>()
  const asked: NodeId[] = []
  for (let id = isLive ? before.eventCount : traced; id < traced; id++) {
    const event = trace[id]
    if (event?.kind === 'deliver') {
      const { carries = [] } = getMessageLabel(plan.protocol, event.message)
      reached.set(event.node, [...(reached.get(event.node) ?? []), ...carries])
    } else if (event?.kind === 'call' && !event.operator) asked.push(event.node)
  }
  const stride = isPlaying && before?.isPlaying ? Math.max(0, at - before.at) : 0
  return { isLive, reached, asked, stride, isHurried: stride * LEAST_FRAMES > hop(plan) }
}

const hop = memoizeWeak((plan: Plan): Micros => getMedianServerDelay(plan) || Infinity)
