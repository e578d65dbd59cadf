import * as v from 'valibot'
import { microsToMs } from '../engine/protocol.ts'
import type {
  BootInfo,
  EngineEffect,
  EventContext,
  Micros,
  NodeId,
  NodeState,
  Op,
  Outcome,
  Role,
  View,
} from '../engine/protocol.ts'
import type { ClientMessage, RequestMessage, ResponseMessage } from './client-messages.ts'
import { role } from './role.ts'
import { protocolSpec } from './protocol-spec.ts'
import type { ConfigOf, Decision as DecisionOf, EventOf } from './protocol-spec.ts'

/**
 * The default client: one operation at a time. It asks the server it believes to lead, follows redirects, and when its
 * patience ends without an answer it says `unknown`: from its place nobody could say more.
 */

/** Answers to older operations than these are not waited for any more. */
const MAX_UNKNOWN = 16

/** A redirect is followed at once, but two servers that point at each other must not be followed for ever. */
const MAX_HOPS = 5

export interface ClientContext {
  readonly self: NodeId
  readonly servers: readonly NodeId[]
  readonly session: string
  /** Of the last operation begun. */
  readonly serial: number
  /** The server that is asked unless the operation names one. */
  readonly believed: NodeId
  readonly pending: Pending | null
  /** The latest operations whose outcome it could not tell: a late answer still says something to those who watch. */
  readonly unknown: readonly string[]
  /** What its protocol has it remember, beside the above. */
  readonly memory?: unknown
}

interface Pending {
  readonly op: Op
  /** What its protocol has it write on the request: the same on every attempt. */
  readonly inscription?: object
  /** How often it was sent. */
  readonly attempts: number
  readonly asked: NodeId
  readonly askedAt: Micros
  readonly hops: number
  readonly retriesLeft: number
  /** This attempt was turned away: it had no effect. */
  readonly turnedAway: boolean
  /** An earlier attempt was never answered: it may have had an effect. */
  readonly inDoubt: boolean
}

/** What clients of one protocol remember of the answers they get, and write on their requests, beside what all clients do. */
export interface Manner<M, R extends ResponseMessage, C = unknown> {
  /** Of a client that has just booted; undefined: nothing. */
  readonly memory: M
  /** Left out: nothing is written on requests. */
  inscribe?(memory: M, op: Op, given: EventContext<C>): { readonly memory: M; readonly inscription: object }
  learn(memory: M, op: Op, response: R, given: EventContext<C>): M
}
// oxlint-disable-next-line no-explicit-any -- each protocol remembers something of its own
type AnyManner = Manner<any, any, any>

export const client = protocolSpec({
  types: {} as { state: ClientContext; messages: ClientMessage },
  timers: ['request'],
  settings: {
    clientTimeoutMs: {
      kind: 'number',
      default: 1000,
      min: 1,
      max: 60_000,
      unit: 'ms',
      label: 'Time that a client waits for an answer',
      cost: 'Shorter: more operations whose fate nobody knows. Longer: the client is stuck for longer.',
    },
    clientRetries: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 10,
      step: 1,
      label: 'Times that a client asks again, the next server',
      cost: 'A server that does not recognise a retry does the work twice.',
    },
  },
  safety: {},
  sentences: {
    clientGaveUp:
      '{node} has no answer from {server} after {waitedMs} ms, so it cannot tell what became of its {op}: the outcome is unknown.',
    clientInDoubt:
      '{server} did not do the {op} of {node}, but an earlier attempt was never answered: the outcome is unknown.',
    clientAsksAgain:
      '{node} has no answer from {server} after {waitedMs} ms, so it sends the same {op} to {next}, marked as the same request.',
    clientAsksAnother:
      '{server} did not do the {op} of {node}, so {node} sends it to {next}, marked as the same request.',
    clientTurnedAway: '{server} does not lead, so the {op} of {node} was not done: it failed.',
    clientFollows: '{server} does not lead, so {node} asks {leader}.',
  },
})

const { note, send, startTimer, stopTimer } = client

type Config = ConfigOf<typeof client>
type Event = EventOf<typeof client>
type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
type Decision = DecisionOf<ClientContext>

const begin = (context: ClientContext, { mono }: On<'start'>): Decision => ({
  patch: { session: `${context.self}#${mono}` },
})

