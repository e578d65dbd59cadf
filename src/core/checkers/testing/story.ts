import type {
  ReplicaEntry,
  OpSemantics,
  CopyState,
  Reducer,
  StepInfo,
  Micros,
  NodeState,
  OperationSpec,
  Outcome,
  Protocol,
  Value,
} from '../../engine/protocol.ts'
import { msToMicros } from '../../engine/protocol.ts'
import type { LeafState } from '../../engine/statechart.ts'
import type { OperationRecord } from '../../engine/world.ts'
import { verdictOf, type CheckInput } from '../checker.ts'
import { judgesOf } from '../checker-set.ts'
import type { CheckerSet } from '../checker-set.ts'
import { suiteOf } from '../suite.ts'
import type { Suite } from '../suite.ts'
import type { Verdict } from '../verdict.ts'

/** A run told by hand: what the nodes hold, who leads, what the clients asked, without any simulation. Times in ms. */

interface Context {
  readonly disk: readonly ReplicaEntry[]
}

const leafOf = (path: string): LeafState => ({
  index: ['follower', 'leader'].indexOf(path),
  id: path,
  value: path,
  path,
})
export const follower = leafOf('follower')
export const leader = leafOf('leader')

const operation = (op: string, does: OpSemantics): OperationSpec => ({
  op,
  label: op,
  by: 'client',
  takes: ['key', 'value'],
  semantics: does,
})

export const storyProtocol: Protocol = {
  id: 'story',
  version: 1,
  title: 'A protocol told by hand',
  roles: {},
  knobs: {},
  rules: [],
  timers: [],
  operations: [
    operation('read', 'read'),
    operation('write', 'write'),
    operation('append', 'append'),
    operation('add', 'add'),
    operation('cas', 'cas'),
  ],
  tolerates: [],
  invariants: [],
  metrics: [],
  noteTemplates: {},
  view: ({ leaf }) => ({ kind: leaf.path === 'leader' ? 'leader' : 'follower', label: leaf.path, cells: [] }),
  replica: ({ context }) => (context as Context).disk,
  acceptsWrites: ({ leaf }) => leaf === leader,
  label: () => ({ text: '', routine: true }),
}

interface Asked {
  readonly id: string
  readonly client?: string
  readonly op?: OpSemantics
  /** undefined: none. */
  readonly key?: string | undefined
  readonly value?: Value
  readonly from: number
  readonly to?: number
  readonly outcome?: Outcome
  readonly answer?: Value
  /** When it was answered OK after all. */
  readonly late?: number
}

export class Story {
  readonly suite: Suite
  readonly #judges: CheckerSet
  readonly #memories = new Map<string, unknown>()
  readonly #nodes = new Map<string, NodeState>()
  readonly #operations: OperationRecord[] = []
  readonly protocol: Protocol
  #trace = 0
  /** Since when some servers cannot reach each other. */
  dividedAt: Micros | undefined
  timers: CheckInput['timers'] = []

  constructor(nodes: readonly string[], protocol: Protocol = storyProtocol) {
    this.protocol = protocol
    this.suite = suiteOf(protocol)
    this.#judges = judgesOf(this.suite)
    for (const id of nodes) {
      this.#nodes.set(id, { id, role: 'server', up: 'up', leaf: follower, context: { disk: [] } })
    }
    for (const fold of this.suite.folds) {
      this.#memories.set(fold.id, fold.start([...this.#nodes.values()], { rules: {} }))
    }
  }

  /** Something happened to a node; it returns the event's trace id. */
  happens(atMs: number, node: string, type: string, change: Partial<NodeState> = {}, from?: string): number {
    const trace = this.#trace++
    const before = this.#nodes.get(node) as NodeState
    const after = { ...before, ...change }
    this.#nodes.set(node, after)
    const event: StepInfo = {
      at: msToMicros(atMs),
      mono: msToMicros(atMs),
      wall: msToMicros(atMs),
      step: trace,
      node,
      type,
      traceId: trace,
      ...(from !== undefined && { from }),
    }
    for (const fold of this.suite.folds) {
      this.#memories.set(fold.id, fold.step(this.#memories.get(fold.id), event, before, after, { rules: {} }))
    }
    return trace
  }

  holds(atMs: number, node: string, copies: readonly ReplicaEntry[], type = 'store', from?: string): number {
    return this.happens(atMs, node, type, { context: { disk: copies } satisfies Context }, from)
  }

  asks(asked: Asked): void {
    const { id, client = 'c1', op = 'append', value, from, to, outcome = 'ok', answer, late } = asked
    const key = 'key' in asked ? asked.key : 'k'
    this.#operations.push({
      op: { id, op, ...(key !== undefined && { key }), ...(value !== undefined && { value }) },
      client,
      process: 0,
      calledAt: msToMicros(from),
      callId: this.#trace++,
      outcome: to === undefined ? 'open' : outcome,
      ...(to !== undefined && { returnedAt: msToMicros(to), returnId: this.#trace++ }),
      ...(answer !== undefined && { value: answer }),
      ...(late !== undefined && { late: { at: msToMicros(late), outcome: 'ok' } }),
    })
  }

  /** The end of a run after which the node that is down comes back with these copies, once all is mended. */
  endsBefore(endMs: number, node: string, copies: readonly ReplicaEntry[]): CheckInput {
    const memories = new Map(this.#memories)
    return {
      ...this.facts(endMs),
      recall: <H>(fold: Reducer<H>) => memories.get(fold.id) as H,
      mended: () => {
        this.happens(endMs + 1, node, 'restart', { up: 'up' })
        this.holds(endMs + 2, node, copies)
        return this.facts(2 * endMs)
      },
    }
  }

  facts(atMs: number, endMs = atMs, quietMs = 1000): CheckInput {
    const at: Micros = msToMicros(atMs)
    return {
      protocol: this.protocol,
      plan: { script: [], nodes: [] },
      at,
      endsAt: msToMicros(endMs),
      quiet: msToMicros(quietMs),
      dividedAt: this.dividedAt,
      nodes: [...this.#nodes.values()],
      underWay: [],
      timers: this.timers,
      operations: this.#operations,
      messagesSent: 0,
      bytesSent: 0,
      recall: <H>(fold: Reducer<H>) => this.#memories.get(fold.id) as H,
    }
  }

  verdict(check: string, facts: CheckInput): Verdict {
    const found = this.#judges.checks.find(({ id }) => id === check)
    if (found === undefined) throw new Error(`no check ${check}`)
    return verdictOf(found, found.judge(facts))
  }

  measure(id: string, facts: CheckInput): number | null | undefined {
    return this.#judges.gauges.find((gauge) => gauge.id === id)?.read(facts)
  }
}

export const copy = (op: string, fate: CopyState = 'committed', key = 'k'): ReplicaEntry => ({
  key,
  value: op,
  op,
  state: fate,
})
