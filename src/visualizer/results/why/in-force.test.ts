import { assert, expect, test } from 'vitest'
import { SandboxUser } from '../testing/sandbox-faults.ts'
import { describeOmittedFaults } from './in-force.ts'
import { listSteps } from './steps.ts'

/** Without `hasSteps`, the line has to name everything. */
function describeOmitted(user: SandboxUser, hasSteps = true): string | undefined {
  const result = user.answer.results.at(-1)
  assert(result)

  const run = user.player.run()
  return describeOmittedFaults(result, hasSteps ? listSteps(result, run, user.rules) : [], run)
}

const openRaft = async () => (await SandboxUser.open('raft')).wait(15)

test('there is no line if the steps tell every fault', async () => {
  expect(describeOmitted((await openRaft()).act({ do: 'crash', node: 'n2' }))).toBeUndefined()
})

test('one omitted fault brings up all that are in force, and none that is over', async () => {
  const user = await openRaft()
  user.act({ do: 'pause', node: 'n4' }).wait(1).act({ do: 'resume', node: 'n4' }).wait(5)
  user.act({ do: 'skew', node: 'n3', offsetMs: 5000 }).wait(5).act({ do: 'crash', node: 'n2' })

  expect(describeOmitted(user)).toBe('In force: S3 has a skewed clock; S2 is down.')
})

test('faults of one kind share a clause', async () => {
  const user = await openRaft()
  user.act({ do: 'crash', node: 'n5' }).act({ do: 'crash', node: 'n4' })
  user.act({ do: 'cut', from: 'n1', to: 'n2', oneWay: true }).cutOff(['n3'])

  expect(describeOmitted(user, false)).toMatchInlineSnapshot(
    `"In force: S4 and S5 are down; the link S1 → S2 is cut; a partition separates S3 from S1, S2, S4, S5 and Ana."`,
  )
})

test('a traitor is in force', async () => {
  const user = (await SandboxUser.open('pbft')).wait(5).act({ do: 'byzantine', node: 'n2', strategy: 'silent' })

  expect(describeOmitted(user, false)).toMatch(/^In force: \w+ is Byzantine\.$/)
})

test('the last action is named if it is a repair or a drop', async () => {
  const repaired = (await openRaft()).act({ do: 'crash', node: 'n4' }).wait(5).act({ do: 'restart', node: 'n4' })

  expect(describeOmitted(repaired, false)).toMatch(/^Last action: “Restart S4” at [\d.]+\ss\.$/)
  expect(describeOmitted((await openRaft()).drop(), false)).toMatch(/^Last action: “Drop .*”\.$/)
})
