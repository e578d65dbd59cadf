import { describe, expect, test } from 'vitest'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { crashAt } from '#testing/protocols/intervention-builders.ts'
import { runVoltTestScenario } from './harness.ts'

/** Three partitions, one on each host. n3 leads the partition of `seat`, and n2 that of `row`. */
const threePartitions: Partial<Scenario> = {
  nodes: 3,
  clients: 3,
  knobs: { partitions: 3, kSafety: 0, callMs: 20, clientTimeoutMs: 3000 },
}
const pricesOp = { atMs: 100, client: 'c1', op: 'prices', to: 'n1' }
const orderOp = { atMs: 115, client: 'c2', op: 'order', key: 'seat', value: 'Ben', to: 'n3' }

describe('a multi-partition call', () => {
  test('blocks each partition until all have run their fragment', () => {
    const run = runVoltTestScenario({ ...threePartitions, workload: [pricesOp, orderOp] })
    // The latency is a round trip to n3 plus 20 ms of work.
    expect(run.outcomes()).toEqual(['ok@44', 'ok@59'])
    expect(run.server('n3', 140).queue.map(({ isBlocked }) => isBlocked)).toEqual([true, undefined])
    expect(['n1', 'n2', 'n3'].flatMap((id) => run.server(id).queue)).toEqual([])
  })

  test('is coordinated by the leader of partition 0, one call at a time', () => {
    const workload = [pricesOp, { ...pricesOp, client: 'c2', to: 'n2' }]
    const run = runVoltTestScenario({ ...threePartitions, workload })
    expect(run.notes('stopsAll')).toEqual(['stopsAll n1@102', 'stopsAll n1@142'])
    expect(run.outcomes()).toEqual(['ok@44', 'ok@94'])
  })

  test.each([
    ['stand', 'n1', 'n3'],
    ['stands', 'n3', 'n1'],
    ['goOn', 'n1', 'n3'],
  ])('completes if its `%s` message is lost', (type, from, to) => {
    const script = [{ atMs: 50, do: 'drop', from, to, type }] as const
    const workload = [pricesOp, { ...orderOp, atMs: 1000 }]
    const run = runVoltTestScenario({ ...threePartitions, script, workload })
    expect(run.outcomes().map((outcome) => outcome.split('@')[0])).toEqual(['ok', 'ok'])
    expect(['n1', 'n2', 'n3'].flatMap((id) => run.server(id).queue)).toEqual([])
  })

  test('is aborted if its coordinator crashes', () => {
    const run = runVoltTestScenario({
      ...threePartitions,
      knobs: { ...threePartitions.knobs, kSafety: 1 },
      workload: [pricesOp, { ...orderOp, atMs: 2500, key: 'row', to: 'n2' }],
      script: [crashAt(125, 'n1')],
    })
    expect(run.outcomes()).toEqual(['unknown@3000', 'ok@44'])
  })

  test('needs only one partition if the price list is replicated', () => {
    const knobs = { ...threePartitions.knobs, priceList: 'copied' }
    const run = runVoltTestScenario({ ...threePartitions, knobs, workload: [pricesOp, orderOp] })
    expect(run.outcomes()).toEqual(['ok@24', 'ok@24'])
  })
})
