import { offers } from '#engine/simulator/capabilities.ts'
import type { RunPlan } from '#engine/simulator/plan.ts'
import type { Micros, NodeId, RunStepReducer } from '#engine/simulator/protocol.ts'
import type { RunMoment, Timeline } from '#engine/simulator/timeline.ts'
import type { FigureInput } from '#engine/simulator/world.ts'
import { getNodeName } from '../text/format.ts'

export function buildFigureInput(
  { plan, timeline }: { readonly plan: RunPlan; readonly timeline: Timeline },
  moment: RunMoment,
  at: Micros,
  selected?: NodeId,
): FigureInput {
  const { protocol } = plan
  const world = timeline.worldAt(moment)
  const servers = world.nodes.flatMap(({ state, client }) => (client || state.role === 'newcomer' ? [] : [state]))
  // Look up by id: `defineProtocol` wraps each reducer to see only servers, so it is a different object.
  const registered = <H>(reducer: RunStepReducer<H>): RunStepReducer<H> =>
    protocol.metrics.find(({ id }) => id === reducer.id) ?? reducer
  return {
    at,
    endsAt: plan.endsAt,
    servers,
    world,
    trace: timeline.trace,
    eventCount: timeline.traceCount(moment),
    workload: plan.workload,
    script: plan.script,
    hidesExplanations: !offers(plan.protocol, 'explanations'),
    isSandbox: plan.scenario.sandbox !== undefined,
    hasChart: plan.scenario.stage?.chart,
    selected,
    nameOf: (id) => getNodeName(plan, id),
    getReducerState: (reducer) => timeline.reducerStateAt(registered(reducer), moment),
  }
}
