import type { Protocol } from '#engine/simulator/protocol.ts'
import type { Scenario, WorkloadOpSpec } from '#engine/simulator/scenario/schema.ts'
import { clusterTestScenario } from './scenario-builders.ts'

export type Request = Pick<WorkloadOpSpec, 'op' | 'key' | 'value'>

/** Sends the requests one after another, alternately from the workload and from the script. */
export function toScenario(protocol: Protocol, requests: readonly Request[], more: Partial<Scenario> = {}): Scenario {
  const timed = requests.map((request, i) => ({ ...request, client: 'c1', atMs: 600 + 200 * i }))
  return clusterTestScenario(protocol, {
    clients: 1,
    endMs: 3000,
    workload: timed.filter((_, i) => i % 2 === 0),
    script: timed.filter((_, i) => i % 2 === 1).map((request) => ({ ...request, do: 'op' })),
    ...more,
  })
}

export const twoWrites = [1, 2].map((value) => ({ op: 'write', value }))
