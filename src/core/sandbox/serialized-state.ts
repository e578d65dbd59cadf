import {
  isLargeField,
  GuestError,
  type PreviousProgramData,
  type ProgramData,
  type FieldChanges,
} from './guest-output.ts'
import { sandboxLimits } from './limits.ts'
import { BoundedCache } from './bounded-cache.ts'
import { GARBLED_OUTPUT_MESSAGE, limitMessages } from './error-messages.ts'

/** Caches the JSON of a program's `state` and `disk`, which is passed to the sandbox with each event. */

export interface SerializedProgramData extends PreviousProgramData {
  /** The names of the large fields, which are loaded lazily. */
  readonly large: readonly string[]
  /** Two comma-separated JSON values: the data with 0 for each large field, and those fields' names. */
  readonly summary: string
  /** Interned ids of the summary and of each large field, for cache keys. Equal ids imply equal content. */
  readonly summaryId: number
  readonly largeIds: readonly number[]
  /** The total JSON length of all names and values. */
  readonly length: number
}
const ids = new BoundedCache<number>(4 * 1024 * 1024)
let lastId = 0
const intern = (text: string): number => ids.get(text) ?? ids.set(text, ++lastId, text.length + 100)

const cache = new WeakMap<ProgramData, SerializedProgramData>()

function serialize(data: ProgramData, texts: ReadonlyMap<string, string>): SerializedProgramData {
  const large: string[] = []
  const largeIds: number[] = []
  let [small, length] = ['', 1]
  for (const [name, text] of texts) {
    const quoted = JSON.stringify(name)
    small += `${small && ','}${quoted}:${isLargeField(text) ? 0 : text}`
    length += quoted.length + text.length + 2
    if (!isLargeField(text)) continue
    large.push(name)
    largeIds.push(intern(text))
  }
  const summary = `{${small}},${JSON.stringify(large)}`
  const summaryId = intern(summary)
  const serialized = { data, texts, large, summary, summaryId, largeIds, length: Math.max(2, length) }
  cache.set(data, serialized)
  return serialized
}

/** A placeholder for the initial data, which the program's top-level code creates. */
const INITIAL: SerializedProgramData = {
  data: undefined,
  texts: new Map(),
  large: [],
  summary: 'null,[]',
  summaryId: 0,
  largeIds: [],
  length: 0,
}

export const getSerializedData = (data: ProgramData | undefined): SerializedProgramData =>
  data === undefined
    ? INITIAL
    : (cache.get(data) ??
      serialize(data, new Map(Object.entries(data).map(([name, value]) => [name, JSON.stringify(value)]))))

/** Applies field changes. Unchanged data and fields keep their identity. Throws `GuestError`. */
function applyChanges(before: ProgramData | undefined, { names, changed }: FieldChanges): ProgramData {
  const old = getSerializedData(before).texts
  if (before && changed.size === 0 && old.size === names.length) return before
  const texts = new Map<string, string>()
  const fields = names.map((name) => {
    const field = changed.get(name)
    const text = field?.text ?? old.get(name)
    if (text === undefined) throw new GuestError(GARBLED_OUTPUT_MESSAGE)
    texts.set(name, text)
    return [name, field ? field.value : before?.[name]] as const
  })
  const data = Object.fromEntries(fields)
  serialize(data, texts)
  return data
}

export interface ProgramMemory {
  readonly state?: ProgramData | undefined
  readonly disk?: ProgramData | undefined
}

/** Returns `state` and `disk` after an event. Throws `GuestError` if they exceed the size limit. */
export function applyMemoryChanges(
  before: ProgramMemory,
  changed: Readonly<Record<keyof ProgramMemory, FieldChanges>>,
) {
  const [state, disk] = [applyChanges(before.state, changed.state), applyChanges(before.disk, changed.disk)]
  if (getSerializedData(state).length + getSerializedData(disk).length > sandboxLimits.dataLength)
    throw new GuestError(limitMessages.data)
  return { state, disk }
}
