import type { NodeBootInfo, NodeId, NodeKind, Op, OpOutcome, Value } from '../engine/protocol.ts'
import { defineNodeKind } from '../protocol-kit/define-node-kind.ts'
import type { HandlerResult } from '../protocol-kit/protocol-spec.ts'
import { recordedProtocolSpec, type RecordedProtocolConfig } from './definitions.ts'
import type { MaelstromBody } from './maelstrom-lines.ts'
import type { MaelstromOperation, MaelstromWorkload } from './maelstrom-workloads.ts'

/** A Maelstrom client: it sends each request once, and waits for the response with the matching `in_reply_to`. */

const { send, reply, note, startTimer, stopTimer } = recordedProtocolSpec

interface Client {
  readonly server: NodeId
  readonly msgId: number
  readonly pending: Op | null
}

/** A program chooses its own message types, so the guards tell events apart by their fields and not by `type`. */
interface ClientEvent {
  readonly type: string
  readonly config: RecordedProtocolConfig
  readonly op?: Op
  readonly from?: NodeId
  readonly message?: MaelstromBody
}

/** The error codes that guarantee that the request had no effect. All others leave the outcome unknown. */
const DEFINITE_ERRORS: readonly unknown[] = [1, 10, 11, 12, 14, 20, 21, 22, 30]
const [KEY_DOES_NOT_EXIST, PRECONDITION_FAILED] = [20, 22]

/** Returns the outcome and result of a request, or the reason why the response is invalid. */
function parseResponse(
  spec: MaelstromOperation,
  op: Op,
  body: MaelstromBody,
  isLenient: boolean,
): [OpOutcome, Value?] | string {
  const { type, code } = body
  if (type === 'error') {
    if (!Number.isInteger(code)) return 'an error must have an integer "code"'
    if (!isLenient && spec.semantics === 'read' && code === KEY_DOES_NOT_EXIST) return ['ok', null]
    if (!isLenient && spec.semantics === 'cas' && (code === KEY_DOES_NOT_EXIST || code === PRECONDITION_FAILED))
      return ['ok', false]
    return [DEFINITE_ERRORS.includes(code) ? 'failed' : 'unknown']
  }
  const expectedType = `${spec.toRequest(op).type}_ok`
  if (type !== expectedType) return `its type must be "${expectedType}" or "error"`
  if (!spec.result) return ['ok']
  const { field, expected } = spec.result
  const value = spec.result.parse(body[field], op)
  // Maelstrom's checker accepts a read of null at any time, so that response says no more than error 20.
  if (isLenient && spec.semantics === 'read' && value === null) return ['failed']
  return value === undefined ? `the field "${field}" of ${type} must have ${expected}` : ['ok', value]
}

export function createMaelstromClientKind({ operations }: MaelstromWorkload): NodeKind {
  const specOf = ({ op }: Op) => operations.find((spec) => spec.op === op) as MaelstromOperation
  const rules = {
    isRequest: (_client: Client, { op }: ClientEvent) => op !== undefined,
    isTimeout: (_client: Client, { type, message }: ClientEvent) => type === 'requestTimeout' && !message,
    isResponse: ({ msgId }: Client, { message }: ClientEvent) => message?.['in_reply_to'] === msgId,
    lacksReplyId: (_client: Client, { message }: ClientEvent) => !!message && !Number.isInteger(message['in_reply_to']),
    sendRequest({ server, msgId }: Client, event: ClientEvent): HandlerResult<Client> {
      const op = event.op as Op
      const request = { ...specOf(op).toRequest(op), msg_id: msgId + 1 }
      return {
        patch: { msgId: msgId + 1, pending: op },
        effects: [send(op.to ?? server, request), startTimer('request', event.config.clientTimeoutMs)],
      }
    },
    complete({ pending }: Client, { from = '', message, config }: ClientEvent): HandlerResult<Client> {
      const op = pending as Op
      const result = parseResponse(specOf(op), op, message as MaelstromBody, config.lenient)
      const effects =
        typeof result === 'string'
          ? [note('invalidResponse', { server: from, problem: result }, 'surprising'), reply(op.id, 'unknown')]
          : [reply(op.id, ...result)]
      return { patch: { pending: null }, effects: [stopTimer('request'), ...effects] }
    },
    timeOut({ pending, server }: Client, { config }: ClientEvent): HandlerResult<Client> {
      const { id, op, to = server } = pending as Op
      const timedOut = note('clientTimedOut', { server: to, waitedMs: config.clientTimeoutMs, op })
      return { patch: { pending: null }, effects: [timedOut, reply(id, 'unknown')] }
    },
    reject(_client: Client, { from = '' }: ClientEvent): HandlerResult<Client> {
      const problem = 'its "in_reply_to" must be the "msg_id" of the request'
      return { effects: [note('invalidResponse', { server: from, problem }, 'surprising')] }
    },
  }
  return defineNodeKind(recordedProtocolSpec, rules, {
    start: ({ members, previousContext }: NodeBootInfo): Client => ({
      server: members[0] ?? '',
      msgId: (previousContext as Client | undefined)?.msgId ?? 0,
      pending: null,
    }),
    chart: {
      initial: 'idle',
      states: {
        idle: { on: { '*': { guard: 'isRequest', target: 'waiting', actions: 'sendRequest' } } },
        waiting: {
          on: {
            '*': [
              { guard: 'isResponse', target: 'idle', actions: 'complete' },
              { guard: 'isTimeout', target: 'idle', actions: 'timeOut' },
              { guard: 'lacksReplyId', actions: 'reject' },
            ],
          },
        },
      },
    },
  })
}
