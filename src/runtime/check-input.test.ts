import { expect, test } from 'vitest'
import type { Intervention } from '../core/engine/interventions.ts'
import { loadScenario } from '../content/scenario-registry.ts'
import { loadProtocol } from '../content/protocol-registry.ts'
import { inputLimits } from '../core/engine/input-limits.ts'
import { Run } from './run.ts'
import { finish } from './verdicts.ts'

test('a cut to a server that belongs to nothing parts nobody: whether copies agree is told all the same', async () => {
  const scenario = await loadScenario('D1')
  const protocol = await loadProtocol(scenario.protocol)
  const add: Intervention = { atMs: 1, do: 'add', node: 'new' }
  const cut: Intervention = { atMs: 2, do: 'cut', from: 'S1', to: 'new' }
  const converges = (...more: readonly Intervention[]) =>
    finish({ ...scenario, script: [...more, ...scenario.script] }, protocol).verdicts.find(
      ({ check }) => check === 'replicas-converge',
    )?.holds
  expect(converges()).toBe(false)
  expect(converges(add, cut)).toBe(false)
})

test('what is played on out of sight after the end keeps to a budget, however long a second of watching is', async () => {
  const scenario = await loadScenario('E1')
  const run = Run.create({ ...scenario, pace: 3_600_000 }, await loadProtocol(scenario.protocol))
  run.timeline.advanceTo(run.plan.endsAt)
  const mended = run.factsAt(run.timeline.frontier).afterRecovery?.()
  expect(mended?.at).toBeLessThan(mended?.endsAt ?? 0)
  expect(mended?.messagesSent).toBeLessThan(inputLimits.recoveryNodeSteps)
})
