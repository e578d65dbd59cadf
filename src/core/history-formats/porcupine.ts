import { formsIn } from './edn.ts'
import { nameOf } from './edn-value.ts'
import { errorAt, type HistoryError } from './error.ts'
import { isObject, jsonOf } from './json-values.ts'
import { LineCounter, type Source } from './source.ts'

/**
 * What Porcupine is given, as Go writes it: its `Operation`s, `{"ClientId":1,"Input":…,"Call":10,"Output":…,"Return":20}`, or its
 * `Event`s, `{"ClientId":1,"Kind":false,"Value":…,"Id":7}`, in a list or one after the other. Input and output are whatever somebody's
 * model takes.
 */
export interface Operation {
  readonly source: Source
  readonly at: number
  readonly line: number
  readonly client: string
  readonly input: unknown
  /** undefined: it was not answered. */
  readonly output: unknown
  /** Places among all events; `end` is Infinity where it was not answered. */
  readonly start: number
  readonly end: number
  /** Microseconds, where the clock seems to count time. */
  readonly times?: readonly [asked: number, answered: number]
}

/** The fields of an object by their names in small letters: Go writes them large, unless it is told otherwise. */
export type Fields = Readonly<Record<string, unknown>>
export const fieldsOf = (json: unknown): Fields =>
  isObject(json) ? Object.fromEntries(Object.entries(json).map(([name, value]) => [name.toLowerCase(), value])) : {}

interface Found {
  readonly source: Source
  readonly at: number
  readonly line: number
  readonly fields: Fields
}

/** Of several files all is one history: each client may have its own. Throws a `HistoryError`. */
export function operationsIn(sources: readonly Source[]): readonly Operation[] {
  const found = sources.flatMap(objectsIn)
  return found.some(({ fields }) => 'kind' in fields) ? fromEvents(found) : fromOperations(found)
}

function objectsIn(source: Source): readonly Found[] {
  const lines = new LineCounter(source.text)
  return [...formsIn(source, 'json')].map((form) => {
    const fields = fieldsOf(jsonOf(form, source))
    const isOne = 'call' in fields || 'kind' in fields
    if (!isOne) throw errorAt(source, form.at, 'found no operation', 'one with Input, Call, Output and Return')
    return { source, at: form.at, line: lines.lineAt(form.at), fields }
  })
}

const shownIn = (json: unknown): string => nameOf(json) ?? JSON.stringify(json)

const clientOf = ({ fields }: Found): string => shownIn(fields['clientid'] ?? 0)

/** Shorter than that nothing lasts: whoever counts so little counts no nanoseconds. */
const leastNs = 1_000_000n

function fromOperations(found: readonly Found[]): readonly Operation[] {
  const spans = found.map((each) => [momentIn(each, 'call'), momentIn(each, 'return')] as const)
  const moments = spans.flatMap(([call, back], place) => [
    { place, at: call, isEnd: false },
    { place, at: back, isEnd: true },
  ])
  // Intervals are closed: what begins where another ends was there at once with it.
  moments.sort((a, b) => Number(a.at > b.at) - Number(a.at < b.at) || Number(a.isEnd) - Number(b.isEnd))
  const starts = new Map(moments.flatMap(({ place, isEnd }, i) => (isEnd ? [] : [[place, i + 1]])))
  const ends = new Map(moments.flatMap(({ place, isEnd }, i) => (isEnd ? [[place, i + 1]] : [])))
  const first = moments[0]?.at ?? 0n
  const isTimed = (moments.at(-1)?.at ?? 0n) - first >= leastNs
  // Since the computers' epoch there are more than a number can hold.
  const origin = first > BigInt(Number.MAX_SAFE_INTEGER) / 2n ? first : 0n
  const micros = (at: bigint): number => Number(at - origin) / 1000
  return found.map((each, place) => {
    const [call, back] = spans[place] ?? [0n, 0n]
    if (call > back) throw wrongIn(each, `found a return at ${back}`, `one after its call at ${call}`)
    return {
      ...each,
      client: clientOf(each),
      input: each.fields['input'],
      output: each.fields['output'],
      start: starts.get(place) ?? 0,
      end: ends.get(place) ?? 0,
      ...(isTimed && { times: [micros(call), micros(back)] as const }),
    }
  })
}

function momentIn(found: Found, name: 'call' | 'return'): bigint {
  const told = nameOf(found.fields[name]) ?? String(found.fields[name])
  if (/^-?\d+$/.test(told)) return BigInt(told)
  throw wrongIn(found, `found no ${name === 'call' ? 'Call' : 'Return'}`, 'a whole number: when it was')
}

function fromEvents(found: readonly Found[]): readonly Operation[] {
  const open = new Map<string, Operation>()
  for (const [place, each] of found.entries()) {
    const { kind, value, id } = each.fields
    const asked = open.get(String(id))
    if (kind === true && asked?.end === Infinity) open.set(String(id), { ...asked, output: value, end: place + 1 })
    else if (kind === true || asked)
      throw wrongIn(
        each,
        `found ${asked ? 'a second event' : 'a return without a call'} with the Id ${String(id)}`,
        'a call, then its return',
      )
    else
      open.set(String(id), {
        ...each,
        client: clientOf(each),
        input: value,
        output: undefined,
        start: place + 1,
        end: Infinity,
      })
  }
  return [...open.values()]
}

export const wrongIn = (
  { source, at }: Pick<Operation, 'source' | 'at'>,
  found: string,
  expected: string,
): HistoryError => errorAt(source, at, found, expected)
