import { getNodeName, formatTime, camelCaseToWords } from '../../view-model/scene/display-names.ts'
import {
  buildStatechartModel,
  getStateAndAncestors,
  findChartTransition,
  type StatechartModel,
} from '../../view-model/scene/statechart/statechart-model.ts'
import { type HandledEvent, getRecentHandledEvents } from '../../view-model/scene/statechart/handled-events.ts'
import { formatDuration } from '../../view-model/scene/format-duration.ts'
import type { View, NodeId } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import type { NodeView } from '../../core/engine/world.ts'
import type { Player } from '../../runtime/player/player.ts'
import { strings } from './texts.ts'

/** What is shown of a node at the playhead: plain, so that two looks can be compared. */
export interface Look {
  readonly node: NodeId
  readonly name: string
  readonly role: string
  readonly up: 'up' | 'down' | 'paused'
  readonly kind: View['kind']
  /** The ids of the states that it is in, the innermost first. */
  readonly inside: readonly string[]
  readonly last: Taken | undefined
  /** How it came where it is. */
  readonly change: Taken | undefined
  readonly timers: readonly RunningTimer[]
}

export interface Taken {
  readonly at: string
  readonly event: string
  /** Ids of the chart's transitions; none: nothing waited for the event. */
  readonly transitions: readonly number[]
  readonly asked: readonly { readonly guard: string; readonly held: boolean }[]
}

export interface RunningTimer {
  readonly name: string
  readonly left: string
  /** Of all its time, in percent. */
  readonly share: number
}

/** At the chosen node, or where there is none at the first one. */
export function lookAt(player: Player, chosen: NodeId | undefined): Look | undefined {
  const { plan, timeline } = player.run()
  const { nodes } = player.world()
  const view = nodes.find(({ state: now }) => now.id === chosen) ?? nodes[0]
  const machine = view && plan.protocol.roles[view.state.role]?.machine
  if (!machine) return undefined
  const { state: now } = view
  const { at, moment } = player.getState()
  const chart = buildStatechartModel(machine)
  const { last, change } = getRecentHandledEvents(timeline, moment, now.id, machine)
  return {
    node: now.id,
    name: getNodeName(plan, now.id),
    role: now.role,
    up: now.up,
    kind: plan.protocol.view(now).kind,
    inside: getStateAndAncestors(chart, now.leaf.id),
    last: last && takenOf(last, chart, plan),
    change: change && takenOf(change, chart, plan),
    timers: now.up === 'down' ? [] : view.timers.map((timer) => timerAt(timer, at, plan)),
  }
}

function takenOf({ event, type, edges, guards: asked }: HandledEvent, chart: StatechartModel, plan: Plan): Taken {
  return {
    at: formatTime(event.at, plan),
    event:
      event.kind === 'deliver'
        ? strings.eventFrom({ event: camelCaseToWords(type), node: getNodeName(plan, event.birth.from) })
        : camelCaseToWords(type),
    transitions: edges.flatMap((edge) => findChartTransition(chart, edge)?.id ?? []),
    asked: asked
      .filter(
        ({ guard, passed: held }, i) => !asked.slice(0, i).some((one) => one.guard === guard && one.passed === held),
      )
      .map(({ guard, passed: held }) => ({ guard: camelCaseToWords(guard), held })),
  }
}

function timerAt({ name, startedAt, dueAt }: NodeView['timers'][number], at: number, { protocol }: Plan): RunningTimer {
  const left = Math.max(0, dueAt - at)
  return {
    name: camelCaseToWords(name),
    left: formatDuration(left, protocol),
    share: Math.round((100 * left) / Math.max(1, dueAt - startedAt)),
  }
}
