import type {
  Reducer,
  Micros,
  NodeId,
  NodeState,
  Op,
  Outcome,
  Protocol,
  Value,
  View,
} from '../../../../core/engine/protocol.ts'
import type { Intervention } from '../../../../core/engine/interventions.ts'
import { getExtendedEnd } from '../../../../core/engine/extend-run.ts'
import { createPlan, withScript, type Plan } from '../../../../core/engine/plan.ts'
import type { Scenario } from '../../../../core/engine/scenario.ts'
import { Simulation } from '../../../../core/engine/simulation.ts'
import type { TraceEvent, TraceEventOf } from '../../../../core/engine/trace.ts'
import { isThreatenedIn } from './threat.ts'
import { promisesOf, type Promised } from './promised.ts'

interface Seen {
  readonly at: Micros
  readonly state: NodeState
  readonly earlier: Seen | undefined
}

const everyState: Reducer<Seen | undefined> = {
  id: 'witness',
  start: (nodes) => nodes.reduce<Seen | undefined>((earlier, state) => ({ at: 0, state, earlier }), undefined),
  step: (earlier, { at }, _before, state) => ({ at, state, earlier }),
}

/** A request of a client, and what it was told. */
export interface Call {
  readonly client: NodeId
  readonly op: Op
  readonly calledAt: Micros
  outcome: Outcome | 'open'
  value?: Value
  returnedAt?: Micros
}

type Held = 'kept' | 'replaced' | 'onDeadDisk' | 'gone' | 'lost'

function grouped<T, K>(items: readonly T[], keyOf: (item: T) => K): ReadonlyMap<K, readonly T[]> {
  const groups = new Map<K, T[]>()
  for (const item of items) {
    const group = groups.get(keyOf(item))
    if (group) group.push(item)
    else groups.set(keyOf(item), [item])
  }
  return groups
}

/** The same moment is asked about again and again, and the same state. */
function once<K, T>(find: (of: K) => T): (of: K) => T {
  const known = new Map<K, T>()
  return (of) => {
    const found = known.get(of) ?? find(of)
    known.set(of, found)
    return found
  }
}

/** A run played anew, and seen without anything that the page knows: its trace, and the states that its nodes went through. */
export class Witness {
  readonly plan: Plan
  readonly trace: readonly TraceEvent[]
  readonly states: readonly Seen[]
  private readonly fates: ReadonlyMap<string, Promised>

  /** `script`: left out, it is the scenario's own. It may name nodes that only the scenario's own adds. */
  constructor(scenario: Scenario, protocol: Protocol, script?: readonly Intervention[], endsAt?: Micros) {
    const plan = createPlan(scenario, protocol)
    this.plan = script ? withScript(plan, script, endsAt) : plan
    const trace: TraceEvent[] = []
    const promises = promisesOf(protocol)
    const simulation = new Simulation(this.plan, { reducers: [everyState, ...promises], trace })
    simulation.runTo(this.plan.endsAt)
    this.trace = trace
    this.fates = new Map(
      protocol.invariants.map(({ id }, i) => [id, simulation.getReducerState(promises[i] as Reducer<Promised>)]),
    )
    const states: Seen[] = []
    for (let seen = simulation.getReducerState(everyState); seen; seen = seen.earlier) states.push(seen)
    this.states = states.toReversed()
    this.instants = [...new Set(this.states.map(({ at }) => at))]
    this.reigns = this.findReigns()
  }

  private findReigns(): Witness['reigns'] {
    const leading = new Set<NodeId>()
    const reigns: { at: Micros; who: readonly NodeId[] }[] = [{ at: 0, who: [] }]
    for (const { at, state } of this.states) {
      const leads = state.up === 'up' && this.plan.protocol.view(state).kind === 'leader'
      if (leads === leading.has(state.id)) continue
      if (leads) leading.add(state.id)
      else leading.delete(state.id)
      // Of one instant only how it ends is seen.
      if (reigns.at(-1)?.at === at) reigns.pop()
      const who = [...leading].sort()
      if (JSON.stringify(reigns.at(-1)?.who) !== JSON.stringify(who)) reigns.push({ at, who })
    }
    return reigns
  }

