import { NO_CAUSE, type SimulationState } from '../run/simulation-state.ts'
import { createMachineEvent, hashEventTypeName } from '../statechart/events.ts'
import type { Tape, TapeOutput } from '../tape.ts'
import { dispatchEvent } from './dispatch.ts'
import { createOpWithUniqueId, submitClientOp } from './requests.ts'

/** Plays the next output of the tape: starts its request, or passes it to its node as the event `output`. */
export function playTapeOutput(sim: SimulationState, tape: Tape): void {
  const output = tape.outputs[sim.tapeIndex++] as TapeOutput
  const node = sim.findNode(output.node)

  const { request } = output
  if (node && request) {
    const op = { ...createOpWithUniqueId(sim, node, request), ...request }
    submitClientOp(sim, node, op, NO_CAUSE)
    return
  }

  if (node?.state.up !== 'up') return

  const machineEvent = createMachineEvent(sim, node, () => 0, 'output')
  const event = Object.assign(machineEvent, { output })
  const cause = tape.findCause(output, node.lastDelivery)
  dispatchEvent(sim, node, event, hashEventTypeName('output'), cause)
}
