import { groupBy } from '../../../lib/lists.ts'
import {
  NOTATION_NAME_PATTERN,
  NotationError,
  parseNotationLine,
  splitListItems,
  stripListBrackets,
  type NotationLine,
  type NotationSource,
} from '../notation.ts'
import { formatSetting, readConvention } from '../settings.ts'

/** The order of an operation that ends at the time at which another starts. The first is the default. */
export const tieConventions = [
  { value: 'concurrent', label: 'Equal end and start: concurrent' },
  { value: 'ordered', label: 'Equal end and start: ordered' },
] as const

/** Stands for the initial value of a key, unless an operation stores it. */
export const NIL_VALUE = 'nil'

export interface HistoryOperation {
  /** The index of the row. */
  readonly client: number
  readonly customName?: string
  /** `cas` succeeded, and `failed-cas` saw a value other than `expected`. */
  readonly action: 'read' | 'write' | 'cas' | 'failed-cas'
  readonly key: string
  /** The result of a read, or the new value. */
  readonly value: string
  readonly expected?: string
  /** Both are 0 in a history without times. `end` is `Infinity` for a write that never returned. */
  readonly start: number
  readonly end: number
}

export interface HistoryCase {
  readonly clients: readonly { readonly name: string; readonly line: number }[]
  /** Row by row, left to right. */
  readonly operations: readonly HistoryOperation[]
  readonly isTimed: boolean
  /** The key `''` gives the value of all other keys. */
  readonly initial: readonly (readonly [key: string, value: string])[]
  readonly ties?: (typeof tieConventions)[number]['value'] | undefined
}

const WORD = String.raw`[\p{L}\p{M}\p{N}_']`
const VALUE = String.raw`(?:${WORD}+|[+-]\d+|⊥)(?!${WORD})`
const TIME = String.raw`[+-]?\d+(?:\.\d+)?(?:e[+-]?\d+)?|inf(?:inity)?|∞`
const OPERATION = new RegExp(
  String.raw`(?:(${NOTATION_NAME_PATTERN}) ?= ?)?(read|write|cas|r|w)(?:_?\d+)? ?\(([^()]*)\)` +
    String.raw`(?: ?(?:(?:=|:|->) ?)?(${VALUE})(?! ?[(=]))?` +
    String.raw`(?: ?\[ ?(${TIME})(?: ?[,;] ?| )(${TIME}) ?\])?[ ,;]*`,
  'iuy',
)
const IS_KEY = new RegExp(`^${WORD}+$`, 'u')
const IS_VALUE = new RegExp(`^${VALUE}$`, 'u')

const readValue = (text: string): string => (/^(nil|null|⊥)$/i.test(text) ? NIL_VALUE : text)

function readTime(line: NotationLine, text: string): number {
  if (/^[i∞]/i.test(text)) return Infinity
  if (Math.abs(Number(text)) <= Number.MAX_SAFE_INTEGER) return Number(text) + 0
  throw new NotationError(
    line.number,
    'range',
    `The time ${text} is too large.`,
    'Use smaller times in the same order.',
  )
}

function readCall(word: string, items: readonly string[]): Omit<HistoryOperation, 'client' | 'start' | 'end'> | null {
  const [key = '', first = '', second = '', result = ''] = items
  if (!IS_KEY.test(key) || !items.slice(1).every((item) => IS_VALUE.test(item))) return null
  if (!/^c/i.test(word))
    return items.length === 2 ? { action: /^r/i.test(word) ? 'read' : 'write', key, value: readValue(first) } : null
  if (items.length !== 4 || !/^(ok|true|fail|false)$/i.test(result)) return null
  const action = /^f/i.test(result) ? 'failed-cas' : 'cas'
  return { action, key, expected: readValue(first), value: readValue(second) }
}

/** An operation without times gets NaN. */
function readRow(line: NotationLine, rest: string, client: number): HistoryOperation[] {
  const text = stripListBrackets(rest)
    .replaceAll(/\s+/g, ' ')
    .replace(/^[ ,;]+/, '')
  const operations: HistoryOperation[] = []
  for (let at = 0; at < text.length; at = OPERATION.lastIndex) {
    OPERATION.lastIndex = at
    const [, customName, word = '', inside = '', result, from, to] = OPERATION.exec(text) ?? []
    const call = readCall(word, [...(inside.match(/[^ ,;=]+/g) ?? []), ...(result === undefined ? [] : [result])])
    if (!call)
      throw new NotationError(
        line.number,
        'syntax',
        `'${text.slice(at, at + 30).split(' ')[0]}' is not an operation.`,
        'Write W(x)8, R(x)8 or CAS(x,0,8)ok, optionally followed by times such as [0,10].',
      )
    const [start = NaN, end = NaN] = from && to ? [readTime(line, from), readTime(line, to)] : []
    const operation = { client, ...(customName !== undefined && { customName }), ...call, start, end }
    checkTimes(line, operation, operations.at(-1))
    operations.push(operation)
  }
  return operations
}

function checkTimes(line: NotationLine, operation: HistoryOperation, previous: HistoryOperation | undefined): void {
  const { action, start, end } = operation
  const reject = (problem: string, remedy: string) => {
    throw new NotationError(line.number, 'range', `${formatHistoryCall(operation)} ${problem}.`, remedy)
  }
  if (start === Infinity) reject('cannot start at inf', 'Give its start as a number.')
  if (end < start) reject('would end before it starts', 'Put the start first, as in [0,10].')
  if (end === Infinity && action !== 'write')
    reject('has a result, so it cannot end at inf', 'Give its end, or remove the operation.')
  if (previous && start < previous.end)
    reject(
      `would start before the same client’s ${formatHistoryCall(previous)} ends`,
      'Change the times, or move the operation to another row. A client runs one operation at a time.',
    )
}

