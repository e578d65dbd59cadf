import type { FaultKind } from '../faults/interventions.ts'
import type { KeyedRng } from '../primitives/keyed-rng.ts'
import type { WorkloadOpSpec } from '../scenario/schema.ts'

/**
 * The assumptions under which an algorithm is correct. The engine provides the links that they describe, random runs
 * stay within them, and a violation in a run that breaks them says so.
 */
export interface SystemAssumptions {
  /** The faults that the model allows. `crash` without `restart` is crash-stop. */
  readonly tolerates: readonly (Exclude<FaultKind, 'replay'> | 'restart')[]
  /** Each link delivers messages in the order in which they were sent. */
  readonly fifo?: boolean
  /** A message on a cut link waits until the link heals. */
  readonly reliable?: boolean
  /** The maximum number of servers that may crash in one run or, with `restart`, be down at once. Default: all. */
  readonly maxCrashes?: number
  /** The maximum number of servers that may be Byzantine or crash in one run, counted together. Default: all. */
  readonly maxFaulty?: number
  /** Each server's hash power. More than `maxFaulty` servers may then be faulty, if they have less than half of it. */
  readonly hashPowerPct?: readonly number[]
  /** The bound on the message delay, in a synchronous model. */
  readonly maxDelayMs?: number
  /** The bound on every clock's offset from real time, if `tolerates` includes `skew`. Default: none. */
  readonly maxSkewMs?: number
  /** The known minimum delay of each of these message types. */
  readonly minDelaysMs?: Readonly<Record<string, number>>
  /** The bound on the drift of every clock, if `tolerates` includes `drift`. Default: none. */
  readonly maxDriftPpm?: number
}

/** The cluster and the requests of generated runs, for a protocol that has no use for generic client requests. */
export interface WorkloadGenerator {
  /** The numbers of servers to try. The first is the default. */
  readonly sizes: readonly number[]
  readonly clients: number
  /** Returns random valid requests for any number of servers. They all start before `untilMs`. */
  createWorkload(
    nodes: { readonly servers: readonly string[]; readonly clients: readonly string[] },
    untilMs: number,
    rng: KeyedRng,
  ): readonly WorkloadOpSpec[]
}

/** The rounds of a synchronous algorithm. Round 1 starts after 0 ms, so that a user can place faults before it. */
export interface RoundSchedule {
  readonly startsAtMs: number
  readonly roundMs: number
  readonly count: number
}
