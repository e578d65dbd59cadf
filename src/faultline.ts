/**
 * Faultline as a library: define a protocol as an XState machine, simulate it under faults, and try all its executions.
 * This is the package's only entry. The guide is `docs/library.md`.
 *
 * @packageDocumentation
 */
import { defineProtocol as defineUnchecked } from '#core/protocol-kit/definition.ts'
import { checkDefinition } from '#core/protocol-kit/strict/definition.ts'
import { toStrictProtocol } from '#core/protocol-kit/strict/protocol.ts'
import { assertOwnCheckIds } from '#core/checkers/own-check-ids.ts'

// Define a protocol
export { defineSpec, message, type ConfigOf, type EventOf, type MessageOf, type Spec } from '#core/protocol-kit/spec.ts'
export { ProtocolNode, setup, type StateOf } from '#core/protocol-kit/node.ts'
export { always, eventually } from '#core/protocol-kit/always.ts'
export type { ProtocolDefinition } from '#core/protocol-kit/definition.ts'
export type { Invariant, Metric, NodeId, NodeState, Protocol } from '#core/engine/protocol.ts'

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

  const protocol = toStrictProtocol(defineUnchecked(spec, machines, definition))
  assertOwnCheckIds(protocol)
  return protocol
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
