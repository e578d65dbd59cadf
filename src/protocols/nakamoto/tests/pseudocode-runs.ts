import { healAt, partitionNetworkAt } from '#testing/protocols/intervention-builders.ts'
import type { PseudocodeTestRuns } from '#testing/protocols/pseudocode-test-runs.ts'
import {
  createMiningScenario,
  mineBlocksInTurn,
  payCoinAt,
  publishBranchAt,
  startMinerAttackAt,
} from './mining-runs.ts'

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: {
    scenario: createMiningScenario({}, startMinerAttackAt(0, 'double-spend'), mineBlocksInTurn(50, 'ACBAA')),
    untilMs: 400,
  },
  extraRuns: [
    createMiningScenario({}, startMinerAttackAt(0, 'double-spend'), mineBlocksInTurn(50, 'ACBAA')),
    createMiningScenario({ giveUpDeficit: 1 }, startMinerAttackAt(0, 'double-spend'), mineBlocksInTurn(50, 'ACB')),
    createMiningScenario({ gamma: 1 }, startMinerAttackAt(0, 'selfish'), mineBlocksInTurn(50, 'ABAABCAAABB')),
    createMiningScenario({}, startMinerAttackAt(0, 'invalid-blocks'), mineBlocksInTurn(50, 'A'), publishBranchAt(99)),
    createMiningScenario({}, startMinerAttackAt(0, 'secret'), mineBlocksInTurn(50, 'BA'), publishBranchAt(120)),
    createMiningScenario(
      { confirmations: 1 },
      partitionNetworkAt(0, 'n1 n2', 'n3'),
      payCoinAt(10, 'n1', 'n2'),
      mineBlocksInTurn(50, 'ACCC'),
      healAt(170),
    ),
  ],
}
