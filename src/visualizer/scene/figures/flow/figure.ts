import type { FlowData } from '#engine/simulator/protocol/figures/flow.ts'
import type { Figure } from '../figure.ts'
import { withChart } from './chart.ts'
import { createNodeFlow } from './node-flow.ts'
import { createTaskFlow } from './task-flow.ts'

export function createFigure(flow: FlowData): Figure {
  if ('stages' in flow) return createTaskFlow(flow)
  return flow.chart ? withChart(createNodeFlow(flow), flow.chart) : createNodeFlow(flow)
}
