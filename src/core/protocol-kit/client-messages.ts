import type { NodeId, MessageLabel, Value } from '../engine/protocol.ts'

/** What clients and servers say to each other. */

/** `session` is one life of a client and `serial` counts its operations, so that a server recognises a retry. */
export interface RequestMessage {
  readonly type: 'request'
  readonly id: string
  readonly session: string
  readonly serial: number
  /** Which sending of the operation this is, to whomever; copies that the network makes are the same attempt. */
  readonly attempt?: number
  readonly op: string
  readonly key?: string
  readonly value?: Value
}
/** `failed` promises that no copy of the request had, or will have, an effect. */
export interface ResponseMessage {
  readonly type: 'response'
  readonly id: string
  readonly outcome: 'ok' | 'failed'
  readonly value?: Value
  /** Where it is stored, if the server has chosen that. */
  readonly key?: string
}
/** The request was not taken; `leader` is who takes it, if that is known. */
interface RedirectMessage {
  readonly type: 'redirect'
  readonly id: string
  readonly attempt?: number
  readonly leader?: NodeId
}
export type ClientMessage = RequestMessage | ResponseMessage | RedirectMessage

/** What is written on a client's packets. */
export function clientLabel(message: ClientMessage): MessageLabel {
  switch (message.type) {
    case 'request':
      return {
        text: requestText(message),
        routine: false,
        // What is written or appended lies there afterwards; of other operations only what they come to.
        ...((message.op === 'write' || message.op === 'append') && { carries: [message.id] }),
      }
    case 'response':
      return { text: responseText(message), routine: false }
    case 'redirect':
      return { text: message.leader === undefined ? 'not me' : `ask ${message.leader}`, routine: false }
  }
}

function requestText({ op, key, value }: RequestMessage): string {
  if (key === undefined) return op
  return value === undefined ? `${op} ${key}` : `${op} ${key} = ${String(value)}`
}

function responseText({ outcome, value, key }: ResponseMessage): string {
  const told = key ?? value
  return told === undefined ? outcome : `${outcome} ${String(told)}`
}
