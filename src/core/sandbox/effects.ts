import type { Message } from '../engine/protocol.ts'
import { toXmlSafeText } from '../engine/xml-safe-text.ts'
import { isRecord } from '../engine/errors.ts'
import { limits } from './limits.ts'

/** What a handler asks for. It is read by hand: with a schema that took a tenth of an event's time. */

/** `stack`: the interpreter's calls at that moment. `losesType`: the message had a field `type` of its own. */
export type ProgramEffect =
  | {
      readonly do: 'send'
      readonly stack: string
      readonly to: unknown
      readonly message: Message
      readonly losesType: boolean
    }
  | {
      readonly do: 'reply' | 'refuse'
      readonly stack: string
      readonly id: unknown
      readonly client: unknown
      readonly value: unknown
      readonly leader: unknown
    }
  | { readonly do: 'start'; readonly timer: string; readonly ms: number; readonly mostMs: number }
  | { readonly do: 'stop'; readonly timer: string }
  | { readonly do: 'note'; readonly text: string }

const PLAIN_NAME = /^[\w -]+$/

/** Whatever is kept by name must not find what every object has. */
export const isName = (name: unknown): name is string =>
  typeof name === 'string' &&
  name.length <= limits.nameLength &&
  (PLAIN_NAME.test(name) || (/^[^\t\n\r]+$/.test(name) && toXmlSafeText(name) === name)) &&
  !(name in {})

const NOT_BETWEEN_SERVERS = new Set(['start', 'op', 'request', 'response', 'redirect'])

const isMessage = (message: unknown): message is Message =>
  isRecord(message) && isName(message['type']) && !NOT_BETWEEN_SERVERS.has(message['type'])

const isTime = (ms: unknown): ms is number => Number.isFinite(ms)

/** Of the list that `world.js` hands out; undefined if that is no wish. */
export function wishOf(list: unknown): ProgramEffect | undefined {
  if (!Array.isArray(list)) return undefined
  const [word, first, second, third, fourth] = list as readonly unknown[]
  const stack = typeof first === 'string' ? first : ''
  switch (word) {
    case 'send':
      return isMessage(third) ? { do: word, stack, to: second, message: third, losesType: fourth === true } : undefined
    case 'reply':
    case 'refuse': {
      const { value, leader } = isRecord(fourth) ? fourth : {}
      return { do: word, stack, id: second, client: third, value, leader }
    }
    case 'start':
      return isName(first) && isTime(second) && isTime(third)
        ? { do: word, timer: first, ms: second, mostMs: third }
        : undefined
    case 'stop':
      return isName(first) ? { do: word, timer: first } : undefined
    case 'note':
      return typeof first === 'string' ? { do: word, text: first } : undefined
    default:
      return undefined
  }
}
