// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

const getLastResult = (user: SandboxUser) => user.answer.results.at(-1)?.text

test.each([8, 8.7, 9.4])('a checkbox, two Partition lines and Heal after %d s lose a write', async (seconds) => {
  const user = (await SandboxUser.open('in-sync-replicas')).wait(7)
  user.player.intervene({ do: 'set', rule: 'no-unclean-election', on: false })

  user.wait(3).cutOff(['n1', 'c1', 'ctl'])
  expect(getLastResult(user)).toContain('had left the ISR')

  // A second line divides the sides of the first.
  user.wait(10).act({ do: 'partition', sides: [['n1', 'c1'], ['ctl'], ['n2', 'n3']] })
  user.wait(seconds).act({ do: 'heal' })
  expect(getLastResult(user)).toMatch(/^Lost write: .* unclean election/)
})

test('a minimum ISR of 2 blocks writes instead', async () => {
  const user = (await SandboxUser.open('in-sync-replicas', { minIsr: 2 })).wait(10).cutOff(['n1', 'c1', 'ctl'])
  expect(getLastResult(user)).toMatch(/^Blocked: .*(minimum is|at least) 2/)
  expect(getLastResult(user.wait(25).act({ do: 'heal' }))).toMatch(/^Recovered: /)
})

test('without unclean election, the cluster waits for the last in-sync replica', async () => {
  const user = (await SandboxUser.open('in-sync-replicas')).wait(10).cutOff(['n1', 'c1', 'ctl'])
  user.wait(10).act({ do: 'crash', node: 'n1' }).wait(10).act({ do: 'heal' })
  expect(getLastResult(user)).toMatch(/^Blocked: .*S1 was the last in-sync replica/)
})

test('a restart is not blamed for the end of a later session', async () => {
  const user = (await SandboxUser.open('in-sync-replicas', { minIsr: 2 })).wait(23)
  user.act({ do: 'drift', node: 'ctl', driftPpm: 1_000_000 }).wait(30).act({ do: 'crash', node: 'n1' })
  user.wait(30).act({ do: 'wipe', node: 'n3' })
  expect(user.describe().join()).not.toMatch(/because S3/)
})
