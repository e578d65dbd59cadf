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

interface Proof {
  readonly text: string
  /** The operation whose result completes the proof. */
  readonly reader: Operation
}

/** A reader whose value has just one possible source. Without a `source`, that is the initial value. */
interface Reading {
  readonly reader: Operation
  readonly source: Operation | undefined
}

/**
 * Proves that there is no legal order, by deriving constraints until they form a cycle. Returns `undefined` if it finds
 * no such proof, which can happen if a value is written twice or the proof needs a case distinction.
 */
function findProof(operations: readonly Operation[], rules: HistoryOrderRules): Proof | undefined {
  if (operations.length > MAX_REFUTED_OPERATIONS) return undefined

  const readers = (rules.keepsReadsFrom ? operations : rules.readers).filter(({ needs }) => needs !== undefined)
  const unsupplied = readers.find((reader) => countSources(operations, reader) === 0)
  if (unsupplied) return describeMissingSource(unsupplied)

  const readings = readers
    .filter((reader) => countSources(operations, reader) === 1)
    .map((reader): Reading => ({ reader, source: findReadsFromCandidates(operations, reader)[0] }))
  const mustSeeLatest = readings.filter(({ reader }) => rules.readers.includes(reader))

  const graph = createConstraintGraph(operations)
  addGivenOrder(graph, operations, rules)
  deriveReadsFrom(graph, readings)
  deriveOverwrites(graph, operations, mustSeeLatest)

  const cycle = graph.getCycle()
  return cycle && describeCycle(operations, cycle)
}

const countSources = (operations: readonly Operation[], reader: Operation): number =>
  findReadsFromCandidates(operations, reader).length + (reader.needs === reader.initial ? 1 : 0)

const describeMissingSource = (reader: Operation): Proof => ({
  reader,
  text: `${describeNeed(reader)}, but ${reader.key} starts as ${reader.initial} and no other operation writes ${reader.needs} to it.`,
})

interface Cycle {
  readonly constraints: readonly Constraint[]
  readonly reader: Operation
}

function describeCycle(operations: readonly Operation[], { constraints, reader }: Cycle): Proof {
  const names = [...constraints, ...constraints.slice(0, 1)].map(({ from }) => operations[from]?.name)
  const sentences = [...new Set(constraints.flatMap(withPremises))].map(({ sentence }) => sentence)
  return { reader, text: `${sentences.join(' ')} That is a cycle: ${names.join(' → ')}.` }
}

interface Reason {
  readonly because: string
  readonly premises?: readonly Constraint[]
}

function createConstraintGraph(operations: readonly Operation[]) {
  const edges = new Map<number, Constraint[]>(operations.map(({ index }) => [index, []]))
  const findPath = (a: Operation, b: Operation) => findShortestPath(edges, a.index, b.index)
  let cycle: Cycle | undefined

  function add(a: Operation, b: Operation, { because, premises = [] }: Reason): Constraint {
    const sentence = `${a.name} must come before ${b.name}, because ${because}.`
    const constraint = { from: a.index, to: b.index, sentence, premises }
    edges.get(a.index)?.push(constraint)
    return constraint
  }

  /** Adds what follows from the result of `reader`, until there is a cycle. Returns whether the constraint is new. */
  function derive(reader: Operation, a: Operation, b: Operation, reason: Reason): boolean {
    if (cycle || findPath(a, b)) return false

    const back = findPath(b, a)
    const constraint = add(a, b, reason)
    if (back) cycle = { constraints: [constraint, ...back], reader }
    return true
  }

  return { add, derive, findPath, getCycle: () => cycle }
}
type ConstraintGraph = ReturnType<typeof createConstraintGraph>

function addGivenOrder({ add }: ConstraintGraph, operations: readonly Operation[], rules: HistoryOrderRules): void {
  for (const a of operations)
    for (const b of operations) {
      if (precedesInProgramOrder(a, b)) add(a, b, { because: 'one client runs them in this order' })
      else if (rules.keepsRealTime && precedesInRealTime(a, b))
        add(a, b, { because: `${a.name} ends at ${a.end} and ${b.name} starts at ${b.start}` })
    }
}

function deriveReadsFrom({ derive }: ConstraintGraph, readings: readonly Reading[]): void {
  for (const { reader, source } of readings) {
    if (!source) continue
    derive(reader, source, reader, { because: `${describeNeed(reader)} and only ${source.name} can supply that value` })
  }
}

/** No other write of the key may come between a reader and its source. */
function deriveOverwrites(graph: ConstraintGraph, operations: readonly Operation[], readings: readonly Reading[]) {
  const writes = operations.filter(({ stores }) => stores !== undefined)
  const rivals = readings.flatMap(({ reader, source }) =>
    writes
      .filter((other) => other.key === reader.key && other !== source && other !== reader)
      .map((other): Rival => ({ reader, source, other })),
  )

  /** Applies a rule to every rival, and returns true if that has added an edge. */
  function applyToAll(rule: typeof putAfterReader): boolean {
    let hasAdded = false
    for (const rival of rivals) if (rule(graph, rival)) hasAdded = true
    return hasAdded
  }

  let hasChanged = true
  while (hasChanged) hasChanged = applyToAll(putAfterReader) || applyToAll(putBeforeSource)
}

/** A reading, and another write of its key. */
interface Rival extends Reading {
  readonly other: Operation
}

/** A write that comes after the source must also come after the reader. */
function putAfterReader({ findPath, derive }: ConstraintGraph, { reader, source, other }: Rival): boolean {
  const premises = source ? findPath(source, other) : []
  if (!premises) return false

  const value = source ? `that value after ${source.name} wrote it` : 'that initial value'
  const because = `${describeNeed(reader)} and ${other.name} overwrites ${value}`
  return derive(reader, reader, other, { because, premises })
}

/** A write that comes before the reader must also come before the source. */
function putBeforeSource({ findPath, derive }: ConstraintGraph, { reader, source, other }: Rival): boolean {
  const premises = source && findPath(other, reader)
  if (!premises) return false

  const because = `${describeNeed(reader)} from ${source.name} after ${other.name} has written ${other.stores}`
  return derive(reader, other, source, { because, premises })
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
