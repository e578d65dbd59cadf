// @module-tag slow
import { describe, expect, test } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

const open = async (slug: string, knobs = {}) => (await SandboxUser.open(slug, knobs)).wait(25)
const getLastSentence = ({ answer }: SandboxUser) => answer.results.at(-1)?.text

describe('primary-backup', () => {
  test('a partition gives a split brain with a write on each side, and a heal loses one', async () => {
    const user = (await open('primary-backup')).cutOff(['n1', 'c1'])
    expect(getLastSentence(user)).toMatch(/^Split brain: .* S1 acknowledged Ana’s x = 1, and S\d acknowledged Ben’s/)

    user.wait(20).act({ do: 'heal' })
    expect(getLastSentence(user)).toMatch(/^Lost write: Ana’s x = 1 .* S1 replied without waiting for a backup/)
  })

  test('with majority acknowledgement, the old primary acknowledges nothing and no write is lost', async () => {
    const user = (await open('primary-backup', { ack: 'majority' })).cutOff(['n1', 'c1'])
    expect(getLastSentence(user)).toContain('S1 needs 2 of 3 servers to acknowledge a write')

    user.wait(20).act({ do: 'heal' })
    expect(getLastSentence(user)).toMatch(/^Recovered/)
  })

  test('with synchronous replication, a crashed backup blocks writes', async () => {
    const user = (await open('primary-backup', { ack: 'sync' })).act({ do: 'crash', node: 'n3' })
    expect(getLastSentence(user)).toBe('Blocked: S1 needs all 3 servers to commit x = 1, and reaches only S2.')
  })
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
