import * as v from 'valibot'
import { microsToMs } from '../engine/protocol.ts'
import type {
  NodeBootInfo,
  EngineEffect,
  NodeEventBase,
  Micros,
  NodeId,
  NodeState,
  Op,
  NodeKind,
  NodeRoleDisplay,
} from '../engine/protocol.ts'
import type { ClientServerMessage, ClientRequestMessage, ClientResponseMessage } from './client-messages.ts'
import { defineNodeKind } from './define-node-kind.ts'
import { defineProtocolSpec } from './protocol-spec.ts'
import type { ProtocolConfigOf, HandlerResult, ProtocolEventOf } from './protocol-spec.ts'

/**
 * The default client. Runs one operation at a time, sends it to the server that it believes is the leader, and follows
 * redirects. On a timeout it reports `unknown`, because the operation may or may not have taken effect.
 */

/** How many operations with an unknown outcome are tracked for a late response. */
const MAX_UNKNOWN_OPS = 16

/** Limit on consecutive redirects, so that two servers that point at each other cannot cause an endless loop. */
const MAX_REDIRECTS = 5

export interface DefaultClientState {
  readonly self: NodeId
  readonly servers: readonly NodeId[]
  readonly session: string
  readonly serial: number
  /** The presumed leader. Requests go here unless the operation names a server. */
  readonly leaderHint: NodeId
  readonly pending: PendingRequest | null
  /** Recent operations that ended as `unknown`. A late response to one is still recorded in the history. */
  readonly unknownOpIds: readonly string[]
  /** Protocol-specific state, managed by the `DefaultClientHooks`. */
  readonly memory?: unknown
}

interface PendingRequest {
  readonly op: Op
  /** Protocol-specific fields to add to the request. Identical on every attempt. */
  readonly extraFields?: object
  readonly attempts: number
  readonly server: NodeId
  readonly sentAt: Micros
  readonly redirects: number
  readonly retriesLeft: number
  /** True if the server rejected the current attempt, which therefore had no effect. */
  readonly isRejected: boolean
  /** True if an earlier attempt got no response, and so may have taken effect. */
  readonly isInDoubt: boolean
}

/** Protocol-specific hooks for the default client: keep state from responses and add fields to requests. */
export interface DefaultClientHooks<Memory, R extends ClientResponseMessage, C = unknown> {
  /** The hooks' initial state when the client boots. `undefined` if the hooks keep no state. */
  readonly memory: Memory
  /** Returns the updated state and the fields to add to a new request. */
  onRequest?(memory: Memory, op: Op, event: NodeEventBase<C>): { readonly memory: Memory; readonly extraFields: object }
  onResponse(memory: Memory, op: Op, response: R, event: NodeEventBase<C>): Memory
}
// oxlint-disable-next-line no-explicit-any -- each protocol has its own state type
type AnyHooks = DefaultClientHooks<any, any, any>

export const defaultClientSpec = defineProtocolSpec({
  types: {} as { state: DefaultClientState; messages: ClientServerMessage },
  timers: ['request'],
  settings: {
    clientTimeoutMs: {
      kind: 'number',
      default: 1000,
      min: 1,
      max: 60_000,
      unit: 'ms',
      label: 'Client timeout',
      help: 'A shorter timeout leaves more operations with an unknown outcome. A longer timeout blocks the client for longer.',
    },
    clientRetries: {
      kind: 'number',
      default: 0,
      min: 0,
      max: 10,
      step: 1,
      label: 'Client retries (on the next server)',
      help: 'A server that does not recognize a retry executes the request twice.',
    },
  },
  safety: {},
  sentences: {
    clientGaveUp: '{node} gets no response from {server} within {waitedMs} ms, so the outcome of its {op} is unknown.',
    clientInDoubt:
      '{server} did not execute {node}’s {op}, but an earlier attempt got no response, so the outcome is unknown.',
    clientAsksAgain:
      '{node} gets no response from {server} within {waitedMs} ms, so it retries the {op} on {next} with the same request ID.',
    clientAsksAnother: '{server} did not execute {node}’s {op}, so {node} retries on {next} with the same request ID.',
    clientTurnedAway: '{server} is not the leader, so {node}’s {op} fails and has no effect.',
    clientFollows: '{server} is not the leader, so {node} sends the request to {leader}.',
  },
})

const { note, reply, send, startTimer, stopTimer } = defaultClientSpec

type Config = ProtocolConfigOf<typeof defaultClientSpec>
type Event = ProtocolEventOf<typeof defaultClientSpec>
type On<Type extends Event['type']> = Extract<Event, { readonly type: Type }>
type Decision = HandlerResult<DefaultClientState>

const startSession = (context: DefaultClientState, { mono }: On<'start'>): Decision => ({
  patch: { session: `${context.self}#${mono}` },
})

