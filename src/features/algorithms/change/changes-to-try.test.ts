// @module-tag slow
import { describe, expect, test } from 'vitest'
import { loadCode, loadChangesToTry } from '#content/changeable-registry.ts'
import { changeableProtocolIds } from '#content/changeable-ids.ts'
import { loadScenario } from '#content/scenario-registry.ts'
import type { Scenario } from '#core/engine/scenario/schema.ts'
import { loadSandboxInquiry } from '#runtime/explore/cases/inquiry-loader.ts'
import { completePlan } from '#runtime/explore/plan.ts'
import { getAnswer } from '#runtime/explore/report/answer.ts'
import { loadWithCode } from '#testing/changed-code.ts'
import { makeChange } from './changes-to-try.ts'

const blames = { unsafe: 'unsafe', stalls: 'blocked', correct: undefined }

/** The whole plan can take minutes. This leaves out the random runs, and for a safe change the further cases. */
async function explore(scenario: Scenario, isUnsafe: boolean) {
  const whole = await loadSandboxInquiry(scenario)
  const inquiry = { ...whole, setups: [], families: isUnsafe ? whole.families : undefined }
  return getAnswer(completePlan(inquiry), inquiry).blame
}

describe.each(changeableProtocolIds)('%s', async (id) => {
  const changes = await loadChangesToTry(id)

  test('has changes to try', () => {
    expect(changes).not.toEqual([])
  })

  test.each(changes)('$title: $answer', async (change) => {
    const original = await loadCode({ protocol: id })
    for (const [before] of change.replacements) expect(original.split(before)).toHaveLength(2)

    const { scenario } = await loadWithCode(await loadScenario(id), makeChange(original, change))
    expect(await explore(scenario, change.answer === 'unsafe')).toBe(blames[change.answer])
  })
})

test('a change is also explored with the sandbox’s requests if the user’s run has others', async () => {
  const [change] = await loadChangesToTry('paxos')
  const text = makeChange(await loadCode({ protocol: 'paxos' }), change!)
  const { scenario } = await loadWithCode({ ...(await loadScenario('paxos')), workload: [] }, text)
  expect(await explore(scenario, true)).toBe('unsafe')
})
