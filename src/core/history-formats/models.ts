import type { OpKind, InitialValue, ModelName } from '../checkers/history.ts'
import { isPlainString, toJsonWithEdn } from '../checkers/edn-literals.ts'
import { inferFinalReads } from '../checkers/maelstrom/counter.ts'
import type { Value } from '../engine/protocol.ts'
import type { Draft } from './parsed-history.ts'
import { isCollection, nameOf } from './edn-value.ts'
import { isCount } from './functions.ts'
import type { StepName } from './steps.ts'

interface ModelFacts {
  /** What every key holds where nobody says so. */
  readonly initial: InitialValue
  /** By what it is told. */
  readonly sign: string
  /** What the steps of its transactions do. */
  readonly steps?: readonly StepName[]
}

export const models: Readonly<Record<ModelName, ModelFacts>> = {
  register: { initial: { value: null }, sign: 'it is read and written' },
  'cas-register': { initial: { value: null }, sign: 'values are compared and set' },
  'multi-register': {
    initial: 'any',
    sign: 'transactions call their steps read and write, as Knossos does',
    steps: ['read', 'write'],
  },
  kv: { initial: { value: '' }, sign: 'texts are put and got' },
  mutex: { initial: { value: null }, sign: 'it is acquired and released' },
  list: { initial: { value: [] }, sign: 'values are appended' },
  set: { initial: { value: [] }, sign: 'reads list what was put in' },
  counter: { initial: { value: 0 }, sign: 'numbers are added and a number is read' },
  'fifo-queue': { initial: { value: [] }, sign: 'values are enqueued and dequeued' },
  'unordered-queue': { initial: { value: [] }, sign: 'values are enqueued and dequeued' },
  // Whoever tests lists begins with empty ones (Elle).
  'list-append': {
    initial: { value: [] },
    sign: 'transactions append to lists',
    steps: ['read', 'append'],
  },
  // Transactions on rows are mostly recorded from the middle of a database's life.
  'rw-register': { initial: 'any', sign: 'transactions read and write', steps: ['read', 'write', 'select'] },
  echo: { initial: { value: null }, sign: "it has Maelstrom's echo operations" },
  'unique-ids': { initial: { value: null }, sign: "it has Maelstrom's generate operations" },
  broadcast: { initial: { value: [] }, sign: "it has Maelstrom's broadcast operations" },
  'g-set': { initial: { value: [] }, sign: 'it adds elements and ends with final reads, as Maelstrom does' },
  'g-counter': {
    initial: { value: 0 },
    sign: 'it adds numbers and ends with final reads, as Maelstrom does',
  },
  'pn-counter': {
    initial: { value: 0 },
    sign: 'it adds and subtracts numbers and ends with final reads, as Maelstrom does',
  },
}

/** The model that operations are about, where nobody names it: by what they do, and by what kind of values they do it with. */
export function modelOf(drafts: readonly Draft[]): ModelName {
  const done = new Set(drafts.map(({ does }) => does))
  const shown = drafts.flatMap(({ does, output }) => (does === 'read' && output !== null ? [output] : []))
  if (done.has('txn')) return modelOfSteps(drafts.flatMap(({ input, output }) => [...listOf(input), ...listOf(output)]))
  if (done.has('echo')) return 'echo'
  if (done.has('generate')) return 'unique-ids'
  if (done.has('broadcast')) return 'broadcast'
  if (done.has('acquire') || done.has('release')) return 'mutex'
  if (done.has('enqueue') || done.has('dequeue')) return 'fifo-queue'
  const isCounted = shown.some((value) => typeof value === 'number') || drafts.some(({ told }) => isCount(told.f))
  if (done.has('add')) {
    if (!endsWithFinalReads(drafts, isCounted)) return isCounted ? 'counter' : 'set'
    const subtracts = drafts.some(({ input }) => typeof input === 'number' && input < 0)
    return isCounted ? (subtracts ? 'pn-counter' : 'g-counter') : 'g-set'
  }
  if (done.has('cas')) return 'cas-register'
  const given = drafts.flatMap(({ does, input }) => (does === 'read' ? [] : [input]))
  const isAboutTexts = [...shown, ...given].every((value) => value === null || isPlainString(value))
  if (done.has('append')) return isAboutTexts ? 'kv' : 'list'
  // Jepsen's comments test writes one by one what it reads all at once.
  if (shown.length > 0 && given.length > 0 && shown.every(isCollection) && !given.some(isCollection)) return 'set'
  return isAboutTexts && drafts.some(({ told }) => told.f === 'get' || told.f === 'put') ? 'kv' : 'register'
}

