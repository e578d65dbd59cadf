import {
  NOTATION_NAME_PATTERN,
  NotationError,
  parseIntegerInRange,
  stripListBrackets,
  type NotationLine,
} from '../notation.ts'
import { parseExpression } from './arithmetic.ts'
import { formatTxnName, toLetterTxn, type Assignment, type LockOperation, type WrittenOperation } from './notation.ts'

/** Reads one line of a schedule, in the forms that textbooks use. */

const WORD = String.raw`[\p{L}\p{M}\p{N}_']+`
/** `(a)` or `a.` */
const LIST_LABEL = /^\(?(\p{L}|\d\d?)(?:\)|\.(?= )) ?/u
/** `S1:`, `H =` or `Schedule 2:`. A name such as T1 belongs to a transaction. */
const SCHEDULE_LABEL = new RegExp(String.raw`^(?:schedule |history )?(?!t_?\d+\b)(${WORD}) ?(?::=|[:=])`, 'iu')
/** `T1:` or `U:`, which applies to the operations after it on the same line. */
const TXN_LABEL = /(?:[Tt]_?(\d+)(?: ?[:=.] ?| )|([A-Z]) ?:(?!=) ?)[[({<]?/y
/** The variable in `T: x = read(i)`. */
const READ_VARIABLE = new RegExp(String.raw`(${WORD}) ?(?::?=|<-|←) ?(?=(?:read|get|r)(?:_item|\d+|[a-z])? ?\()`, 'iuy')
/** In `T2: t1 = read(x)`, t1 is a variable and not a transaction. */
const NUMBERED_VARIABLE = /t\d+ ?:?=/y
const OPERAND = String.raw`(?:[-(] ?)*[\p{L}\p{N}_'.$]+(?: ?\))*`
/** `x := x + 1`, `x += 1` or `x++` */
const ASSIGNMENT = new RegExp(
  String.raw`(${NOTATION_NAME_PATTERN}) ?(?:(\+\+|--)|(?::=|<-|←|([-+*/])?=) ?(${OPERAND}(?: ?[-+*/×·∗÷] ?${OPERAND})*))(?=[ ,;\]}]|$)`,
  'uy',
)
/** One character of a value, or a part in parentheses. */
const VALUE_PART = String.raw`(?:[^()[\]]|\((?:[^()[\]]|\([^()[\]]*\))*\))`
const METHOD_CALL = new RegExp(
  String.raw`\b(\w+)\.(getBalance|setBalance|deposit|withdraw|read|write) ?\((${VALUE_PART}*)\)`,
  'gu',
)

const SUBSCRIPT = String.raw`(?:_?t?_?(\d+)|_?([a-z]))`
const ITEM = String.raw`(?: ?t_?(\d+) ?,)? ?(${WORD}) ?(?:(?:[,;=]|:=)(${VALUE_PART}+))?`
const ARGUMENTS = String.raw`${SUBSCRIPT}? ?(?=\(${VALUE_PART}*\)|\[${VALUE_PART}*\]).${ITEM}[)\]]`
const END = new RegExp(
  String.raw`(commit|closetransaction|abort|rollback|com|c|a)` +
    String.raw`(?:_?t?_?(\d+)| ?\( ?(?:t?(\d+)|([a-z])) ?\)| (?:t(\d+)|([a-z]))(?= ?(?:[,;]|$))|(?:_?([a-z]))?(?![\p{L}\p{N}(]))`,
  'iuy',
)
/** `read x`, without brackets. */
const BARE_ACCESS = new RegExp(String.raw`\b(read|write) (${WORD})(?= ?(?:[,;]|[\])}>]?$))`, 'giu')
const SEPARATOR = /(?:[ ,;<]|->|[\])}>]$)*/y

/** `ul` is missing, because it is an update lock in some books and an unlock in others. */
const ITEM_ACTIONS = Object.entries({
  r: '(?:read|get|r)(?:_item)?',
  w: '(?:write|put|set|w)(?:_item)?',
  sl: 'lock[-_]?s|(?:read|s|r)[-_]?lock|sl|rl|s',
  xl: 'lock[-_]?x|(?:write|x|w)[-_]?lock|lock(?:_item)?|xl|wl|x|l',
  ru: 'ru',
  wu: 'wu',
  u: 'unlock(?:_item)?|u',
}).map(([action, words]) => ({
  action: action as 'r' | 'w' | LockOperation['action'],
  pattern: new RegExp(`(?:${words})${ARGUMENTS}`, 'iuy'),
}))

/** A line of operations. `name` starts a schedule. `owner` is set if the line starts with its only label, such as `T1:`. */
export interface OperationLine {
  readonly number: number
  readonly name: string | undefined
  readonly owner: number | undefined
  readonly hasTxnLabel: boolean
  readonly operations: readonly WrittenOperation[]
}

export interface WrittenAssignment extends Assignment {
  readonly action: 'assign'
  readonly txn: number
  readonly line: number
}

