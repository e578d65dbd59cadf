// @module-tag slow
import { expect, test } from 'vitest'
import { findFalseClaims } from '../testing/claim-checks.ts'
import { SandboxUser } from '../testing/sandbox-faults.ts'

const open = async (slug: string) => (await SandboxUser.open(slug)).wait(25)
const getLastText = ({ answer }: SandboxUser) => answer.results.at(-1)?.text

test('a fast clock makes an isolated server shut down earlier', async () => {
  const user = (await open('serial-execution'))
    .cutOff(['n1'])
    .wait(1)
    .act({ do: 'drift', node: 'n1', driftPpm: 4_000_000 })
  expect(getLastText(user)).toMatch(/S1 times out and shuts down \d+ ms earlier .* S1’s clock is fast/)
})

test('with Sentinel, a write is lost with its last copy in memory', async () => {
  const user = (await open('sentinel-5')).act({ do: 'crash', node: 'n1' })
  user.wait(1).act({ do: 'crash', node: 'n2' }).wait(1).act({ do: 'restart', node: 'n1' })
  expect(getLastText(user)).toMatch(/^Lost write: .* S2 crashed with the last copy in memory, and S1 restarted empty/)
})

test('an isolated monitor suspects the primary, but starts no failover', async () => {
  expect(getLastText((await open('sentinel')).cutOff(['m3']))).toMatch(/^Side effect: M3 suspects S1, .* no failover/)
})

test('a primary whose record reaches a replica lacks only the ack', async () => {
  const user = (await open('record-append')).act({ do: 'cut', from: 'n3', to: 'n1', oneWay: true })
  expect(getLastText(user)).toMatch(/^Blocked: .* needs every replica, and the link from S3 to S1 is cut/)
})

test('a slow link to one replica is not explained by the crash of another', async () => {
  const user = (await open('quorums')).act({ do: 'crash', node: 'n5' })
  user.wait(40).act({ do: 'slowLink', from: 'c1', to: 'n1', delayMs: 30 })
  expect(getLastText(user)).toMatch(/^Delayed: .*S1/)
  expect(getLastText(user)).not.toContain('S5')
})

test('a primary that gets its lease back after a repair has recovered', async () => {
  const user = (await open('leader-lease')).act({ do: 'crash', node: 'dcs' })
  expect(getLastText(user.wait(20).act({ do: 'restart', node: 'dcs' }))).toMatch(/^Recovered: .*S1.* the lease/)
})

test('a repair gets no credit for a replica that catches up anyway', async () => {
  const user = await SandboxUser.open('crdts')
  user.wait(13.5).act({ do: 'drift', node: 'n2', driftPpm: 4_000_000 })
  user.wait(13.5).act({ do: 'pause', node: 'n1' })
  user.wait(2.6).act({ do: 'slow', node: 'n2', delayMs: 50 })
  user.wait(12.8).act({ do: 'resume', node: 'n1' })
  expect(user.describe().join('\n')).toContain('Recovered: S1 has caught up')
})

test('a restarted backup catches up while another one is cut off', async () => {
  const user = await SandboxUser.open('primary-backup')
  user.wait(9)
  user.wait(3.8).cutOff(['n3', 'c2'])
  user.wait(10.6).act({ do: 'crash', node: 'n2' })
  user.wait(2.5).act({ do: 'restart', node: 'n2' })

  expect(user.describe().join('\n')).toMatch(/Recovered: S2 has caught up/)
})

test('a futile drop is not the cause of a blocked request', async () => {
  const user = await SandboxUser.open('record-append')
  user.wait(9)
  user.wait(9.9).cutOff(['n1'])
  user.wait(10.7).act({ do: 'crash', node: 'n2' })
  user.wait(4.1).drop(3)

  expect(user.describe().join('\n')).toMatch(/would not have arrived anyway/)
})

test('a stale read in a partition has that name, although the checker has reported an earlier one', async () => {
  const user = (await SandboxUser.open('quorums', { readQuorum: 1, writeQuorum: 1 })).wait(30).cutOff(['n1', 'c1'])
  user.wait(10).player.intervene({ do: 'op', client: 'c1', op: 'write', key: 'x', value: 'new' })
  user.wait(2).player.intervene({ do: 'op', client: 'c2', op: 'read', key: 'x' })

  expect(user.answer.results.at(-1)?.kind).toBe('stale-read')
})

test('a second stale read is a violation too, and is marked as itself', async () => {
  const user = (await SandboxUser.open('quorums-3', { readQuorum: 1, writeQuorum: 1, repair: 'none' })).wait(25)
  const { player } = user
  function readStale(value: number) {
    for (const to of ['n2', 'n3']) player.intervene({ do: 'slowLink', from: 'c1', to, delayMs: 400 })
    user.wait(1).player.intervene({ do: 'op', client: 'c1', op: 'write', key: 'x', value })
    user.wait(10).player.intervene({ do: 'op', client: 'c2', op: 'read', key: 'x' })
    user.wait(50)
  }

  readStale(1)
  player.intervene({ do: 'heal' })
  user.wait(5)
  readStale(2)

  expect(getLastText(user)).toMatch(/^Violation: Ben’s read misses the acknowledged x = 2/)
  expect(user.answer.results.at(-1)?.marks).toContainEqual(expect.objectContaining({ text: 'read x = 1' }))
  expect(findFalseClaims(user)).toEqual([])
})
