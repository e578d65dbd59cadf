// @vitest-environment happy-dom
import { expect, test } from 'vitest'
import { SandboxUser } from '#view-model/results/testing/sandbox-faults.ts'
import { formatTime } from '#view-model/scene/text/format.ts'
import { buildResultCaption } from './result-caption.ts'

test('the time of an earlier result is its own, and does not read as the fault’s', { tags: 'slow' }, async () => {
  const user = (await SandboxUser.open('paxos-3')).wait(0.1).act({ do: 'crash', node: 'n1' })
  const { player, edit, answer } = user
  const { since } = answer.results.at(-1)!
  user.wait(300)

  const { heading } = buildResultCaption(player, edit, answer, { isFromLink: false, isPresenting: false })
  expect(since).toBeGreaterThan(edit.intervention.atMs * 1000)
  expect(heading).toContain(`Earlier result, at ${formatTime(since, player.run().plan)}.`)
})