/** A line as it is written, with assignments between its operations. */
export interface StatementLine extends Omit<OperationLine, 'operations'> {
  readonly statements: readonly (WrittenOperation | WrittenAssignment)[]
}

/** `txns` has each number or capital letter that names the operation's transaction. */
type OperationMatch = Omit<WrittenOperation, 'txn' | 'line'> & { readonly written: string; readonly txns: string[] }

function matchAt(pattern: RegExp, text: string, at: number) {
  pattern.lastIndex = at
  return pattern.exec(text)
}

/** Only a capital letter names a transaction: `rU(x)` is a read by U, but `ru(x)` is an unlock. */
const isTxn = (name: string): boolean => /^(?:\d+|[A-Z])$/.test(name)

function matchOperation(text: string, at: number): OperationMatch | undefined {
  for (const { action, pattern } of ITEM_ACTIONS) {
    const match = matchAt(pattern, text, at)
    if (!match) continue

    const parts = readItemParts(match)
    if (parts.subscript === undefined || isTxn(parts.subscript)) return toItemOperation(action, parts)
  }
  return matchCommitOrAbort(text, at)
}

function readItemParts([written, number, letter, argument, item = '', value]: RegExpExecArray) {
  const subscript = number ?? letter

  // In w1(t2,5), t2 is the item.
  if (subscript !== undefined && argument !== undefined && value === undefined) {
    const firstArgument = /t_?\d+(?= ?,)/i.exec(written)?.[0] ?? ''
    return { written, subscript, txns: [subscript], item: firstArgument, value: item }
  }

  const txns = [subscript, argument].filter((name) => name !== undefined)
  return { written, subscript, txns, item, value: value?.trim() }
}

