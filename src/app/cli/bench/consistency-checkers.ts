import type { OperationHistory } from '#engine/checkers/history/history.ts'
import { checkIsolation } from '#engine/checkers/isolation/check.ts'
import { runOnReferenceStore } from '#engine/checkers/isolation/testing/reference-stores.ts'
import { checkLinearizability } from '#engine/checkers/linearizability/check.ts'
import {
  createMulberry32,
  repeatedAppendsWorkload,
  fewValuesWorkload,
  generateLinearizableHistory,
  uniqueWritesWorkload,
} from '#engine/checkers/linearizability/testing/synthetic-histories.ts'
import { readHistories } from '#real-systems/history/reader.ts'
import { hasThirdPartyTestData, readTestData, titleWithSkipReason } from '#testing/test-data.ts'
import { measureBestSeconds } from './measurement.ts'
import type { BenchResult } from './result.ts'

const rounds = 3

/**
 * The real histories to check. For comparison, Porcupine took 503 ms for 102 similar logs on two cores, and 0.7 ms per
 * fuzz history.
 */
const files = [
  { name: 'etcd', label: '52 etcd logs', atMost: 256 },
  { name: 'fuzz', label: '600 generated histories', atMost: 420 },
  { name: 'knossos', label: '61 of Knossos’s test histories', atMost: 100 },
] as const

export function* benchConsistencyCheckers(): Generator<BenchResult> {
  for (const { name, label, atMost } of files) {
    if (!hasThirdPartyTestData()) {
      console.log(`  ${titleWithSkipReason(label)}`)
      continue
    }
    const histories = readHistories(readTestData(`linearizability/${name}.jsonl`), name).map(({ history }) => history)
    yield { label, value: 1000 * timeLinearizability(histories), unit: 'ms', atMost }
  }
  const register = generateLinearizableHistory(uniqueWritesWorkload, { count: 100_000, clients: 50, seed: 1 })
  yield timeHistory('register, 100,000 calls, 50 clients', register, 1)
  yield timeHistory('the same history, with a stale last response', withStaleLastRead(register), 2)
  const appends = { count: 10_000, clients: 10, seed: 1, lostEvery: 500 }
  const text = generateLinearizableHistory(repeatedAppendsWorkload, appends)
  yield timeHistory('key-value, 10,000 calls, repeated values', text, 1)
  const small = generateLinearizableHistory(fewValuesWorkload, { count: 10_000, clients: 5, seed: 1 })
  yield timeHistory('register, 10,000 calls, ten values', small, 1)
  const lists = generateTransactions(10_000, 10)
  yield {
    label: `list-append, ${lists.calls.length} transactions, 10 clients`,
    value: measureBestSeconds(rounds, () => checkIsolation(lists)),
    unit: 's',
    atMost: 2,
  }
}

const timeLinearizability = (histories: readonly OperationHistory[]): number =>
  measureBestSeconds(rounds, () => histories.forEach((history) => checkLinearizability(history)))

function timeHistory(label: string, history: OperationHistory, atMost: number): BenchResult {
  return { label, value: timeLinearizability([history]), unit: 's', atMost }
}

function withStaleLastRead(history: OperationHistory): OperationHistory {
  const last = history.calls.findLastIndex(({ kind, outcome }) => kind === 'read' && outcome === 'ok')
  const calls = history.calls.map((call, index) => (index === last ? { ...call, output: null } : call))
  return { ...history, calls }
}

/** Generates a snapshot-isolated history of four-step list-append transactions over 100 keys. */
function generateTransactions(count: number, clients: number): OperationHistory {
  const random = createMulberry32(1)
  const randomInt = (end: number) => Math.floor(random() * end)
  const listOf = <T>(length: number, make: () => T): readonly T[] => Array.from({ length }, make)
  const randomTxn = () => listOf(4, () => ({ isRead: random() < 0.5, key: `k${randomInt(100)}` }))
  const txnsByClient = listOf(clients, () => listOf(count / clients, randomTxn))
  const turnsPerTxn = 6 // begin, four steps and commit
  const schedule = listOf(count * turnsPerTxn, () => randomInt(clients))
  return runOnReferenceStore({ model: 'list-append', clients: txnsByClient, schedule }, 'strong-snapshot-isolation')
}
