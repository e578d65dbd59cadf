// @module-tag slow
import { expect, test } from 'vitest'
import { ScenarioError } from '#core/engine/scenario/errors.ts'
import { createRunPlan } from '#core/engine/plan.ts'
import { loadProtocolById } from '#content/protocol-registry.ts'
import { clusterTestScenario } from '#content/protocols/testing/scenario-builders.ts'
import { selectedProtocolIds } from '#testing/selection.ts'

/** Returns three servers and gives the first ones these initial disks. */
const nodesWith = (...disks: readonly unknown[]) =>
  ['n1', 'n2', 'n3'].map((id, i) => ({ id, ...(disks[i] !== undefined && { disk: disks[i] }) }))

test.each(selectedProtocolIds)('%s rejects a malformed initial disk', async (id) => {
  const protocol = await loadProtocolById(id)
  for (const disk of [7, 'n1', { nonsense: true }, ['nobody']]) {
    for (const overrides of [{ nodes: nodesWith(disk) }, { clients: [{ id: 'c1', disk }] }])
      expect(() => createRunPlan(clusterTestScenario(protocol, overrides), protocol)).toThrow(ScenarioError)
  }
})
