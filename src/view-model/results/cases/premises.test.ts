// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from '../testing/sandbox-faults.ts'

const open = async (id: string) => (await SandboxUser.open(id)).wait(20)
const getText = ({ answer }: SandboxUser) => answer.results.at(-1)?.text

test('a further coordinator in a split brain is not just a delay', async () => {
  const user = (await open('bully')).cutOff(['n1', 'n2']).wait(10)
  user.act({ do: 'cut', from: 'n4', to: 'n3', oneWay: true })
  expect(getText(user)).toMatch(/^Split brain: P3 becomes another coordinator/)
})

test('an overload does not count a slow server as missing', async () => {
  const user = (await open('retry-storms')).act({ do: 'slow', node: 'n2', delayMs: 50 })
  expect(getText(user)).toContain('S2 and S3 have no spare capacity')
})

test('a rumor that spreads later is delayed', async () => {
  const user = (await open('gossip')).wait(5).act({ do: 'crash', node: 'n1' })
  expect(getText(user)).toMatch(/^Delayed: gossip .* longer than without this fault/)
})

test('a miner that has to abandon its blocks has not tolerated a wipe', async () => {
  const user = (await open('nakamoto')).act({ do: 'wipe', node: 'n4' })
  expect(getText(user)).toMatch(/^Side effect: Dana /)
})

test('a lease that expires before its holder has finished is a side effect', async () => {
  const user = (await open('fencing-tokens')).act({ do: 'slow', node: 'n2', delayMs: 55 })
  expect(getText(user)).toMatch(/^Side effect: the lock is a lease, so it expires although/)
})

test('a repair does not name a broadcast that is yet to be sent', async () => {
  const user = (await open('uniform-broadcast')).cutOff(['n1']).wait(2)
  user.act({ do: 'slow', node: 'n1', delayMs: 65 }).wait(6).act({ do: 'slow', node: 'n1', delayMs: 0 })
  expect(getText(user)).toMatch(/^Nothing changes: .* cannot deliver “m[1-4]” anyway/)
})
