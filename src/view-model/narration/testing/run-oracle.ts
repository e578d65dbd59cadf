import type {
  RunStepReducer,
  Micros,
  NodeId,
  NodeState,
  Op,
  OpOutcome,
  Protocol,
  Value,
  NodeRoleDisplay,
} from '#core/engine/protocol.ts'
import type { Intervention } from '#core/engine/faults/interventions.ts'
import { getExtendedRunEnd } from '#core/engine/run/extension.ts'
import { createRunPlan, planWithInterventions, type RunPlan } from '#core/engine/plan.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { Simulation } from '#core/engine/simulation.ts'
import type { TraceEvent, TraceEventOf } from '#core/engine/trace.ts'
import { createInvariantReducers, type InvariantReducerState } from './invariant-reducers.ts'
import { groupBy } from '#lib/lists.ts'

interface StateRecord {
  readonly at: Micros
  readonly state: NodeState
  readonly previous: StateRecord | undefined
}

const recordStates: RunStepReducer<StateRecord | undefined> = {
  id: 'witness',
  start: (nodes) => nodes.reduce<StateRecord | undefined>((previous, state) => ({ at: 0, state, previous }), undefined),
  step: (previous, { at }, _before, state) => ({ at, state, previous }),
}

export interface TestOracleClientCall {
  readonly client: NodeId
  readonly op: Op
  readonly calledAt: Micros
  outcome: OpOutcome | 'open'
  value?: Value
  returnedAt?: Micros
}

type CopyStatus = 'kept' | 'replaced' | 'onDeadDisk' | 'gone' | 'lost'

/** Memoizes a one-argument function. The same times and states are queried many times. */
function memoize<K, T>(find: (key: K) => T): (key: K) => T {
  const cache = new Map<K, T>()
  return (key) => {
    const found = cache.get(key) ?? find(key)
    cache.set(key, found)
    return found
  }
}

/** A test oracle that replays a run and derives facts from only its trace and node states. */
export class RunOracle {
  readonly plan: RunPlan
  readonly originalScript: Scenario['script']
  readonly trace: readonly TraceEvent[]
  readonly states: readonly StateRecord[]
  private readonly invariants: ReadonlyMap<string, InvariantReducerState>

  /** `script` replaces the scenario's script. It may refer to nodes that only the original script adds. */
  constructor(scenario: Scenario, protocol: Protocol, script?: readonly Intervention[], endsAt?: Micros) {
    const plan = createRunPlan(scenario, protocol)
    this.originalScript = scenario.script
    this.plan = script ? planWithInterventions(plan, script, endsAt) : plan
    const trace: TraceEvent[] = []
    const reducers = createInvariantReducers(protocol)
    const simulation = new Simulation(this.plan, { reducers: [recordStates, ...reducers], trace })
    simulation.runTo(this.plan.endsAt)
    this.trace = trace
    this.invariants = new Map(reducers.map((reducer) => [reducer.id, simulation.getReducerState(reducer)]))
    const states: StateRecord[] = []
    for (let record = simulation.getReducerState(recordStates); record; record = record.previous) states.push(record)
    this.states = states.toReversed()
    this.leaderChanges = this.findLeaderChanges()
  }

  private findLeaderChanges(): RunOracle['leaderChanges'] {
    const leading = new Set<NodeId>()
    const leaderChanges: { at: Micros; leaders: readonly NodeId[] }[] = [{ at: 0, leaders: [] }]
    for (const { at, state } of this.states) {
      const leads = state.up === 'up' && this.plan.protocol.view(state).kind === 'leader'
      if (leads === leading.has(state.id)) continue
      if (leads) leading.add(state.id)
      else leading.delete(state.id)
      // Keep only the final state of each instant.
      if (leaderChanges.at(-1)?.at === at) leaderChanges.pop()
      const leaders = [...leading].sort()
      if (JSON.stringify(leaderChanges.at(-1)?.leaders) !== JSON.stringify(leaders)) leaderChanges.push({ at, leaders })
    }
    return leaderChanges
  }

  /** Each change in the set of nodes that consider themselves leader. */
  readonly leaderChanges: readonly { readonly at: Micros; readonly leaders: readonly NodeId[] }[]

  isClient(id: NodeId): boolean {
    return this.plan.nodes.some((node) => node.id === id && node.client)
  }

