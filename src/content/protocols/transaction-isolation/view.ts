import type { ReplicaEntry, MessageLabel, NodeState, Op, Value, View } from '../../../core/engine/protocol.ts'
import { createRow, type Visual, type Item } from '../../../core/engine/visuals.ts'
import { stepsOf } from './rules/steps.ts'
import { committedOf, isOpen, valueText } from './definitions.ts'
import type { Ended, Server, Session, Statement, TransactionMessage, Txn } from './definitions.ts'

// ---------------------------------------------------------------- nodes

export function view({ context }: NodeState<Server>): View {
  const open = context.txns.filter(isOpen)
  const waiting = open.filter((txn) => txn.waiting).length
  return {
    kind: 'other',
    label: open.length === 0 ? 'QUIET' : `${open.length} OPEN`,
    ...(waiting > 0 && { badge: `${waiting} waiting` }),
  }
}

/** The rows by their names, each with what somebody has written there and not committed; the transactions by their numbers. */
export const marks = ({ context: { versions, txns, ended } }: NodeState<Server>): readonly Visual[] => [
  createRow(
    'rows',
    'Rows',
    Object.entries(versions)
      .toSorted(([a], [b]) => (a < b ? -1 : 1))
      .map(rowThing),
  ),
  createRow('transactions', 'Transactions', [...ended.map(endedThing), ...txns.filter(isOpen).map(openThing)]),
]

function rowThing([at, row]: readonly [string, Server['versions'][string]]): Item {
  const text = valueText(committedOf(row)?.value ?? null)
  const open = row.findLast((version) => version.at === null)
  if (!open) return { at, text, state: 'sure', description: `${at} is ${text}.` }
  const next = valueText(open.value)
  return {
    at,
    text: `${text}→${next}?`,
    state: 'open',
    description: `${at} is ${text}; T${open.txn} has written ${next} and not committed.`,
    op: open.op,
  }
}

function endedThing({ number, op, committed }: Ended): Item {
  const text = committed ? 'committed' : 'rolled back'
  return { at: `T${number}`, text, state: committed ? 'sure' : 'out', description: `T${number}: ${text}.`, op }
}

function openThing({ number, op, client, waiting, locked, doomed }: Txn): Item {
  const key = waiting?.todo[0]
  const text = key !== undefined ? `waits for ${key}` : doomed ? 'must not commit' : 'open'
  const locks = locked.length === 0 ? '' : ` It has locked ${locked.join(', ')}.`
  return { at: `T${number}`, text, state: 'open', description: `T${number} of ${client}: ${text}.${locks}`, op }
}

/** The committed rows. */
export function replica({ context }: NodeState<Server>): readonly ReplicaEntry[] {
  const { rows, by } = context.disk
  return Object.entries(rows).map(([key, value]) => ({
    key,
    value,
    ...(by[key] !== undefined && by[key] !== '' && { op: by[key] }),
    state: 'committed',
  }))
}

export function sessionView({ leaf, context: { task } }: NodeState<Session>): View {
  const last = task?.told.at(-1)
  return {
    kind: 'client',
    label: task && task.txn > 0 ? `T${task.txn}` : leaf.path,
    ...(last && { badge: toldText(last) }),
  }
}

// ---------------------------------------------------------------- messages

export function label(sent: TransactionMessage): MessageLabel {
  switch (sent.type) {
    case 'statement':
      return sent.whole
        ? { text: wholeText(sent.whole), routine: false }
        : { text: statementText(sent), routine: sent.do === 'begin' }
    case 'unknown':
      return { text: `T${sent.txn}?`, routine: false }
    case 'aborted':
      return { text: 'rollback', routine: false }
    case 'result': {
      const told = sent.told.at(-1)
      return told === undefined ? { text: 'done', routine: true } : { text: toldText(told), routine: false }
    }
  }
}

const wholeText = (op: Op): string =>
  [...stepsOf(op).filter(({ do: what }) => what !== 'begin' && what !== 'commit'), { do: 'commit' } as const]
    .map(statementText)
    .join(', ')

function statementText({ do: what, key, value }: Pick<Statement, 'do' | 'key' | 'value'>): string {
  if (key === undefined) return what === 'select' && value !== undefined ? `select ${predicateText(value)}` : what
  if (what !== 'write') return `${what} ${key}`
  const [sign, more] = Array.isArray(value) ? (value as readonly Value[]) : []
  if (sign !== '+' || typeof more !== 'number') return `${key} = ${valueText(value ?? null)}`
  return more < 0 ? `${key} − ${-more}` : `${key} + ${more}`
}

const predicateText = (value: Value): string =>
  Array.isArray(value) ? `value ${value.map(valueText).join(' ')}` : 'all'

/** What an answer shows: a row, or how many. */
function toldText([does, key = null, value = null]: readonly Value[]): string {
  if (does === 'select') return `${Array.isArray(value) ? value.length : 0} found`
  return `${valueText(key)} = ${valueText(value)}`
}
