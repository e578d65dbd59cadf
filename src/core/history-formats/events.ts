import { toCanonicalEdn } from '../checkers/edn-literals.ts'
import { formsIn, type Form } from './edn.ts'
import { nameIn, valueOf } from './edn-value.ts'
import { entryTypes, isEntryType, isOfNemesis, type Entry } from './entry.ts'
import { errorAt, HistoryError } from './error.ts'
import { standardName } from './functions.ts'
import { fieldNames } from './keys.ts'
import { noteOnFields } from './notes.ts'
import { Pairing } from './pairing.ts'
import { LineCounter, type Source } from './source.ts'

/**
 * A history of Jepsen, Knossos, Elle or Porcupine: maps with :type, :value, mostly :process (or :client) and :f, perhaps :key and :time (ns), in a
 * vector or one after the other; or the same as JSON. Throws a `HistoryError`.
 */
export function readEvents(source: Source, notation: 'edn' | 'json'): ReturnType<Pairing['finish']> {
  const lines = new LineCounter(source.text)
  const entries: Entry[] = []
  const ignored = new Set<string>()
  for (const form of formsIn(source, notation)) {
    const fields = fieldsIn(form, source)
    const entry = entryOf(fields, {
      source,
      at: form.at,
      place: entries.length + 1,
      line: lines.lineAt(form.at),
    })
    entries.push(entry)
    if (isOfNemesis(entry)) continue
    for (const name of fields.keys()) if (!knownFields.has(name)) ignored.add(name)
    if (entry.time === undefined && !isNothing(fields.get('time'))) ignored.add('time')
  }
  const countsEvents = sharesLines(entries)
  const pairing = new Pairing('maps')
  for (const entry of entries) pairing.take(countsEvents ? { ...entry, line: entry.place, unit: 'event' } : entry)
  const { notes, ...paired } = pairing.finish()
  const times = entries.flatMap(({ time, line }) => (time === undefined ? [] : [{ time, line }]))
  const early = times.find(({ time }, i) => time < (times[i - 1]?.time ?? time))
  return {
    ...paired,
    notes: [
      ...(countsEvents ? ['Several operations share a line, so events are numbered instead, starting at 1.'] : []),
      ...(early
        ? [`The timestamps are not in order (first on line ${early.line}). The check uses the order of the file.`]
        : []),
      ...noteOnFields(ignored),
      ...notes,
    ],
  }
}

/** Fields that are read, or that cannot affect a result. */
const knownFields = new Set<string>([
  ...'type process client f time index error exception final? final'.split(' '),
  ...Object.values(fieldNames).flat(),
])

/** Whether some line has two invocations or two completions. */
function sharesLines(entries: readonly Entry[]): boolean {
  return new Set(entries.map(({ line, type }) => (type === 'invoke' ? line : -line))).size < entries.length
}

/** `#jepsen.history.Op{…}` is a map too. */
const untagged = (form: Form): Form => (form.kind === 'tagged' ? untagged(form.form) : form)

const example = 'operations such as {:process 0, :type :invoke, :f :read, :value nil}'

function fieldsIn(form: Form, source: Source): ReadonlyMap<string, Form> {
  const map = untagged(form)
  if (map.kind !== 'map') throw errorAt(source, form.at, 'found no map', example)
  const fields = new Map<string, Form>()
  for (const [key, value] of map.entries) {
    const name = nameIn(key) ?? toCanonicalEdn(valueOf(key, source))
    if (fields.has(name)) throw errorAt(source, key.at, `found the field ${name} a second time`, 'each field once')
    fields.set(name, value)
  }
  return fields
}

/** Whether the text begins like a history of maps, even if a later part cannot be read. */
export function startsWithOperation(source: Source): boolean {
  // The first operation itself may be damaged.
  if (/^[^{}]*\{[^{}]*:type\s+:(?:invoke|ok|fail|info)\b/.test(source.text)) return true
  const [first] = formsIn(source, 'edn')
  return first !== undefined && fieldsIn(first, source).has('type')
}

function entryOf(fields: ReadonlyMap<string, Form>, where: Pick<Entry, 'source' | 'at' | 'place' | 'line'>): Entry {
  const { source, at } = where
  const typeForm = fields.get('type')
  if (!typeForm) throw errorAt(source, at, 'found an operation without :type', example)
  const type = nameIn(typeForm) ?? ''
  if (!isEntryType(type)) throw errorAt(source, typeForm.at, 'found an unknown :type', `one of ${entryTypes}`)
  const process = processOf(fields.get('process') ?? fields.get('client'), source)
  const f = functionOf(fields.get('f'), source, process)
  const time = timeOf(fields.get('time'))
  const field = (part: keyof typeof fieldNames) => fieldNames[part].map((name) => fields.get(name)).find(Boolean)
  const [from, to = field('value'), named] = [field('from'), field('to'), field('key')]
  const told: Form | undefined = f === 'cas' && from && to ? { at, kind: 'list', items: [from, to] } : field('value')
  const { key, value } = contentOf(told, { source, process, type })
  const final = fields.get('final?') ?? fields.get('final')
  return {
    ...where,
    unit: 'line',
    ...(time !== undefined && { time }),
    ...(process !== undefined && { process }),
    type,
    ...(f !== undefined && { f }),
    key: (named ? valueOf(named, source) : null) ?? key,
    value,
    ...(final?.kind === 'atom' && final.value === true && { isFinal: true }),
  }
}

/** The value of an event, and its key if the value is a tagged tuple of `jepsen.independent`. Throws a `HistoryError`. */
export function contentOf(
  form: Form | undefined,
  { source, process, type }: Pick<Entry, 'source' | 'type'> & { readonly process: string | undefined },
): Pick<Entry, 'key' | 'value'> {
  try {
    const tuple = form?.kind === 'tagged' && /(?:tuple|MapEntry)$/i.test(form.tag) ? form.form : undefined
    const [key, value, ...more] = tuple?.kind === 'list' ? tuple.items : []
    if (value && more.length === 0) return { key: valueOf(key, source), value: valueOf(value, source) }
    return { key: null, value: valueOf(tuple ?? form, source) }
  } catch (error) {
    // An error description and a nemesis operation can contain any Clojure object.
    const isNeeded = (type === 'invoke' || type === 'ok') && !isOfNemesis({ process, type })
    if (isNeeded || !(error instanceof HistoryError)) throw error
    return { key: null, value: null }
  }
}

const isNothing = (form: Form | undefined) => form === undefined || (form.kind === 'atom' && form.value === null)

/** undefined: nobody says. Throws a `HistoryError` for what is no name. */
export function processOf(form: Form | undefined, source: Source): string | undefined {
  if (!form || isNothing(form)) return undefined
  const process = form.kind === 'atom' && typeof form.value === 'number' ? String(form.value) : nameIn(form)
  if (process === undefined) throw errorAt(source, form.at, 'found a :process that is none', 'a number or :nemesis')
  return process
}

/** Reads a function name. A client's function gets its standard name. Throws a `HistoryError` if the form is not a name. */
export function functionOf(form: Form | undefined, source: Source, process: string | undefined): string | undefined {
  if (!form || isNothing(form)) return undefined
  const f = nameIn(form)
  if (f === undefined) throw errorAt(source, form.at, 'found an :f that is no name', 'a keyword such as :read')
  return process === 'nemesis' ? f : (standardName(f) ?? f)
}

/** From nanoseconds. */
function timeOf(form: Form | undefined): number | undefined {
  return form?.kind === 'atom' && typeof form.value === 'number' ? form.value / 1000 : undefined
}
