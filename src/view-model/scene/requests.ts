import type { Micros, Op, OperationSpec, Outcome, Protocol, Value } from '../../core/engine/protocol.ts'
import type { Plan } from '../../core/engine/plan.ts'
import { wasAwaited, type OperationRecord } from '../../core/engine/world.ts'
import { fillTemplate, translate } from '../../lib/i18n.ts'
import { commas, listOf, nameOf, timeText } from './display-names.ts'
import { idsIn } from './naming.ts'
import { strings } from './intervention-label-strings.ts'

/** What is asked for and answered, in the same words wherever it is said: ledger, history, captions, packets, checks of files. */

export function valueText(value: Value | undefined): string {
  if (value === undefined || value === null || value === '') return strings.nothing()
  return typeof value === 'object' ? `[${value.map(valueText).join(', ')}]` : String(value)
}

/** What somebody has typed: a number, a truth value, nothing or a list where it reads as one, else a text. */
export function valueFrom(text: string): Value {
  const trimmed = text.trim()
  if (['', 'nil', strings.nothing()].includes(trimmed)) return null
  try {
    const value: unknown = JSON.parse(trimmed)
    return typeof value === 'object' && value !== null && !Array.isArray(value) ? trimmed : (value as Value)
  } catch {
    return trimmed
  }
}

/** What was answered: a list without its brackets. */
export function answerText(value: Value | undefined): string {
  if (!Array.isArray(value)) return valueText(value)
  return value.length === 0 ? strings.nothing() : commas(value.map(valueText))
}

/** It changes nothing: nobody minds whether it was done. */
export function isReadOnly({ op, txn }: Op, { operations }: Protocol): boolean {
  if (txn) return txn.every((step) => step.do !== 'write')
  const { semantics: does, changes } = operations.find((operation) => operation.op === op) ?? {}
  return does === 'read' || changes === false
}

/** A transaction is a list of steps, which no form asks for: without them it would do nothing. */
export const isPlain = ({ semantics: does, takes }: OperationSpec): boolean => does !== 'txn' || takes.length > 0

/** A value that nobody has written yet, by which one can see what becomes of it; a compare-and-set replaces the last one by it. */
export function newValue(
  { semantics: does }: OperationSpec,
  earlier: readonly { readonly value?: Value | undefined }[],
): number | readonly [number, number] {
  const values = earlier.flatMap(({ value }) => value ?? [])
  const last = Math.max(0, ...values.filter((value) => typeof value === 'number'))
  return does === 'cas' ? [last, last + 1] : last + 1
}

interface Request {
  readonly op: string
  readonly key?: string | undefined
  readonly value?: Value | undefined
  readonly to?: string | undefined
}

/** What is asked for, short: `x = 2`, `read x`, `append 2 to x`, or as the protocol says it. */
export function requestText({ op, key, value, to }: Request, plan: Plan): string {
  const name = (id: string): string => nameOf(plan, id)
  const operation = plan.protocol.operations.find((one) => one.op === op)
  const about = key === undefined ? '' : name(key)
  const sentence = operation?.template
  // What is left out is for the protocol to choose: nothing is said of it.
  const isWhole =
    (key !== undefined || !sentence?.includes('{key}')) && (value !== undefined || !sentence?.includes('{value}'))
  if (sentence !== undefined && isWhole) {
    const given = operation?.serverArgument?.in === 'value' ? idsIn(value) : value
    const values = Array.isArray(given) ? listOf(given.map((each) => name(valueText(each)))) : name(valueText(given))
    return fillTemplate(translate(sentence), {
      key: about,
      value: values === '' ? strings.nothing() : values,
      to: to === undefined ? strings.anybody() : name(to),
    })
  }
  // `insert Ana`, and `3 = Ana` once the service has given the row its key.
  const isKeyless = key === undefined && operation?.semantics === 'write' && !operation.takes.includes('key')
  const plain = isKeyless ? undefined : deedText(operation?.semantics ?? op, key ?? '', value)
  if (plain !== undefined) return plain
  const label = translate(operation?.label ?? op).toLowerCase()
  const what = [about, ...(value === undefined ? [] : [valueText(value)])].filter(Boolean).join(' ')
  return what === '' ? label : strings.operationOn({ operation: label, what })
}

/** What is appended says enough: a run seldom has more than one list. */
export function shortRequest(op: Request, plan: Plan): string {
  const { semantics: does, template: own } = plan.protocol.operations.find((operation) => operation.op === op.op) ?? {}
  const { key: _key, ...keyless } = op
  return requestText(own === undefined && (does === 'append' || does === 'add') ? keyless : op, plan)
}

/** Within a sentence: what is no `x = 2` stands in quotes. */
export function quoted(request: Request, plan: Plan): string {
  const text = requestText(request, plan)
  return /^\S+ = /.test(text) ? text : strings.quoted({ request: text })
}

