// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

const getResult = ({ answer }: SandboxUser) => answer.results.find(({ kind }) => kind !== 'pending')?.text

test.for([
  ['A11', 16, 'door', /^Blocked: every request goes through the load balancer/],
  ['K7', 2, 'boss', /^Blocked: every request goes through the coordinator/],
  ['K11', 2, 'old', /^Blocked: Cache \d depends on Old shop/],
  ['A1', 1, 'hq', /^Blocked: .* stopped, because an order is a lease/],
  ['A6', 2, 'r1', /^Blocked: Rack 1 has crashed, which takes down its 20 services/],
] as const)('a crash in %s is explained with the roles of that scenario', async ([id, seconds, node, expected]) => {
  const user = (await SandboxUser.open(id)).wait(seconds)
  expect(getResult(user.act({ do: 'crash', node }))).toMatch(expected)
})

test('a skew is reported by the exchange that corrects it, even if that was in flight', async () => {
  const user = (await SandboxUser.open('cristian')).wait(20.5)
  expect(getResult(user.act({ do: 'skew', node: 'n2', offsetMs: 5000 }))).toMatch(/steps its clock by −[45][.\d]* s/)
})
