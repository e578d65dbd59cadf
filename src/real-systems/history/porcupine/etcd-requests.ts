import type { OpOutcome, Value } from '#engine/simulator/protocol.ts'
import { getEdnName } from '#engine/formats/edn-value.ts'
import { isRecord } from '#engine/simulator/scenario/errors.ts'
import { lowercaseJsonKeys, porcupineOpError, type JsonWithLowercaseKeys, type PorcupineOp } from './operations.ts'

/**
 * Converts the requests of etcd's robustness tests (`tests/robustness/model`) to reads and writes. Each write gets the
 * next store-wide revision, so a condition on a revision becomes a read of the value written at it.
 */

type Step = readonly [kind: 'read' | 'write', key: string, value: Value]

/** The reads and writes that an etcd request performed atomically. */
export interface EtcdTxn {
  readonly steps: readonly Step[]
  readonly outcome: OpOutcome
  /** Set if the request was a compare-and-set that failed because the key did not hold `expected`. */
  readonly failedCas?: readonly [key: string, expected: Value, next: Value]
}

const types = ['range', 'txn', 'leaseGrant', 'leaseRevoke', 'defragment', 'compact']

export const isEtcdRequest = (input: unknown): boolean =>
  isRecord(input) && types.includes(String(input['Type'])) && Object.keys(input).length > 1

/** Converts each etcd request to the transactions that it may have performed. Throws `HistoryParseError`. */
export function convertEtcdRequests(operations: readonly PorcupineOp[]): readonly (readonly EtcdTxn[])[] {
  const store = new Store(operations)
  return operations.map((operation) => store.convert(operation))
}

const parseList = (json: unknown): readonly JsonWithLowercaseKeys[] =>
  Array.isArray(json) ? json.map(lowercaseJsonKeys) : []
const parseString = (json: unknown): string => (typeof json === 'string' ? json : '')
const parseNumber = (json: unknown): number =>
  json === undefined || json === null ? 0 : Number(getEdnName(json) ?? json)
/** Parses a value from an etcd request. For a long value, etcd's tests record only a hash: `#123`. */
const parseValue = (json: unknown): Value => {
  const { value, hash } = lowercaseJsonKeys(json)
  return hash === undefined ? parseString(value) : `#${parseNumber(hash)}`
}

interface Change {
  readonly key: string
  /** The new value, or `null` for a delete. */
  readonly value: Value
  readonly lease: number
}

function parseChange(step: JsonWithLowercaseKeys): Change | undefined {
  const put = lowercaseJsonKeys(step['put'])
  const deleted = lowercaseJsonKeys(step['delete'])
  if (step['type'] === 'delete-operation') return { key: parseString(deleted['key']), value: null, lease: 0 }
  if (step['type'] !== 'put-operation') return undefined
  return { key: parseString(put['key']), value: parseValue(put['value']), lease: parseNumber(put['leaseid']) }
}

const parseChanges = (steps: readonly JsonWithLowercaseKeys[]) => steps.flatMap((step) => parseChange(step) ?? [])

const getBranches = (input: JsonWithLowercaseKeys): readonly (readonly JsonWithLowercaseKeys[])[] => {
  const txn = lowercaseJsonKeys(input['txn'])
  return [parseList(txn['operationsonsuccess']), parseList(txn['operationsonfailure'])]
}

const hasError = (output: JsonWithLowercaseKeys): boolean => parseString(output['error']) !== ''

/** The keys, revisions and leases of the etcd store, reconstructed from all requests. */
class Store {
  readonly #keys = new Set<string>()
  /** The stored values, keyed by the JSON of `[key, revision]`. */
  readonly #values = new Map<string, Value>()
  readonly #writes = new Set<string>()
  readonly #revisions = new Set<number>()
  readonly #keysByLease = new Map<number, Set<string>>()

  constructor(operations: readonly PorcupineOp[]) {
    for (const { input, output } of operations) {
      const request = lowercaseJsonKeys(input)
      const response = lowercaseJsonKeys(output)
      const revision = parseNumber(response['revision'])
      for (const { key, value, lease } of parseChanges(getBranches(request).flat())) {
        this.#keys.add(key)
        this.#writes.add(JSON.stringify([key, value]))
        this.#keysByLease.set(lease, (this.#keysByLease.get(lease) ?? new Set()).add(key))
        if (hasError(response) || revision === 0) continue
        this.#revisions.add(revision)
        this.#values.set(JSON.stringify([key, revision]), value)
      }
      for (const result of getRangeResults(response)) this.#recordRows(result)
    }
  }

