import { loadScenario, scenarioIds } from '../content/scenario-registry.ts'
import { withSetting } from '../core/engine/setting.ts'
import { ruleUnderTest } from '../runtime/fault-search/setting-under-test.ts'
import { searchForViolation, type FaultSearchProgress } from '../runtime/fault-search/search.ts'
import {
  buildCounterexampleReport,
  describeSearchProgress,
} from '../view-model/narration/search/counterexample-report.ts'
import { printError, parseEnumOption, printLines, printText, UsageError, type ExitStatus } from './command.ts'
import type { ScenarioInput } from './scenario-input.ts'

export function disableSafetyRules(input: ScenarioInput, ruleIds: readonly string[]): ScenarioInput {
  if (ruleIds.length === 0) return input
  const { shared: _, protocol, ...rest } = input
  const known = protocol.rules.map(({ id }) => id)
  if (known.length === 0) throw new UsageError(`--without: ${protocol.id} has no safety rule that can be switched off`)
  const off = ruleIds.map((rule) => ruleUnderTest(parseEnumOption('without', rule, known)).current)
  return { ...rest, protocol, scenario: off.reduce(withSetting, input.scenario), isEdited: true }
}

/** Searches for a violation caused by the last disabled rule, if any. Prints JSON to stdout, the explanation to stderr. */
export async function faultSearchCommand(
  { scenario, protocol }: ScenarioInput,
  maxRuns: number,
  json: boolean,
): Promise<ExitStatus> {
  const rule = scenario.rulesOff?.at(-1)
  const request = { scenario, underTest: rule === undefined ? undefined : ruleUnderTest(rule) }
  const library = await Promise.all(scenarioIds.map((id) => loadScenario(id)))
  let undecided: FaultSearchProgress['undecided']
  const onProgress = (progress: FaultSearchProgress) => void (undecided = progress.undecided)
  const { found, runs } = searchForViolation(request, protocol, { library, maxRuns, onProgress })
  if (!found) {
    printLines([
      json
        ? JSON.stringify({ found: false, runs, undecided: undecided?.why })
        : describeSearchProgress({ runs, undecided }, true),
    ])
    return 3
  }
  const {
    headline,
    steps,
    why,
    remarks,
    scenario: counterexample,
  } = buildCounterexampleReport(found, request, protocol)
  for (const line of [headline, ...steps.map(({ time, what }) => `  ${time.padStart(10)}  ${what}`), why, ...remarks])
    printError(line)
  printText(JSON.stringify(counterexample, null, 2))
  return 0
}
