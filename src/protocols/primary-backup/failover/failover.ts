import type {
  Disclaimer,
  InvalidKnobReason,
  Invariant,
  Machine,
  NodeBootInfo,
  NodeRoleDisplay,
  NodeState,
  ProtocolVisual,
  Pseudocode,
  RunSetup,
  StateTableDefinition,
  SystemAssumptions,
} from '#kit'
import type { State } from '../server.ts'
import type { Config, NoteName } from '../spec.ts'

/** The state that the servers share with a failover manager's own nodes. */
export type ManagedState = Pick<State, 'self' | 'manager'>

/** One way to replace the primary. The setting `manager` selects it, and the protocol delegates these members to it. */
export interface Failover {
  /** The machines of the servers, and of the manager's own nodes. A primary is in a state named `primary`. */
  readonly machines: readonly Machine<ManagedState>[]
  select(boot: NodeBootInfo<Config>): Machine<ManagedState>
  validateSetup(config: Config, servers: readonly string[]): InvalidKnobReason | undefined

  // oxlint-disable-next-line no-explicit-any -- each invariant has its own state type
  readonly invariants?: readonly Invariant<any>[]
  assumes?(config: Config, servers: number): Partial<SystemAssumptions>
  disclaimers(config: Config, setup: RunSetup): Readonly<Record<string, Disclaimer>>
  syncPeriodMs?(config: Config): number
  /** Returns true if a primary is read-only for now. */
  rejectsWrites?(primary: NodeState): boolean

  view(node: NodeState): NodeRoleDisplay
  /** Returns the data that is drawn beside a node, after a server's log. */
  visuals?(node: NodeState): readonly ProtocolVisual[]
  usesLink(from: NodeState, to: NodeState): boolean
}

/** The pseudocode and the tables of one way to replace the primary. `Text` is the type of the pseudocode's text. */
export type FailoverPanels<Text extends string> = Pseudocode<NoteName, Text> & StateTableDefinition
