import type { HistoryOpKind } from '#engine/checkers/history/history.ts'

/** The operation kind for each standard function name (Jepsen's `:f`). */
const opKinds = new Map<string, HistoryOpKind>([
  ['read', 'read'],
  ['get', 'read'],
  ['write', 'write'],
  ['put', 'write'],
  // A delete is a write of nil.
  ['delete', 'write'],
  ['cas', 'cas'],
  ['append', 'append'],
  ['add', 'add'],
  ['acquire', 'acquire'],
  ['release', 'release'],
  ['txn', 'txn'],
  ['increment', 'add'],
  ['inc', 'add'],
  ['decrement', 'add'],
  ['dec', 'add'],
  ['enqueue', 'enqueue'],
  ['dequeue', 'dequeue'],
  // A drain dequeues until the queue is empty.
  ['drain', 'dequeue'],
  ['echo', 'echo'],
  ['generate', 'generate'],
  ['broadcast', 'broadcast'],
])

const standardNames = new Map([
  ...[...opKinds.keys()].map((name) => [name, name] as const),
  ['r', 'read'],
  ['load', 'read'],
  ['w', 'write'],
  ['set', 'write'],
  ['store', 'write'],
  ['del', 'delete'],
  ['remove', 'delete'],
  ['compareandset', 'cas'],
  ['compareandswap', 'cas'],
  ['lock', 'acquire'],
  ['unlock', 'release'],
  ['enq', 'enqueue'],
  ['deq', 'dequeue'],
])

export const standardOpNames: readonly string[] = [...opKinds.keys()]

/** Returns an operation's standard name (`compare-and-set` is `cas`), or `undefined` if unknown. */
export function normalizeOpName(name: string): string | undefined {
  return standardNames.get(name) ?? standardNames.get(name.toLowerCase().replaceAll(/[-_ ]/g, ''))
}

export const getOpKindByName = (standard: string): HistoryOpKind | undefined => opKinds.get(standard)

/** Returns true if the operation name `f` is an increment or decrement (by its value, or by 1 if it has none). */
export const isIncrementOrDecrement = (f: string | undefined): boolean =>
  f !== undefined && f !== 'add' && opKinds.get(f) === 'add'
