import type { Intervention } from '#engine/simulator/faults/interventions.ts'
import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { bankTransferAt } from './transfer-scenario.ts'

export const getTestBankIds = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i + 2}`)

/** Prepare is sent at 102 ms, PRE-COMMIT at 122 ms and Commit at 142 ms. Each takes 10 ms. */
export const createThreePhaseScenario = (
  banks: number,
  script: readonly Intervention[] = [],
  knobs: Scenario['knobs'] = {},
): Partial<Scenario> => ({
  nodes: banks + 1,
  knobs: { algorithm: 'three-phase', voteTimeoutMs: 30, inDoubtMs: 200, clientTimeoutMs: 3000, ...knobs },
  endMs: 2000,
  workload: [bankTransferAt(100, 10, { key: getTestBankIds(banks).join('>') })],
  script: script.toSorted((a, b) => a.atMs - b.atMs),
})

export const crashCoordinatorMidBroadcast = (atMs: number, ...reaching: string[]): Intervention => ({
  atMs,
  do: 'crash',
  node: 'n1',
  reaching,
})
