import type { Op } from './protocol.ts'
import { ScheduledEvent, type SimulationState, type WorkloadCursor, type NodeRuntime } from './simulation-state.ts'
import { hashEventType, createMachineEvent } from './machine-events.ts'
import { dispatchEvent } from './dispatch.ts'
import { MAX_NODES_PER_RUN } from './run-plan.ts'
import { randomFromKey, sampleExponential, hashId, randomStreamIds } from './random.ts'
import type { WorkloadOpSpec } from './scenario-schema.ts'

/** Client requests and operator commands. A client runs one operation at a time and queues the others. */

/** The gap between a client's successive process ids, so that no two clients share one. */
const PROCESS_ID_STRIDE = MAX_NODES_PER_RUN

/** Creates an operation with a unique id. For example, `c1@1000` is client c1's operation at 1,000 ms. */
export function createOp(
  sim: SimulationState,
  node: NodeRuntime,
  spec: Pick<WorkloadOpSpec, 'op' | 'key' | 'value' | 'to' | 'txn'>,
): Op {
  if (node.lastRequestAt !== sim.at) {
    node.lastRequestAt = sim.at
    node.requestSeq = 0
  }
  const k = node.requestSeq++
  const { op, key, value, to, txn } = spec
  return {
    id: `${node.planned.id}@${sim.at / 1000}${k > 0 ? `.${k}` : ''}`,
    op,
    ...(key !== undefined && { key }),
    ...(value !== undefined && { value }),
    ...(to !== undefined && { to }),
    ...(txn !== undefined && { txn: txn as NonNullable<Op['txn']> }),
  }
}

/** Starts a client operation now, or queues it until the client is up and idle. */
export function submitClientOp(sim: SimulationState, node: NodeRuntime, op: Op, cause: number): void {
  const isFirst = node.openOpIndex < 0 && node.pendingOps.length === 0
  if (isFirst && isIdle(sim, node)) return startClientOp(sim, node, op, cause)
  node.pendingOps.push(op)
  if (isFirst && node.state.up !== 'down')
    sim.eventQueue.push(new ScheduledEvent(sim.at, sim.seq++, 'nextOp', node.index, cause))
}

/** Returns true if the node is running and is neither slow nor busy. */
const isIdle = (sim: SimulationState, { state, slowUs, busyUntil }: NodeRuntime): boolean =>
  state.up === 'up' && slowUs === 0 && busyUntil <= sim.at

/** Starts the client's next queued operation, if the client is up and has none open. */
export function startNextClientOp(sim: SimulationState, node: NodeRuntime, cause: number): void {
  if (node.openOpIndex >= 0 || node.state.up !== 'up') return
  const first = node.pendingOps.shift()
  if (first) startClientOp(sim, node, first, cause)
}

function startClientOp(sim: SimulationState, node: NodeRuntime, op: Op, cause: number): void {
  recordCall(sim, node, op, cause, false)
  const traceId = sim.traceCount++
  node.openOpIndex = sim.operations.length
  sim.operations.push({
    op,
    client: node.planned.id,
    process: node.index + PROCESS_ID_STRIDE * node.generation,
    calledAt: sim.at,
    callId: traceId,
    outcome: 'open',
  })
  handleOp(sim, node, op, traceId)
}

/** Runs an operator command on a node. Queued if the node is paused or busy; ignored if it is down. */
export function submitOperatorCommand(sim: SimulationState, node: NodeRuntime, op: Op, cause: number): void {
  if (isIdle(sim, node)) runOperatorCommand(sim, node, op, cause)
  else if (node.state.up !== 'down') {
    sim.eventQueue.push(new ScheduledEvent(sim.at, sim.seq++, 'op', node.index, cause, null, null, op))
  }
}

/** Runs an operator command immediately. It is traced, but is not part of the client history. */
export function runOperatorCommand(sim: SimulationState, node: NodeRuntime, op: Op, cause: number): void {
  recordCall(sim, node, op, cause, true)
  handleOp(sim, node, op, sim.traceCount++)
}

function recordCall(sim: SimulationState, node: NodeRuntime, op: Op, cause: number, operator: boolean): void {
  sim.trace?.push({
    id: sim.traceCount,
    at: sim.at,
    step: sim.steps,
    cause,
    kind: 'call',
    node: node.planned.id,
    op,
    operator,
  })
}

function handleOp(sim: SimulationState, node: NodeRuntime, op: Op, traceId: number): void {
  const { at } = sim
  const random = () =>
    randomFromKey(sim.plan.seed, randomStreamIds.randomOfOperation, hashId(op.id), node.planned.hash, 0, at, 0, 0)
  const event = Object.assign(createMachineEvent(sim, node, random, 'op'), { op })
  dispatchEvent(sim, node, event, hashEventType('op'), traceId)
}

/** Schedules the first request of each workload entry, in scenario order. */
export function scheduleWorkload(sim: SimulationState): void {
  sim.plan.workload.forEach((spec, index) => {
    const first = Math.round((spec.atMs ?? 0) * 1000)
    const at = spec.poissonPerSecond === undefined ? first : first + getRequestInterval(sim, spec, index, 0)
    scheduleRequest(sim, spec, index, 0, at)
  })
}

function scheduleRequest(
  sim: SimulationState,
  spec: WorkloadOpSpec,
  specIndex: number,
  round: number,
  at: number,
): void {
  const repeats = spec.every !== undefined || spec.poissonPerSecond !== undefined
  const until = spec.untilMs === undefined ? sim.plan.endsAt : Math.round(spec.untilMs * 1000)
  if (repeats && at >= until) return
  sim.eventQueue.push(new ScheduledEvent(at, sim.seq++, 'workload', 0, -1, null, null, { specIndex, round }))
}

/** Issues a workload request and schedules its next repetition. Repeated values default to 1, 2, 3, … */
export function issueWorkloadRequest(sim: SimulationState, { specIndex, round }: WorkloadCursor): void {
  const spec = sim.plan.workload[specIndex]
  if (!spec) return
  const repeats = spec.every !== undefined || spec.poissonPerSecond !== undefined
  if (repeats)
    scheduleRequest(sim, spec, specIndex, round + 1, sim.at + getRequestInterval(sim, spec, specIndex, round + 1))
  const node = sim.findNode(spec.client ?? spec.node ?? '')
  if (!node || node.removed) return
  const takesValue = sim.plan.protocol.operations.some(
    (operation) => operation.op === spec.op && operation.takes.includes('value'),
  )
  const op = createOp(
    sim,
    node,
    repeats && spec.value === undefined && takesValue ? { ...spec, value: round + 1 } : spec,
  )
  if (node.planned.client) submitClientOp(sim, node, op, -1)
  else submitOperatorCommand(sim, node, op, -1)
}

function getRequestInterval(sim: SimulationState, spec: WorkloadOpSpec, index: number, round: number): number {
  if (spec.every !== undefined) return Math.round(spec.every * 1000)
  const random = randomFromKey(sim.plan.seed, randomStreamIds.workload, index, round, 0, 0, 0, 0)
  return Math.max(1, Math.round((sampleExponential(random, 'gap') * 1_000_000) / (spec.poissonPerSecond ?? 1)))
}
