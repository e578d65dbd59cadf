import { loadScenario, scenarioIds } from '../content/scenario-registry.ts'
import { withSetting } from '../core/engine/setting.ts'
import { ruleUnderTest } from '../runtime/fault-search/setting-under-test.ts'
import { searchForViolation, type FaultSearchProgress } from '../runtime/fault-search/search.ts'
import {
  buildCounterexampleReport,
  describeSearchProgress,
} from '../view-model/narration/search/counterexample-report.ts'
import { complain, oneNamed, print, printWhole, UsageError, type ExitStatus } from './command.ts'
import type { Subject } from './open-input.ts'

/** The same with these safety rules off from the beginning. */
export function withoutRules(subject: Subject, typed: readonly string[]): Subject {
  if (typed.length === 0) return subject
  const { shared: _, protocol, ...rest } = subject
  const known = protocol.rules.map(({ id }) => id)
  if (known.length === 0) throw new UsageError(`--without: ${protocol.id} has no safety rule that can be switched off`)
  const off = typed.map((rule) => ruleUnderTest(oneNamed('without', rule, known)).current)
  return { ...rest, protocol, scenario: off.reduce(withSetting, subject.scenario), isEdited: true }
}

/**
 * Prints a scenario in which a promise breaks, and beside it, on standard error, its story. The rule that was switched off last is the one
 * that has to be to blame.
 */
export async function find({ scenario, protocol }: Subject, runsMost: number, json: boolean): Promise<ExitStatus> {
  const rule = scenario.rulesOff?.at(-1)
  const quest = { scenario, underTest: rule === undefined ? undefined : ruleUnderTest(rule) }
  const library = await Promise.all(scenarioIds.map((id) => loadScenario(id)))
  let undecided: FaultSearchProgress['undecided']
  const onProgress = (progress: FaultSearchProgress) => void (undecided = progress.undecided)
  const { found, runs } = searchForViolation(quest, protocol, { library, maxRuns: runsMost, onProgress })
  if (!found) {
    print([
      json
        ? JSON.stringify({ found: false, runs, undecided: undecided?.why })
        : describeSearchProgress({ runs, undecided }, true),
    ])
    return 3
  }
  const { headline, steps, why, remarks, scenario: story } = buildCounterexampleReport(found, quest, protocol)
  for (const line of [headline, ...steps.map(({ time, what }) => `  ${time.padStart(10)}  ${what}`), why, ...remarks])
    complain(line)
  printWhole(JSON.stringify(story, null, 2))
  return 0
}
