import type { FlowData } from '#core/engine/protocol/figures/flow.ts'
import type { Figure } from '../figure.ts'
import { createNodeFlow } from './node-flow.ts'
import { createTaskFlow } from './task-flow.ts'

export const createFigure = (flow: FlowData): Figure => ('stages' in flow ? createTaskFlow(flow) : createNodeFlow(flow))
