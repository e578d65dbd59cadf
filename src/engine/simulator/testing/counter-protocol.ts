import * as v from 'valibot'
import type {
  NodeBootInfo,
  Config,
  EngineEffect,
  MessageEventOf,
  NodeState,
  OpRequestEvent,
  Protocol,
  NodeStartEvent,
  TimerExpiredEvent,
} from '../protocol.ts'
import type { Scenario } from '../scenario/schema.ts'
import { buildXStateMachine, type StatechartAction } from '../statechart/xstate-machine.ts'

/**
 * A minimal protocol for engine tests that uses every engine effect. The first server persists a counter, increments it
 * on request and broadcasts it periodically. The others keep the highest value that they receive.
 */

type Add = { readonly type: 'add'; readonly id: string }
type Added = { readonly type: 'added'; readonly id: string; readonly count: number }
type Count = { readonly type: 'count'; readonly count: number }

type Knobs = { readonly beatMs: readonly [number, number]; readonly loud: boolean }
type CounterConfig = Config<Knobs>
type ServerEvent =
  | NodeStartEvent<CounterConfig>
  | TimerExpiredEvent<'beat', CounterConfig>
  | MessageEventOf<Add | Count, CounterConfig>
  | OpRequestEvent<CounterConfig>
type ClientEvent =
  | NodeStartEvent<CounterConfig>
  | OpRequestEvent<CounterConfig>
  | TimerExpiredEvent<'patience', CounterConfig>
  | MessageEventOf<Added, CounterConfig>

interface ServerContext {
  readonly self: string
  readonly others: readonly string[]
  readonly disk: { readonly count: number }
}
interface ClientContext {
  readonly self: string
  readonly server: string
  readonly openOpId: string
}

type Decision = { readonly patch?: object; readonly effects?: readonly EngineEffect[] }

const startBeat = (config: CounterConfig): EngineEffect => ({
  type: 'startTimer',
  params: { name: 'beat', range: [config.beatMs[0] * 1000, config.beatMs[1] * 1000] },
})

const broadcastCount = ({ others }: ServerContext, count: number): readonly EngineEffect[] =>
  others.map((to) => ({ type: 'send', params: { to, message: { type: 'count', count } } }))

const serverRules = (context: ServerContext, event: ServerEvent): Decision => {
  switch (event.type) {
    case 'start':
      return { effects: [startBeat(event.config)] }

    case 'beatTimeout':
      return { effects: [...broadcastCount(context, context.disk.count), startBeat(event.config)] }

    case 'op':
      return {
        effects: [
          { type: 'note', params: { note: 'ordered', values: { what: event.op.op } } },
          { type: 'stopTimer', params: { name: 'beat' } },
        ],
      }

    case 'count': {
      if (event.message.count <= context.disk.count) return {}
      const disk = { count: event.message.count }
      return { patch: { disk }, effects: [{ type: 'persist', params: { disk } }] }
    }

    case 'add': {
      const disk = { count: context.disk.count + 1 }
      const added: Added = { type: 'added', id: event.message.id, count: disk.count }
      return {
        patch: { disk },
        effects: [
          { type: 'persist', params: { disk } },
          { type: 'send', params: { to: event.from, message: added } },
          ...broadcastCount(context, disk.count),
        ],
      }
    }
  }
}

const clientRules = (context: ClientContext, event: ClientEvent): Decision => {
  switch (event.type) {
    case 'start':
      return {}

    case 'op': {
      const message: Add = { type: 'add', id: event.op.id }
      return {
        patch: { openOpId: event.op.id },
        effects: [
          { type: 'send', params: { to: event.op.to ?? context.server, message } },
          { type: 'startTimer', params: { name: 'patience', range: [100_000, 100_000] } },
        ],
      }
    }

    case 'added':
      return {
        effects: [
          { type: 'stopTimer', params: { name: 'patience' } },
          { type: 'reply', params: { id: event.message.id, outcome: 'ok', value: event.message.count } },
        ],
      }

    case 'patienceTimeout':
      return { effects: [{ type: 'reply', params: { id: context.openOpId, outcome: 'unknown' } }] }
  }
}

