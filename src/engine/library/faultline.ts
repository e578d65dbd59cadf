/**
 * Faultline as a library: define a protocol as an XState machine, simulate it under faults, and try all its executions.
 * This is the package's only entry. The guide is `docs/library.md`.
 *
 * @packageDocumentation
 */
import type { AnyStateMachine } from 'xstate'
import type { Protocol } from '#core/engine/protocol.ts'
import { defineProtocol as defineUnchecked } from '#core/protocol-kit/definition.ts'
import { checkDefinition } from '#core/protocol-kit/strict/definition.ts'
import { toStrictProtocol } from '#core/protocol-kit/strict/protocol.ts'
import type { Machines } from '#core/protocol-kit/xstate/chart.ts'
import { createMachineProtocol, type MachineOptions } from '#core/protocol-kit/xstate/from-machine.ts'
import { assertOwnCheckIds } from '#core/checkers/own-check-ids.ts'

// Define a protocol
export { always, eventually } from '#core/protocol-kit/always.ts'
export { now, random } from '#core/protocol-kit/xstate/step.ts'
export type { ServerInput } from '#core/protocol-kit/xstate/code.ts'
export type { Server } from '#core/protocol-kit/xstate/server.ts'
export type { Invariant, Metric, NodeId, NodeState, Protocol } from '#core/engine/protocol.ts'
export type { MachineOptions }

/**
 * Builds a protocol whose servers each run an ordinary XState v5 machine.
 *
 * ```ts
 * const protocol = fromMachine(machine, { requests: ['ENTER'], durable: ['term'], invariants: [always(…)] })
 * ```
 *
 * The machine's `input` is a `ServerInput`. `sendTo(system.get(id), event)` sends a message through the simulated network,
 * and the receiver's event also has `from`. `after` and delayed events run on the server's own clock. For servers with
 * different roles, pass `{ machines, select }` instead of one machine.
 *
 * The protocol checks its own steps: its contexts and events are frozen, and every step runs twice, to find those that are
 * not pure.
 *
 * @param options if omitted, every event of the machine is a request
 * @throws {ProtocolError} if an argument is invalid, or if the machine has a child actor
 */
export function fromMachine<Machine extends AnyStateMachine>(
  machine: Machines<Machine>,
  options?: NoInfer<MachineOptions<Machine>>,
): Protocol {
  return withChecks(createMachineProtocol(machine, options as unknown as MachineOptions))
}

function withChecks(unchecked: Protocol): Protocol {
  const protocol = toStrictProtocol(unchecked)
  assertOwnCheckIds(protocol)
  return protocol
}

// Define a protocol in the class form of the built-in protocols
export { defineSpec, message, type ConfigOf, type EventOf, type MessageOf, type Spec } from '#core/protocol-kit/spec.ts'
export { ProtocolNode, setup, type StateOf } from '#core/protocol-kit/node.ts'
export type { ProtocolDefinition } from '#core/protocol-kit/definition.ts'

/**
 * Builds a protocol from its spec, the machine of its servers, and its id and invariants.
 *
 * ```ts
 * const protocol = defineProtocol(spec, machine, { id: 'token-ring', invariants: [oneHolder] })
 * ```
 *
 * For servers with different roles, pass `{ machines, select }` instead of one machine. A booting node calls `select`.
 *
 * The protocol checks its own steps: its states and messages are frozen, and every action and guard is called twice,
 * to find those that are not pure.
 *
 * @throws {ProtocolError} if an argument is invalid, or if the machine names an unknown event or method
 */
export const defineProtocol: typeof defineUnchecked = (spec, machines, definition) => {
  checkDefinition(spec, machines, definition)
  return withChecks(defineUnchecked(spec, machines, definition))
}

// Run it
export { simulate, type SimulateResult } from '#runtime/library/simulate.ts'
export { explore, type Counterexample, type ExploreOptions, type ExploreResult } from '#runtime/library/explore.ts'
export type { Scenario } from '#core/engine/scenario/schema.ts'
export type { Verdict } from '#core/checkers/verdict.ts'

// Run it as ordinary XState actors
export {
  fromProtocol,
  type ClusterEvent,
  type ClusterOptions,
  type ClusterReply,
  type ClusterSnapshot,
} from '#actors/from-protocol.ts'

// Errors
export { ProtocolError } from '#core/engine/protocol/error.ts'
export { ScenarioError } from '#core/engine/scenario/errors.ts'
