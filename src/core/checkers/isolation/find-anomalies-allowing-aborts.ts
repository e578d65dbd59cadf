import type { OperationHistory } from '../history.ts'
import type { IsolationAnomaly } from './anomalies.ts'
import type { IsolationLevel } from './levels.ts'

/** For each kind of write cycle (G0), the weakest isolation level that forbids both that cycle and dirty reads. */
const sharedLevels: Readonly<Record<string, IsolationLevel | undefined>> = {
  G0: 'read-committed',
  'G0-process': 'strong-session-read-committed',
  'G0-realtime': 'strong-read-committed',
}

const levelOf = ({ type, cycleType }: IsolationAnomaly) => sharedLevels[cycleType ?? type]

/**
 * Finds isolation anomalies, allowing that a transaction with an unknown outcome may have been rolled back.
 * If such a transaction is on a cycle, either it committed and the cycle is real, or reading its write was a dirty
 * read. Only the isolation levels that both cases violate are reported.
 */
export function findAnomaliesAllowingAborts(
  history: OperationHistory,
  findAnomalies: (history: OperationHistory) => readonly IsolationAnomaly[],
): readonly IsolationAnomaly[] {
  const found = findAnomalies(history)
  const unknown = new Set(history.calls.filter(({ outcome }) => outcome === 'unknown').map(({ id }) => id))
  const findIndeterminate = ({ cycle }: IsolationAnomaly) => cycle?.find(({ from }) => unknown.has(from))?.from
  const unproven = found.filter((anomaly) => levelOf(anomaly) && findIndeterminate(anomaly))
  const dirty = new Set(unproven.filter((anomaly) => levelOf(anomaly) === 'read-committed').map(findIndeterminate))
  const qualified = found.flatMap((anomaly): readonly IsolationAnomaly[] => {
    const [id, level] = [findIndeterminate(anomaly), levelOf(anomaly)]
    // Write cycles without an indeterminate transaction are found again below.
    if (id === undefined) return level && unproven.length > 0 ? [] : [anomaly]
    const caveat = `${id} has an unknown outcome, but one of its writes was read. If ${id} was rolled back, that read is a dirty read.`
    if (!level) return dirty.has(id) ? [] : [{ ...anomaly, why: `${anomaly.why} ${caveat}` }]
    const { cycleType: _, ...rest } = anomaly
    const why = `${caveat} If ${id} committed, the writes form a cycle: ${anomaly.why}`
    return [{ ...rest, type: 'G1a', called: 'dirty read', levels: [level], why }]
  })
  if (unproven.length === 0) return qualified
  const calls = history.calls.map((call) => (unknown.has(call.id) ? { ...call, outcome: 'failed' as const } : call))
  return [...findAnomalies({ ...history, calls }).filter(levelOf), ...qualified]
}
