import { createSequentialRng, type SequentialRng } from '../../core/engine/primitives/keyed-rng.ts'
import type { WorkloadOpSpec } from '../../core/engine/scenario/schema.ts'
import type { MaelstromWorkloadName } from '../../core/recording/maelstrom-workloads.ts'

type Request = Pick<WorkloadOpSpec, 'op' | 'key' | 'value'>

/** Creates a function that returns request number `n`. */
type RequestGenerator = (rng: SequentialRng) => (n: number) => Request

/** Old keys are retired, because the cost of a check grows quickly with the number of timeouts on one key. */
const REQUESTS_PER_NEW_KEY = 60
const pickKey = (rng: SequentialRng, n: number, activeKeys: number): string =>
  `k${Math.floor(n / REQUESTS_PER_NEW_KEY) + rng.integer(0, activeKeys - 1)}`

const readOrUpdate =
  (update: (n: number, rng: SequentialRng) => Request): RequestGenerator =>
  (rng) =>
  (n) =>
    n === 0 || rng.chance(0.5) ? update(n, rng) : { op: 'read' }

/** Every written value is unique. Among few values, a write that timed out can explain almost any read. */
const keyValueRequests: RequestGenerator = (rng) => {
  const lastWritten = new Map<string, number>()
  return (n) => {
    const key = pickKey(rng, n, 2)
    const last = lastWritten.get(key)
    if (n > 0 && rng.chance(0.5)) return { op: 'read', key }
    lastWritten.set(key, n)
    return last !== undefined && rng.chance(0.35)
      ? { op: 'cas', key, value: [last, n] }
      : { op: 'write', key, value: n }
  }
}

const transactions =
  (write: 'w' | 'append'): RequestGenerator =>
  (rng) => {
    let value = 0
    const createStep = (key: string) => (rng.chance(0.5) ? ['r', key, null] : [write, key, ++value])
    return (n) => ({
      op: 'txn',
      value: Array.from({ length: rng.integer(1, 4) }, () => createStep(pickKey(rng, n, 3))),
    })
  }

const generators: Readonly<Record<MaelstromWorkloadName, RequestGenerator>> = {
  echo: () => (n) => ({ op: 'echo', value: `Please echo ${n}` }),
  'unique-ids': () => () => ({ op: 'generate' }),
  broadcast: readOrUpdate((n) => ({ op: 'broadcast', value: n })),
  'g-set': readOrUpdate((n) => ({ op: 'add', value: n })),
  'g-counter': readOrUpdate((_, rng) => ({ op: 'add', value: rng.integer(1, 5) })),
  'pn-counter': readOrUpdate((_, rng) => ({ op: rng.pick(['add', 'subtract']), value: rng.integer(1, 5) })),
  'lin-kv': keyValueRequests,
  'txn-rw-register': transactions('w'),
  'txn-list-append': transactions('append'),
}

export interface WorkloadOptions {
  readonly workload: MaelstromWorkloadName
  /** Each client, and the server that gets its requests. */
  readonly routes: readonly { readonly client: string; readonly to: string }[]
  readonly seed: number
  readonly count: number
  readonly untilMs: number
}

/** Generates requests at uniformly random times, so that some of them overlap. */
export function generateRequests({
  workload,
  routes,
  seed,
  count,
  untilMs,
}: WorkloadOptions): readonly WorkloadOpSpec[] {
  const rng = createSequentialRng(seed, 'requests')
  const generate = generators[workload](rng)
  return Array.from({ length: count }, () => rng.integer(1, untilMs))
    .toSorted((a, b) => a - b)
    .map((atMs, n) => ({ atMs, ...rng.pick(routes), ...generate(n) }))
}
