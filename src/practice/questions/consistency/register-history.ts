import { getOperationNames, NIL_VALUE, type HistoryCase, type HistoryOperation } from '../../cases/history/notation.ts'
import { findLegalOrders } from '../../cases/history/solve.ts'
import type { FigureShape } from '../../figure/figure.ts'
import type { SequentialRng } from '../../../core/engine/primitives/keyed-rng.ts'
import type { AnswerField } from '../question-type.ts'

/** Histories of one register, for the questions about linearizability and sequential consistency. */

const CLIENTS = ['Ana', 'Ben', 'Chi']

export const REGISTER_QUESTION_INTRO =
  'Ana, Ben and Chi share a register x, which starts empty (nil). W(x)1 writes 1, and R(x)1 is a read that returns 1. Each bar runs from the call of an operation to its return. Ana.1 is Ana’s first operation.'

/** Returns two writes and three or four reads. No two times are equal, and no read returns a value from its future. */
export function generateQuestionHistory(random: SequentialRng): HistoryCase | undefined {
  const owners = random.shuffle([0, 0, 1, 1, 2, 2]).slice(0, random.integer(5, 6))
  const events = random.shuffle([...owners, ...owners])
  const spans = CLIENTS.flatMap((_, client) => {
    const times = events.flatMap((owner, i) => (owner === client ? [i + 1] : []))
    return times.flatMap((start, i) => (i % 2 === 0 ? [{ client, start, end: times[i + 1] ?? start }] : []))
  })
  const writes = random
    .shuffle(spans)
    .slice(0, 2)
    .toSorted((a, b) => a.start - b.start)
  const operations = spans.map((span): HistoryOperation => {
    if (writes.includes(span)) return { ...span, action: 'write', key: 'x', value: String(writes.indexOf(span) + 1) }
    const written = writes.flatMap(({ start }, i) => (start < span.end ? [String(i + 1)] : []))
    return { ...span, action: 'read', key: 'x', value: random.pick([NIL_VALUE, ...written, ...written]) }
  })
  const results = new Set(operations.flatMap(({ action, value }) => (action === 'read' ? [value] : [])))
  if (results.size < 2) return undefined
  const clients = CLIENTS.map((name) => ({ name, line: 0 }))
  return { clients, operations, isTimed: true, initial: [['', NIL_VALUE]] }
}

/** Returns the linearizations, or the sequential orders, as lists of names. */
export const listLegalOrders = (history: HistoryCase, keepsRealTime: boolean): readonly (readonly string[])[] =>
  findLegalOrders(history, keepsRealTime).orders?.list ?? []

export const sortNamesByRank = (
  history: HistoryCase,
  getRank: (operation: HistoryOperation, index: number) => number,
): string[] =>
  getOperationNames(history)
    .map((name, index) => ({ name, rank: getRank(history.operations[index] as HistoryOperation, index) }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ name }) => name)

/** Returns the named operations with their indexes, or `undefined` unless the order names every operation once. */
export function findHistoryOpsByName(history: HistoryCase, order: readonly string[]) {
  const names = getOperationNames(history)
  if (order.length !== names.length || !names.every((name) => order.includes(name))) return undefined
  return order.map((name) => {
    const index = names.indexOf(name)
    return { ...(history.operations[index] as HistoryOperation), name, index }
  })
}

/** Lists the operations that make an order invalid. */
export function findMisorderedOps(
  history: HistoryCase,
  order: readonly string[],
  keepsRealTime: boolean,
): { readonly index: number; readonly sentence: string; readonly isMisordered?: boolean }[] {
  const operations = findHistoryOpsByName(history, order)
  if (!operations) return [{ index: -1, sentence: 'The order must contain every operation exactly once.' }]
  return operations.flatMap(({ index, name, client, action, value, start }, i) => {
    const earlier = operations
      .slice(i + 1)
      .find((other) => other.end < start && (keepsRealTime || other.client === client))
    const held = operations.slice(0, i).findLast((other) => other.action === 'write')?.value ?? NIL_VALUE
    if (earlier)
      return {
        index,
        isMisordered: true,
        sentence: `You put ${name} before ${earlier.name}, but ${earlier.name} returns before ${earlier.client === client ? 'the same client calls ' + name : `${name} is called`}.`,
      }
    return action === 'read' && held !== value
      ? { index, sentence: `You put ${name} where x is ${held}, but it returns ${value}.` }
      : []
  })
}

/** Returns the order of the calls or of the returns, if it is a linearization. */
export const findTrivialLinearization = (history: HistoryCase): readonly string[] | undefined =>
  (['start', 'end'] as const)
    .map((side) => sortNamesByRank(history, (operation) => operation[side]))
    .find((order) => findMisorderedOps(history, order, true).length === 0)

export const createOrderField = (history: HistoryCase): AnswerField => ({
  id: 'order',
  label: 'Order of the operations, if there is one',
  type: 'sequence',
  isInFigure: true,
  options: getOperationNames(history).map((name) => ({ value: name, label: name })),
})

export const ORDER_CAPTION_HEIGHT_PT = 30

export const drawLegalOrderCaption = (order: readonly string[], top: number): FigureShape[] =>
  ['A valid order:', order.join(', ')].map((text, i) => ({
    type: 'text',
    at: [4, top + 9 + 12 * i],
    anchor: 'start',
    text,
    tone: 'right',
  }))
