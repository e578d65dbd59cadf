// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

const open = async (id: string, rulesOff: string[] = []) => (await SandboxUser.open(id, {}, rulesOff)).wait(40)
const getLastText = ({ answer }: SandboxUser) => answer.results.at(-1)?.text

test.for([
  ['cache-leases', 'n1', /^Violation: .* stale .* fast clock/],
  ['cache-leases', 'n3', /^Violation: .* stale .* slow clock/],
  ['chord', 'n2', /^Diverged: .* fast clock/],
  ['swim', 'n1', /^Declared dead: .* fast clock/],
  ['two-phase-commit', 'n1', /^Rejected: .* fast clock/],
] as const)('%s names the wrong clock of %s as the cause', async ([id, node, expected]) => {
  expect(getLastText((await open(id)).skew(node))).toMatch(expected)
})

test('SWIM does not tolerate the crash of its last member', async () => {
  const user = await open('swim')
  for (const node of user.servers) user.act({ do: 'crash', node }).wait(1)
  expect(getLastText(user)).toMatch(/^Blocked: no member is running/)
})

test('a lost ACK of a DELETE does not suggest that the cached value remains', async () => {
  const user = (await open('look-aside-cache')).act({ do: 'cut', from: 'n2', to: 'n3', oneWay: true })
  expect(getLastText(user)).toContain('the cached value is deleted')
})

test('a wiped site reports its lost lock table', async () => {
  const user = (await open('two-phase-locking')).act({ do: 'wipe', node: 'n1' })
  expect(getLastText(user)).toContain('lost its lock table')
})

test('a cache server that does not wait for holders is not said to need them', async () => {
  const user = (await open('cache-leases', ['wait-for-holders'])).cutOff(['n4'])
  expect(user.describe().join('\n')).not.toContain('caches that have a lease')
})

test('a partition is not blamed for a REPLY that was dropped before it', async () => {
  const user = (await open('ricart-agrawala')).drop(4)
  expect(getLastText(user)).toContain('REPLY to S4 was lost')
  expect(getLastText(user.wait(10).cutOff(['n4']))).not.toMatch(/^Blocked: S4 .* a partition/)
})