  #recordRows(result: JsonWithLowercaseKeys): void {
    for (const row of parseList(result['kvs'])) {
      const key = parseString(row['key'])
      this.#keys.add(key)
      this.#values.set(JSON.stringify([key, parseNumber(row['modrevision'])]), parseValue(row['value']))
    }
  }

  convert(operation: PorcupineOp): readonly EtcdTxn[] {
    const request = lowercaseJsonKeys(operation.input)
    const response = lowercaseJsonKeys(operation.output)
    const hasResponse = operation.output !== undefined && !hasError(response)
    // A rejected request, such as a read of a compacted revision, has no effect.
    if (parseString(response['clienterror']) !== '') return []
    switch (request['type']) {
      case 'range': {
        const range = lowercaseJsonKeys(request['range'])
        if (!hasResponse || parseNumber(range['revision']) > 0) return []
        return committedTxn(this.#convertRange(operation, range, lowercaseJsonKeys(response['range'])))
      }
      case 'txn':
        return hasResponse
          ? this.#convertTxn(operation, request, lowercaseJsonKeys(response['txn']))
          : indeterminateTxns(request)
      case 'leaseRevoke': {
        // Revoking a lease deletes the keys attached to it at that time, which the history does not record.
        const keys = this.#keysByLease.get(parseNumber(lowercaseJsonKeys(request['leaserevoke'])['leaseid'])) ?? []
        return [...keys].map((key) => ({ steps: [['write', key, null]], outcome: 'unknown' }))
      }
      default:
        return []
    }
  }

  #convertTxn(
    operation: PorcupineOp,
    request: JsonWithLowercaseKeys,
    response: JsonWithLowercaseKeys,
  ): readonly EtcdTxn[] {
    const [onSuccess = [], onFailure = []] = getBranches(request)
    const hasFailed = response['failure'] === true
    const branch = hasFailed ? onFailure : onSuccess
    const results = parseList(response['results'])
    const steps = branch.flatMap((step, i) => this.#convertStep(operation, step, results[i]))

    const conditions = parseList(lowercaseJsonKeys(request['txn'])['conditions'])
    const reads = conditions.flatMap((condition) => this.#convertCondition(condition))
    if (!hasFailed) return committedTxn([...reads, ...steps])
    if (steps.length > 0) return committedTxn(steps)

    const failedCas = matchCas(reads, onSuccess)
    return failedCas ? [{ steps: [], outcome: 'ok', failedCas }] : []
  }

  #convertStep(
    operation: PorcupineOp,
    step: JsonWithLowercaseKeys,
    result: JsonWithLowercaseKeys | undefined,
  ): readonly Step[] {
    const change = parseChange(step)
    if (!change) return this.#convertRange(operation, lowercaseJsonKeys(step['range']), result ?? {})

    const deletedNothing = change.value === null && result !== undefined && parseNumber(result['deleted']) === 0
    return [[deletedNothing ? 'read' : 'write', change.key, change.value]]
  }

  /** Converts a condition on a revision to a read. Skips conditions on a version, or on an unknown revision. */
  #convertCondition(condition: JsonWithLowercaseKeys): readonly Step[] {
    const key = parseString(condition['key'])
    const revision = parseNumber(condition['expectedrevision'])
    if (parseNumber(condition['expectedversion']) > 0) return []

    // Revision 0 means that the key does not exist.
    const value = revision === 0 ? null : this.#values.get(JSON.stringify([key, revision]))
    return value === undefined ? [] : [['read', key, value]]
  }

  /** Converts a range result to one read per known key in the range. Missing keys read as `null`. */
  #convertRange(operation: PorcupineOp, range: JsonWithLowercaseKeys, result: JsonWithLowercaseKeys): readonly Step[] {
    const rows = new Map(parseList(result['kvs']).map((row) => [parseString(row['key']), row]))
    for (const [key, row] of rows) this.#assertWriteKnown(operation, key, row)

    return this.#listCoveredKeys(range, [...rows.keys()]).flatMap((key): readonly Step[] => {
      const row = rows.get(key)
      if (!row) return [['read', key, null]]
      return range['keysonly'] === true ? [] : [['read', key, parseValue(row['value'])]]
    })
  }

  /** Lists the known keys in a range. A result that reached the limit says nothing about the keys after its last. */
  #listCoveredKeys({ start, end, limit }: JsonWithLowercaseKeys, returned: readonly string[]): readonly string[] {
    const from = parseString(start)
    const to = parseString(end)
    const maxRows = parseNumber(limit)
    if (to === '') return [from]

    const last = maxRows > 0 && returned.length >= maxRows ? returned.at(-1) : undefined
    return [...new Set([...this.#keys, from])]
      .filter((key) => key >= from && (key < to || to === '\\0'))
      .filter((key) => last === undefined || key <= last)
  }

  /** Throws if a row was not written by any request, which suggests that a client's file is missing. */
  #assertWriteKnown(operation: PorcupineOp, key: string, row: JsonWithLowercaseKeys): void {
    const revision = parseNumber(row['modrevision'])
    const value = parseValue(row['value'])
    if (revision === 0 || this.#revisions.has(revision) || this.#writes.has(JSON.stringify([key, value]))) return
    throw porcupineOpError(
      operation,
      `found ${JSON.stringify(value)} in ${key} at revision ${revision}, but no request in the input wrote it`,
      'the operations of all clients together, one file per client',
    )
  }
}

const getRangeResults = (output: JsonWithLowercaseKeys): readonly JsonWithLowercaseKeys[] => [
  lowercaseJsonKeys(output['range']),
  ...parseList(lowercaseJsonKeys(output['txn'])['results']),
]

/** An etcd transaction is a compare-and-set if it has one condition, and its first step changes the same key. */
function matchCas(conditions: readonly Step[], [firstStep]: readonly JsonWithLowercaseKeys[]): EtcdTxn['failedCas'] {
  const [condition, ...more] = conditions
  const change = firstStep && parseChange(firstStep)
  if (!condition || more.length > 0) return undefined

  const [, key, expected] = condition
  return change?.key === key ? [key, expected, change.value] : undefined
}

const committedTxn = (steps: readonly Step[]): readonly EtcdTxn[] =>
  steps.length === 0 ? [] : [{ steps, outcome: 'ok' }]

/** For an etcd transaction with no response, returns the writes of each branch, with an unknown outcome. */
const indeterminateTxns = (request: JsonWithLowercaseKeys): readonly EtcdTxn[] =>
  getBranches(request).flatMap((branch): readonly EtcdTxn[] => {
    const steps = parseChanges(branch).map(({ key, value }): Step => ['write', key, value])
    return steps.length === 0 ? [] : [{ steps, outcome: 'unknown' }]
  })
