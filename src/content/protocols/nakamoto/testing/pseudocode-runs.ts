import { healAt, partitionNetworkAt } from '../../testing/intervention-builders.ts'
import type { PseudocodeTestRuns } from '../../testing/pseudocode-test-runs.ts'
import {
  createScriptedMiningScenario,
  mineBlocksInTurn,
  payCoinAt,
  publishBranchAt,
  startMinerAttackAt,
} from './mining-runs.ts'

export const pseudocodeRuns: PseudocodeTestRuns = {
  golden: {
    scenario: createScriptedMiningScenario({}, startMinerAttackAt(0, 'double-spend'), mineBlocksInTurn(50, 'ACBAA')),
    untilMs: 400,
  },
  extraRuns: [
    createScriptedMiningScenario({}, startMinerAttackAt(0, 'double-spend'), mineBlocksInTurn(50, 'ACBAA')),
    createScriptedMiningScenario(
      { giveUpDeficit: 1 },
      startMinerAttackAt(0, 'double-spend'),
      mineBlocksInTurn(50, 'ACB'),
    ),
    createScriptedMiningScenario({ gamma: 1 }, startMinerAttackAt(0, 'selfish'), mineBlocksInTurn(50, 'ABAABCAAABB')),
    createScriptedMiningScenario(
      {},
      startMinerAttackAt(0, 'invalid-blocks'),
      mineBlocksInTurn(50, 'A'),
      publishBranchAt(99),
    ),
    createScriptedMiningScenario({}, startMinerAttackAt(0, 'secret'), mineBlocksInTurn(50, 'BA'), publishBranchAt(120)),
    createScriptedMiningScenario(
      { confirmations: 1 },
      partitionNetworkAt(0, 'n1 n2', 'n3'),
      payCoinAt(10, 'n1', 'n2'),
      mineBlocksInTurn(50, 'ACCC'),
      healAt(170),
    ),
  ],
}
