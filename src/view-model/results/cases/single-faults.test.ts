// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from '../testing/sandbox-faults.ts'

async function openAt(id: string, ms: number) {
  const user = await SandboxUser.open(id)
  return user.wait(ms / user.player.run().plan.pace)
}

const getText = ({ answer }: SandboxUser) => answer.results.at(-1)?.text

test('a Berkeley round that is under way reads a changed clock', async () => {
  const user = (await openAt('D17', 87)).act({ do: 'skew', node: 'n3', offsetMs: 5000 })
  expect(getText(user)).toMatch(/^Different result: S3’s changed clock .* moves the average/)
})

test('a clock of the coordinator that changes during a round changes the correction', async () => {
  const user = (await openAt('D17', 87)).act({ do: 'skew', node: 'n1', offsetMs: 5000 })
  expect(getText(user)).toMatch(/^Different result: S1 corrects its clock by a different amount/)
})

test('a remark leaves out harm that a heal has ended before the result shows', async () => {
  const user = await openAt('A14', 2600)
  const lines = user
    .act({ do: 'crash', node: user.servers.at(-1) ?? '' })
    .describe()
    .join('\n')
  expect(lines).toContain('S3 has crashed')
  expect(lines).not.toContain('no retry can succeed')
})

test('a fast clock changes nothing if the work is over', async () => {
  const user = await openAt('A9', 696)
  expect(getText(user.skew(user.servers.at(-1) ?? ''))).toMatch(/^Nothing changes: no request follows/)
})

test('a disagreement names what has stopped the announcement', async () => {
  const user = (await openAt('N11', 90)).act({ do: 'cut', from: 'n6', to: 'n5' })
  expect(getText(user)).toMatch(/P5 still acts as coordinator although P6 has won, because the link/)
})

test('Paxos says why a proposer was free to propose another value', async () => {
  const user = (await SandboxUser.open('paxos')).wait(25).cutOff(['n1'])
  expect(getText(user)).toContain('no promise for S3’s proposal 3 reported an accepted value')
})
