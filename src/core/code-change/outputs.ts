/** Checks what changed code asks for. Each function throws a `TypeError` that says what is wrong. */
import * as v from 'valibot'
import { msToMicros, type EngineEffect, type Message } from '#core/engine/protocol.ts'
import { formatPropertyPath, formatValueForError, isRecord } from '#core/engine/scenario/errors.ts'
import { numberRangeSchema } from '#core/engine/scenario/schema-primitives.ts'
import { ProtocolNode } from '#core/protocol-kit/node.ts'
import { assertKnown } from '#core/protocol-kit/strict/mistakes.ts'
import { clientMessages, name, type Changeable } from './schemas.ts'

export function assertValid<Schema extends v.GenericSchema>(
  path: string,
  value: unknown,
  schema: Schema,
): asserts value is v.InferInput<Schema> {
  const [issue] = v.safeParse(schema, value, { abortEarly: true }).issues ?? []
  if (!issue) return

  const place = formatPropertyPath(path, issue.path?.map(({ key }) => key) ?? [])
  throw new TypeError(`\`${place}\` is ${formatValueForError(issue.input)}, but it must be ${issue.message}.`)
}

/** The simulator keeps a server's record of client requests in `attempts`. */
const isTaken = (field: string): boolean => field === 'attempts' || field in ProtocolNode.prototype

/** Checks a field's value, and returns its name. A field that the user has added can hold any plain data. */
export function checkField(field: unknown, value: unknown, schemas: Changeable['fields'][string]): string {
  assertValid('the name of a field', field, name)
  if (isTaken(field)) throw new TypeError(`Every server already has \`${field}\`. Give the field another name.`)

  assertValid(`this.${field}`, value, schemas[field] ?? v.unknown())
  return field
}

const MAX_TIMER_MS = 1e9
const bytesSchema = v.optional(numberRangeSchema(0, 1e7))

export function toEffect(
  output: readonly unknown[],
  { messages }: Changeable,
  timers: readonly string[],
): EngineEffect {
  const [type, target, ...details] = output

  if (type === 'send') {
    const [message, bytes] = details
    assertValid('the receiver', target, name)
    assertValid('bytes', bytes, bytesSchema)
    assertMessage(message, { ...messages, ...clientMessages })
    return { type, params: { to: target, message, ...(bytes !== undefined && { bytes }) } }
  }

  assertValid('the timer', target, name)
  assertKnown('timer', target, timers)
  if (type !== 'startTimer') return { type: 'stopTimer', params: { name: target } }

  const [ms, maxMs] = details
  assertValid('the duration in ms', ms, numberRangeSchema(0, MAX_TIMER_MS))
  assertValid('the longest duration in ms', maxMs, numberRangeSchema(ms, MAX_TIMER_MS))
  return { type, params: { name: target, range: [msToMicros(ms), msToMicros(maxMs)] } }
}

function assertMessage(message: unknown, schemas: Changeable['messages']): asserts message is Message {
  if (!isRecord(message)) throw new TypeError('A message must be an object, as in `this.send(to, { type: … })`.')

  const { type } = message
  assertValid('message.type', type, name)
  assertKnown('message', type, Object.keys(schemas))
  for (const [field, schema] of Object.entries(schemas[type] ?? {}))
    assertValid(`message.${field}`, message[field], schema)
}
