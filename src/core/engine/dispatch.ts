import type { EngineEffect, MachineEventBase, HandledStepInfo, Message, SendMessageParams } from './protocol.ts'
import type {
  SimulationState,
  NodeRuntime,
  ScheduledEvent,
  MessageEnvelope,
  NodeTimerState,
} from './simulation-state.ts'
import { handleDiskFull } from './crash.ts'
import { addEventToRunChecksum } from './run-checksum.ts'
import { createMachineEvent, createMessageEvent } from './machine-events.ts'
import { transmitMessage, getMessageId, recordMessageLoss } from './send-message.ts'
import { completeClientRequest } from './complete-client-requests.ts'
import { createTimerRandom, startNodeTimer, stopNodeTimer } from './timers.ts'
import { applyArmedMessageFaults } from './message-faults.ts'
import { drawRandomForMessage } from './network.ts'
import type { MachineEffect } from './statechart/build-xstate-machine.ts'

/** Steps a node's state machine with one event and executes the effects. `traceId` becomes their cause. */
export function dispatchEvent(
  sim: SimulationState,
  node: NodeRuntime,
  event: Pick<MachineEventBase, 'mono' | 'wall'> & { readonly type: string },
  typeHash: number,
  traceId: number,
  from?: string,
  message?: Message,
): void {
  const before = node.state
  const { leaf, context, effects } = node.stepper.step(before, event)
  addEventToRunChecksum(sim, node, typeHash)
  if (node.diskFull && effects.some(({ type }) => type === 'persist')) {
    handleDiskFull(sim, node, event.type, traceId)
    return
  }
  if (leaf !== before.leaf || context !== before.context) {
    node.state = { id: before.id, role: before.role, up: before.up, leaf, context }
  }
  if (sim.trace && leaf !== before.leaf) {
    sim.trace.push({
      id: sim.traceCount,
      at: sim.at,
      step: sim.steps,
      cause: traceId,
      kind: 'state',
      node: before.id,
      from: before.leaf.path,
      to: leaf.path,
    })
  }
  if (leaf !== before.leaf) sim.traceCount++
  if (effects.length > 0) executeEffects(sim, node, effects, traceId)
  if (sim.reducers.length > 0) {
    sim.stepReducers(createStepInfo(sim, node, event, traceId, from, message), before, node.state)
  }
}

const createStepInfo = (
  sim: SimulationState,
  node: NodeRuntime,
  { type, mono, wall }: Parameters<typeof dispatchEvent>[2],
  traceId: number,
  from?: string,
  message?: Message,
): HandledStepInfo => ({
  at: sim.at,
  mono,
  wall,
  step: sim.steps,
  node: node.planned.id,
  type,
  ...(from !== undefined && { from }),
  ...(message !== undefined && { message }),
  traceId,
})

function executeEffects(
  sim: SimulationState,
  node: NodeRuntime,
  effects: readonly MachineEffect[],
  traceId: number,
): void {
  for (const untyped of effects) {
    const effect = untyped as EngineEffect
    switch (effect.type) {
      case 'send':
        sendAndApplySelectors(sim, node, effect.params, traceId)
        break
      case 'startTimer':
        startNodeTimer(sim, node, effect.params.name, effect.params.range[0], effect.params.range[1], traceId)
        break
      case 'stopTimer':
        stopNodeTimer(node, effect.params.name)
        break
      case 'persist':
        persist(sim, node, effect.params.disk, traceId)
        break
      case 'reply':
        completeClientRequest(sim, node, effect.params, traceId)
        break
      case 'note': {
        const { note, values = {}, tier = 'significant' } = effect.params
        sim.trace?.push({
          id: sim.traceCount,
          at: sim.at,
          step: sim.steps,
          cause: traceId,
          kind: 'note',
          node: node.planned.id,
          note,
          values,
          tier,
        })
        sim.traceCount++
        break
      }
      default:
        throw new TypeError(`${sim.plan.protocol.id}: the engine has no effect "${(untyped as { type: string }).type}"`)
    }
  }
}

function sendAndApplySelectors(
  sim: SimulationState,
  node: NodeRuntime,
  params: SendMessageParams,
  traceId: number,
): void {
  const envelope = transmitMessage(sim, node, params, traceId)
  if (envelope && sim.armedSelectors.length > 0) applyArmedMessageFaults(sim, envelope)
}

function persist(sim: SimulationState, node: NodeRuntime, disk: unknown, traceId: number): void {
  sim.trace?.push({
    id: sim.traceCount,
    at: sim.at,
    step: sim.steps,
    cause: traceId,
    kind: 'persist',
    node: node.planned.id,
  })
  sim.traceCount++
  node.disk = disk
  if (!node.noFsync) node.syncedDisk = disk
}

/** Delivers a message to its receiver, or records its loss if it is blocked or lost or the receiver is down. */
export function deliverMessage(
  sim: SimulationState,
  node: NodeRuntime,
  scheduled: ScheduledEvent,
  envelope: MessageEnvelope,
): void {
  if (envelope.loss) return recordMessageLoss(sim, envelope, envelope.loss, 0.5, scheduled.cause)
  if (node.state.up === 'down') return recordMessageLoss(sim, envelope, 'refused', 1, scheduled.cause)
  const { message } = envelope
  sim.trace?.push({
    id: sim.traceCount,
    at: sim.at,
    step: sim.steps,
    cause: scheduled.cause,
    kind: 'deliver',
    node: node.planned.id,
    birth: getMessageId(sim, envelope),
    message,
    send: envelope.sendId,
  })
  const traceId = sim.traceCount++
  const from = sim.nodeAt(envelope.from).planned.id
  const event = createMessageEvent(sim, node, () => drawRandomForMessage(envelope.key, envelope.copy), from, message)
  dispatchEvent(sim, node, event, envelope.key.flow.typeHash, traceId, from, message)
}

/** Traces a timeout and passes it to the node. `forced` means that a `timeout` intervention fired the timer early. */
export function dispatchTimer(
  sim: SimulationState,
  node: NodeRuntime,
  timer: NodeTimerState,
  cause: number,
  forced: boolean,
): void {
  sim.trace?.push({
    id: sim.traceCount,
    at: sim.at,
    step: sim.steps,
    cause,
    kind: 'timer',
    node: node.planned.id,
    name: timer.name,
    forced,
  })
  const traceId = sim.traceCount++
  const event = createMachineEvent(sim, node, createTimerRandom(timer), timer.eventType)
  dispatchEvent(sim, node, event, timer.eventHash, traceId)
}