const ask =
  (manner?: AnyManner) =>
  (context: ClientContext, event: On<'op'>): Decision => {
    const { op, mono, config } = event
    const { memory, ...inscribed } = manner?.inscribe?.(context.memory, op, event) ?? {}
    const pending: Pending = {
      op,
      ...inscribed,
      attempts: 0,
      asked: op.to ?? context.believed,
      askedAt: mono,
      hops: 0,
      retriesLeft: config.clientRetries,
      turnedAway: false,
      inDoubt: false,
    }
    const { patch, effects = [] } = attempt({ ...context, serial: context.serial + 1 }, pending, config)
    return { patch: { ...patch, ...remembered(memory) }, effects }
  }

const remembered = (memory: unknown): Pick<ClientContext, 'memory'> => (memory === undefined ? {} : { memory })

/** Sends the request, for the first time or again: same id, same serial. */
function attempt(context: ClientContext, before: Pending, config: Config): Decision {
  const pending = { ...before, attempts: before.attempts + 1 }
  return {
    patch: { serial: context.serial, pending },
    effects: [request(context, pending), startTimer('request', config.clientTimeoutMs)],
  }
}

function request({ session, serial }: ClientContext, { op, asked, attempts, inscription }: Pending): EngineEffect {
  const message: RequestMessage = {
    type: 'request',
    id: op.id,
    session,
    serial,
    attempt: attempts,
    op: op.op,
    ...(op.key !== undefined && { key: op.key }),
    ...(op.value !== undefined && { value: op.value }),
    ...inscription,
  }
  return send(asked, message)
}

/** An answer to any attempt counts: they are the same operation. */
const hear =
  (manner?: AnyManner) =>
  ({ pending, memory }: ClientContext, event: On<'response'>): Decision => {
    const { from, message } = event
    return {
      patch: {
        pending: null,
        believed: from,
        ...(pending && remembered(manner?.learn(memory, pending.op, message, event))),
      },
      effects: [stopTimer('request'), answer(message)],
    }
  }

const reply = (id: string, outcome: Outcome): EngineEffect => ({ type: 'reply', params: { id, outcome } })

const answer = ({ id, outcome, value, key }: ResponseMessage): EngineEffect => ({
  type: 'reply',
  params: { id, outcome, ...(value !== undefined && { value }), ...(key !== undefined && { key }) },
})

/** For the client it is too late: it has gone on, and what it was told stays `unknown`. */
const hearLate = ({ unknown }: ClientContext, { message }: On<'response'>): Decision => ({
  patch: { unknown: unknown.filter((id) => id !== message.id) },
  effects: [answer(message)],
})

function follow(context: ClientContext, { from, message, mono, config }: On<'redirect'>): Decision {
  const { pending } = context
  const { leader } = message
  if (!pending || leader === undefined) return {}
  const moved = { ...pending, asked: leader, askedAt: mono, hops: pending.hops + 1 }
  const { patch, effects = [] } = attempt(context, moved, config)
  return {
    patch: { ...patch, believed: leader },
    effects: [...effects, note('clientFollows', { server: from, leader }, 'routine')],
  }
}

/** Nobody to ask, but retries left: it waits until its time is up, so that a new leader may be found meanwhile. */
const wait = ({ pending }: ClientContext): Decision => ({
  patch: { pending: pending && { ...pending, turnedAway: true } },
})

function turnAway(context: ClientContext, event: On<'redirect'>): Decision {
  return end(context, { ...event, turnedAway: true })
}

function giveUp(context: ClientContext, event: On<'requestTimeout'>): Decision {
  return end(context, { ...event, turnedAway: context.pending?.turnedAway ?? false })
}

/** `failed` only where every attempt was turned away. Whom it asked last was of no use: the next one is believed in. */
function end(context: ClientContext, event: EventContext<Config> & { readonly turnedAway: boolean }): Decision {
  const { pending } = context
  if (!pending) return {}
  const failed = event.turnedAway && !pending.inDoubt
  const values = { server: pending.asked, op: pending.op.op }
  return {
    patch: {
      pending: null,
      believed: nextAfter(pending.asked, context.servers),
      ...(!failed && { unknown: [...context.unknown, pending.op.id].slice(-MAX_UNKNOWN) }),
    },
    effects: [
      stopTimer('request'),
      reply(pending.op.id, failed ? 'failed' : 'unknown'),
      failed
        ? note('clientTurnedAway', values)
        : event.turnedAway
          ? note('clientInDoubt', values)
          : note('clientGaveUp', { ...values, waitedMs: waitedMs(pending, event.mono) }),
    ],
  }
}