  /** When something happened to a node; by time. */
  readonly instants: readonly Micros[]

  /** Who led since when, each in its own eyes. */
  readonly reigns: readonly { readonly at: Micros; readonly who: readonly NodeId[] }[]

  isClient(id: NodeId): boolean {
    return this.plan.nodes.some((node) => node.id === id && node.client)
  }

  /** All nodes after everything that happened up to `at`. Of one that was removed nothing is left, neither its disk. */
  nodesAt(at: Micros): ReadonlyMap<NodeId, NodeState> {
    const nodes = new Map<NodeId, NodeState>()
    for (const seen of this.states) {
      if (seen.at > at) break
      nodes.set(seen.state.id, seen.state)
    }
    for (const id of this.removedAt(at)) nodes.delete(id)
    return nodes
  }

  private removedAt(at: Micros): ReadonlySet<NodeId> {
    const removed = new Set<NodeId>()
    for (const event of this.trace) {
      if (event.at > at) break
      if (event.kind !== 'script' || !event.applied) continue
      const act = this.plan.script[event.line]?.do
      if (act === 'remove') event.nodes.forEach((id) => removed.add(id))
      if (act === 'add') event.nodes.forEach((id) => removed.delete(id))
    }
    return removed
  }

  serversAt(at: Micros): readonly NodeState[] {
    return [...this.nodesAt(at).values()].filter(({ id, role }) => !this.isClient(id) && role !== 'client')
  }

  /** Those that keep what clients write. */
  keepersAt(at: Micros): readonly NodeState[] {
    const servers = this.serversAt(at)
    return servers.filter((node) => this.plan.protocol.isReplica?.(node, undefined, servers) !== false)
  }

  leadersAt(at: Micros): readonly NodeId[] {
    return this.reigns.findLast((reign) => reign.at <= at)?.who ?? []
  }

