// @module-tag slow
import { describe, expect, test } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

const open = async (slug: string, knobs = {}) => (await SandboxUser.open(slug, knobs)).wait(25)
const getLastSentence = ({ answer }: SandboxUser) => answer.results.at(-1)?.text

describe('primary-backup', () => {
  test('a partition gives a split brain with a write on each side, and a heal loses one', async () => {
    const user = (await open('primary-backup')).cutOff(['n1', 'c1'])
    expect(getLastSentence(user)).toMatch(/^Split brain: .* S1 acknowledged Ana’s x = 1 and S\d acknowledged Ben’s/)

    user.wait(20).act({ do: 'heal' })
    expect(getLastSentence(user)).toMatch(/^Lost write: Ana’s x = 1 .* S1 replied without waiting for a backup/)
  })

  test('with majority acknowledgement, the old primary acknowledges nothing and no write is lost', async () => {
    const user = (await open('primary-backup', { ack: 'majority' })).cutOff(['n1', 'c1'])
    expect(getLastSentence(user)).toContain('S1 needs 2 of 3 servers to acknowledge a write')

    user.wait(20).act({ do: 'heal' })
    expect(getLastSentence(user)).toMatch(/^Recovered/)
  })

  test('a semi-synchronous primary loses a write because it has fallen back to asynchronous replication', async () => {
    const user = (await open('primary-backup', { ack: 'semi-sync' })).cutOff(['n1', 'c1'])
    user.wait(30).act({ do: 'heal' })
    expect(getLastSentence(user)).toMatch(/^Lost write: .* S1 fell back to asynchronous replication/)
  })

  test('with synchronous replication, a crashed backup blocks writes', async () => {
    const user = (await open('primary-backup', { ack: 'sync' })).act({ do: 'crash', node: 'n3' })
    expect(getLastSentence(user)).toBe('Blocked: S1 needs all 3 servers to commit x = 1, but only S2 replies.')
  })
})

describe('quorums', () => {
  test('a restart that no request needs gets no credit for a success', async () => {
    const user = (await SandboxUser.open('quorums')).wait(10.6).act({ do: 'crash', node: 'n4' })
    user.wait(4.5).act({ do: 'restart', node: 'n4' })
    expect(getLastSentence(user)).toMatch(/^Recovered: the replicas have converged/)
  })

  test('quorums need not overlap if R + W = N', async () => {
    const user = await open('quorums-4', { readQuorum: 2, writeQuorum: 2 })
    user.player.intervene({
      do: 'partition',
      sides: [
        ['n1', 'n2', 'c1'],
        ['n3', 'n4', 'c2'],
      ],
    })
    user.player.intervene({ do: 'op', client: 'c1', op: 'write', key: 'x', value: 1 })
    user.wait(10).player.intervene({ do: 'op', client: 'c2', op: 'read', key: 'x' })
    expect(user.describe().join('\n')).toContain(
      'Ben’s read misses the acknowledged x = 1, because with R = 2, W = 2 and N = 4, the quorums need not overlap',
    )
  })
})

test.for([
  ['read', 'blocked'],
  ['write', 'outcome-unknown'],
] as const)('a lost response to a %s has the result %s', async ([op, kind]) => {
  const user = await open('last-write-wins')
  user.player.intervene({ do: 'cut', from: 'n1', to: 'c1', oneWay: true })
  user.player.intervene({ do: 'op', client: 'c1', op, key: 'x', to: 'n1', ...(op === 'write' && { value: 1 }) })
  expect(user.answer.results.at(-1)?.kind).toBe(kind)
})

test('the master repairs the chain, although a client was already cut off', async () => {
  const user = (await open('chain-replication')).cutOff(['c1']).wait(8).act({ do: 'crash', node: 'n2' })
  expect(getLastSentence(user)).toMatch(/master .*S2/)
  expect(user.describe().join()).toContain('Still blocked: Ana')
})

test('in last write wins, a clock that is behind loses the write that it timestamps', async () => {
  const user = (await open('last-write-wins')).act({ do: 'skew', node: 'n2', offsetMs: -5000 })
  expect(getLastSentence(user)).toMatch(/^Lost write: .* S1’s clock was 5 s ahead of S2’s/)
})

test.for(['last-write-wins', 'version-vectors'])('in %s, each client writes to a replica on its side', async (slug) => {
  const { player, sandbox } = (await open(slug)).cutOff(['n2', 'c2']).wait(1)
  const request = sandbox.requests.find(({ label }) => label === 'Write concurrently')
  for (const count of [1, 2, 3]) {
    const [ofAna, ofBen] = request?.create(count, player.world()) ?? []
    expect([ofAna?.to === 'n2', ofBen?.to === 'n2']).toEqual([false, true])
  }
})
