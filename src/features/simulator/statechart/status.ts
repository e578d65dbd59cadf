import { getNodeName, formatTime } from '#view-model/scene/text/format.ts'
import { getStatechartEventLabel, getIdLabel } from '#core/engine/protocol/labels.ts'
import {
  buildStatechartModel,
  getStateAndAncestors,
  getGuardLabel,
  findStatechartTransition,
  type StatechartModel,
} from '#view-model/scene/statechart/model.ts'
import { type HandledEvent, getRecentStatechartEvents } from '#view-model/scene/statechart/handled-events.ts'
import { formatDuration } from '#view-model/scene/text/durations.ts'
import type { NodeRoleDisplay, NodeId } from '#core/engine/protocol.ts'
import type { RunPlan } from '#core/engine/plan.ts'
import type { NodeSnapshot } from '#core/engine/world.ts'
import type { Player } from '#runtime/player/player.ts'

/** A node's position in its statechart at the playhead. Plain data, so that it can be compared by value. */
export interface StatechartStatus {
  readonly node: NodeId
  readonly name: string
  readonly up: 'up' | 'down' | 'paused'
  readonly kind: NodeRoleDisplay['kind']
  /** Ids of the active states, innermost first. */
  readonly activeStates: readonly string[]
  readonly last: StatechartEventSummary | undefined
  /** The last event that changed the node's state. */
  readonly change: StatechartEventSummary | undefined
  readonly timers: readonly NodeTimerCountdown[]
}

/** An event that a node handled, with the transitions it took and the guards it evaluated. */
export interface StatechartEventSummary {
  readonly at: string
  readonly event: string
  readonly isStart: boolean
  /** Ids of the transitions taken; empty if the event was ignored. */
  readonly transitions: readonly number[]
  readonly guards: readonly { readonly guard: string; readonly passed: boolean }[]
}

export interface NodeTimerCountdown {
  readonly name: string
  readonly remaining: string
  readonly percentLeft: number
}

/** Returns the status of the node `nodeId`, or of the first node if there is no such node. */
export function getStatechartStatus(player: Player, nodeId: NodeId | undefined): StatechartStatus | undefined {
  const { plan, timeline } = player.run()
  const { nodes } = player.world()
  const view = nodes.find(({ state }) => state.id === nodeId) ?? nodes[0]
  if (!view) return undefined
  const { state } = view
  const { machine } = state.leaf
  const { at, moment } = player.getState()
  const chart = buildStatechartModel(machine, plan.protocol)
  const { last, change } = getRecentStatechartEvents(timeline, moment, state.id)
  return {
    node: state.id,
    name: getNodeName(plan, state.id),
    up: state.up,
    kind: plan.protocol.view(state).kind,
    activeStates: getStateAndAncestors(chart, state.leaf.id),
    last: last && summarizeEvent(last, chart, plan),
    change: change && summarizeEvent(change, chart, plan),
    timers: state.up === 'down' ? [] : view.timers.map((timer) => getRunningTimer(timer, at, plan)),
  }
}

function summarizeEvent(
  { event, type, edges, guards }: HandledEvent,
  chart: StatechartModel,
  plan: RunPlan,
): StatechartEventSummary {
  return {
    at: formatTime(event.at, plan),
    event:
      event.kind === 'deliver'
        ? `${getStatechartEventLabel(plan.protocol, type)} from ${getNodeName(plan, event.messageId.from)}`
        : getStatechartEventLabel(plan.protocol, type),
    isStart: event.kind === 'start',
    transitions: edges.flatMap((edge) => findStatechartTransition(chart, edge)?.id ?? []),
    guards: guards
      .filter(
        ({ guard, passed }, i) =>
          !guards.slice(0, i).some((earlier) => earlier.guard === guard && earlier.passed === passed),
      )
      .map(({ guard, passed }) => ({ guard: getGuardLabel(plan.protocol, guard), passed })),
  }
}

function getRunningTimer(
  { name, startedAt, dueAt }: NodeSnapshot['timers'][number],
  at: number,
  { protocol }: RunPlan,
): NodeTimerCountdown {
  const remaining = Math.max(0, dueAt - at)
  return {
    name: getIdLabel(protocol, 'timers', name),
    remaining: formatDuration(remaining, protocol),
    percentLeft: Math.round((100 * remaining) / Math.max(1, dueAt - startedAt)),
  }
}