/**
 * Whether a history of adds and reads looks like one of Maelstrom's eventually consistent workloads. Maelstrom marks the final reads of a
 * counter with `:final?`, but not those of a set, and its logs show no marks at all. Without marks, the shape has to show it.
 */
function endsWithFinalReads(drafts: readonly Draft[], isCounter: boolean): boolean {
  if (drafts.some(({ told }) => told.isFinal)) return true
  const fits = ({ told: { origin, f, key }, does, output }: Draft): boolean =>
    key === null &&
    (f === 'add' || f === 'read') &&
    (isCounter
      ? origin === 'log'
      : origin !== undefined && (does === 'add' || output === null || Array.isArray(output)))
  if (!drafts.every(fits) || drafts.filter(({ output }) => output !== null).length < 2) return false
  const readers = new Set(
    inferFinalReads(drafts.map(({ told, does }) => ({ ...told, does }))).map(({ process }) => process),
  )
  if (readers.size === 0 || !isCounter) return readers.size > 0
  const crashed = new Set(drafts.flatMap(({ told }) => (told.outcome === 'unknown' ? [told.process] : [])))
  return drafts.every(({ told }) => readers.has(told.process) || crashed.has(told.process))
}

function modelOfSteps(steps: readonly Value[]): ModelName {
  const parts = steps.map(listOf).map(([name, , value]) => [nameOf(name), value] as const)
  const names = new Set(parts.map(([name]) => name))
  if (names.has('append') || parts.some(([name, value]) => (name === 'r' || name === 'read') && Array.isArray(value)))
    return names.has('w') || names.has('write') ? 'rw-register' : 'list-append'
  const isOfKnossos = names.size > 0 && [...names].every((name) => name === 'read' || name === 'write')
  return isOfKnossos ? 'multi-register' : 'rw-register'
}

const listOf = (value: Value): readonly Value[] => (Array.isArray(value) ? value : [])

/** What is put in one by one and read all at once is a set, whatever that is called. */
export function doesAs({ does }: Draft, model: ModelName): OpKind {
  const isInsert = does === 'write' || does === 'add' || does === 'broadcast'
  if (!isInsert || !isSetModel(model)) return does
  return model === 'broadcast' ? 'broadcast' : 'add'
}

export const isSetModel = (model: ModelName): boolean => model === 'set' || model === 'g-set' || model === 'broadcast'

/** A value of a kind that the model never holds: then it is the wrong model, not a wrong answer. */
export function misfitOf(
  { does, input, output }: Draft,
  model: ModelName,
): readonly [found: string, expected: string] | undefined {
  const isRead = does === 'read'
  const value = isRead ? output : input
  if (isRead && value === null) return undefined
  const what = () =>
    `found ${toJsonWithEdn(value)} ${isRead ? 'read from' : does === 'write' ? 'written to' : 'added to'} a ${model}`
  if (isSetModel(model) && isRead && !isCollection(value))
    return [what(), 'a list of what is in it, or another model, such as counter']
  if (model === 'counter' && typeof value !== 'number') return [what(), 'a number, or another model, such as set']
  if ((model === 'g-counter' || model === 'pn-counter') && !Number.isSafeInteger(value))
    return [what(), 'an integer, or another model, such as counter']
  if (model === 'kv' && value !== null && !isPlainString(value))
    return [what(), 'a string, or another model, such as register']
  return undefined
}
