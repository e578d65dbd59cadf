import { modelNames, type InitialValue } from '../checkers/history.ts'
import { getEdnLiteralText } from '../checkers/edn-literals.ts'
import { msToMicros, type Outcome } from '../engine/protocol.ts'
import type { Draft, DraftBand, Told } from './parsed-history.ts'
import { errorAt, type HistoryError } from './error.ts'
import { EdnReader } from './edn.ts'
import { nameOf } from './edn-value.ts'
import { standardName } from './functions.ts'
import { isObject, jsonOf, valueOfJson } from './json-values.ts'
import { firstFieldOf, jsonIn, nestsTooDeep, jsonPlace, type Path } from './json-walk.ts'
import { understood } from './interpret.ts'
import { noteOnFields } from './notes.ts'
import type { Recorded } from './raw-history.ts'
import { linesOf, type Source } from './source.ts'

/** What is known of a history; unknown: nobody could tell. */
const expectations = ['ok', 'illegal', 'unknown'] as const

/**
 * Histories whose operations are paired already: what this project writes. One alone, one a line, or a list of them; or the operations
 * of one, bare. Throws a `HistoryError`.
 */
export function readPaired(source: Source, id: string): readonly Recorded[] {
  const objects = objectsIn(source)
  if (firstFieldOf(source.text, ['ops', 'call']) === 'call')
    return [{ id, drafts: draftsIn(objects), bands: [], notes: notesOn(objects) }]
  return objects.map(historyIn)
}

/** One history in a line of its own. */
export const readLine = (line: Source): Recorded => historyIn(fieldsIn(line, [], parse(line)))

/** `JSON.parse` is fast, but it rounds big integers and cannot escape strings that look like literals. Throws a `HistoryError`. */
function parse(source: Source): unknown {
  const json = jsonIn(source)
  const needsExactReader = /\d{16}|\uFDD0|\\ufdd0/i.test(source.text) || nestsTooDeep(source.text, 100)
  const form = needsExactReader ? new EdnReader(source, 0, 'json').next() : undefined
  return form ? jsonOf(form, source) : json
}

function objectsIn(source: Source): readonly JsonFields[] {
  if (isJsonLines(source.text))
    return [...linesOf(source)].filter((line) => line.text.trim() !== '').map((line) => fieldsIn(line, [], parse(line)))
  const json = parse(source)
  return Array.isArray(json)
    ? json.map((each: unknown, i) => fieldsIn(source, [i], each))
    : [fieldsIn(source, [], json)]
}

const fieldsIn = (source: Source, path: Path, json: unknown) =>
  new JsonFields(source, path, json, 'an object with the operations of a history')