  /** Returns the state of each node after all steps up to `at`. Excludes removed nodes. */
  nodesAt(at: Micros): ReadonlyMap<NodeId, NodeState> {
    const nodes = new Map<NodeId, NodeState>()
    for (const record of this.states) {
      if (record.at > at) break
      nodes.set(record.state.id, record.state)
    }
    for (const id of this.removedAt(at)) nodes.delete(id)
    return nodes
  }

  private removedAt(at: Micros): ReadonlySet<NodeId> {
    const removed = new Set<NodeId>()
    for (const event of this.trace) {
      if (event.at > at) break
      if (event.kind !== 'script' || !event.applied) continue
      const kind = this.plan.script[event.line]?.do
      if (kind === 'remove') event.nodes.forEach((id) => removed.add(id))
      if (kind === 'add') event.nodes.forEach((id) => removed.delete(id))
    }
    return removed
  }

  serversAt(at: Micros): readonly NodeState[] {
    return [...this.nodesAt(at).values()].filter(({ id, role }) => !this.isClient(id) && role !== 'client')
  }

  replicasAt(at: Micros): readonly NodeState[] {
    const servers = this.serversAt(at)
    return servers.filter((node) => this.plan.protocol.isReplica?.(node, undefined, servers) !== false)
  }

  leadersAt(at: Micros): readonly NodeId[] {
    return this.leaderChanges.findLast((change) => change.at <= at)?.leaders ?? []
  }

  readonly callsAt = memoize((at: Micros): readonly TestOracleClientCall[] => {
    const calls = new Map<string, TestOracleClientCall>()
    for (const event of this.trace) {
      if (event.at > at) break
      if (event.kind === 'call' && !event.operator) {
        const { node: client, op } = event
        calls.set(op.id, { client, op, calledAt: event.at, outcome: 'open' })
      }
      const call = event.kind === 'return' && !event.late ? calls.get(event.op) : undefined
      if (event.kind !== 'return' || !call) continue
      calls.set(event.op, {
        ...call,
        op: event.key === undefined ? call.op : { ...call.op, key: event.key },
        outcome: event.outcome,
        ...(event.value !== undefined && { value: event.value }),
        returnedAt: event.at,
      })
    }
    return [...calls.values()]
  })

  /** Returns the response that arrived after the client had timed out, if any. */
  lateResponseTo(op: string, at: Micros): TraceEventOf<'return'> | undefined {
    return this.trace.find(
      (event): event is TraceEventOf<'return'> =>
        event.kind === 'return' && event.late && event.op === op && event.at <= at,
    )
  }

  isProtocolInvariant(invariantId: string): boolean {
    return this.plan.protocol.invariants.some(({ id }) => id === invariantId)
  }

  isViolatedAt(invariantId: string, at: Micros): boolean {
    return (this.invariants.get(`witness/${invariantId}`)?.at ?? Infinity) <= at
  }

  isWaitingAt(invariantId: string, at: Micros): boolean {
    const changes = this.invariants.get(`witness/${invariantId}`)?.waitChanges ?? []
    return changes.filter((time) => time <= at).length % 2 === 1
  }

  /** Returns the running leaders or, if there are none, the paused ones. */
  effectiveLeadersAt(at: Micros): readonly NodeId[] {
    const leading = this.leadersAt(at)
    if (leading.length > 0 || this.plan.protocol.leaderTitle === null) return leading
    const paused = [...this.nodesAt(at).values()].filter(({ id, up }) => up === 'paused' && !this.isClient(id))
    return paused.filter((node) => this.plan.protocol.view(node).kind === 'leader').map(({ id }) => id)
  }

  hasRoleAt(kind: NodeRoleDisplay['kind'], id: NodeId, at: Micros): boolean {
    const node = this.nodesAt(at).get(id)
    return node?.up === 'up' && this.plan.protocol.view(node).kind === kind
  }

  semanticsOf({ op }: Op): string | undefined {
    return this.plan.protocol.operations.find((spec) => spec.op === op)?.semantics
  }

  private isRegisterWrite({ op }: TestOracleClientCall): boolean {
    const semantics = this.semanticsOf(op)
    return semantics === 'write' || semantics === 'cas'
  }

  /** Whether an operation returned before `next` was called. Trace order breaks ties. */
  private returnedBefore({ op, returnedAt = Infinity }: TestOracleClientCall, next: TestOracleClientCall): boolean {
    if (returnedAt !== next.calledAt) return returnedAt < next.calledAt
    const returnIndex = this.trace.findIndex((event) => event.kind === 'return' && event.op === op.id)
    return returnIndex < this.trace.findIndex((event) => event.kind === 'call' && event.op.id === next.op.id)
  }

