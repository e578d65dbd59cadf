import { expect, test } from 'vitest'
import { applyVariant } from '../core/engine/parse-scenario.ts'
import { checkHistoryText } from '../core/history-formats/testing/history-helpers.ts'
import { writeJsonHistory } from '../core/history-formats/write-json.ts'
import { Run } from '../runtime/run.ts'
import { getExportedHistory, verdictsAt } from '../runtime/verdicts.ts'
import { protocolOf } from './protocol-registry.ts'
import { loadScenario, scenarioIds } from './scenario-registry.ts'

const scenarios = await Promise.all(scenarioIds.map((id) => loadScenario(id)))
const cases = scenarios
  .filter(({ nodes }) => Array.isArray(nodes) && nodes.some(({ disk }) => disk))
  .flatMap((scenario) => [
    [scenario.id, scenario] as const,
    ...(scenario.variants ?? []).map(({ id }) => [`${scenario.id} ${id}`, applyVariant(scenario, id)] as const),
  ])

test.each(cases)(
  '%s starts with data, and its exported history has no anomaly that the run lacks',
  async (_name, scenario) => {
    const run = Run.create(scenario, await protocolOf(scenario))
    run.timeline.advanceTo(run.plan.endsAt)
    const own = verdictsAt(run, run.timeline.frontier).filter(({ check }) => /linearizable|serializable/.test(check))
    const isCorrect = own.length > 0 && own.every(({ holds }) => holds === true)
    const exported = isCorrect
      ? checkHistoryText(writeJsonHistory(getExportedHistory(run, []), scenario.id))
      : undefined
    expect(exported?.holds, exported?.why).not.toBe(false)
  },
)
