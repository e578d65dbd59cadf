// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from '../testing/sandbox-faults.ts'

const open = async (id: string) => (await SandboxUser.open(id)).wait(20)
const getResult = ({ answer }: SandboxUser) => answer.results.at(-1)

test('a second drop in FIFO broadcast names the message that its receiver already lacks', async () => {
  const user = (await open('fifo-broadcast')).drop().wait(5).drop()
  expect(getResult(user)?.text).toBe(
    'Nothing changes: even without this drop, P2 holds back “m2”, because FIFO order needs “m1” first.',
  )
})

test('a skew after a crash in Ricart–Agrawala gets a result about the clock', async () => {
  const user = (await open('ricart-agrawala')).act({ do: 'crash', node: 'n1' }).wait(8).skew('n2')
  expect(getResult(user)?.text).toMatch(/^Side effect: S2 leaves the critical section .* earlier, .* its own clock/)
})

test('a split brain of the bully algorithm does not name an earlier drop that it does not need', async () => {
  const user = (await open('bully')).drop().wait(10).cutOff(['n1', 'n2'])
  expect(getResult(user)?.text).toMatch(/^Split brain: P2 and P4 .* a partition separates P2 from P4/)
  expect(user.describe().join('\n')).not.toMatch(/drop|was lost/i)
})

test('the bully algorithm names a slow coordinator as the cause of a split brain', async () => {
  const user = (await open('bully')).act({ do: 'slow', node: 'n4', delayMs: 30 })
  expect(getResult(user)?.text).toMatch(/^Split brain: .* no ANSWER .* P4 is slow/)
})

test('a one-way cut is named in the direction in which it stopped a message', async () => {
  const user = (await open('isis')).act({ do: 'cut', from: 'n1', to: 'n2', oneWay: true })
  expect(getResult(user)?.text).toMatch(/^Blocked: .* the link from P1 to P2 is cut/)
})

test('uniform broadcast names every node whose relay a partition stops', async () => {
  const user = (await open('uniform-broadcast')).cutOff(['n1', 'n4'])
  expect(getResult(user)?.text).toMatch(/^Blocked: .* 3 of 5 .* a partition separates P[14] from P2, P3 and P5/)
})

test('a crash of the time server takes nothing from a client that is cut off', async () => {
  const user = await SandboxUser.open('cristian')
  user.wait(20).cutOff(['n2'])
  user.wait(10).act({ do: 'crash', node: 'n1' })
  expect(getResult(user)?.kind).toBe('unchanged')
})

test('a broadcast that never arrives is not taken for a duplicate', async () => {
  const user = await SandboxUser.open('best-effort-broadcast')
  user.wait(20).cutOff(['n1'])
  user.wait(10).act({ do: 'wipe', node: 'n1' })
  expect(user.describe().join('\n')).not.toContain('duplicate')
})

test('a heal gets no credit for a delivery that was in flight', async () => {
  const user = await SandboxUser.open('best-effort-broadcast')
  user.wait(20).act({ do: 'slowLink', from: 'n3', to: 'n2', delayMs: 520 })
  user.wait(3.9).act({ do: 'heal' })
  expect(user.describe().join('\n')).not.toMatch(/Recovered: .*“m1”/)
})

test('a lost ACK is named if it would have made up for an earlier loss', async () => {
  const user = (await open('lamport-broadcast')).drop(1).wait(8).drop(5)
  expect(user.describe().join('\n')).toMatch(/P2 holds back “m1” .* P3’s ACK to P2 was lost/)
})

test('a time server without running clients blocks nothing', async () => {
  const user = await SandboxUser.open('ntp')
  user.wait(11)
  user.wait(10.8).act({ do: 'crash', node: 'n2' })
  user.wait(14.8).act({ do: 'slow', node: 'n1', delayMs: 60 })
  user.wait(1.1).act({ do: 'pause', node: 'n1' })

  expect(user.describe().join('\n')).not.toMatch(/Blocked/)
})

test('a fault that only moves the dawn does not explain a missed message', async () => {
  const user = await SandboxUser.open('two-generals')
  user.wait(12)
  user.wait(2).act({ do: 'crash', node: 'n2' })
  user.wait(1).skew('n1')
  user.wait(14).act({ do: 'restart', node: 'n2' })
  user.wait(9.7).act({ do: 'slow', node: 'n1', delayMs: 25 })

  expect(user.describe().join('\n')).toMatch(/before dawn \(Ana’s clock is fast/)
})

test('a broadcast after a restart has not waited for it', async () => {
  const user = await SandboxUser.open('uniform-broadcast')
  user.wait(20)
  user.wait(7.1).act({ do: 'slow', node: 'n1', delayMs: 130 })
  user.wait(6.3).act({ do: 'crash', node: 'n3' })
  user.wait(1.1).act({ do: 'restart', node: 'n3' })

  expect(user.describe().join('\n')).not.toMatch(/only delayed/)
})
