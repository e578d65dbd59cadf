import type {
  Invariant,
  MessageLabel,
  Metric,
  NodeState,
  Protocol,
  NodeKind,
  NodeRoleDisplay,
} from '../engine/protocol.ts'
import type { ByzantineCapabilities } from '../engine/byzantine-types.ts'
import type { RoundSchedule, SystemAssumptions, RandomWorkloadGenerator } from '../engine/system-model.ts'
import type { ProtocolKnob, InvalidKnobReason } from '../engine/protocol-settings.ts'
import { labelClientMessage, type ClientServerMessage } from './client-messages.ts'
import {
  defaultClientSpec,
  createDefaultClientKind,
  getDefaultClientRoleDisplay,
  type DefaultClientHooks,
} from './default-client.ts'
import { DEFAULT_TOLERATED_FAULTS } from './tolerated-faults.ts'
import { withUnjoinedNodeDefaults, hasJoinedCluster, unjoinedNodeSpec, unjoinedNodeKind } from './unjoined-node.ts'
import { defineNodeKind, type NodeKindDefinition } from './define-node-kind.ts'
import type { ProtocolConfigOf, ProtocolStateOf, ProtocolSpec } from './protocol-spec.ts'

type PassThroughKey =
  | 'id'
  | 'version'
  | 'title'
  | 'idLabels'
  | 'timeUnit'
  | 'wallClockOps'
  | 'adjustsClocks'
  | 'clientClockFaults'
  | 'clientsPickServer'
  | 'leaderTitle'
  | 'isRecovering'
  | 'operations'
  | 'admitsServers'
  | 'laneLabels'
  | 'optionalChecks'
  | 'repairOverwrites'
  | 'guaranteesConsistency'
type NodeQueryKey =
  | 'visuals'
  | 'replicaChange'
  | 'estimateStepCost'
  | 'isReplica'
  | 'replicationFactor'
  | 'pendingPeers'
  | 'acceptsWrites'
  | 'clusterOf'
  | 'replicates'

interface ProtocolDefinition<Spec extends ProtocolSpec, Rules>
  extends Pick<Protocol, PassThroughKey | NodeQueryKey>, NodeKindDefinition<Spec, ProtocolStateOf<Spec>, Rules> {
  /** The role id that scenarios use for non-client nodes. Defaults to `server`. */
  readonly role?: string
  /** The faults that the protocol is designed to tolerate. Defaults to all but storage loss and forged messages. */
  readonly tolerates?: Protocol['tolerates']
  /**
   * A custom client role, or an extension of the default client. If omitted, the default client is used, and client
   * nodes are not passed to invariants, metrics or `view`.
   */
  // oxlint-disable-next-line no-explicit-any -- each protocol has its own state type
  readonly client?: NodeKind | DefaultClientHooks<any, any, any>
  /** Returns how to display a custom client. If defined, `view`, `visuals` and `replica` get only servers. */
  // oxlint-disable-next-line no-explicit-any
  clientView?(this: void, node: NodeState<any>): NodeRoleDisplay
  // oxlint-disable-next-line no-explicit-any -- each reducer has its own state type
  readonly invariants: readonly Invariant<any>[]
  // oxlint-disable-next-line no-explicit-any
  readonly metrics: readonly Metric<any>[]
  configWarnings?(
    config: ProtocolConfigOf<Spec>,
    servers: number,
    disks?: ReadonlyMap<string, unknown>,
  ): readonly string[]
  validateSetup?(config: ProtocolConfigOf<Spec>, servers: readonly string[]): InvalidKnobReason | undefined
  assumes?(this: void, config: ProtocolConfigOf<Spec>, servers: number): SystemAssumptions | undefined
  typicalCluster?(this: void, config: ProtocolConfigOf<Spec>): RandomWorkloadGenerator
  // oxlint-disable-next-line no-explicit-any -- each protocol has its own type of memory
  readonly byzantine?: ByzantineCapabilities<ProtocolStateOf<Spec>, any, ProtocolConfigOf<Spec>>
  rounds?(this: void, config: ProtocolConfigOf<Spec>): RoundSchedule | undefined
  usesDisk?(server: NodeState<ProtocolStateOf<Spec>>): boolean
  view(node: NodeState<ProtocolStateOf<Spec>>): ReturnType<Protocol['view']>
  /** Returns a message's label on the stage, or `undefined` to use the default label for client messages. */
  label(message: Spec['definitions']['types']['messages'] | ClientServerMessage): MessageLabel | undefined
  /** Returns the data that a node stores. If omitted, no node stores any. */
  replica?: Protocol['replica']
}

