// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

const open = async (slug: string, knobs = {}) => (await SandboxUser.open(slug, knobs)).wait(25)
const getLastSentence = ({ answer }: SandboxUser) => answer.results.at(-1)?.text

test('a PBFT view change that does not help the waiting request is no failover', async () => {
  const user = (await open('pbft-5')).act({ do: 'pause', node: 'n3' }).wait(13)
  user.act({ do: 'cut', from: 'n5', to: 'n1', oneWay: true })
  expect(getLastSentence(user)).toMatch(/^(Blocked|Delayed): .* view/)
})

test('a second partition is not blamed for a quorum that the first has prevented', async () => {
  const user = (await open('quorums-4')).cutOff(['n2', 'n3']).wait(3).cutOff(['n1', 'n4'])
  expect(getLastSentence(user)).toMatch(/^Nothing changes: .*without this fault either/)
})

test('a restarted server of a chain is followed until it has rejoined', async () => {
  const user = (await open('chain-replication')).act({ do: 'crash', node: 'n2' }).wait(11)
  user.act({ do: 'restart', node: 'n2' })
  expect(getLastSentence(user)).toContain('gives the chain S1 → S3 → S2')
})

test('a cut between a client and one replica says nothing about later requests', async () => {
  const user = (await open('commit-wait-2')).act({ do: 'cut', from: 'n1', to: 'c1' })
  expect(getLastSentence(user)).not.toContain('send each other no messages')
})

test('a wiped process does not claim to lose no event', async () => {
  const user = (await open('checkpointing')).act({ do: 'wipe', node: 'n1' })
  expect(getLastSentence(user)).toContain('P1 loses its events and checkpoints with its disk')
})

test('healing a link that carries no message is no recovery', async () => {
  const user = (await open('raft')).act({ do: 'cut', from: 'n4', to: 'n5' }).wait(10).act({ do: 'heal' })
  expect(getLastSentence(user)).toBe('Nothing changes: the requests succeed without this repair too.')
})
