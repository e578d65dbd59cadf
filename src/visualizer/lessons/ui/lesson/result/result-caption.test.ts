// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { SandboxUser } from '#visualizer/results/testing/sandbox-faults.ts'
import { formatTime } from '#visualizer/scene/text/format.ts'
import { openCaption } from './testing/watch-action.ts'

test('the time of an earlier result is its own, and does not read as the fault’s', { tags: 'slow' }, async () => {
  const user = (await SandboxUser.open('paxos-3')).wait(0.1).act({ do: 'crash', node: 'n1' })
  const { player, edit, answer } = user
  const { since } = answer.results.at(-1)!
  user.wait(300)

  const { heading } = await openCaption(player)
  expect(since).toBeGreaterThan(edit.intervention.atMs * 1000)
  expect(heading).toContain(`Earlier result, at ${formatTime(since, player.run().plan)}.`)
})

test('a request that is queued behind a blocked one leaves the result in the headline', { tags: 'slow' }, async () => {
  const user = (await SandboxUser.open('raft')).wait(20)
  for (const node of user.servers.slice(2)) user.act({ do: 'crash', node })
  user.wait(5).player.intervene({ do: 'op', op: 'write', key: 'x', value: 9, client: 'c1' })
  const { player } = user.wait(1)

  const { result } = await openCaption(player)
  expect(result).toEqual({ kind: 'blocked', line: 'text' })
})
