import type { Value, Outcome } from '../engine/protocol.ts'
import type { Told } from './parsed-history.ts'
import { dealsOf, isOfEtcd, type Deal } from './etcd.ts'
import { understood } from './interpret.ts'
import { standardName } from './functions.ts'
import { noteOnTold } from './notes.ts'
import { fieldsOf, operationsIn, wrongIn, type Operation, type Fields } from './porcupine.ts'
import type { Recorded } from './raw-history.ts'
import type { Source } from './source.ts'
import { isObject, valueOfJson } from './json-values.ts'

/** A history of Porcupine's, in one file or in one for each client. Throws a `HistoryError`. */
export function readPorcupine(sources: readonly Source[], id: string): Recorded {
  const operations = operationsIn(sources)
  if (operations.some(({ input }) => isOfEtcd(input))) return { id, ...readEtcd(operations) }
  const hasLines = areOnOwnLines(operations)
  const told = operations.map((each) => toldOf(each, actOf(each), hasLines))
  const where = (passes: (operation: Operation, told: Told) => boolean) =>
    told.filter((each, i) => passes(operations[i] as Operation, each))
  const notes = [
    ...noteOnTold(
      where(({ input }) => ['number', 'boolean'].includes(typeof functionField(fieldsOf(input)))),
      "Operation codes are read as in Porcupine's tests: 0, 1, 2 are get, put, append with a key, or else read, write, cas; true is read",
    ),
    ...noteOnTold(
      where(({ output }, { outcome }) => output !== undefined && outcome === 'unknown'),
      'An operation that returned an error may or may not have taken effect',
    ),
  ]
  return { id, drafts: understood(told), bands: [], notes }
}

const areOnOwnLines = (operations: readonly Operation[]): boolean =>
  new Set(operations.map(({ line, source }) => `${line} ${source.name}`)).size === operations.length

/** Whether no client is in two of the files. */
export function areOfOneRun(sources: readonly Source[]): boolean {
  const clients = sources.flatMap((source) => [...new Set(operationsIn([source]).map(({ client }) => client))])
  return new Set(clients).size === clients.length
}

function readEtcd(operations: readonly Operation[]): Omit<Recorded, 'id'> {
  const all = dealsOf(operations)
  const hasLines = areOnOwnLines(operations)
  const isPlain = all.flat().every((deal) => plainOf(deal) !== undefined)
  const told = operations.flatMap((operation, place) =>
    (all[place] ?? []).flatMap((deal, part) => {
      const act = isPlain ? plainOf(deal) : txnOf(deal)
      return act ? [toldOf(operation, act, hasLines, part)] : []
    }),
  )
  const idle = operations.filter((_, place) => all[place]?.length === 0)
  const [first] = idle
  return {
    drafts: understood(told),
    bands: [],
    stated: { initial: { value: null } },
    ...(first && {
      leftOut: { count: idle.length, line: first.line, text: String(fieldsOf(first.input)['type']) },
    }),
  }
}

/** What concerns one key, if it is a read, a write or a compare-and-set. */
function plainOf({ steps, outcome, refused }: Deal): Act | undefined {
  if (refused) {
    const [key, expected, next] = refused
    return { f: 'cas', key, input: [expected, next], output: false, outcome }
  }
  const [first, second, ...more] = steps
  if (!first || more.length > 0) return undefined
  const [does, key, value] = first
  if (!second) {
    const isRead = does === 'read'
    return { f: does, key, input: isRead ? null : value, output: isRead ? value : null, outcome }
  }
  if (does !== 'read' || second[0] !== 'write' || second[1] !== key) return undefined
  return { f: 'cas', key, input: [value, second[2]], output: true, outcome }
}

/** What concerns several keys at once. */
function txnOf({ steps, outcome }: Deal): Act | undefined {
  if (steps.length === 0) return undefined
  const asked = steps.map(([does, key, value]): Value => [does, key, does === 'read' ? null : value])
  return { f: 'txn', key: '', input: asked, output: outcome === 'ok' ? steps : null, outcome }
}

function toldOf(operation: Operation, act: Act, hasLines: boolean, part = 0): Told {
  const { source, at, line, client, start, end, times } = operation
  const isKnown = act.outcome !== 'unknown' && end < Infinity
  return {
    source,
    at,
    ...act,
    ...(part > 0 && { id: `${start}.${part}` }),
    number: start,
    process: client,
    // Several things that one request may have done.
    start: start + part / 1000,
    end: isKnown ? end : Infinity,
    place: hasLines
      ? { unit: 'line', start: line, ...(isKnown && { end: line }) }
      : { unit: 'event', start, ...(isKnown && { end }) },
    ...(times && { time: { unit: 'us', start: times[0], ...(isKnown && { end: times[1] }) } }),
  }
}

