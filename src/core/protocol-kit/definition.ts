import type { Invariant, Metric, NodeState, Protocol, NodeKind, NodeRoleDisplay } from '#core/engine/protocol.ts'
import type { MessageLabel } from '#core/engine/protocol/visuals.ts'
import type { AssumptionMonitor } from '#core/engine/protocol/assumption-monitor.ts'
import type { ByzantineCapabilities } from '#core/engine/byzantine/types.ts'
import type { RoundSchedule, SystemAssumptions, WorkloadGenerator } from '#core/engine/protocol/system-model.ts'
import type { Disclaimer, RunSetup, ProtocolKnob, InvalidKnobReason } from '#core/engine/protocol/settings.ts'
import { labelClientMessage, type ClientServerMessage } from './client-messages.ts'
import {
  defaultClientSpec,
  createDefaultClientKind,
  getClientRoleDisplay,
  type DefaultClientHooks,
} from './default-client.ts'
import { DEFAULT_TOLERATED_FAULTS } from './tolerated-faults.ts'
import { withUnjoinedDefaults, hasJoinedCluster, unjoinedNodeSpec, unjoinedNodeKind } from './unjoined-node.ts'
import { createNodeKind, type DiskOptions, type Machines } from './node-kind.ts'
import type { Machine, StateOf } from './node.ts'
import { labelMessage, type ConfigOf, type MessageOf, type Spec } from './spec.ts'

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
  | 'hasShutDown'
  | 'operations'
  | 'admitsServers'
  | 'figure'
  | 'laneLabels'
  | 'positionFields'
  | 'optionalFields'
  | 'choiceFields'
  | 'laneBars'
  | 'optionalChecks'
  | 'repairOverwrites'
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
  | 'keepsLog'

interface ProtocolDefinition<S extends Spec, State> extends Pick<Protocol, PassThroughKey | NodeQueryKey>, DiskOptions {
  /** The role id that scenarios use for non-client nodes. Defaults to `server`. */
  readonly role?: string
  /** The faults that the protocol is designed to tolerate. Defaults to all but storage loss and forged messages. */
  readonly tolerates?: Protocol['tolerates']
  /**
   * A custom client from `createNodeKind`, or an extension of the default client. If omitted, the default client is used, and client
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
  configWarnings?(config: ConfigOf<S>, servers: number, disks?: ReadonlyMap<string, unknown>): readonly string[]
  disclaimers?(this: void, config: ConfigOf<S>, setup: RunSetup): Readonly<Record<string, Disclaimer>>
  validateSetup?(config: ConfigOf<S>, servers: readonly string[]): InvalidKnobReason | undefined
  assumes?(this: void, config: ConfigOf<S>, servers: number): Partial<SystemAssumptions> | undefined
  createAssumptionMonitor?(this: void): AssumptionMonitor<ConfigOf<S>>
  typicalCluster?(this: void, config: ConfigOf<S>): WorkloadGenerator
  // oxlint-disable-next-line no-explicit-any -- each protocol has its own type of memory
  readonly byzantine?: ByzantineCapabilities<State, any, ConfigOf<S>>
  verifies?(this: void, message: MessageOf<S>, config: ConfigOf<S>): ReturnType<NonNullable<Protocol['verifies']>>
  rounds?(this: void, config: ConfigOf<S>): RoundSchedule | undefined
  usesLink?(this: void, from: NodeState<State>, to: NodeState<State>): boolean
  usesDisk?(server: NodeState<State>): boolean
  isHarmedBySlowClock?(this: void, server: NodeState<State>): boolean
  view(this: void, node: NodeState<State>): ReturnType<Protocol['view']>
  /** Returns a message's label in the graph, or `undefined` for the label from the spec or the default client. */
  label?(this: void, message: MessageOf<S> | ClientServerMessage): MessageLabel | undefined
  /** Returns the data that a node stores. If omitted, no node stores any. */
  replica?: Protocol['replica']
}

/** Type-checks each setting separately, so that the compiler reports an error at the wrong setting. */
type CheckedSettings<Settings> = {
  readonly [Name in keyof Settings]: Settings[Name] extends ProtocolKnob ? unknown : ProtocolKnob
}

/**
 * Builds a `Protocol` from its spec, the machines of its servers, and its invariants, metrics and views. Adds the default
 * client, and the role of a server that has not joined.
 */
export function defineProtocol<S extends Spec, M extends Machine>(
  spec: S & { readonly settings: CheckedSettings<S['settings']> },
  machines: Machines<M, NoInfer<ConfigOf<S>>>,
  definition: NoInfer<ProtocolDefinition<S, StateOf<M>>>,
): Protocol {
  const { messages, timers, settings, safety, sentences }: Spec = spec
  const {
    role: roleId = 'server',
    client,
    clientView = getClientRoleDisplay,
    diskSchema,
    whenDiskIsFull,
    ...rest
  } = definition as unknown as ProtocolDefinition<Spec, unknown>
  const messageNames = Object.fromEntries(Object.entries(messages).map(([type, { name }]) => [type, name]))
  const customClient = client !== undefined && 'machines' in client ? client : undefined
  const { view, label } = rest
  const isOwnNode = client === undefined || definition.clientView ? isNotClient : () => true
  // A program without client operations keeps the client's settings, because its links and its code can name them.
  const hasOnlyNodeOperations = 'typicalCluster' in rest && rest.operations.every(({ by }) => by !== 'client')
  const usesDefaultClient = !customClient && !hasOnlyNodeOperations
  const isChecked = client ? hasJoinedCluster : isServer
  const protocol: Protocol = {
    tolerates: DEFAULT_TOLERATED_FAULTS,
    ...rest,
    roles: {
      [roleId]: createNodeKind(machines, { diskSchema, whenDiskIsFull }),
      client: customClient ?? createDefaultClientKind(client as DefaultClientHooks<unknown, never> | undefined),
      newcomer: unjoinedNodeKind,
    },
    idLabels: { ...rest.idLabels, messages: { ...messageNames, ...rest.idLabels?.messages } },
    knobs: { ...(settings as Protocol['knobs']), ...(usesDefaultClient && defaultClientSpec.settings) },
    rules: Object.entries(safety).map(([id, rule]) => ({ id, ...rule })),
    timers: customClient ? timers : [...timers, ...defaultClientSpec.timers],
    noteTemplates: {
      ...unjoinedNodeSpec.sentences,
      ...(!customClient && defaultClientSpec.sentences),
      ...sentences,
    },
    invariants: rest.invariants.map((invariant) => serverOnlyInvariant(invariant, isChecked)),
    metrics: rest.metrics.map((metric) => serverOnlyMetric(metric, isChecked)),
    view: (node) => (isOwnNode(node) ? view(node) : clientView(node)),
    replica: rest.replica ?? (() => []),
    ...(!rest.replica && { replicaChange: () => undefined }),
    label: (message) =>
      label?.(message as ClientServerMessage) ??
      labelMessage(spec, message) ??
      labelClientMessage(message as ClientServerMessage),
  }
  // A custom client may be able to write on its own, for example while it holds a lock.
  return withUnjoinedDefaults(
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
