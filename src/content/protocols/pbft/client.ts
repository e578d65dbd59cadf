import type { NodeBootInfo, NodeId } from '../../../core/engine/protocol.ts'
import { defineNodeKind } from '../../../core/protocol-kit/define-node-kind.ts'
import type { HandlerResult } from '../../../core/protocol-kit/protocol-spec.ts'
import { pbftSpec, type PbftEventOf } from './definitions.ts'
import type { PbftReplyMessage, PbftRequest } from './messages.ts'
import { getPbftFaultBound, getPrimaryOfPbftView } from './replica-state-helpers.ts'

/** §4.1: the client. */

const { note, reply, send, startTimer, stopTimer } = pbftSpec

export interface PbftClientState {
  readonly self: NodeId
  readonly members: readonly NodeId[]
  readonly view: number
  /** The latest request. Its timestamp survives a restart, as one taken from a clock would. */
  readonly request: PbftRequest
  readonly opId: string
  /** The latest reply of each replica to `request`. */
  readonly replies: readonly PbftReplyMessage[]
}

type Result = HandlerResult<PbftClientState>

const initClient = ({ self, members, previousContext }: NodeBootInfo<unknown>): PbftClientState => ({
  self,
  members,
  view: 0,
  request: (previousContext as PbftClientState | undefined)?.request ?? { client: self, timestamp: 0, operation: '' },
  opId: '',
  replies: [],
})

function sendRequest(client: PbftClientState, { op, config }: PbftEventOf<'op'>): Result {
  const timestamp = client.request.timestamp + 1
  const request = { client: client.self, timestamp, operation: String(op.value ?? `op${timestamp}`) }
  return {
    patch: { request, opId: op.id, replies: [] },
    effects: [
      send(getPrimaryOfPbftView(client, client.view), { type: 'request', request }),
      startTimer('retry', config.clientTimeoutMs),
    ],
  }
}

const resendToAll = ({ members, request }: PbftClientState, { config }: PbftEventOf<'retryTimeout'>): Result => ({
  effects: [
    note('retries', { request: request.operation, timeoutMs: config.clientTimeoutMs }),
    ...members.map((to) => send(to, { type: 'request', request, isResent: true })),
    startTimer('retry', config.clientTimeoutMs),
  ],
})

const isForCurrentRequest = ({ request }: PbftClientState, { message }: PbftEventOf<'reply'>): boolean =>
  message.timestamp === request.timestamp

const addReply = ({ replies }: PbftClientState, message: PbftReplyMessage) => [
  ...replies.filter(({ replica }) => replica !== message.replica),
  message,
]

const logReply = (client: PbftClientState, { message }: PbftEventOf<'reply'>): Result => ({
  patch: { replies: addReply(client, message) },
})

/** Returns the replies with the same result as `message`, including `message` itself. */
export const getMatchingPbftReplies = (client: PbftClientState, message: PbftReplyMessage) =>
  addReply(client, message).filter(({ result }) => result === message.result)

const hasEnoughReplies = (client: PbftClientState, event: PbftEventOf<'reply'>): boolean =>
  isForCurrentRequest(client, event) &&
  (!event.config.rules['matching-replies'] ||
    getMatchingPbftReplies(client, event.message).length > getPbftFaultBound(client.members.length))

function acceptResult(client: PbftClientState, { message, config }: PbftEventOf<'reply'>): Result {
  const matching = getMatchingPbftReplies(client, message)
  const values = { request: client.request.operation, result: message.result }
  const replicas = matching.map(({ replica }) => replica).join(', ')
  return {
    // A faulty replica may report any view, so trust only the lowest.
    patch: { view: Math.max(client.view, Math.min(...matching.map(({ view }) => view))) },
    effects: [
      config.rules['matching-replies']
        ? note('acceptsResult', { ...values, replicas, needed: matching.length })
        : note('acceptsFirstResult', { ...values, replica: message.replica }),
      stopTimer('retry'),
      reply(client.opId, 'ok', message.result),
    ],
  }
}

export const pbftClientNodeKind = defineNodeKind(
  pbftSpec,
  { sendRequest, resendToAll, isForCurrentRequest, logReply, hasEnoughReplies, acceptResult },
  {
    start: initClient,
    chart: {
      initial: 'idle',
      states: {
        idle: { on: { op: { target: 'waiting', actions: 'sendRequest' } } },
        waiting: {
          on: {
            reply: [
              { guard: 'hasEnoughReplies', target: 'idle', actions: 'acceptResult' },
              { guard: 'isForCurrentRequest', actions: 'logReply' },
            ],
            retryTimeout: { actions: 'resendToAll' },
          },
        },
      },
    },
  },
)