/** What everybody calls the same; undefined for anything else. */
function deedText(does: string, key: string, input: Value | undefined): string | undefined {
  const value = valueText(input)
  switch (does) {
    case 'write':
      return key === '' ? strings.write({ value }) : `${key} = ${value}`
    case 'read':
      return key === '' ? strings.read() : strings.readKey({ key })
    case 'cas': {
      const [expected, next] = Array.isArray(input) ? (input as readonly Value[]) : []
      const change = { expected: valueText(expected), next: valueText(next) }
      return key === '' ? strings.cas(change) : strings.casKey({ key, ...change })
    }
    case 'append':
      return key === '' ? strings.append({ value }) : strings.appendTo({ value, key })
    case 'add':
      return key === '' ? strings.add({ value }) : strings.addTo({ value, key })
    case 'enqueue':
      return key === '' ? strings.enqueue({ value }) : strings.enqueueIn({ value, key })
    case 'dequeue':
      return key === '' ? strings.dequeue() : strings.dequeueFrom({ key })
    case 'acquire':
      return key === '' ? strings.lock() : strings.lockKey({ key })
    case 'release':
      return key === '' ? strings.unlock() : strings.unlockKey({ key })
    default:
      return undefined
  }
}

const deeds: Readonly<Record<string, (values: { readonly rows: string }) => string>> = {
  read: strings.reads,
  r: strings.reads,
  select: strings.finds,
  append: strings.appends,
}

/** What a transaction does, as its history has it: `finds ana = 1 and ben = 1, writes ana = 0`. */
export function stepsText(steps: Value | undefined): string {
  const groups: { readonly say: (values: { readonly rows: string }) => string; readonly rows: string[] }[] = []
  for (const step of rowsIn(steps)) {
    const [does, ...row] = rowsIn(step)
    const say = deeds[String(does)] ?? strings.writes
    // A search tells with its rows what it has looked for.
    const rows = does === 'select' ? rowsIn(row[1]).map((each) => rowText(rowsIn(each))) : [rowText(row)]
    const last = groups.at(-1)
    if (last?.say === say) last.rows.push(...rows)
    else groups.push({ say, rows })
  }
  return commas(groups.map(({ say, rows }) => say({ rows: rows.length === 0 ? strings.nothing() : listOf(rows) })))
}

const rowsIn = (value: Value | undefined): readonly Value[] => (Array.isArray(value) ? (value as readonly Value[]) : [])

const rowText = ([key, value]: readonly Value[]): string => `${valueText(key)} = ${valueText(value)}`

/** What was answered when its client had gone on: `answered late, at 3.63 s`. Nothing is late for whoever never waited. */
export const lateText = (record: OperationRecord, at: Micros, plan: Plan): string =>
  strings[wasAwaited(record) ? 'answeredLate' : 'answeredAt']({ time: timeText(at, plan) })

/** Whether the answer says that nothing was done: a compare-and-set that found something else, a lock that is taken. */
export const isRefused = ({ outcome, value }: Pick<OperationRecord, 'outcome' | 'value'>, does?: string): boolean =>
  outcome === 'ok' && value === false && (does === 'cas' || does === 'acquire' || does === 'release')

/** An operation of a client, whoever recorded it. */
interface Done {
  readonly does: string
  readonly key: string
  readonly input: Value
  readonly output: Value
  readonly outcome: Outcome
}

/** A call and its answer, short: `x = 2`, `read x → 1`, `set x from 1 to 2 ✗`. */
export function callText({ does, key, input, output, outcome }: Done): string {
  const isAnswered = outcome === 'ok'
  if (does === 'txn') return stepsText(isAnswered ? output : input)
  const asked = deedText(does, key, input) ?? (input === null ? does : `${does} ${valueText(input)}`)
  return answered(asked, { outcome, value: output }, does)
}

/** The same of a call of a run, in the protocol's own words. */
export function recordText(record: OperationRecord, plan: Plan): string {
  const does = plan.protocol.operations.find(({ op }) => op === record.op.op)?.semantics
  if (does === 'txn' && record.outcome === 'ok') return stepsText(record.value)
  return answered(requestText(record.op, plan), record, does)
}

function answered(asked: string, answer: Pick<OperationRecord, 'outcome' | 'value'>, does?: string): string {
  if (isRefused(answer, does)) return `${asked} ✗`
  // What is not judged is a question where its answer says something.
  const isRead =
    ['read', 'dequeue', 'echo', 'generate'].includes(does ?? '') || (does === undefined && answer.value !== undefined)
  return isRead && answer.outcome === 'ok' ? `${asked} → ${answerText(answer.value)}` : asked
}