type Rules = (context: never, event: never) => Decision

const toAction =
  (rules: Rules): StatechartAction =>
  (context, event, api) => {
    const { patch, effects = [] } = rules(context as never, event as never)
    api.emit(effects)
    return patch ? { ...context, ...patch } : context
  }

const server = buildXStateMachine(
  { id: 'server', initial: 'counting', on: { '*': { actions: 'act' } }, states: { counting: {} } },
  { act: toAction(serverRules) },
)

const client = buildXStateMachine(
  {
    id: 'client',
    initial: 'idle',
    on: { added: { actions: 'act' } },
    states: {
      idle: { on: { op: { target: 'waiting', actions: 'act' } } },
      waiting: {
        on: {
          added: { target: 'idle', actions: 'act' },
          patienceTimeout: { target: 'idle', actions: 'act' },
        },
      },
    },
  },
  { act: toAction(clientRules) },
)

const getCount = (node: NodeState): number => (node.context as Partial<ServerContext>).disk?.count ?? 0

function getNodeKind(node: NodeState): 'client' | 'leader' | 'follower' {
  if (node.role === 'client') return 'client'
  return (node.context as ServerContext).others.length > 0 ? 'leader' : 'follower'
}

export const counterProtocol: Protocol = {
  id: 'counter',
  version: 2,
  title: 'A counter with copies',
  roles: {
    server: {
      machines: [server],
      start: ({ self, members, disk }: NodeBootInfo<CounterConfig>) => ({
        machine: server,
        context: {
          self,
          others: members[0] === self ? members.slice(1) : [],
          disk: (disk as ServerContext['disk'] | undefined) ?? { count: 0 },
        } satisfies ServerContext,
      }),
      disk: () => v.strictObject({ count: v.number() }),
    },
    client: {
      machines: [client],
      start: ({ self, members }: NodeBootInfo<CounterConfig>) => ({
        machine: client,
        context: { self, server: members[0] ?? '', openOpId: '' } satisfies ClientContext,
      }),
    },
  },
  knobs: {
    beatMs: { kind: 'range', default: [50, 50], min: 1, max: 10_000, unit: 'ms', label: 'Beat' },
    loud: { kind: 'flag', default: false, label: 'Loud' },
  },
  rules: [{ id: 'count-on-disk', title: 'Count on disk', why: 'none', source: 'none' }],
  timers: ['beat', 'patience'],
  operations: [
    { op: 'add', label: 'Add one', by: 'client', takes: [], semantics: 'add' },
    { op: 'order', label: 'An order', by: 'operator', takes: [] },
  ],
  tolerates: ['crash', 'restart', 'pause', 'drop'],
  invariants: [
    {
      id: 'never-falls',
      title: 'A count never falls',
      start: () => 0,
      step: (state: number, _event, before, after) => {
        if (getCount(after) >= getCount(before)) return { state }
        const why = `${after.id} fell from ${getCount(before)} to ${getCount(after)}`
        return { state, violation: { why, nodes: [after.id] } }
      },
    },
  ],
  metrics: [],
  view: (node) => ({ kind: getNodeKind(node), label: node.leaf.path }),
  replica: (node) => [{ key: 'count', value: getCount(node), state: 'stored' }],
  label: (message) => ({ text: message.type, routine: message.type === 'count' }),
  noteTemplates: { ordered: 'An operator ordered {what}.' },
}

/** Returns a scenario with three servers and one client that increments the counter every 100 ms. */
export const counterScenario = (overrides: Partial<Scenario> = {}): Scenario => ({
  v: 1,
  id: 'T1',
  title: 'Counting',
  question: 'Does the engine count?',
  sources: [],
  protocol: 'counter',
  nodes: 3,
  seed: 1,
  endMs: 1000,
  workload: [{ every: 100, atMs: 5, client: 'c1', op: 'add' }],
  script: [],
  expect: [],
  ...overrides,
})