/** What an operation did, in the words of Jepsen's histories. */
interface Act {
  readonly f: string
  readonly key: Value
  readonly input: Value
  readonly output: Value
  readonly outcome: Outcome
}

/** Where an input says what is done, to what, and with what. */
const names = {
  f: ['op', 'type', 'kind', 'f', 'func', 'function', 'method', 'operation', 'action', 'command', 'cmd', 'name'],
  key: ['key', 'k'],
  value: ['value', 'val', 'v', 'arg', 'new', 'newvalue', 'to', 'data', 'result'],
  expected: ['expected', 'old', 'oldvalue', 'from', 'compare'],
} as const

/** By number Porcupine's own tests and the labs of MIT 6.5840 tell them. */
const numbered = { ofKeys: ['get', 'put', 'append'], ofOne: ['read', 'write', 'cas'] } as const

/** What an operation says by itself. Throws a `HistoryError` where nobody can tell what was asked for. */
function actOf(operation: Operation): Act {
  const asked = fieldsOf(operation.input)
  const f = functionIn(asked)
  if (f === undefined) {
    const told = (JSON.stringify(operation.input) ?? 'nothing').slice(0, 60)
    const isBare = isObject(operation.input) && Object.keys(asked).length === 0
    throw wrongIn(
      operation,
      `found the input ${told}, which does not say what was asked for`,
      `one such as {"Op":"put","Key":"x","Value":1}${isBare ? '; Go leaves out the fields whose names begin with a small letter' : ''}`,
    )
  }
  const key = valueIn(asked, names.key)
  const value = valueIn(asked, names.value) ?? valueIn(asked, f === 'cas' ? ['arg2'] : ['arg1'])
  const expected = valueIn(asked, names.expected) ?? valueIn(asked, ['arg1'])
  return {
    f,
    key,
    input: f === 'cas' ? [expected, value] : f === 'delete' ? null : value,
    ...answerOf(operation.output, f),
  }
}

const functionField = (asked: Fields): unknown =>
  names.f.map((name) => asked[name]).find((each) => each !== undefined && each !== null)

function functionIn(asked: Fields): string | undefined {
  const told = functionField(asked)
  if (typeof told === 'number') return numbered['key' in asked ? 'ofKeys' : 'ofOne'][told]
  if (typeof told === 'boolean') return told ? 'read' : 'write'
  if (typeof told === 'string') return standardName(told)
  // {"Put": true, "Key": …}
  const flag = Object.keys(asked).find((name) => typeof asked[name] === 'boolean' && standardName(name) !== undefined)
  const f = flag === undefined ? undefined : standardName(flag)
  if (flag === undefined || asked[flag] === true) return f
  return f === 'read' || f === 'get' ? 'write' : 'read'
}

/** A value of its own, or one with what became of it; of what is only done nothing, or that it was refused. */
function answerOf(output: unknown, f: string): Pick<Act, 'output' | 'outcome'> {
  if (output === undefined) return { output: null, outcome: 'unknown' }
  const told = fieldsOf(output)
  const error = [told['err'], told['error']].find((each) => typeof each === 'string') ?? ''
  const isLost = ['unknown', 'timeout', 'timedout'].some((name) => told[name] === true)
  if (isLost || (error !== '' && !/^ok$|^errnokey$|not.?found|no.?such/i.test(error)))
    return { output: null, outcome: 'unknown' }
  const isNot = (...all: readonly string[]) => all.some((name) => told[name] === false)
  const isRefused = output === false || isNot('ok', 'success', 'succeeded', 'swapped')
  if (f === 'cas') return { output: !isRefused, outcome: 'ok' }
  if (f === 'acquire' || f === 'release') return { output: isRefused ? false : null, outcome: 'ok' }
  if (!tells.includes(f) || isNot('ok', 'found', 'exists')) return { output: null, outcome: 'ok' }
  const isEmpty = isObject(output) && Object.keys(output).length === 0
  // An object without any of the usual fields is itself the value.
  const isWrapper = Object.keys(told).some((name) => [...names.value, ...statusFields].includes(name))
  return {
    output: isWrapper ? valueIn(told, names.value) : valueOfJson(isEmpty ? null : output),
    outcome: 'ok',
  }
}

const tells = ['read', 'get', 'dequeue', 'drain', 'echo', 'generate']
const statusFields = ['ok', 'found', 'exists', 'err', 'error', 'unknown', 'timeout', 'timedout']

const valueIn = (fields: Fields, all: readonly string[]): Value =>
  valueOfJson(all.map((name) => fields[name]).find((each) => each !== undefined))
