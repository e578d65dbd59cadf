import type { Outcome, Value } from '../engine/protocol.ts'
import { nameOf } from './edn-value.ts'
import { isObject } from './json-values.ts'
import { fieldsOf, wrongIn, type Fields, type Operation } from './porcupine.ts'

/**
 * The requests of etcd's robustness tests (tests/robustness/model in its repository): ranges and transactions on keys. Each write gets
 * the next revision of the whole store. They become reads and writes; a condition on a revision is one on the value written then.
 */

type Step = readonly [does: 'read' | 'write', key: string, value: Value]

/** What a request did at once. */
export interface Deal {
  readonly steps: readonly Step[]
  readonly outcome: Outcome
  /** Nothing was done, since the key no longer held the first value; else it would hold the second. */
  readonly refused?: readonly [key: string, expected: Value, next: Value]
}

const types = ['range', 'txn', 'leaseGrant', 'leaseRevoke', 'defragment', 'compact']

export const isOfEtcd = (input: unknown): boolean =>
  isObject(input) && types.includes(String(input['Type'])) && Object.keys(input).length > 1

/**
 * What each request did: nothing that matters here, or several things, each of which may have taken place where it was not answered.
 * Throws a `HistoryError`.
 */
export function dealsOf(operations: readonly Operation[]): readonly (readonly Deal[])[] {
  const store = new Store(operations)
  return operations.map((operation) => store.dealsOf(operation))
}

const listIn = (json: unknown): readonly Fields[] => (Array.isArray(json) ? json.map(fieldsOf) : [])
const textIn = (json: unknown): string => (typeof json === 'string' ? json : '')
const numberIn = (json: unknown): number => (json === undefined || json === null ? 0 : Number(nameOf(json) ?? json))
/** Of a long one only its hash is kept. */
const valueIn = (json: unknown): Value => {
  const { value, hash } = fieldsOf(json)
  return hash === undefined ? textIn(value) : `#${numberIn(hash)}`
}

interface Change {
  readonly key: string
  /** null: it was deleted. */
  readonly value: Value
  readonly lease: number
}

function changeIn(step: Fields): Change | undefined {
  const [put, deleted] = [fieldsOf(step['put']), fieldsOf(step['delete'])]
  if (step['type'] === 'delete-operation') return { key: textIn(deleted['key']), value: null, lease: 0 }
  if (step['type'] !== 'put-operation') return undefined
  return { key: textIn(put['key']), value: valueIn(put['value']), lease: numberIn(put['leaseid']) }
}

const branchesOf = (input: Fields): readonly (readonly Fields[])[] => {
  const txn = fieldsOf(input['txn'])
  return [listIn(txn['operationsonsuccess']), listIn(txn['operationsonfailure'])]
}

const isLost = (output: Fields): boolean => textIn(output['error']) !== ''

/** What all requests together tell of the store. */
class Store {
  readonly #keys = new Set<string>()
  /** By key and revision. */
  readonly #values = new Map<string, Value>()
  readonly #put = new Set<string>()
  readonly #revisions = new Set<number>()
  readonly #leased = new Map<number, Set<string>>()

  constructor(operations: readonly Operation[]) {
    for (const { input, output } of operations) {
      const asked = fieldsOf(input)
      const told = fieldsOf(output)
      const revision = numberIn(told['revision'])
      for (const { key, value, lease } of branchesOf(asked)
        .flat()
        .flatMap((step) => changeIn(step) ?? [])) {
        this.#keys.add(key)
        this.#put.add(JSON.stringify([key, value]))
        this.#leased.set(lease, (this.#leased.get(lease) ?? new Set()).add(key))
        if (isLost(told) || revision === 0) continue
        this.#revisions.add(revision)
        this.#values.set(JSON.stringify([key, revision]), value)
      }
      for (const found of rangesIn(told)) this.#learn(found)
    }
  }