/** Each line is an object of its own, as against one that was laid out for people. */
export function isJsonLines(text: string): boolean {
  const line = /\S.*/.exec(text)?.[0] ?? ''
  if (!/^\{\s*["}]/.test(line) || nestsTooDeep(line)) return false
  try {
    JSON.parse(line)
    return true
  } catch {
    return false
  }
}

function historyIn(fields: JsonFields): Recorded {
  const id = fields.optional('id', textIn, 'a text')
  const model = fields.optional('model', oneOf(modelNames), `one of ${modelNames.join(', ')}`)
  const initial = fields.optional<InitialValue>(
    'initial',
    (json) => (json === 'any' ? json : valueIn(json)),
    'a value, or any',
  )
  const expected = fields.optional('expected', oneOf(expectations), `one of ${expectations.join(', ')}`)
  const operations = fields.objects('ops', 'an operation') ?? []
  const bands = fields.objects('faults', 'a fault') ?? []
  fields.required('ops', () => true, 'a list of operations')
  const [place] = fields.path
  return {
    id: id ?? (place === undefined ? `line ${fields.source.firstLine}` : `history ${Number(place) + 1}`),
    drafts: draftsIn(operations),
    bands: bands.map(bandIn),
    notes: notesOn(operations),
    stated: { ...(model && { model }), ...(initial && { initial }) },
    ...(expected && { expected }),
  }
}

const knownFields = new Set('id p f k key v value out call ret status callMs retMs callLine retLine'.split(' '))

function notesOn(operations: readonly JsonFields[]): readonly string[] {
  const ignored = new Set(operations.flatMap((fields) => fields.names().filter((name) => !knownFields.has(name))))
  return noteOnFields(ignored)
}

function draftsIn(operations: readonly JsonFields[]): readonly Draft[] {
  const drafts = understood(operations.map(toldIn))
  refuseTwice(operations, drafts)
  return drafts
}

/** Two events in one place have no order, and two operations of one name cannot be told apart. */
function refuseTwice(operations: readonly JsonFields[], drafts: readonly Draft[]): void {
  const places = new Set<number>()
  const ids = new Set<string>()
  for (const [
    i,
    {
      id,
      told: { start, end },
    },
  ] of drafts.entries()) {
    const fields = operations[i]
    if (places.has(start)) throw fields?.wrong('call', `found place ${start} a second time`, 'one of its own')
    places.add(start)
    if (places.has(end)) throw fields?.wrong('ret', `found place ${end} a second time`, 'one of its own')
    if (end !== Infinity) places.add(end)
    if (ids.has(id)) throw fields?.wrong('id', `found the id ${id} a second time`, 'one of its own')
    ids.add(id)
  }
}

function bandIn(fields: JsonFields): DraftBand {
  const number = (name: string) => fields.optional(name, numberIn, 'a number')
  const fromMs = number('fromMs')
  const toMs = number('toMs') ?? Infinity
  return {
    text: fields.required('text', textIn, 'a text'),
    lines: { from: number('fromLine') ?? 0, to: number('toLine') ?? Infinity },
    ...(fromMs !== undefined && { times: { from: msToMicros(fromMs), to: msToMicros(toMs) } }),
  }
}

const statuses = { ok: 'ok', fail: 'failed', info: 'unknown' } as const satisfies Record<string, Outcome>
const statusNames = ['ok', 'fail', 'info'] as const

const nameIn = (json: unknown) => nameOf(json) ?? (numberIn(json) === undefined ? undefined : String(json))
const valueIn = (json: unknown) => ({ value: valueOfJson(json) })

/** One operation with what became of it. Throws a `HistoryError`. */
function toldIn(fields: JsonFields): Told {
  const number = (name: string) => fields.optional(name, numberIn, 'a number')
  const start = fields.required('call', numberIn, 'the place of its invocation, a number')
  const ret = fields.optional('ret', (json) => (json === null ? Infinity : numberIn(json)), 'a number') ?? Infinity
  if (ret <= start) throw fields.wrong('ret', `found a return at ${ret}`, `one after its call at ${start}`)
  const value = (name: string) => fields.optional(name, valueIn, 'a value')?.value ?? null
  const name = fields.optional('f', textIn, 'a function')
  const f = name === undefined ? name : (standardName(name) ?? name)
  const id = fields.optional('id', nameIn, 'a text')
  const status = fields.optional('status', oneOf(statusNames), `one of ${statusNames.join(', ')}`) ?? 'ok'
  const outcome = ret === Infinity ? 'unknown' : statuses[status]
  const output = outcome === 'ok' ? value('out') : null
  const callMs = number('callMs')
  const retMs = number('retMs')
  const callLine = number('callLine')
  const isAnswered = outcome !== 'unknown'
  return {
    source: fields.source,
    at: fields.path,
    ...(id !== undefined && { id }),
    number: start,
    process: fields.required('p', nameIn, 'a process, by number or name'),
    ...(f !== undefined && { f }),
    key: value('k') ?? value('key'),
    input: value('v') ?? value('value'),
    // Whoever was told no more was told that it took place.
    output: f === 'cas' && outcome === 'ok' && output === null ? true : output,
    outcome,
    start,
    end: outcome === 'unknown' ? Infinity : ret,
    place:
      callLine === undefined
        ? { unit: 'event', start, ...(isAnswered && { end: ret }) }
        : { unit: 'line', start: callLine, ...(isAnswered && { end: number('retLine') ?? callLine }) },
    ...(callMs !== undefined && {
      time: {
        unit: 'us',
        start: msToMicros(callMs),
        ...(isAnswered && retMs !== undefined && { end: msToMicros(retMs) }),
      },
    }),
  }
}

/** An object in a JSON text, which knows its place for errors. */
class JsonFields {
  readonly source: Source
  readonly path: Path
  private readonly fields: Readonly<Record<string, unknown>>

  /** Throws a `HistoryError` if it is no object. */
  constructor(source: Source, path: Path, json: unknown, what: string) {
    if (!isObject(json)) throw errorAt(source, jsonPlace(source.text, path), `found ${shown(json)}`, what)
    this.source = source
    this.path = path
    this.fields = json
  }

  names(): readonly string[] {
    return Object.keys(this.fields)
  }

  /** What the field holds, if that passes; undefined where it is left out. Throws a `HistoryError`. */
  optional<T>(name: string, read: (json: unknown) => T | undefined, expected: string): T | undefined {
    const json = Object.hasOwn(this.fields, name) ? this.fields[name] : undefined
    if (json === undefined) return undefined
    const value = read(json)
    if (value === undefined) throw this.wrong(name, `found ${shown(json)} for ${name}`, expected)
    return value
  }

  required<T>(name: string, read: (json: unknown) => T | undefined, expected: string): T {
    const value = this.optional(name, read, expected)
    if (value === undefined) throw this.wrong(name, `found no ${name}`, expected)
    return value
  }

  /** A field that is a list of objects; none where it is left out. */
  objects(name: string, what: string): readonly JsonFields[] | undefined {
    const list = this.optional(name, (json) => (Array.isArray(json) ? (json as unknown[]) : undefined), `a list`)
    return list?.map((each, i) => new JsonFields(this.source, [...this.path, name, i], each, what))
  }

  wrong(name: string, found: string, expected: string): HistoryError {
    return errorAt(this.source, jsonPlace(this.source.text, [...this.path, name]), found, expected)
  }
}

function numberIn(json: unknown): number | undefined {
  const number = typeof json === 'number' ? json : Number(getEdnLiteralText(json))
  return Number.isFinite(number) ? number : undefined
}
const textIn = (json: unknown) => (typeof json === 'string' ? json : undefined)
const oneOf =
  <T extends string>(names: readonly T[]) =>
  (json: unknown): T | undefined =>
    names.find((name) => name === json)

function shown(json: unknown): string {
  const text = JSON.stringify(json) ?? 'nothing'
  return text.length > 40 ? `${text.slice(0, 40)}…` : text
}