function askAgain(context: ClientContext, { mono, config }: On<'requestTimeout'>): Decision {
  const { pending } = context
  if (!pending) return {}
  const next = nextAfter(pending.asked, context.servers)
  const again: Pending = {
    ...pending,
    asked: next,
    askedAt: mono,
    hops: 0,
    retriesLeft: pending.retriesLeft - 1,
    turnedAway: false,
    inDoubt: pending.inDoubt || !pending.turnedAway,
  }
  const { patch, effects = [] } = attempt(context, again, config)
  const values = { server: pending.asked, op: pending.op.op, next }
  const why = pending.turnedAway
    ? note('clientAsksAnother', values)
    : note('clientAsksAgain', { ...values, waitedMs: waitedMs(pending, mono) })
  return { patch: { ...patch, believed: next }, effects: [...effects, why] }
}

const waitedMs = ({ askedAt }: Pending, mono: Micros): number => Math.round(microsToMs(mono - askedAt))

function nextAfter(server: NodeId, servers: readonly NodeId[]): NodeId {
  return servers[(servers.indexOf(server) + 1) % servers.length] ?? server
}

const isMine = ({ pending }: ClientContext, { message }: On<'response'>): boolean => message.id === pending?.op.id

const isLate = ({ unknown }: ClientContext, { message }: On<'response'>): boolean => unknown.includes(message.id)

/** A redirect counts if it answers what is being asked now, not an attempt that was given up. */
const isFromAsked = ({ pending }: ClientContext, { from, message }: On<'redirect'>): boolean =>
  pending !== null && message.id === pending.op.id && from === pending.asked && !isCopy(pending, message)

/** It has been heard before, of an earlier attempt: where all were answered, a first answer can only be to the last. */
const isCopy = ({ attempts, inDoubt }: Pending, message: On<'redirect'>['message']): boolean =>
  !inDoubt && message.attempt !== undefined && message.attempt !== attempts

const leadsOn = ({ pending }: ClientContext, { from, message }: On<'redirect'>): boolean =>
  message.leader !== undefined && message.leader !== from && (pending?.hops ?? 0) < MAX_HOPS

const hasRetries = ({ pending }: ClientContext): boolean => (pending?.retriesLeft ?? 0) > 0

const canFollow = (context: ClientContext, event: On<'redirect'>): boolean =>
  isFromAsked(context, event) && leadsOn(context, event)

const mustWait = (context: ClientContext, event: On<'redirect'>): boolean =>
  isFromAsked(context, event) && hasRetries(context)

const rulesWith = (manner?: AnyManner) => ({
  begin,
  ask: ask(manner),
  hear: hear(manner),
  hearLate,
  follow,
  wait,
  turnAway,
  giveUp,
  askAgain,
  isMine,
  isLate,
  isFromAsked,
  canFollow,
  mustWait,
  hasRetries,
})

/** Whom it may ask; a scenario that says nothing lets it ask everybody. */
const knownSchema = (nodeId: v.GenericSchema<string>) => v.pipe(v.array(nodeId), v.minLength(1))
type Known = readonly NodeId[]

const startWith =
  (manner?: AnyManner) =>
  ({ self, members, disk }: BootInfo<Config>): ClientContext => {
    const servers = (disk as Known | undefined) ?? members
    return {
      self,
      servers,
      session: '',
      serial: 0,
      believed: servers[0] ?? self,
      pending: null,
      unknown: [],
      ...remembered(manner?.memory),
    }
  }

/** A client that also does what its protocol asks of it. */
export const clientRoleWith = (manner?: AnyManner): Role =>
  role(client, rulesWith(manner), {
    start: startWith(manner),
    diskSchema: knownSchema,
    chart: {
      initial: 'idle',
      states: {
        idle: {
          on: {
            start: { actions: 'begin' },
            op: { target: 'waiting', actions: 'ask' },
            response: { guard: 'isLate', actions: 'hearLate' },
          },
        },
        waiting: {
          on: {
            response: [
              { guard: 'isMine', target: 'idle', actions: 'hear' },
              { guard: 'isLate', actions: 'hearLate' },
            ],
            redirect: [
              { guard: 'canFollow', actions: 'follow' },
              { guard: 'mustWait', actions: 'wait' },
              { guard: 'isFromAsked', target: 'idle', actions: 'turnAway' },
            ],
            requestTimeout: [
              { guard: 'hasRetries', actions: 'askAgain' },
              { target: 'idle', actions: 'giveUp' },
            ],
          },
        },
      },
    },
  })

export const clientView = ({ leaf }: NodeState): View => ({ kind: 'client', label: leaf.path })