function toItemOperation(
  action: OperationMatch['action'],
  { written, txns, item, value }: ReturnType<typeof readItemParts>,
): OperationMatch | undefined {
  if (!value) return { written, txns, action, item }
  // A second argument of a lock may be its mode.
  if (action !== 'r' && action !== 'w') return undefined
  // A call inside a value, as in w1(x,read(y)), would hide an operation.
  if (/\p{L}\d* ?\(/u.test(value)) return undefined
  return { written, txns, action, item, value }
}

function matchCommitOrAbort(text: string, at: number): OperationMatch | undefined {
  const [written, word = '', ...names] = matchAt(END, text, at) ?? []
  const txns = names.filter((name) => name !== undefined)
  if (written === undefined || !txns.every(isTxn)) return undefined

  return { written, txns, action: /^c/i.test(word) ? 'c' : 'a', item: '' }
}

function matchAssignment(text: string, at: number): Assignment | undefined {
  const [, name, twice, operator = twice?.[0], operand = '1'] = matchAt(ASSIGNMENT, text, at) ?? []
  if (name === undefined || matchAt(READ_VARIABLE, text, at)) return undefined

  const expression = (operator ? formatUpdate(name, operator, operand) : operand).replaceAll(' ', '')
  return parseExpression(expression) && { name, expression }
}

const formatUpdate = (name: string, operator: string, operand: string): string =>
  name + operator + (/^[\w.]+$/.test(operand) ? operand : `(${operand})`)

/** Rewrites `add(x,1)`, and the account methods in Coulouris et al., "Distributed Systems", as reads and writes. */
const expandMethodCalls = (text: string): string =>
  text
    .replaceAll(/\badd ?\( ?(\w+) ?, ?/g, '$1.deposit(')
    .replaceAll(METHOD_CALL, (_, item: string, method: string, argument: string) => {
      if (method === 'deposit' || method === 'withdraw')
        return `read(${item}) write(${item},${formatUpdate(item, method === 'deposit' ? '+' : '-', argument)})`
      const action = method === 'getBalance' || method === 'read' ? 'read' : 'write'
      return `${action}(${item}${argument.trim() === '' ? '' : `,${argument}`})`
    })

/** The remedy for the first pattern that matches the text after the last readable operation. */
const REMEDIES = [
  [/^\w+ ?\([^()]*\w ?\(/, 'A value cannot contain a call. Read first, as in T1: t = read(x); write(x, t+1).'],
  [
    /^(?:[-+*/%^=:]|\w+ ?:?=)/,
    'Write an assignment after its transaction, as in T1: t = read(x); t = (t+1)*2; write(x,t).',
  ],
  [
    /^(?:b|begin|e|end|st|start|opentransaction)(?:[-_\d(]|\b)/i,
    'Leave out begins and ends. A transaction begins with its first operation.',
  ],
  [
    /^(?:[a-z]?l|u|lock|unlock)(?:[-_\d(]|\b)/i,
    'Write sl1(x) for a shared lock, xl1(x) for an exclusive lock, or u1(x) for an unlock.',
  ],
  [/^(?:print|display|return|output)/i, 'Write the output to an item of its own, as in write(out, x+y).'],
  [/^(?:if|while|for)\b/i, 'Branches and loops are not supported. List the reads and writes that run.'],
] as const

const GENERAL_REMEDY =
  "Write r1(x) or w1(x) for a read or a write by T1, c1 for its commit, or a1 for its abort. T1: read(x) also works, and so do lines such as 'initial x=3' and 'find deadlock'."

function createOperationError(line: NotationLine, text: string): NotationError {
  const remedy = REMEDIES.find(([pattern]) => pattern.test(text))?.[1] ?? GENERAL_REMEDY
  return new NotationError(line.number, 'syntax', `'${text.slice(0, 30).split(' ')[0]}' is not an operation.`, remedy)
}

const toTxn = (line: NotationLine, name: string): number =>
  /\d/.test(name) ? parseIntegerInRange(line, name, 'The number of a transaction') : toLetterTxn(name)

/** `names` has the transaction of the line's label, and those that the operation names. */
function readTxn(line: NotationLine, written: string, names: readonly string[]): number {
  const [txn, other] = new Set(names.map((name) => toTxn(line, name)))
  if (txn !== undefined && other === undefined) return txn
  const problem =
    txn === undefined || other === undefined
      ? 'names no transaction'
      : `belongs to both ${formatTxnName(txn)} and ${formatTxnName(other)}`
  const remedy = 'Give it one transaction, as in r1(x) or T1: read(x).'
  throw new NotationError(line.number, 'syntax', `'${written}' ${problem}.`, remedy)
}

/** In `U: read(x)`, U is a transaction, because the read names no other. In `S: r1(x)`, S is a schedule. */
function startsWithTxnLabel(text: string): boolean {
  const [label, number, letter] = matchAt(TXN_LABEL, text, 0) ?? []
  if (label === undefined || number !== undefined) return label !== undefined
  if (matchAssignment(text, label.length)) return true
  const at = label.length + (matchAt(READ_VARIABLE, text, label.length)?.[0].length ?? 0)
  const first = matchOperation(text, at)
  // In `S: write(T,x)`, T could be the transaction.
  if (!first || (first.txns.length === 0 && /^[A-Z],\p{L}+$/u.test(`${first.item},${first.value ?? ''}`))) return false
  return first.txns.every((name) => name === letter)
}

/** Splits off the name of a schedule. */
function splitLabel(text: string): { label: string | undefined; text: string } {
  const [listLabel = '', letter] = LIST_LABEL.exec(text) ?? []
  const rest = text.slice(listLabel.length)
  const [scheduleLabel = '', label = letter] = (!startsWithTxnLabel(rest) && SCHEDULE_LABEL.exec(rest)) || []
  return { label, text: stripListBrackets(rest.slice(scheduleLabel.length)) }
}

/** Throws `NotationError`. */
export function readStatementLine(line: NotationLine): StatementLine {
  const { label, text } = splitLabel(
    expandMethodCalls(line.text.replaceAll(/\s+/g, ' ').replaceAll(BARE_ACCESS, '$1($2)')),
  )
  let at = 0
  const take = (pattern: RegExp) => {
    const match = matchAt(pattern, text, at)
    at += match?.[0].length ?? 0
    return match
  }
  const statements: (WrittenOperation | WrittenAssignment)[] = []
  const txnLabels: string[] = []
  for (take(SEPARATOR); at < text.length; take(SEPARATOR)) {
    const start = at
    const isVariable = txnLabels.length > 0 && !text.startsWith('t') && matchAt(NUMBERED_VARIABLE, text, at)
    const [, number, txnLabel = number] = (!isVariable && take(TXN_LABEL)) || []
    if (txnLabel !== undefined) txnLabels.push(txnLabel)

    const labeled = txnLabels.at(-1)
    const assignment = labeled && matchAssignment(text, at)
    if (assignment) {
      take(ASSIGNMENT)
      statements.push({ action: 'assign', ...assignment, txn: toTxn(line, labeled), line: line.number })
      continue
    }

    const variable = labeled && take(READ_VARIABLE)?.[1]
    const match = matchAt(ASSIGNMENT, text, at) ? undefined : matchOperation(text, at)
    if (!match) throw createOperationError(line, text.slice(at < text.length ? at : start))
    const { written, txns, ...operation } = match
    at += written.length
    statements.push({
      ...operation,
      ...(variable && { variable }),
      txn: readTxn(line, written, [...txnLabels.slice(-1), ...txns]),
      line: line.number,
    })
  }
  // In `2. w1(x)`, the number counts the steps.
  const name = statements.length === 1 && /^\d+$/.test(label ?? '') ? undefined : label
  const hasOwner = name === undefined && txnLabels.length === 1 && startsWithTxnLabel(text)
  const owner = hasOwner ? statements[0]?.txn : undefined
  return { number: line.number, name, owner, hasTxnLabel: txnLabels.length > 0, statements }
}
