import type { SimulationState } from '../run/simulation-state.ts'
import { createMachineEvent, hashEventTypeName } from '../statechart/events.ts'
import type { Tape, TapeOutput } from '../tape.ts'
import { dispatchEvent } from './dispatch.ts'
import { createOpWithUniqueId, submitClientOp } from './requests.ts'

/** Plays the next output of the tape: starts its request, or passes it to its node as the event `output`. */
export function playTapeOutput(sim: SimulationState, tape: Tape): void {
  const output = tape.outputs[sim.tapeIndex++] as TapeOutput
  const node = sim.findNode(output.node)
  const { request } = output
  if (node && request) return submitClientOp(sim, node, { ...createOpWithUniqueId(sim, node, request), ...request }, -1)
  if (node?.state.up !== 'up') return
  const event = Object.assign(
    createMachineEvent(sim, node, () => 0, 'output'),
    { output },
  )
  dispatchEvent(sim, node, event, hashEventTypeName('output'), tape.findCause(output, node.lastDelivery))
}
