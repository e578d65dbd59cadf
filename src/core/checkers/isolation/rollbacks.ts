import type { History } from '../history.ts'
import type { Anomaly } from './anomalies.ts'
import type { Level } from './levels.ts'

/** The weakest level that forbids both an aborted read and each kind of write cycle. */
const levelsIfEither: Readonly<Record<string, Level | undefined>> = {
  G0: 'read-committed',
  'G0-process': 'strong-session-read-committed',
  'G0-realtime': 'strong-read-committed',
}

const levelOf = ({ type, cycleType }: Anomaly) => levelsIfEither[cycleType ?? type]

/**
 * The dependency graph treats a transaction with an unknown outcome as committed once one of its writes is read. It may have been rolled
 * back instead, which makes that read a dirty read. A dirty read rules out every level that a cycle rules out, except for write cycles
 * (G0). So a write cycle through such a transaction proves only what both cases have in common.
 */
export function allowForRollbacks(
  history: History,
  findAnomalies: (history: History) => readonly Anomaly[],
): readonly Anomaly[] {
  const found = findAnomalies(history)
  const unknown = new Set(history.calls.filter(({ outcome }) => outcome === 'unknown').map(({ id }) => id))
  const doubtIn = ({ cycle }: Anomaly) => cycle?.find(({ from }) => unknown.has(from))?.from
  const unproven = found.filter((anomaly) => levelOf(anomaly) && doubtIn(anomaly))
  const dirty = new Set(unproven.filter((anomaly) => levelOf(anomaly) === 'read-committed').map(doubtIn))
  const qualified = found.flatMap((anomaly): readonly Anomaly[] => {
    const [id, level] = [doubtIn(anomaly), levelOf(anomaly)]
    // The write cycles without such a transaction are found again below.
    if (id === undefined) return level && unproven.length > 0 ? [] : [anomaly]
    const doubt = `${id} has an unknown outcome, but one of its writes was read. If ${id} was rolled back, that read is a dirty read.`
    if (!level) return dirty.has(id) ? [] : [{ ...anomaly, why: `${anomaly.why} ${doubt}` }]
    const { cycleType: _, ...rest } = anomaly
    const why = `${doubt} If ${id} committed, the writes form a cycle: ${anomaly.why}`
    return [{ ...rest, type: 'G1a', called: 'dirty read', levels: [level], why }]
  })
  if (unproven.length === 0) return qualified
  const calls = history.calls.map((call) => (unknown.has(call.id) ? { ...call, outcome: 'failed' as const } : call))
  return [...findAnomalies({ ...history, calls }).filter(levelOf), ...qualified]
}
