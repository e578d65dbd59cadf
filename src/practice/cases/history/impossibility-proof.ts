import { findShortestPath } from '../order-search.ts'
import {
  findReadsFromCandidates,
  precedesInProgramOrder,
  precedesInRealTime,
  type NilFreeOperation as Operation,
} from './solve.ts'

const MAX_REFUTED_OPERATIONS = 24

/** One operation must come before another. The premises are the constraints that the reason relies on. */
interface Constraint {
  readonly from: number
  readonly to: number
  readonly sentence: string
  readonly premises: readonly Constraint[]
}

export interface HistoryOrderRules {
  readonly keepsRealTime?: boolean
  /** The operations that must see the latest value. */
  readonly readers: readonly Operation[]
  /** Whether all reads must come after their writes, as in causal consistency. */
  readonly keepsReadsFrom?: boolean
}

const describeNeed = ({ name, action, key, needs }: Operation): string =>
  `${name} ${action === 'read' ? 'reads' : 'sees'} ${key} = ${needs}`

const withPremises = (constraint: Constraint): Constraint[] => [
  ...constraint.premises.flatMap(withPremises),
  constraint,
]

/**
 * Proves that there is no legal order, by deriving constraints until they form a cycle. Returns `undefined` if it finds
 * no such proof, which can happen if a value is written twice or the proof needs a case distinction. `reader` is the
 * operation whose result completes the proof.
 */
function findProof(
  operations: readonly Operation[],
  rules: HistoryOrderRules,
): { text: string; reader: Operation } | undefined {
  if (operations.length > MAX_REFUTED_OPERATIONS) return undefined
  const edges = new Map<number, Constraint[]>(operations.map(({ index }) => [index, []]))
  const findPath = (a: Operation, b: Operation) => findShortestPath(edges, a.index, b.index)
  let cycle: { constraints: readonly Constraint[]; reader: Operation } | undefined
  let derived = 0

  function add(a: Operation, b: Operation, because: string, premises: readonly Constraint[] = []): Constraint {
    const sentence = `${a.name} must come before ${b.name}, because ${because}.`
    const constraint = { from: a.index, to: b.index, sentence, premises }
    edges.get(a.index)?.push(constraint)
    return constraint
  }

  function derive(
    reader: Operation,
    a: Operation,
    b: Operation,
    because: string,
    premises?: readonly Constraint[],
  ): void {
    if (cycle || findPath(a, b)) return
    const back = findPath(b, a)
    const constraint = add(a, b, because, premises)
    if (back) cycle = { constraints: [constraint, ...back], reader }
    derived++
  }

  for (const a of operations)
    for (const b of operations) {
      if (precedesInProgramOrder(a, b)) add(a, b, 'one client runs them in this order')
      else if (rules.keepsRealTime && precedesInRealTime(a, b))
        add(a, b, `${a.name} ends at ${a.end} and ${b.name} starts at ${b.start}`)
    }

  const pairs: { reader: Operation; source: Operation | undefined; other: Operation }[] = []
  for (const reader of rules.keepsReadsFrom ? operations : rules.readers) {
    if (reader.needs === undefined) continue
    const writers = findReadsFromCandidates(operations, reader)
    const sourceCount = writers.length + (reader.needs === reader.initial ? 1 : 0)
    if (sourceCount === 0)
      return {
        reader,
        text: `${describeNeed(reader)}, but ${reader.key} starts as ${reader.initial} and no other operation writes ${reader.needs} to it.`,
      }
    if (sourceCount > 1) continue
    const [source] = writers
    if (source) derive(reader, source, reader, `${describeNeed(reader)} and only ${source.name} can supply that value`)
    if (!rules.readers.includes(reader)) continue
    for (const other of operations)
      if (other.key === reader.key && other.stores !== undefined && other !== source && other !== reader)
        pairs.push({ reader, source, other })
  }

  // No other write of the key may come between a reader and its source.
  for (let before = -1; before !== derived;) {
    before = derived
    for (const { reader, source, other } of pairs) {
      const path = source ? findPath(source, other) : []
      const value = source ? `that value after ${source.name} wrote it` : 'that initial value'
      if (path) derive(reader, reader, other, `${describeNeed(reader)} and ${other.name} overwrites ${value}`, path)
    }
    if (before !== derived) continue
    for (const { reader, source, other } of pairs) {
      const path = source && findPath(other, reader)
      if (path)
        derive(
          reader,
          other,
          source,
          `${describeNeed(reader)} from ${source.name} after ${other.name} has written ${other.stores}`,
          path,
        )
    }
  }
  if (!cycle) return undefined
  const { constraints, reader } = cycle
  const names = [...constraints, ...constraints.slice(0, 1)].map(({ from }) => operations[from]?.name)
  const sentences = [...new Set(constraints.flatMap(withPremises))].map(({ sentence }) => sentence)
  return { reader, text: `${sentences.join(' ')} That is a cycle: ${names.join(' → ')}.` }
}

/** Returns a proof for each violation that it finds. Each proof does without the results that completed the earlier ones. */
export function proveNoLegalOrder(operations: readonly Operation[], rules: HistoryOrderRules): string[] {
  const proof = findProof(operations, rules)
  if (!proof) return []
  // For linearizability, the solver finds the further violations.
  if (rules.keepsRealTime) return [proof.text]
  const readers = rules.readers.filter((reader) => reader !== proof.reader)
  const rest = readers.length < rules.readers.length ? proveNoLegalOrder(operations, { ...rules, readers }) : []
  return [...new Set([proof.text, ...rest])]
}
