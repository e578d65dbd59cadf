import type { EngineEffect, EventContext, StepInfo, Message, SendParams } from './protocol.ts'
import type { SimulationState, NodeRuntime, ScheduledEvent, Envelope } from './simulation-state.ts'
import { refuseStep } from './crash.ts'
import { addToSum } from './checksum.ts'
import { messageEvent } from './machine-events.ts'
import { send, birthOf, gone } from './send-message.ts'
import { endRequest } from './responses.ts'
import { startTimer, stopTimer } from './timers.ts'
import { meetArmed } from './message-faults.ts'
import { randomOfMessage } from './network.ts'
import type { Effect } from './statechart/machine.ts'

/** Gives one event to one machine and carries out what it asks for. `trace` is the event's own trace id: the cause of the rest. */
export function handle(
  core: SimulationState,
  shell: NodeRuntime,
  event: Pick<EventContext, 'mono' | 'wall'> & { readonly type: string },
  typeHash: number,
  trace: number,
  from?: string,
  message?: Message,
): void {
  const before = shell.now
  const { leaf, context, effects } = shell.stepper.step(before, event)
  addToSum(core, shell, typeHash)
  if (shell.diskFull && effects.some(({ type }) => type === 'persist')) {
    refuseStep(core, shell, event.type, trace)
    return
  }
  if (leaf !== before.leaf || context !== before.context) {
    shell.now = { id: before.id, role: before.role, up: before.up, leaf, context }
  }
  if (core.trace && leaf !== before.leaf) {
    core.trace.push({
      id: core.traced,
      at: core.at,
      step: core.steps,
      cause: trace,
      kind: 'state',
      node: before.id,
      from: before.leaf.path,
      to: leaf.path,
    })
  }
  if (leaf !== before.leaf) core.traced++
  if (effects.length > 0) carryOut(core, shell, effects, trace)
  if (core.folds.length > 0) {
    core.observe(handled(core, shell, event, trace, from, message), before, shell.now)
  }
}

const handled = (
  core: SimulationState,
  shell: NodeRuntime,
  { type, mono, wall }: Parameters<typeof handle>[2],
  trace: number,
  from?: string,
  message?: Message,
): StepInfo => ({
  at: core.at,
  mono,
  wall,
  step: core.steps,
  node: shell.planned.id,
  type,
  ...(from !== undefined && { from }),
  ...(message !== undefined && { message }),
  trace,
})

/** Effects happen in order. */
function carryOut(core: SimulationState, shell: NodeRuntime, effects: readonly Effect[], trace: number): void {
  for (const each of effects) {
    const effect = each as EngineEffect
    switch (effect.type) {
      case 'send':
        sendAndMeet(core, shell, effect.params, trace)
        break
      case 'startTimer':
        startTimer(core, shell, effect.params.name, effect.params.range[0], effect.params.range[1], trace)
        break
      case 'stopTimer':
        stopTimer(shell, effect.params.name)
        break
      case 'persist':
        persist(core, shell, effect.params.disk, trace)
        break
      case 'reply':
        endRequest(core, shell, effect.params, trace)
        break
      case 'note': {
        const { note, values = {}, tier = 'significant' } = effect.params
        core.trace?.push({
          id: core.traced,
          at: core.at,
          step: core.steps,
          cause: trace,
          kind: 'note',
          node: shell.planned.id,
          note,
          values,
          tier,
        })
        core.traced++
        break
      }
      default:
        throw new TypeError(`${core.plan.protocol.id}: the engine has no effect "${(each as { type: string }).type}"`)
    }
  }
}

function sendAndMeet(core: SimulationState, shell: NodeRuntime, params: SendParams, trace: number): void {
  const parcel = send(core, shell, params, trace)
  if (parcel && core.armed.length > 0) meetArmed(core, parcel)
}

function persist(core: SimulationState, shell: NodeRuntime, disk: unknown, trace: number): void {
  core.trace?.push({
    id: core.traced,
    at: core.at,
    step: core.steps,
    cause: trace,
    kind: 'persist',
    node: shell.planned.id,
  })
  core.traced++
  shell.disk = disk
  if (!shell.noFsync) shell.synced = disk
}

/** A message reaches its node, or the place where it ends. */
export function deliver(core: SimulationState, shell: NodeRuntime, due: ScheduledEvent, parcel: Envelope): void {
  if (parcel.doom) return gone(core, parcel, parcel.doom, 0.5, due.cause)
  if (shell.now.up === 'down') return gone(core, parcel, 'refused', 1, due.cause)
  const { message } = parcel
  core.trace?.push({
    id: core.traced,
    at: core.at,
    step: core.steps,
    cause: due.cause,
    kind: 'deliver',
    node: shell.planned.id,
    birth: birthOf(core, parcel),
    message,
    send: parcel.send,
  })
  const trace = core.traced++
  const from = core.nodeAt(parcel.from).planned.id
  const event = messageEvent(core, shell, () => randomOfMessage(parcel.key, parcel.copy), from, message)
  handle(core, shell, event, parcel.key.flow.typeHash, trace, from, message)
}
