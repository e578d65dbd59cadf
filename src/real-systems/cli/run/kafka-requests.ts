import type { SequentialRng } from '#engine/simulator/primitives/keyed-rng.ts'
import type { WorkloadOpSpec } from '#engine/simulator/scenario/schema.ts'

/** The defaults of Maelstrom 0.2.3, which Gossip Glomers uses. */
const ACTIVE_KEYS = 10
const SENDS_PER_KEY = 16
const ASSIGN_CHANCE = 1 / 8
/** Maelstrom crashes each client about twice a minute. This does so in short runs too. */
const CRASH_CHANCE = 1 / 200

/**
 * Creates a function that returns the next request of the kafka workload. As in Maelstrom, each active key is used half
 * as often as the one before it, the messages of every key are 1, 2, 3, …, and a new key replaces a full one.
 */
export function createKafkaRequests(rng: SequentialRng): () => Pick<WorkloadOpSpec, 'op' | 'key' | 'value'> {
  let keyCount = 0
  const createLog = () => ({ key: `k${keyCount++}`, sends: 0 })
  const logs = Array.from({ length: ACTIVE_KEYS }, createLog)
  let recentKeys: readonly string[] = []
  return () => {
    const index = logs.findIndex((_, i) => i === ACTIVE_KEYS - 1 || rng.chance(0.5))
    const log = logs[index] as ReturnType<typeof createLog>
    const { key } = log
    if (rng.chance(CRASH_CHANCE)) return { op: 'crash' }
    if (rng.chance(ASSIGN_CHANCE))
      return { op: 'assign', value: [...new Set([key, ...(rng.chance(1 / 3) ? recentKeys : [])])] }
    if (rng.chance(0.5)) return { op: 'poll' }
    recentKeys = [key, ...recentKeys].slice(0, SENDS_PER_KEY)
    if (++log.sends === SENDS_PER_KEY) logs[index] = createLog()
    return { op: 'send', key, value: log.sends }
  }
}