  /**
   * Returns the status of each acknowledged write. At the end of the run, it restarts all nodes to find out whether an
   * unreachable write is really lost.
   */
  readonly writesAt = memoize((at: Micros): ReadonlyMap<string, CopyStatus> => {
    const statuses = this.copyStatusesAt(at)
    if (at < this.plan.endsAt) return statuses
    const isUnreachable = (id: string, status: CopyStatus) =>
      status === 'onDeadDisk' || (status === 'gone' && this.isInFlight(id, at))
    if (![...statuses].some(([id, status]) => isUnreachable(id, status))) return statuses
    const recovered = this.recovered()
    const { endsAt } = recovered.plan
    const finalStatus = (id: string, status: CopyStatus): CopyStatus => {
      const after = isUnreachable(id, status) ? recovered.copyStatusesAt(endsAt).get(id) : undefined
      if (after === 'replaced') return after
      return after === 'gone' && !recovered.isInFlight(id, endsAt) ? 'lost' : status
    }
    return new Map([...statuses].map(([id, status]) => [id, finalStatus(id, status)]))
  })

  /** Returns the run continued past its end, with all nodes restarted and the network healed. */
  readonly recovered = memoize<void, RunOracle>(() => {
    const { scenario, protocol, script, endsAt, pace } = this.plan
    const heal = { atMs: (endsAt + 1) / 1000, do: 'heal', all: true } as const
    const later = [1, 2, 3, 4].reduce((end) => getExtendedRunEnd({ endsAt: end, pace }), endsAt)
    return new RunOracle(scenario, protocol, [...script.filter(({ atMs }) => atMs < heal.atMs), heal], later)
  })

  readonly copyStatusesAt = memoize((at: Micros): ReadonlyMap<string, CopyStatus> => {
    const { protocol } = this.plan
    const calls = this.callsAt(at)
    const copies = this.replicasAt(at).flatMap((node) =>
      protocol.replica(node).map((copy) => ({ ...copy, isLive: node.up !== 'down' && copy.state !== 'undone' })),
    )
    const found = new Map<string, CopyStatus>()
    const byOp = groupBy(copies, ({ op }) => op)
    for (const call of calls) {
      const semantics = this.semanticsOf(call.op)
      const isWrite = semantics !== undefined && semantics !== 'read' && semantics !== 'txn'
      if (!isWrite || call.outcome !== 'ok' || (semantics === 'cas' && call.value === false)) continue
      const own = byOp.get(call.op.id) ?? []
      const isOnDisk = own.some(({ state }) => state !== 'undone')
      const isReplaced = this.isReplaced(call, at)
      if (own.some(({ isLive }) => isLive)) found.set(call.op.id, 'kept')
      else found.set(call.op.id, isReplaced ? 'replaced' : isOnDisk ? 'onDeadDisk' : 'gone')
    }
    return found
  })

  /** Whether a newer write to the same key replaced this write, so that its absence is not a loss. */
  private isReplaced(call: TestOracleClientCall, at: Micros): boolean {
    const { protocol } = this.plan
    const gone = this.lastDiscardTime(call.op.id, at)
    if (gone === undefined) return false
    const calls = this.callsAt(at)
    const isHeld = this.holdersOf(call.op.id, at).length > 0
    return this.replicasAt(isHeld ? at : Math.max(gone, call.returnedAt ?? 0))
      .flatMap((node) => protocol.replica(node))
      .some(({ key, op, state }) => {
        if (key !== call.op.key || state === 'undone' || op === call.op.id) return false
        const other = calls.find((candidate) => candidate.op.id === op)
        if (!other || !this.isRegisterWrite(other)) return false
        return other.outcome !== 'ok' || !this.returnedBefore(other, call)
      })
  }

  /** Returns the ids of the operations whose writes a node stores. Empty if the node is down. */
  readonly opsStoredOn = memoize((node: NodeState): ReadonlySet<string | undefined> => {
    const copies = node.up === 'down' ? [] : this.plan.protocol.replica(node)
    return new Set(copies.flatMap(({ op, state }) => (state === 'undone' ? [] : [op])))
  })

  /** Returns the last time that a running server discarded a write, if one did. Returns 0 if it was never stored. */
  private lastDiscardTime(op: string, at: Micros): Micros | undefined {
    const holders = new Set<NodeId>()
    let wasStored = false
    let last: Micros | undefined
    for (const { at: time, state } of this.states) {
      if (time > at) break
      const has = this.opsStoredOn(state).has(op)
      if (has) holders.add(state.id)
      else if (holders.delete(state.id) && state.up !== 'down') last = time
      wasStored ||= has
    }
    return last ?? (wasStored ? undefined : 0)
  }

