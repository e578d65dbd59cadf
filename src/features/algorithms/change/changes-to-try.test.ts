// @module-tag slow
import { describe, expect, test } from 'vitest'
import { loadCode } from '#content/changeable-registry.ts'
import { changeableProtocolIds } from '#content/changeable-ids.ts'
import { loadProtocolFor } from '#content/protocol-registry.ts'
import { loadScenario } from '#content/scenario-registry.ts'
import { createRunPlan } from '#core/engine/plan.ts'
import type { Protocol } from '#core/engine/protocol.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { omit } from '#lib/omit.ts'
import { checkFurtherCases } from '#runtime/explore/cases/further-cases.ts'
import { checkGuarantees } from '#runtime/explore/search/guarantees.ts'
import { loadProblem, type ProblemRequest } from '#runtime/explore/cases/loader.ts'
import type { Problem } from '#runtime/explore/cases/problem.ts'
import { loadUserCase, loadUserVariants } from '#runtime/explore/cases/user-case.ts'
import { checkProgress } from '#runtime/fault-search/progress.ts'
import { runScenarioHeadless } from '#runtime/verdicts.ts'
import { loadWithCode } from '#testing/changed-code.ts'
import { getResultKind } from '#view-model/narration/what-can-go-wrong.ts'
import { changesToTry, makeChange } from './changes-to-try.ts'

/** Enough for the first case of Paxos, and for each counterexample that a search finds here. */
const MAX_STATES = 300_000

/** Returns the scenario of the first counterexample in the cases that the page explores. */
async function explore(sandbox: Scenario, protocol: Protocol, hasFurtherCases: boolean) {
  const plan = createRunPlan(sandbox, protocol)
  const request = (await loadUserCase(plan)) as ProblemRequest
  const first = checkGuarantees((await loadProblem(request)) as Problem, { maxStates: MAX_STATES })
  if (first.counterexample || !hasFurtherCases) return first.counterexample?.scenario

  for await (const { report } of checkFurtherCases(request, first, { variants: await loadUserVariants(plan) })) {
    if (report.counterexample) return report.counterexample.scenario
  }
  return undefined
}

function isUnsafe(scenario: Scenario, protocol: Protocol): boolean {
  const violated = runScenarioHeadless(scenario, protocol).verdicts.filter(({ holds }) => holds === false)
  return violated.some((verdict) => !verdict.isNotGuaranteed && getResultKind(verdict, protocol) !== 'blocked')
}

/** Chain replication has no exhaustive search. Here, the head crashes while it is cut off from its successor. */
const crashHead = (sandbox: Scenario): Scenario => ({
  ...sandbox,
  script: [
    { atMs: 0, do: 'cut', from: 'n1', to: 'n2' },
    { atMs: 100, do: 'crash', node: 'n1' },
  ],
})

test('every algorithm whose code can be changed has changes to try', () => {
  expect(Object.keys(changesToTry).toSorted()).toEqual(changeableProtocolIds.toSorted())
})

describe.each(Object.entries(changesToTry))('%s', (id, changes) => {
  test.each(changes)('$title: $answer', async (change) => {
    const original = await loadCode({ protocol: id })
    for (const [before] of change.replacements) expect(original.split(before)).toHaveLength(2)

    const { scenario, protocol } = await loadWithCode(await loadScenario(id), makeChange(original, change))
    const isExpectedUnsafe = change.answer === 'unsafe'
    const failing =
      id === 'chain-replication' ? crashHead(scenario) : await explore(scenario, protocol, isExpectedUnsafe)

    const unchanged = failing && omit(failing, 'codeChange')
    expect({
      isUnsafe: failing !== undefined && isUnsafe(failing, protocol),
      isOriginalUnsafe: unchanged !== undefined && isUnsafe(unchanged, await loadProtocolFor(unchanged)),
      stalls: !isExpectedUnsafe && checkProgress(scenario, protocol)?.outcome === 'stalls',
    }).toEqual({ isUnsafe: isExpectedUnsafe, isOriginalUnsafe: false, stalls: change.answer === 'stalls' })
  })
})

test('a change is also explored with the sandbox’s requests if the user’s run has others', async () => {
  const text = makeChange(await loadCode({ protocol: 'paxos' }), changesToTry['paxos']![0]!)
  const { scenario, protocol } = await loadWithCode({ ...(await loadScenario('paxos')), workload: [] }, text)
  expect(await explore(scenario, protocol, true)).toBeDefined()
})