const startRequest =
  (hooks?: AnyHooks) =>
  (context: DefaultClientState, event: On<'op'>): Decision => {
    const { op, mono, config } = event
    const { memory, ...extra } = hooks?.onRequest?.(context.memory, op, event) ?? {}
    const pending: PendingRequest = {
      op,
      ...extra,
      attempts: 0,
      server: op.to ?? context.leaderHint,
      sentAt: mono,
      redirects: 0,
      retriesLeft: config.clientRetries,
      isRejected: false,
      isInDoubt: false,
    }
    const { patch, effects = [] } = sendAttempt({ ...context, serial: context.serial + 1 }, pending, config)
    return { patch: { ...patch, ...memoryPatch(memory) }, effects }
  }

const memoryPatch = (memory: unknown): Pick<DefaultClientState, 'memory'> => (memory === undefined ? {} : { memory })

/** Sends the request and starts the timeout. Retries reuse the same id and serial. */
function sendAttempt({ session, serial }: DefaultClientState, before: PendingRequest, config: Config): Decision {
  const pending = { ...before, attempts: before.attempts + 1 }
  const { op, server, attempts, extraFields } = pending
  const request: ClientRequestMessage = {
    type: 'request',
    id: op.id,
    session,
    serial,
    attempt: attempts,
    op: op.op,
    ...(op.key !== undefined && { key: op.key }),
    ...(op.value !== undefined && { value: op.value }),
    ...extraFields,
  }
  return { patch: { serial, pending }, effects: [send(server, request), startTimer('request', config.clientTimeoutMs)] }
}

/** Completes the pending operation. Accepts a response to any of its attempts. */
const handleResponse =
  (hooks?: AnyHooks) =>
  ({ pending, memory }: DefaultClientState, event: On<'response'>): Decision => {
    const { from, message } = event
    return {
      patch: {
        pending: null,
        leaderHint: from,
        ...(pending && memoryPatch(hooks?.onResponse(memory, pending.op, message, event))),
      },
      effects: [stopTimer('request'), replyWithResponse(message)],
    }
  }

const replyWithResponse = ({ id, outcome, value, key }: ClientResponseMessage): EngineEffect => ({
  type: 'reply',
  params: { id, outcome, ...(value !== undefined && { value }), ...(key !== undefined && { key }) },
})

/** Records a response that arrives after the timeout. The outcome that the client saw stays `unknown`. */
const handleLateResponse = ({ unknownOpIds }: DefaultClientState, { message }: On<'response'>): Decision => ({
  patch: { unknownOpIds: unknownOpIds.filter((id) => id !== message.id) },
  effects: [replyWithResponse(message)],
})

function followRedirect(context: DefaultClientState, { from, message, mono, config }: On<'redirect'>): Decision {
  const { pending } = context
  const { leader } = message
  if (!pending || leader === undefined) return {}
  const redirected = { ...pending, server: leader, sentAt: mono, redirects: pending.redirects + 1 }
  const { patch, effects = [] } = sendAttempt(context, redirected, config)
  return {
    patch: { ...patch, leaderHint: leader },
    effects: [...effects, note('clientFollows', { server: from, leader }, 'routine')],
  }
}

/** Defers the retry of a rejected request until the timeout, which gives the cluster time to elect a leader. */
const waitToRetry = ({ pending }: DefaultClientState): Decision => ({
  patch: { pending: pending && { ...pending, isRejected: true } },
})

const handleRejection = (context: DefaultClientState, { mono }: On<'redirect'>) => abandonRequest(context, mono, true)

const handleTimeout = (context: DefaultClientState, { mono }: On<'requestTimeout'>) =>
  abandonRequest(context, mono, context.pending?.isRejected ?? false)

/** Reports `failed` if every attempt was rejected, otherwise `unknown`. Later requests go to the next server. */
function abandonRequest(context: DefaultClientState, mono: Micros, isRejected: boolean): Decision {
  const { pending } = context
  if (!pending) return {}
  const failed = isRejected && !pending.isInDoubt
  const values = { server: pending.server, op: pending.op.op }
  return {
    patch: {
      pending: null,
      leaderHint: nextServer(pending.server, context.servers),
      ...(!failed && { unknownOpIds: [...context.unknownOpIds, pending.op.id].slice(-MAX_UNKNOWN_OPS) }),
    },
    effects: [
      stopTimer('request'),
      reply(pending.op.id, failed ? 'failed' : 'unknown'),
      failed
        ? note('clientTurnedAway', values)
        : isRejected
          ? note('clientInDoubt', values)
          : note('clientGaveUp', { ...values, waitedMs: waitedMs(pending, mono) }),
    ],
  }
}