/** Type-checks each setting separately, so that the compiler reports an error at the wrong setting. */
type CheckedSettings<Settings> = {
  readonly [Name in keyof Settings]: Settings[Name] extends ProtocolKnob ? unknown : ProtocolKnob
}

/** Builds a `Protocol` from its spec, its handlers, and its statechart, invariants, metrics and views. */
export function defineProtocol<Spec extends ProtocolSpec, Rules extends object>(
  spec: Spec & { readonly definitions: { readonly settings: CheckedSettings<Spec['definitions']['settings']> } },
  rules: Rules,
  definition: ProtocolDefinition<Spec, Rules>,
): Protocol {
  const { timers, settings, safety, sentences } = spec.definitions as ProtocolSpec['definitions']
  const {
    role: roleId = 'server',
    start,
    diskSchema,
    persistent,
    whenDiskIsFull,
    chart,
    client,
    clientView = getDefaultClientRoleDisplay,
    ...rest
  } = definition
  const server = { start, diskSchema, persistent, whenDiskIsFull, chart: { id: definition.id, ...chart } }
  const customClient = client !== undefined && 'machine' in client ? client : undefined
  const { view, label } = rest as Pick<Protocol, 'view'> & Pick<ProtocolDefinition<ProtocolSpec, Rules>, 'label'>
  const isOwnNode = client === undefined || definition.clientView ? isNotClient : () => true
  // A program without client operations keeps the client's settings, because its links and its code can name them.
  const hasOnlyNodeOperations = 'typicalCluster' in rest && rest.operations.every(({ by }) => by !== 'client')
  const usesDefaultClient = !customClient && !hasOnlyNodeOperations
  const isChecked = client ? hasJoinedCluster : isServer
  const protocol: Protocol = {
    tolerates: DEFAULT_TOLERATED_FAULTS,
    ...rest,
    roles: {
      [roleId]: defineNodeKind(spec as Spec, rules, server as NodeKindDefinition<Spec, ProtocolStateOf<Spec>, Rules>),
      client: customClient ?? createDefaultClientKind(client as DefaultClientHooks<unknown, never> | undefined),
      newcomer: unjoinedNodeKind,
    },
    knobs: { ...(settings as Protocol['knobs']), ...(usesDefaultClient && defaultClientSpec.definitions.settings) },
    rules: Object.entries(safety).map(([id, rule]) => ({ id, ...rule })),
    timers: customClient ? timers : [...timers, ...defaultClientSpec.definitions.timers],
    noteTemplates: {
      ...unjoinedNodeSpec.definitions.sentences,
      ...(!customClient && defaultClientSpec.definitions.sentences),
      ...sentences,
    },
    invariants: rest.invariants.map((invariant) => serverOnlyInvariant(invariant, isChecked)),
    metrics: rest.metrics.map((metric) => serverOnlyMetric(metric, isChecked)),
    view: (node) => (isOwnNode(node) ? view(node) : clientView(node)),
    replica: rest.replica ?? (() => []),
    ...(!rest.replica && { replicaChange: () => undefined }),
    label: (message) => label(message) ?? labelClientMessage(message as ClientServerMessage),
  }
  // A custom client may be able to write on its own, for example while it holds a lock.
  return withUnjoinedNodeDefaults(
    protocol,
    (node, query) => isOwnNode(node) || (query === 'acceptsWrites' && customClient !== undefined),
  )
}

const isNotClient = (node: NodeState): boolean => node.role !== 'client'
const isServer = (node: NodeState): boolean => isNotClient(node) && hasJoinedCluster(node)

/** Restricts an invariant to server nodes. For protocols with a custom client. */
export const serverOnlyInvariant = <H>(invariant: Invariant<H>, isIncluded = isServer): Invariant<H> => ({
  ...invariant,
  start: (nodes, config) => invariant.start(nodes.filter(isIncluded), config),
  step: (state, event, before, after, config, effects) =>
    isIncluded(after) ? invariant.step(state, event, before, after, config, effects) : { state },
})

export const serverOnlyMetric = <H>(metric: Metric<H>, isIncluded = isServer): Metric<H> => ({
  ...metric,
  start: (nodes, config) => metric.start(nodes.filter(isIncluded), config),
  step: (state, event, before, after, config, effects) =>
    isIncluded(after) ? metric.step(state, event, before, after, config, effects) : state,
})
