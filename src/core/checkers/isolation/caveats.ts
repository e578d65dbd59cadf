import { countWithNoun } from '../../../lib/format-text.ts'
import type { IsolationAnomaly } from './anomalies.ts'
import { formatTxnValue } from './text.ts'
import type { TxnHistoryIndex } from './versions/history-index.ts'

/** Returns warnings about guessed initial values that affect the result. `anomalies` is most severe first. */
export function describeInitialValueCaveats(
  anomalies: readonly IsolationAnomaly[],
  analysis: TxnHistoryIndex,
): readonly string[] {
  const { isListAppend, reads, initial, writes } = analysis
  const [worst] = anomalies
  if (isListAppend) return worst?.type === 'unwritten-read' ? [`This assumes that ${worst.key} started empty.`] : []
  const keys = worst ? getKeys(worst) : []
  const [guessed, ...others] = [...new Set([...keys, ...analysis.keys])].filter(
    (key) => (initial(key) ?? null) !== null,
  )
  const more = others.length === 0 ? '' : ` The same applies to ${countWithNoun(others.length, 'other key')}.`
  const readsOfWrites = (anomaly: IsolationAnomaly, anomalyKeys: readonly string[]) =>
    anomalyKeys
      .flatMap((key) => reads.get(key) ?? [])
      .filter(({ txn, key, output }) => anomaly.transactions.includes(txn.id) && writes.findAll(key, output).length > 0)
  // If a key has a guessed initial value, any other one adds a garbage read. Only a write cycle rules out more
  // isolation levels than a garbage read.
  const writeCycle = anomalies.find(({ type }) => type.startsWith('G0') || type === 'cyclic-versions')
  const unknownKeys = keys.filter((key) => initial(key) === undefined)
  const [read] = [
    ...(worst && worst.type !== 'internal' ? readsOfWrites(worst, unknownKeys) : []),
    ...(writeCycle ? readsOfWrites(writeCycle, getKeys(writeCycle)) : []),
  ]
  return [
    ...(guessed === undefined
      ? []
      : [
          `No transaction writes ${formatTxnValue(initial(guessed))} to ${guessed}, so it is taken as the initial value. With any other initial value, reading it is a garbage read.${more}`,
        ]),
    ...(read ? [`This assumes that ${read.key} did not start with ${formatTxnValue(read.output)}.`] : []),
  ]
}

/**
 * Returns a warning if a read is valid only because a write such as `['+', 1]` was taken as an increment. That is its
 * meaning in an exported run, but in other files it may be a literal value.
 */
export function describeAmbiguousIncrement({ observed, writes, initial }: TxnHistoryIndex): readonly string[] {
  for (const { key, value, read } of observed) {
    const write = writes.increments.get(key)
    if (write && typeof value === 'number' && value !== initial(key) && writes.findAll(key, value).length === 0)
      return [
        `This assumes that ${write.txn.id}’s write of ${formatTxnValue(write.value)} to ${key} is an increment, as in an exported run, so ${read.txn.id}’s read of ${value} is not checked.`,
      ]
  }
  return []
}

const getKeys = ({ key, cycle = [] }: IsolationAnomaly): readonly string[] =>
  [key, ...cycle.map((edge) => edge.key)].filter((name) => name !== undefined)