  /** Returns the servers that store a write and are not down. */
  holdersOf(op: string, at: Micros): readonly NodeId[] {
    return this.replicasAt(at)
      .filter((node) => this.opsStoredOn(node).has(op))
      .map(({ id }) => id)
  }

  /** Returns the acknowledged writes that one more fault could lose. */
  readonly atRiskAt = memoize((at: Micros): readonly string[] => {
    const { protocol } = this.plan
    const statuses = this.writesAt(at)
    const lost = this.lostAt(at)
    const servers = this.serversAt(at)
    const replicaCount = ({ key }: Op) =>
      protocol.replicates === false
        ? 1
        : Math.max(
            servers.filter((node) => protocol.isReplica?.(node, key, servers) !== false).length,
            ...servers.map((node) => protocol.replicationFactor?.(node, key ?? '') ?? 0),
          )
    return this.callsAt(at).flatMap((call) => {
      const { op } = call
      // Once one server has overwritten the write, the remaining copies will be overwritten too.
      const isReplaced = this.isReplaced(call, at)
      const isHeld = statuses.has(op.id) && !isReplaced && !lost.includes(op.id)
      const copies = this.holdersOf(op.id, at).length
      const isSafe = copies > 1 || (copies === 1 && replicaCount(op) === 1)
      const isDoomed = () => at >= this.plan.endsAt && isWriteMissingAfterRecovery(this.recovered(), op)
      return isHeld && (!isSafe || isDoomed()) ? [op.id] : []
    })
  })

  /** Returns the acknowledged writes that cannot be recovered. */
  readonly lostAt = memoize((at: Micros): readonly string[] => {
    const later = at < this.plan.endsAt ? this.writesAt(this.plan.endsAt) : undefined
    const isRecoverable = (id: string) => later?.get(id) === 'kept' || this.isInFlight(id, at)
    return [...this.writesAt(at)].flatMap(([id, status]) =>
      status === 'lost' || (status === 'gone' && !isRecoverable(id)) ? [id] : [],
    )
  })

  readonly isInFlight = (id: string, at: Micros): boolean => this.inFlightJsonAt(at).includes(`"${id}"`)

  /** Returns the in-flight messages to replicas as JSON text. */
  private readonly inFlightJsonAt = memoize((at: Micros): string => {
    const replicas = new Set(this.replicasAt(at).map(({ id }) => id))
    const sent = this.trace.filter((event) => event.at <= at)
    const ended = new Set(
      sent.flatMap((event) => (event.kind === 'deliver' || event.kind === 'undelivered' ? [event.send] : [])),
    )
    return JSON.stringify(
      sent.flatMap((event) =>
        event.kind === 'send' && !ended.has(event.id) && replicas.has(event.messageId.to) ? [event.message] : [],
      ),
    )
  })

  /** Serializes a node's events in a time interval, for comparison between runs. */
  serializeNodeEvents(id: NodeId, from: Micros, to: Micros): string {
    return this.trace
      .filter((event) => event.at >= from && event.at <= to && event.kind !== 'script' && event.node === id)
      .filter(({ kind }) => kind !== 'send' && kind !== 'undelivered')
      .map((event) => JSON.stringify({ ...event, id: 0, cause: 0, step: 0, ...('send' in event && { send: 0 }) }))
      .join('\n')
  }
}

/** Returns true if the write is gone after recovery, or is missing from one of several remaining clusters. */
function isWriteMissingAfterRecovery(recovered: RunOracle, { id, key }: Op): boolean {
  const { endsAt, protocol } = recovered.plan
  const status = recovered.copyStatusesAt(endsAt).get(id)
  if (status === 'gone' || status === 'replaced') return status === 'gone' && !recovered.isInFlight(id, endsAt)
  const servers = recovered.replicasAt(endsAt).filter((node) => protocol.isReplica?.(node, key))
  const clusters = new Set(servers.flatMap((node) => protocol.clusterOf?.(node) ?? []))
  const hasWrite = (cluster: string) =>
    servers.some((node) => protocol.clusterOf?.(node) === cluster && recovered.opsStoredOn(node).has(id))
  return clusters.size > 1 && ![...clusters].every(hasWrite)
}
