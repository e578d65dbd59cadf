import type { OpSemantics, Protocol, Value } from '../engine/protocol.ts'
import type { OperationRecord } from '../engine/world.ts'
import type { Call, FaultBand, History, ModelName } from './history.ts'
import { readerOf } from './operations.ts'

/**
 * What a run's clients asked and were answered; an operation that has no place in their history is left out. Trace ids are the
 * clock. `faults` are told in virtual time.
 */
export function historyOf(
  operations: readonly OperationRecord[],
  protocol: Protocol,
  faults: readonly FaultBand[] = [],
): History {
  const doesOf = readerOf(protocol)
  const judged = operations.filter((record) => doesOf(record) !== undefined)
  const calls = callsOf(judged, protocol)
  const model = modelOf(calls, protocol)
  return { model, initial: { value: model === 'list' || model === 'set' ? [] : null }, calls, faults }
}

/** Whatever clients asked, to look at: what has no place in their history was answered, too, and counts as a question. */
export function callsOf(operations: readonly OperationRecord[], protocol: Protocol): readonly Call[] {
  const doesOf = readerOf(protocol)
  const nameOf = processNames()
  const kinds = new Map(protocol.operations.map(({ op, of }) => [op, of]))
  return withKeys(operations, protocol)
    .toSorted((a, b) => a.callId - b.callId)
    .map((record) => callOf(record, doesOf(record) ?? 'read', nameOf(record), kinds.get(record.op.op)))
}

/**
 * Where the service chooses the key of a write, a client without an answer does not know it. If somebody was shown that write, it
 * is known after all.
 */
export function withKeys(operations: readonly OperationRecord[], protocol: Protocol): readonly OperationRecord[] {
  const doesOf = readerOf(protocol)
  const isWrite = (record: OperationRecord): boolean => doesOf(record) === 'write'
  if (!operations.some((record) => record.op.key === undefined && isWrite(record))) return operations
  const known = new Set(operations.filter(isWrite).map(({ op }) => JSON.stringify([op.value, op.key])))
  /** By value: the keys under which it was read, though no write is known to have put it there. */
  const shown = new Map<string, string[]>()
  for (const record of operations) {
    const { key } = record.op
    const found = JSON.stringify([record.value, key])
    if (doesOf(record) !== 'read' || key === undefined || known.has(found)) continue
    known.add(found)
    const value = JSON.stringify(record.value)
    shown.set(value, [...(shown.get(value) ?? []), key])
  }
  return operations.map((record) => {
    if (record.op.key !== undefined || !isWrite(record)) return record
    const key = shown.get(JSON.stringify(record.op.value))?.shift()
    return key === undefined ? record : { ...record, op: { ...record.op, key } }
  })
}

function callOf(record: OperationRecord, does: OpSemantics, process: string, of?: string): Call {
  const { op, calledAt, callId: call, returnId: ret, returnedAt, value = null } = record
  const outcome = record.outcome === 'open' ? 'unknown' : record.outcome
  const isKnown = outcome !== 'unknown'
  return {
    id: op.id,
    process,
    does,
    key: of === undefined ? (op.key ?? '') : `${op.key} (${of})`,
    input: does === 'txn' ? stepsOf(record) : (op.value ?? null),
    // A cas that was told no more took place.
    output: outcome !== 'ok' ? null : does === 'cas' && value === null ? true : value,
    outcome,
    start: call,
    end: isKnown && ret !== undefined ? ret : Infinity,
    when: { unit: 'us', start: calledAt, ...(isKnown && returnedAt !== undefined && { end: returnedAt }) },
  }
}

/**
 * What a transaction is known to have done; where its client could not tell, what it was to write. Which rows a predicate meant nobody was
 * told then: their key is null.
 */
function stepsOf({ op, value }: OperationRecord): Value {
  if (Array.isArray(value)) return value
  if (Array.isArray(op.value)) return op.value
  const steps = op.txn ?? [{ do: 'write', ...op } as const]
  return steps
    .filter((step) => step.do === 'write')
    .flatMap(({ key, value: to }) => {
      if (key !== undefined) return to === undefined ? [] : [['write', key, to]]
      return Array.isArray(to) ? [['write', null, to[1]]] : []
    })
}

/** A client by its id, and once it goes on as another process, as `c1 (2)`. */
function processNames(): (record: OperationRecord) => string {
  const known = new Map<string, number[]>()
  return ({ client, process }) => {
    const processes = known.get(client) ?? []
    if (!processes.includes(process)) known.set(client, [...processes, process])
    const place = (known.get(client) ?? []).indexOf(process)
    return place === 0 ? client : `${client} (${place + 1})`
  }
}

/**
 * What these calls are about: what the protocol keeps, whatever was asked of it so far. Only where it keeps several kinds of things that
 * are read alike do the calls tell which of them this is.
 */
export function modelOf(calls: readonly Pick<Call, 'does'>[], { operations }: Protocol): ModelName {
  const done = new Set(calls.map(({ does }) => does))
  const kept = new Set(operations.flatMap(({ semantics: does, of }) => (does && of === undefined ? [does] : [])))
  const isOnly = (...some: readonly OpSemantics[]): boolean =>
    some.some((does) => done.has(does)) ||
    (some.some((does) => kept.has(does)) && !kept.has('write') && !kept.has('cas'))
  if (isOnly('txn')) return 'rw-register'
  if (isOnly('acquire', 'release')) return 'mutex'
  if (isOnly('add')) return 'set'
  if (isOnly('append')) return 'list'
  return done.has('cas') ? 'cas-register' : 'register'
}