function retry(context: DefaultClientState, { mono, config }: On<'requestTimeout'>): Decision {
  const { pending } = context
  if (!pending) return {}
  const next = nextServer(pending.server, context.servers)
  const retried: PendingRequest = {
    ...pending,
    server: next,
    sentAt: mono,
    redirects: 0,
    retriesLeft: pending.retriesLeft - 1,
    isRejected: false,
    isInDoubt: pending.isInDoubt || !pending.isRejected,
  }
  const { patch, effects = [] } = sendAttempt(context, retried, config)
  const values = { server: pending.server, op: pending.op.op, next }
  const retryNote = pending.isRejected
    ? note('clientAsksAnother', values)
    : note('clientAsksAgain', { ...values, waitedMs: waitedMs(pending, mono) })
  return { patch: { ...patch, leaderHint: next }, effects: [...effects, retryNote] }
}

const waitedMs = ({ sentAt }: PendingRequest, mono: Micros): number => Math.round(microsToMs(mono - sentAt))

function nextServer(server: NodeId, servers: readonly NodeId[]): NodeId {
  return servers[(servers.indexOf(server) + 1) % servers.length] ?? server
}

const isPendingResponse = ({ pending }: DefaultClientState, { message }: On<'response'>): boolean =>
  message.id === pending?.op.id

const isLateResponse = ({ unknownOpIds }: DefaultClientState, { message }: On<'response'>): boolean =>
  unknownOpIds.includes(message.id)

/** Returns true if the redirect is for the current attempt and not for an abandoned one. */
const isCurrentRedirect = ({ pending }: DefaultClientState, { from, message }: On<'redirect'>): boolean =>
  pending !== null && message.id === pending.op.id && from === pending.server && !isDuplicateRedirect(pending, message)

/** Returns true if a redirect answers an earlier attempt that was already answered, so it is a duplicate. */
const isDuplicateRedirect = ({ attempts, isInDoubt }: PendingRequest, message: On<'redirect'>['message']): boolean =>
  !isInDoubt && message.attempt !== undefined && message.attempt !== attempts

const hasUsableLeader = ({ pending }: DefaultClientState, { from, message }: On<'redirect'>): boolean =>
  message.leader !== undefined && message.leader !== from && (pending?.redirects ?? 0) < MAX_REDIRECTS

const hasRetries = ({ pending }: DefaultClientState): boolean => (pending?.retriesLeft ?? 0) > 0

const canFollowRedirect = (context: DefaultClientState, event: On<'redirect'>): boolean =>
  isCurrentRedirect(context, event) && hasUsableLeader(context, event)

const shouldWaitToRetry = (context: DefaultClientState, event: On<'redirect'>): boolean =>
  isCurrentRedirect(context, event) && hasRetries(context)

const createRules = (hooks?: AnyHooks) => ({
  startSession,
  startRequest: startRequest(hooks),
  handleResponse: handleResponse(hooks),
  handleLateResponse,
  followRedirect,
  waitToRetry,
  handleRejection,
  handleTimeout,
  retry,
  isPendingResponse,
  isLateResponse,
  isCurrentRedirect,
  canFollowRedirect,
  shouldWaitToRetry,
  hasRetries,
})

/** Schema of the list of servers that a client may contact. Without a list, it may contact all of them. */
const serverListSchema = (nodeId: v.GenericSchema<string>) => v.pipe(v.array(nodeId), v.minLength(1))

const createInitialState =
  (hooks?: AnyHooks) =>
  ({ self, members, disk }: NodeBootInfo<Config>): DefaultClientState => {
    const servers = (disk as readonly NodeId[] | undefined) ?? members
    return {
      self,
      servers,
      session: '',
      serial: 0,
      leaderHint: servers[0] ?? self,
      pending: null,
      unknownOpIds: [],
      ...memoryPatch(hooks?.memory),
    }
  }

/** Creates the `NodeKind` of the default client, with optional protocol-specific hooks. */
export const createDefaultClientKind = (hooks?: AnyHooks): NodeKind =>
  defineNodeKind(defaultClientSpec, createRules(hooks), {
    start: createInitialState(hooks),
    diskSchema: serverListSchema,
    chart: {
      initial: 'idle',
      states: {
        idle: {
          on: {
            start: { actions: 'startSession' },
            op: { target: 'waiting', actions: 'startRequest' },
            response: { guard: 'isLateResponse', actions: 'handleLateResponse' },
          },
        },
        waiting: {
          on: {
            response: [
              { guard: 'isPendingResponse', target: 'idle', actions: 'handleResponse' },
              { guard: 'isLateResponse', actions: 'handleLateResponse' },
            ],
            redirect: [
              { guard: 'canFollowRedirect', actions: 'followRedirect' },
              { guard: 'shouldWaitToRetry', actions: 'waitToRetry' },
              { guard: 'isCurrentRedirect', target: 'idle', actions: 'handleRejection' },
            ],
            requestTimeout: [
              { guard: 'hasRetries', actions: 'retry' },
              { target: 'idle', actions: 'handleTimeout' },
            ],
          },
        },
      },
    },
  })

export const getDefaultClientRoleDisplay = ({ leaf }: NodeState): NodeRoleDisplay => ({
  kind: 'client',
  label: leaf.path,
})
