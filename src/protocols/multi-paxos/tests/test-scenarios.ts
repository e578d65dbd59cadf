import type { Scenario, WorkloadOpSpec } from '#engine/simulator/scenario/schema.ts'
import { crashAt, cutLinkAt, fireTimerAt } from '#testing/protocols/intervention-builders.ts'
import { workloadWriteOp } from '#testing/protocols/scenario-builders.ts'

/** Every message takes T = 10 ms, so the first leaders are elected at 20 ms. */
export const UNIFORM_DELAY_SCENARIO = {
  network: { delayMs: [10, 10], clientDelayMs: [10, 10] },
} satisfies Partial<Scenario>

export const workloadTransferOp = (atMs: number, key: string, value = 100, client = 'c1'): WorkloadOpSpec => ({
  atMs,
  client,
  op: 'transfer',
  key,
  value,
})

export const createReplicated2pcScenario = (groups: number, fields: Partial<Scenario>): Partial<Scenario> => ({
  ...UNIFORM_DELAY_SCENARIO,
  endMs: 2500,
  ...fields,
  knobs: { algorithm: 'two-phase-commit', groups, ...fields.knobs },
})

/** The first ACCEPT of slot 1 is lost, so slot 2 is chosen first. n3 learns both later, in order. */
export const outOfOrderSlotsScenario: Partial<Scenario> = {
  ...UNIFORM_DELAY_SCENARIO,
  endMs: 600,
  workload: [workloadWriteOp(30, 1, { client: 'c1' }), workloadWriteOp(35, 2, { client: 'c2' })],
  knobs: { electionTimeoutMs: [400, 500] },
  script: [
    { atMs: 0, do: 'drop', from: 'n1', to: 'n2', type: 'accept' },
    cutLinkAt(25, 'n1', 'n3'),
    { atMs: 270, do: 'heal' },
  ],
}

/** G2's leader crashes while T1 is prepared. Its successor gets T2's Prepare before it learns T1's outcome. */
export const participantFailoverScenario = createReplicated2pcScenario(3, {
  knobs: { txnRetryMs: 100 },
  workload: [workloadTransferOp(30, 'A>C'), workloadTransferOp(100, 'B>C', 50, 'c2')],
  script: [crashAt(75, 'n7'), cutLinkAt(75, 'n1', 'n8'), fireTimerAt(80, 'n8', 'election'), { atMs: 500, do: 'heal' }],
})
