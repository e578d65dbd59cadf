import type { Value } from '#engine/simulator/protocol.ts'
import { isRecord } from '#engine/simulator/scenario/errors.ts'

/** The values of the kafka workload's requests and responses. */

/** An offset for each of several keys. */
export type KeyOffsets = readonly (readonly [key: string, offset: number])[]

/** The result of a poll. */
export type PolledMessages = readonly (readonly [
  key: string,
  entries: readonly (readonly [offset: number, message: Value])[],
])[]

/** Maelstrom's keys are numbers in strings, and programs rely on that. The key `k3` is sent as "3". */
export const toSentKafkaKey = (key: Value = null): string => String(key).replace(/^k(?=\d+$)/, '')
const nameKey = (sent: string): string => sent.replace(/^(?=\d+$)/, 'k')

/** Returns the keys in a request, as responses name them. A script may give one key instead of a list, and 3 for `k3`. */
export const listKeys = (value: Value | undefined): readonly string[] =>
  (Array.isArray(value) ? (value as readonly Value[]) : [value]).map((key) => nameKey(toSentKafkaKey(key)))

/** Returns the valid pairs in the value of a request. */
export const parseKeyOffsets = (value: Value | undefined): KeyOffsets =>
  Array.isArray(value) ? value.filter((pair) => typeof pair?.[0] === 'string' && typeof pair[1] === 'number') : []

export const toSentOffsets = (offsets: KeyOffsets): Record<string, number> =>
  Object.fromEntries(offsets.map(([key, offset]) => [toSentKafkaKey(key), offset]))

/** Returns the fields of a JSON object as `[key, value]` pairs, or undefined unless every value is valid. */
export function parseByKey(json: unknown, isValid: (value: unknown) => boolean) {
  if (!isRecord(json) || !Object.values(json).every(isValid)) return undefined
  return Object.entries(json).map(([key, value]) => [nameKey(key), value ?? []] as const)
}

/** Maelstrom accepts null as an empty list, and Go encodes an empty slice in that way. */
export const isEntryList = (json: unknown): boolean =>
  json === null ||
  (Array.isArray(json) &&
    json.every((entry) => Array.isArray(entry) && entry.length === 2 && Number.isInteger(entry[0])))

/** Returns the highest offset of each key for which a poll returned a message. */
export const getHighestOffsets = (polled: PolledMessages): KeyOffsets =>
  polled
    .filter(([, entries]) => entries.length > 0)
    .map(([key, entries]) => [key, entries.reduce((highest, [offset]) => Math.max(highest, offset), -Infinity)])

/** Returns the offsets of the next poll, after one that reached the offsets `highest`. They never decrease. */
export function advanceOffsets(offsets: KeyOffsets, highest: KeyOffsets): KeyOffsets {
  const next = new Map(offsets)
  for (const [key, offset] of highest) next.set(key, Math.max(next.get(key) ?? 0, offset + 1))
  return [...next]
}
