import { isBlocked } from '#engine/simulator/network/reachability.ts'
import type { FlowArrow, FlowData } from '#engine/simulator/protocol/figures/flow.ts'
import type { WorldSnapshot } from '#engine/simulator/world.ts'
import type { Figure } from '../figure.ts'
import { withChart } from './chart.ts'
import { createNodeFlow } from './node-flow.ts'
import { createTaskFlow } from './task-flow.ts'

export function createFigure(data: FlowData, _nameOf: unknown, world: WorldSnapshot): Figure {
  if ('stages' in data) return createTaskFlow(data)

  const flow = { ...data, arrows: data.arrows.map((arrow) => dashIfBlocked(arrow, world)) }
  return flow.chart ? withChart(createNodeFlow(flow), flow.chart) : createNodeFlow(flow)
}

/** Only a link that delivers has a solid arrow. */
const dashIfBlocked = (arrow: FlowArrow, world: WorldSnapshot): FlowArrow =>
  isBlocked(world, arrow.from, arrow.to) ? { ...arrow, status: 'empty' } : arrow
