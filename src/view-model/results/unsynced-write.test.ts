// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

const open = async () => (await SandboxUser.open('raft')).wait(15)
const getResult = (user: SandboxUser) => user.answer.results.at(-1)?.text

test('Raft loses a write if the majority that has not synced it is killed', async () => {
  const user = await open()
  user.player.intervene({ do: 'set', rule: 'log-is-durable', on: false })
  user.wait(3).cutOff(['n3', 'n4'])
  for (const node of ['n1', 'n2', 'n5']) user.wait(4).act({ do: 'crash', node })

  expect(getResult(user)).toMatch(/^Lost write: .* S1, S2 and S5 stored it without fsync and then crashed/)
})

test('the result names the one server without fsync, and not the server that deletes the last copy', async () => {
  const user = await open()
  user.act({ do: 'noFsync', node: 'n3', on: true })
  user.wait(5).cutOff(['n4', 'n5'])
  user.wait(5).act({ do: 'crash', node: 'n3' })
  user.wait(3).cutOff(['n1', 'n2'])
  user.wait(3).act({ do: 'restart', node: 'n3' })
  user.wait(30).act({ do: 'heal' })

  expect(getResult(user)).toMatch(/^Lost write: .*x = 3 .* because S3 stored it without fsync/)
})

test.each([0, 2])('a disk that is wiped %i s after a crash is not blamed on fsync', async (seconds) => {
  const user = (await SandboxUser.open('raft-1')).wait(15)
  user.act({ do: 'crash', node: 'n1' }).wait(seconds).act({ do: 'wipe', node: 'n1' })

  expect(getResult(user)).toMatch(/^Lost write: (?!.*fsync)/)
})
