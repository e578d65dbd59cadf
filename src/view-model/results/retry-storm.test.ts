// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

const open = async (remedy = 'none') => (await SandboxUser.open('retry-storms', { remedy })).wait(5)
const getResult = (user: SandboxUser) => user.answer.results.at(-1)?.text

test.for([
  ['none', /^Blocked: a retry storm goes on after the repair/],
  ['backoff', /^Blocked: a retry storm goes on after the repair/],
  ['budget', /^Recovered: .* the retry budget had stopped the retries/],
  ['breaker', /^Recovered: .* the circuit breaker closed/],
] as const)('a partition that heals gets its result with the remedy %s', async ([remedy, expected]) => {
  const user = await open(remedy)
  expect(getResult(user.cutOff(['c1', 'n1']).wait(6).act({ do: 'heal' }))).toMatch(expected)
})

test('an overload is a retry storm only if the servers could handle the first attempts', async () => {
  const user = await open()
  expect(getResult(user.act({ do: 'crash', node: 'n2' }))).toContain('no spare capacity, even without retries')
  expect(getResult(user.wait(12).act({ do: 'restart', node: 'n2' }))).toContain('a retry storm goes on')
})

test('an overload names the missing capacity if a wiped balancer no longer calls every server', async () => {
  const user = await open()
  expect(getResult(user.act({ do: 'wipe', node: 'n1' }))).toContain('S1 and S2 have no spare capacity')
})