  #learn(found: Fields): void {
    for (const row of listIn(found['kvs'])) {
      const key = textIn(row['key'])
      this.#keys.add(key)
      this.#values.set(JSON.stringify([key, numberIn(row['modrevision'])]), valueIn(row['value']))
    }
  }

  dealsOf(operation: Operation): readonly Deal[] {
    const asked = fieldsOf(operation.input)
    const told = fieldsOf(operation.output)
    const isAnswered = operation.output !== undefined && !isLost(told)
    // What cannot be asked for, as a revision that is compacted, is not done.
    if (textIn(told['clienterror']) !== '') return []
    switch (asked['type']) {
      case 'range': {
        const range = fieldsOf(asked['range'])
        if (!isAnswered || numberIn(range['revision']) > 0) return []
        return dealOf(this.#reads(operation, range, fieldsOf(told['range'])))
      }
      case 'txn':
        return isAnswered ? this.#txn(operation, asked, fieldsOf(told['txn'])) : lostIn(asked)
      case 'leaseRevoke': {
        // With a lease go the keys that hang on it then, and nobody says which those are.
        const keys = this.#leased.get(numberIn(fieldsOf(asked['leaserevoke'])['leaseid'])) ?? []
        return [...keys].map((key) => ({ steps: [['write', key, null]], outcome: 'unknown' }))
      }
      default:
        return []
    }
  }

  #txn(operation: Operation, asked: Fields, told: Fields): readonly Deal[] {
    const [done = [], otherwise = []] = branchesOf(asked)
    const isRefused = told['failure'] === true
    const results = listIn(told['results'])
    const steps = (isRefused ? otherwise : done).flatMap((step, place): readonly Step[] => {
      const change = changeIn(step)
      const result = results[place] ?? {}
      if (!change) return this.#reads(operation, fieldsOf(step['range']), result)
      const isMissing = change.value === null && results[place] !== undefined && numberIn(result['deleted']) === 0
      return [[isMissing ? 'read' : 'write', change.key, change.value]]
    })
    const conditions = listIn(fieldsOf(asked['txn'])['conditions']).flatMap((condition) => {
      const key = textIn(condition['key'])
      const revision = numberIn(condition['expectedrevision'])
      // No version, no revision: the key was not there.
      if (numberIn(condition['expectedversion']) > 0) return []
      const value = revision === 0 ? null : this.#values.get(JSON.stringify([key, revision]))
      return value === undefined ? [] : [['read', key, value] as const]
    })
    if (!isRefused) return dealOf([...conditions, ...steps])
    const [condition, ...more] = conditions
    const [first] = done
    const next = first && changeIn(first)
    if (steps.length > 0 || !condition || more.length > 0 || next?.key !== condition[1]) return dealOf(steps)
    return [{ steps: [], outcome: 'ok', refused: [condition[1], condition[2], next.value] }]
  }

  /** Of the keys that are known those that were found, and those that were not. */
  #reads(operation: Operation, { start, end, limit, keysonly }: Fields, found: Fields): readonly Step[] {
    const rows = new Map(listIn(found['kvs']).map((row) => [textIn(row['key']), row]))
    for (const [key, row] of rows) this.#refuseForeign(operation, key, row)
    const [from, to] = [textIn(start), textIn(end)]
    const last = numberIn(limit) > 0 && rows.size >= numberIn(limit) ? [...rows.keys()].at(-1) : undefined
    const isAsked = (key: string): boolean =>
      to === '' ? key === from : key >= from && (key < to || to === '\\0') && (last === undefined || key <= last)
    return [...this.#keys, from]
      .filter((key, i, all) => isAsked(key) && all.indexOf(key) === i)
      .flatMap((key): readonly Step[] => {
        const row = rows.get(key)
        if (!row) return [['read', key, null]]
        return keysonly === true ? [] : [['read', key, valueIn(row['value'])]]
      })
  }

  /** Each client's operations stand in a file of their own: without the others nobody can tell what they wrote. */
  #refuseForeign(operation: Operation, key: string, row: Fields): void {
    const revision = numberIn(row['modrevision'])
    const value = valueIn(row['value'])
    if (revision === 0 || this.#revisions.has(revision) || this.#put.has(JSON.stringify([key, value]))) return
    throw wrongIn(
      operation,
      `found ${JSON.stringify(value)} in ${key}, written at revision ${revision}, which no request here wrote`,
      'the operations of all clients at once, a file each',
    )
  }
}

const rangesIn = (output: Fields): readonly Fields[] => [
  fieldsOf(output['range']),
  ...listIn(fieldsOf(output['txn'])['results']),
]

const dealOf = (steps: readonly Step[]): readonly Deal[] => (steps.length === 0 ? [] : [{ steps, outcome: 'ok' }])

/** Either branch may have been taken, or the request was lost. */
const lostIn = (asked: Fields): readonly Deal[] =>
  branchesOf(asked).flatMap((branch): readonly Deal[] => {
    const steps = branch.flatMap((step) => changeIn(step) ?? []).map(({ key, value }): Step => ['write', key, value])
    return steps.length === 0 ? [] : [{ steps, outcome: 'unknown' }]
  })
