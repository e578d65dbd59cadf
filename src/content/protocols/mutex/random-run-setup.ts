import type { WorkloadOpSpec } from '../../../core/engine/scenario-schema.ts'
import type { RandomWorkloadGenerator } from '../../../core/engine/system-model.ts'
import type { MutexConfig } from './definitions.ts'

const BURSTS = 3

/** Generated runs have bursts of requests, so that requests compete and timestamps tie, and a few application messages. */
export const getMutexRandomRunSetup = ({ algorithm }: MutexConfig): RandomWorkloadGenerator => ({
  sizes: algorithm === 'maekawa' ? [7, 2, 3, 4, 5, 9] : [3, 2, 4, 5],
  clients: 0,
  createWorkload: ({ servers }, untilMs, rng) =>
    Array.from({ length: BURSTS }, (_, burst) => rng.scope(burst))
      .flatMap(({ integer, pick, chance }) => {
        const startMs = integer('start', 0, Math.floor(untilMs / 2))
        const spreadMs = Math.min(pick('spread', [0, 10, 60]), Math.floor(untilMs / 3))
        return servers.flatMap((node): WorkloadOpSpec[] => {
          const atMs = startMs + integer(`at ${node}`, 0, spreadMs)
          const to = pick(`to ${node}`, servers)
          const request = chance(`timed ${node}`, 0.3)
            ? { op: 'requestFor', value: integer(`for ${node}`, 1, 60) }
            : { op: 'request' }
          return [
            ...(chance(`requests ${node}`, 0.7) ? [{ atMs, node, ...request }] : []),
            ...(to !== node && chance(`sends ${node}`, 0.2) ? [{ atMs, node, op: 'send', key: to }] : []),
          ]
        })
      })
      .toSorted((a, b) => (a.atMs ?? 0) - (b.atMs ?? 0)),
})
