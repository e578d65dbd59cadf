import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'

/**
 * A short run that an algorithm survives, but a well-known mistake in it does not. It takes place in the main sandbox,
 * with two clients, and every message takes 10 ms. `protocols/<name>/known-runs.ts` exports them as `knownRuns`.
 *
 * The script names links and timers rather than single messages, so that it still fits if the code is changed.
 */
export interface KnownRun extends Pick<Scenario, 'knobs' | 'script' | 'endMs'> {
  /** One of the sandbox's sizes. */
  readonly size: number
}

export const partition = (atMs: number, ...sides: string[][]): Intervention => ({ atMs, do: 'partition', sides })

export const startElection = (atMs: number, node: string): Intervention => ({
  atMs,
  do: 'timeout',
  node,
  timer: 'election',
})

export const write = (atMs: number, client: string, to: string, value: number): Intervention => ({
  atMs,
  do: 'op',
  client,
  to,
  op: 'write',
  key: 'x',
  value,
})

export const read = (atMs: number, client: string, to: string): Intervention => ({
  atMs,
  do: 'op',
  client,
  to,
  op: 'read',
  key: 'x',
})