function readInitial(line: NotationLine, rest: string, initial: Map<string, string>): void {
  const remedy = 'Write initial 0 for all keys, or initial y=5 for one key.'
  const items = splitListItems(rest.replace(/^=/, ''))
  if (items.length === 0) throw new NotationError(line.number, 'missing', 'The initial value is missing.', remedy)
  for (const item of items) {
    const [, key, value = ''] = /^(?:([^=]*)=)?(.*)$/s.exec(item) ?? []
    if (!IS_VALUE.test(value) || (key !== undefined && !IS_KEY.test(key)))
      throw new NotationError(line.number, 'syntax', `'${item}' is not an initial value.`, remedy)
    if (initial.has(key ?? '')) {
      const message = `The initial value of ${key ?? 'all keys'} is given twice.`
      throw new NotationError(line.number, 'duplicate', message, 'Remove one of the two values.')
    }
    initial.set(key ?? '', readValue(value))
  }
}

export function parseHistory({ kindLine, lines }: NotationSource): HistoryCase {
  const rows = new Map<string, number>()
  const initial = new Map<string, string>()
  const names = new Set<string>()
  const operations: HistoryOperation[] = []
  for (const line of lines) {
    const statement = parseNotationLine(line, ['initial', 'ties'])
    if (statement.type === 'other') {
      const remedy = 'Start it with a client’s name and a colon, as in A: W(x)8.'
      throw new NotationError(line.number, 'syntax', 'This line is not a row or a setting.', remedy)
    }
    if (statement.type === 'setting') {
      if (statement.keyword === 'initial') readInitial(line, statement.rest, initial)
      continue
    }
    if (rows.has(statement.name)) {
      const remedy = 'Put all operations of a client on one line.'
      throw new NotationError(line.number, 'duplicate', `${statement.name} already has a row.`, remedy)
    }
    for (const operation of readRow(line, statement.rest, rows.size)) {
      const { customName: name } = operation
      if (name !== undefined && names.has(name))
        throw new NotationError(line.number, 'duplicate', `Two operations are named ${name}.`, 'Rename one of them.')
      if (name !== undefined) names.add(name)
      operations.push(operation)
    }
    rows.set(statement.name, line.number)
  }
  if (operations.length === 0)
    throw new NotationError(kindLine.number, 'missing', 'A history needs an operation.', 'Add a row such as A: W(x)8.')
  const clients = [...rows].map(([name, line]) => ({ name, line }))
  const isTimed = operations.some(({ start }) => !Number.isNaN(start))
  const untimed = operations.find(({ start }) => Number.isNaN(start))
  if (isTimed && untimed)
    throw new NotationError(
      clients[untimed.client]?.line ?? kindLine.number,
      'missing',
      `${formatHistoryCall(untimed)} has no times, but other operations do.`,
      'Add times such as [0,10] to all operations, or remove them from all.',
    )
  return {
    clients,
    operations: isTimed ? operations : operations.map((operation) => ({ ...operation, start: 0, end: 0 })),
    isTimed,
    initial: [...initial],
    ties: readConvention(lines, 'ties', tieConventions),
  }
}

/** Formats an operation without its name and times: `W(x)8`. */
export function formatHistoryCall({ action, key, value, expected }: HistoryOperation): string {
  if (action === 'read' || action === 'write') return `${action === 'read' ? 'R' : 'W'}(${key})${value}`
  return `CAS(${key},${expected},${value})${action === 'cas' ? 'ok' : 'fail'}`
}

export const formatHistoryTime = (time: number): string => (time === Infinity ? 'inf' : String(time))

export function formatHistoryRows({ clients, operations, isTimed }: HistoryCase): string[] {
  const rows = groupBy(operations, ({ client }) => client)
  const format = (operation: HistoryOperation) =>
    (operation.customName === undefined ? '' : `${operation.customName}=`) +
    formatHistoryCall(operation) +
    (isTimed ? ` [${operation.start},${formatHistoryTime(operation.end)}]` : '')
  return clients.map(({ name }, client) => [`${name}:`, ...(rows.get(client) ?? []).map(format)].join(' '))
}

export function serializeHistoryCase(history: HistoryCase): string {
  const initial = history.initial.map(([key, value]) => `initial ${key === '' ? '' : `${key}=`}${value}`)
  return ['history', ...initial, ...formatSetting('ties', history.ties), ...formatHistoryRows(history), ''].join('\n')
}

export function getOperationNames({ clients, operations }: HistoryCase): string[] {
  let position = 0
  return operations.map(({ client, customName }, i) => {
    position = operations[i - 1]?.client === client ? position + 1 : 1
    return customName ?? `${clients[client]?.name}.${position}`
  })
}

export const findStatedInitialValue = ({ initial }: HistoryCase, key: string): string | undefined =>
  (initial.find(([other]) => other === key) ?? initial.find(([other]) => other === ''))?.[1]

/** By default, a key starts as nil if one of its operations has that value, and otherwise as 0. */
export const getInitialValue = (history: HistoryCase, key: string): string =>
  findStatedInitialValue(history, key) ??
  (history.operations.some((other) => other.key === key && [other.value, other.expected].includes(NIL_VALUE))
    ? NIL_VALUE
    : '0')

/** Finds the indexes of two operations of different clients whose order depends on `ties`. */
export function findTiedOperations({ operations }: HistoryCase): readonly [number, number] | undefined {
  for (const [first, a] of operations.entries()) {
    const second = operations.findIndex((b) => a.client !== b.client && a.end === b.start && a.start < b.end)
    if (second >= 0) return [first, second]
  }
  return undefined
}
