import type { Micros, NodeId } from '../../../core/engine/protocol.ts'
import type { Plan } from '../../../core/engine/plan.ts'
import type { Timeline } from '../../../core/engine/timeline.ts'
import type { World } from '../../../core/engine/world.ts'
import type { UntimedIntervention, Player } from '../../../runtime/player/player.ts'
import type { StageTarget, FaultTool } from '../../state/stage-target.ts'
import { catchableIn, dropLine, flightOf, regionLine, toggleLine } from '../input/intervention-builders.ts'
import { runInterruptibly } from '../../state/time-slicing.ts'

export const tools: readonly FaultTool[] = ['drop', 'cut', 'kill', 'skew']

/** The letter that takes it into the hand. */
export const keyOf: Readonly<Record<FaultTool, string>> = { drop: 'd', cut: 'c', kill: 'k', skew: 's' }

/** Whether the tool does anything to that. */
export function fits(tool: FaultTool, target: StageTarget, world: World, plan: Plan): boolean {
  switch (tool) {
    case 'drop':
      return target.kind === 'message' && flightOf(target.messageId, world) !== undefined
    case 'cut':
      return target.kind === 'link' || target.kind === 'region'
    case 'kill':
      return target.kind === 'node' && !isClient(target.id, world)
    case 'skew':
      return target.kind === 'node' && (!isClient(target.id, world) || clientsGoBy(world, plan).length > 0)
  }
}

/** What it is for, of what is pointed at: a message lies on the link that one comes to cut. */
export const meantBy = (tool: FaultTool, target: StageTarget): StageTarget =>
  tool === 'cut' && target.kind === 'message'
    ? { kind: 'link', from: target.messageId.from, to: target.messageId.to }
    : target

const isClient = (node: NodeId, { nodes }: World): boolean =>
  nodes.some(({ state: now, client }) => now.id === node && client)

const clientsGoBy = ({ config }: World, { protocol }: Plan): readonly string[] =>
  protocol.clientClockFaults?.(config) ?? []

/** What is asked first, of those acts that need to know more. */
export function formOf(tool: FaultTool, target: StageTarget, world: World, plan: Plan): string {
  const isOwn = tool === 'skew' && target.kind === 'node' && isClient(target.id, world)
  return (isOwn && clientsGoBy(world, plan)[0]) || tool
}

/** What it does; undefined: people are asked more first. */
export function interventionForTool(
  tool: FaultTool,
  target: StageTarget,
  world: World,
): UntimedIntervention | undefined {
  if (target.kind === 'message') return dropLine(target.messageId)
  if (target.kind === 'link') return toggleLine(target.from, target.to, world)
  if (target.kind === 'region') return regionLine(target.nodes, world)
  if (tool === 'skew') return undefined
  const node = target.id
  const isDown = world.nodes.some(({ state: now }) => now.id === node && now.up === 'down')
  return isDown ? { do: 'restart', node } : { do: 'crash', node }
}

/** Time stands while one aims; without a message under way, where the next one is half way. */
export function standStill(player: Player): void {
  player.pause()
  if (catchableIn(player.world()).length > 0) return
  runInterruptibly(() => {
    const halfWay = nextFlight(player.run().timeline, player.getState().at)
    if (halfWay !== undefined) player.seek(halfWay)
  })
}

function nextFlight(timeline: Timeline, now: Micros): Micros | undefined {
  const { endsAt } = timeline.plan
  for (let id = timeline.traceCount(timeline.momentAt(now)); ; id++) {
    while (id >= timeline.trace.length) if (!timeline.advanceStep()) return undefined
    const event = timeline.trace[id]
    if (!event || event.at > endsAt) return undefined
    if (event.kind !== 'send') continue
    const halfWay = Math.min(endsAt, Math.floor((event.at + event.arrivesAt) / 2))
    timeline.advanceTo(halfWay)
    // What is sent into a cut is never under way.
    if (timeline.worldAt(timeline.momentAt(halfWay)).inFlight.length > 0) return halfWay
  }
}