  readonly callsAt = once((at: Micros): readonly Call[] => {
    const calls = new Map<string, Call>()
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

  /** What a client was told that had given up. */
  lateAnswerTo(op: string, at: Micros): TraceEventOf<'return'> | undefined {
    return this.trace.find(
      (event): event is TraceEventOf<'return'> =>
        event.kind === 'return' && event.late && event.op === op && event.at <= at,
    )
  }

  /** By the protocol itself. */
  isPromised(promise: string): boolean {
    return this.plan.protocol.invariants.some(({ id }) => id === promise)
  }

  hasBroken(promise: string, at: Micros): boolean {
    return (this.fates.get(promise)?.at ?? Infinity) <= at
  }

  /** Who leads; where nobody does, who would if they did not stand still. */
  inOfficeAt(at: Micros): readonly NodeId[] {
    const leading = this.leadersAt(at)
    if (leading.length > 0 || this.plan.protocol.leaderTitle === null) return leading
    return [...this.nodesAt(at).values()]
      .filter(
        (node) => node.up === 'paused' && !this.isClient(node.id) && this.plan.protocol.view(node).kind === 'leader',
      )
      .map(({ id }) => id)
  }

  looksLike(kind: View['kind'], id: NodeId, at: Micros): boolean {
    const node = this.nodesAt(at).get(id)
    return node?.up === 'up' && this.plan.protocol.view(node).kind === kind
  }

  doesOf({ op }: Op): string | undefined {
    return this.plan.protocol.operations.find((each) => each.op === op)?.semantics
  }

  private isInRegister({ op }: Call): boolean {
    const does = this.doesOf(op)
    return does === 'write' || does === 'cas'
  }

  /** Of one instant the trace tells what came first. */
  private wasOverBefore({ op, returnedAt = Infinity }: Call, next: Call): boolean {
    if (returnedAt !== next.calledAt) return returnedAt < next.calledAt
    const answer = this.trace.findIndex((event) => event.kind === 'return' && event.op === op.id)
    return answer < this.trace.findIndex((event) => event.kind === 'call' && event.op.id === next.op.id)
  }

  /** What has become of each write that a client was told is done. What is away at the end is judged by what comes back. */
  readonly writesAt = once((at: Micros): ReadonlyMap<string, Held> => {
    const held = this.heldAt(at)
    if (at < this.plan.endsAt) return held
    const isAway = (id: string, is: Held) => is === 'onDeadDisk' || (is === 'gone' && this.isUnderWay(id, at))
    if (![...held].some(([id, is]) => isAway(id, is))) return held
    const mended = this.mended()
    const { endsAt } = mended.plan
    const becomes = (id: string, is: Held): Held => {
      const then = isAway(id, is) ? mended.heldAt(endsAt).get(id) : undefined
      if (then === 'replaced') return then
      return then === 'gone' && !mended.isUnderWay(id, endsAt) ? 'lost' : is
    }
    return new Map([...held].map(([id, is]) => [id, becomes(id, is)]))
  })

  /** Played on after its end, with everybody started again and the network healed. */
  readonly mended = once<void, Witness>(() => {
    const { scenario, protocol, script, endsAt, pace } = this.plan
    const heal = { atMs: (endsAt + 1) / 1000, do: 'heal', all: true } as const
    const later = [1, 2, 3, 4].reduce((end) => getExtendedEnd({ endsAt: end, pace }), endsAt)
    return new Witness(scenario, protocol, [...script.filter(({ atMs }) => atMs < heal.atMs), heal], later)
  })

  readonly heldAt = once((at: Micros): ReadonlyMap<string, Held> => {
    const { protocol } = this.plan
    const calls = this.callsAt(at)
    const copies = this.keepersAt(at).flatMap((node) =>
      protocol.replica(node).map((copy) => ({ ...copy, isLive: node.up !== 'down' && copy.state !== 'undone' })),
    )
    const found = new Map<string, Held>()
    const byOp = grouped(copies, ({ op }) => op)
    for (const call of calls) {
      const does = this.doesOf(call.op)
      const isWrite = does !== undefined && does !== 'read' && does !== 'txn'
      if (!isWrite || call.outcome !== 'ok' || (does === 'cas' && call.value === false)) continue
      const own = byOp.get(call.op.id) ?? []
      const isOnDisk = own.some(({ state: fate }) => fate !== 'undone')
      const isReplaced = this.isInRegister(call) && this.isReplaced(call, at)
      found.set(
        call.op.id,
        own.some(({ isLive }) => isLive) ? 'kept' : isReplaced ? 'replaced' : isOnDisk ? 'onDeadDisk' : 'gone',
      )
    }
    return found
  })

  /** By a later write that was there when the last server let go of it, or is there now if one still has it. */
  private isReplaced(call: Call, at: Micros): boolean {
    const { protocol } = this.plan
    const gone = this.givenUpAt(call.op.id, at)
    if (gone === undefined) return false
    const calls = this.callsAt(at)
    const isHeld = this.holdersOf(call.op.id, at).length > 0
    return this.keepersAt(isHeld ? at : Math.max(gone, call.returnedAt ?? 0))
      .flatMap((node) => protocol.replica(node))
      .some(({ key, op, state: fate }) => {
        if (key !== call.op.key || fate === 'undone' || op === call.op.id) return false
        const other = calls.find((each) => each.op.id === op)
        if (!other || !this.isInRegister(other)) return false
        return other.outcome !== 'ok' || !this.wasOverBefore(other, call)
      })
  }

  /** The operations whose writes a node serves, if it is not down. */
  readonly servedBy = once(
    (node: NodeState): ReadonlySet<string | undefined> =>
      new Set(
        node.up === 'down'
          ? []
          : this.plan.protocol.replica(node).flatMap(({ op, state: fate }) => (fate === 'undone' ? [] : [op])),
      ),
  )

  /** When a server that ran last had a write, and after its next step had it no more; 0 where none ever had it. */
  private givenUpAt(op: string, at: Micros): Micros | undefined {
    const having = new Set<NodeId>()
    let isKnown = false
    let last: Micros | undefined
    for (const { at: time, state } of this.states) {
      if (time > at) break
      const has = this.servedBy(state).has(op)
      if (has) having.add(state.id)
      else if (having.delete(state.id) && state.up !== 'down') last = time
      isKnown ||= has
    }
    return last ?? (isKnown ? undefined : 0)
  }

  /** The servers that are not down and have a write. */
  holdersOf(op: string, at: Micros): readonly NodeId[] {
    return this.keepersAt(at)
      .filter((node) => this.servedBy(node).has(op))
      .map(({ id }) => id)
  }

  /** Told OK, and one more fault may lose them. */
  readonly atRiskAt = once((at: Micros): readonly string[] => {
    const { protocol } = this.plan
    const [fates, lost] = [this.writesAt(at), this.lostAt(at)]
    const servers = this.serversAt(at)
    const keepersOf = ({ key }: Op) =>
      protocol.replicates === false
        ? 1
        : Math.max(
            servers.filter((node) => protocol.isReplica?.(node, key, servers) !== false).length,
            ...servers.map((node) => protocol.replicationFactor?.(node, key ?? '') ?? 0),
          )
    return this.callsAt(at).flatMap((call) => {
      const { op } = call
      // Where one server has let go of it for a later one, the last copy will go, too.
      const isReplaced = this.isInRegister(call) && this.isReplaced(call, at)
      const isHeld = fates.has(op.id) && !isReplaced && !lost.includes(op.id)
      const copies = this.holdersOf(op.id, at).length
      const isSafe = copies > 1 || (copies === 1 && keepersOf(op) === 1)
      return isHeld && (!isSafe || (at >= this.plan.endsAt && isThreatenedIn(this.mended(), op))) ? [op.id] : []
    })
  })

  /** Lost: nobody can bring it back. */
  readonly lostAt = once((at: Micros): readonly string[] => {
    const later = at < this.plan.endsAt ? this.writesAt(this.plan.endsAt) : undefined
    const isBack = (id: string) => later?.get(id) === 'kept' || this.isUnderWay(id, at)
    return [...this.writesAt(at)].flatMap(([id, fate]) =>
      fate === 'lost' || (fate === 'gone' && !isBack(id)) ? [id] : [],
    )
  })

  readonly isUnderWay = (id: string, at: Micros): boolean => this.underWayAt(at).includes(`"${id}"`)

  /** The messages to servers that have not ended yet, as text. */
  private readonly underWayAt = once((at: Micros): string => {
    const keepers = new Set(this.keepersAt(at).map(({ id }) => id))
    const sent = this.trace.filter((event) => event.at <= at)
    const ended = new Set(
      sent.flatMap((event) => (event.kind === 'deliver' || event.kind === 'gone' ? [event.send] : [])),
    )
    return JSON.stringify(
      sent.flatMap((event) =>
        event.kind === 'send' && !ended.has(event.id) && keepers.has(event.birth.to) ? [event.message] : [],
      ),
    )
  })

  /** All that a node lived through in a stretch of time, as text. */
  lifeOf(id: NodeId, from: Micros, to: Micros): string {
    return this.trace
      .filter((event) => {
        if (event.at < from || event.at > to || event.kind === 'script') return false
        return event.kind !== 'send' && event.kind !== 'gone' && event.node === id
      })
      .map((event) => {
        const { id: _, cause: _cause, step: _step, ...rest } = event
        return JSON.stringify('send' in rest ? { ...rest, send: 0 } : rest)
      })
      .join('\n')
  }
}
