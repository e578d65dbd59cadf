/** Formats plain data as short text. */
import { truncate } from '#engine/lib/truncate.ts'
import { isRecord } from '../scenario/errors.ts'

/** An XState actor reference is the data `{ id: 'n1', $actor: true }`. It stands for that node. */
export const isActorRef = (value: unknown): value is { readonly id: unknown } =>
  isRecord(value) && value['$actor'] === true

/** Returns true for a list or a record, and false for a value that reads as one word. */
export const hasParts = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !isActorRef(value)

/** Formats plain data as in `{x: [1, 2], by: n1}`, with an ellipsis after `maxLength` characters. */
export const formatField = (value: unknown, maxLength: number): string => truncate(format(value, maxLength), maxLength)

/** Formats a value that stands alone, and so needs no outer brackets: `x: [1, 2], by: n1`. */
export const formatBareField = (value: unknown, maxLength: number): string =>
  hasParts(value) ? truncate(formatParts(value, maxLength), maxLength) || 'empty' : formatField(value, maxLength)

function format(value: unknown, room: number): string {
  if (isActorRef(value)) return format(value.id, room)
  if (!hasParts(value)) return value === '' ? '“”' : String(value)

  const text = formatParts(value, room)
  return Array.isArray(value) ? `[${text}]` : `{${text}}`
}

/** Stops once the text is longer than `room`, because the data can be large. */
function formatParts(value: object, room: number): string {
  let text = ''
  for (const [key, item] of Object.entries(value)) {
    if (text.length > room) break
    if (text !== '') text += ', '
    if (!Array.isArray(value)) text += `${key}: `
    text += format(item, room - text.length - 1)
  }
  return text
}
