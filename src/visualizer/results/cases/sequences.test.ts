// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from '../testing/sandbox-faults.ts'

const getCaptions = (user: SandboxUser) => user.describe().join('\n')

test('a retry does not explain a late response to the first attempt', async () => {
  const user = await SandboxUser.open('multi-paxos')
  user.wait(8.6).drop(1)
  user.wait(4.8).act({ do: 'wipe', node: 'n1' })
  user.wait(4.9).act({ do: 'cut', from: 'c1', to: 'n2', oneWay: true })
  user.wait(6.3).act({ do: 'crash', node: 'n1' })
  user.wait(10.3).act({ do: 'slow', node: 'n2', delayMs: 36 })
  user.wait(1.2).act({ do: 'wipe', node: 'n3' })

  expect(getCaptions(user)).toMatch(/Delayed: .* because S3 lost its disk/)
})

test('a wipe is not called a crash', async () => {
  const user = await SandboxUser.open('cache-invalidation')
  user.wait(16.8).cutOff(['n3', 'n2'])
  user.wait(14.2).skew('n3')
  user.wait(3.7).act({ do: 'wipe', node: 'n1' })

  expect(getCaptions(user)).toMatch(/lost the last copy with its disk/)
})

test('a snapshot that is blocked anyway names the earlier fault', async () => {
  const user = await SandboxUser.open('chandy-lamport')
  user.wait(10.4).act({ do: 'crash', node: 'n1' })
  user.wait(1.2).drop(5)
  user.wait(3.1).drop(2)
  user.wait(1.9).drop(3)
  user.wait(5.3).drop(4)
  user.wait(4.5).cutOff(['n2'])

  expect(getCaptions(user)).toMatch(/Blocked: .* S1 has crashed/)
})

test('a fault that changes no decision is not blamed for a disagreement', async () => {
  const user = await SandboxUser.open('floodset')
  user.wait(19.5).act({ do: 'wipe', node: 'n4' })
  user.wait(1.3).act({ do: 'slow', node: 'n1', delayMs: 28 })
  user.wait(2.3).act({ do: 'crash', node: 'n1' })
  user.wait(6).act({ do: 'restart', node: 'n1' })
  user.wait(4.3).act({ do: 'cut', from: 'n1', to: 'n4', oneWay: true })
  user.wait(14.7).cutOff(['n4', 'n3'])

  expect(getCaptions(user)).toMatch(/triggered by “Partition [^”]*” at 0.010 s\./)
})

test('a proposer that keeps timing out is blocked, even if no client waits', async () => {
  const user = await SandboxUser.open('paxos')
  user.wait(26).drop(5)
  user.wait(10.6).cutOff(['n1', 'c1'])
  user.wait(2).act({ do: 'slow', node: 'n3', delayMs: 16 })
  user.wait(7.3).act({ do: 'heal' })
  user.wait(1.2).skew('n1')

  expect(getCaptions(user)).toMatch(/Blocked: S1 .* keeps timing out/)
})

test('a missing primary does not explain a lost request', async () => {
  const user = await SandboxUser.open('in-sync-replicas')
  user.wait(15.9).act({ do: 'crash', node: 'ctl' })
  user.wait(5.9).act({ do: 'wipe', node: 'n1' })
  user.wait(4.4).skew('n3')
  user.wait(14.4).skew('n1')
  user.wait(6.7).act({ do: 'wipe', node: 'n2' })
  user.wait(13.1).act({ do: 'crash', node: 'n2' })

  expect(getCaptions(user)).toMatch(/because it went to S2/)
})

test('the wait of a primary that has stepped down is marked as earlier', async () => {
  const user = await SandboxUser.open('arbiter')
  user.wait(17.3).drop(2)
  user.wait(3.4).skew('n3')
  user.wait(2.7).cutOff(['n3'])
  user.wait(13.1).act({ do: 'heal' })
  user.wait(10.3).cutOff(['n1', 'c1'])

  expect(getCaptions(user)).toMatch(/Failover: .* Earlier, .* S1 needs both/)
})

test('a leader that is replaced only after a heal is no recovery', async () => {
  const user = await SandboxUser.open('chain-replication')
  user.wait(13.9).cutOff(['n1', 'n2'])
  user.wait(5.8).act({ do: 'heal' })
  user.wait(7).cutOff(['n3', 'n2', 'c1'])
  user.wait(3.2).skew('n1')
  user.wait(7).act({ do: 'heal' })

  expect(getCaptions(user)).toMatch(/Failover: /)
})

test('a slow site that grants a lock is not said to be unneeded', async () => {
  const user = await SandboxUser.open('wound-wait')
  user.wait(21.9).cutOff(['n3'])
  user.wait(6.9).act({ do: 'heal' })
  user.wait(9.3).act({ do: 'pause', node: 'n1' })
  user.wait(7.7).act({ do: 'slow', node: 'n3', delayMs: 280 })

  expect(getCaptions(user)).toMatch(/although S3 is slow/)
})
