// @module-tag slow
import { describe, expect, test } from 'vitest'
import type { Result } from '../result.ts'
import { checkAnswer, findFalseClaims } from './claim-checks.ts'
import { SandboxUser } from './sandbox-faults.ts'

const user = (await SandboxUser.open('raft')).wait(40)
const follower = user.servers.at(-1) ?? ''
user.act({ do: 'crash', node: follower })
const { answer } = user
const last = answer.results.at(-1) as Result

test('accepts the answer to the crash of a follower', () => {
  expect(last).toMatchObject({ kind: 'tolerated', subject: { type: 'request' } })
  expect(findFalseClaims(user)).toEqual([])
})

test.each<[string, Partial<Result>]>([
  ['A node does not exist', { subject: { ...last.subject, nodes: ['n99'] } }],
  ['The successor is no leader', { kind: 'failover', subject: { ...last.subject, type: 'leader', nodes: [follower] } }],
  ['The request’s outcome is ok', { kind: 'blocked' }],
  ['The request has not been sent', { since: 0 }],
  ['A running server has the write', { kind: 'lost-write' }],
  ['one-leader-per-term is not violated', { kind: 'violation', check: 'one-leader-per-term' }],
  ['Nothing is prevented', { kind: 'prevented', isEnding: true }],
  ['The partition has healed', { text: 'A partition separates the servers.' }],
  ['The partition stopped no message', { text: 'Blocked: a partition separated S2 from S5.' }],
  ['The message arrived', { text: 'Blocked: S2’s AppendEntries to S1 was lost.' }],
  ['A server did not reply', { text: 'Tolerated: S1 and S5 replied to S2.' }],
  ['No fast clock matters', { text: 'Delayed: it is late, because S1’s clock is fast.' }],
  ['No mark', { kind: 'blocked' }],
  ['The node is not running', { marks: [{ is: 'label', look: 'waiting', node: follower, text: 'waits', since: 0 }] }],
  ['No such message', { marks: [{ is: 'message', from: 'n1', to: 'n2', text: 'ACK', fate: 'lost', since: 0 }] }],
  ['More than one sentence', { sentence: 'It succeeds. S5 has crashed.' }],
  ['The results are not in order', { at: 0 }],
])('rejects a changed result: %s', (problem, change) => {
  const results = [...answer.results.slice(0, -1), { ...last, ...change }]
  expect(checkAnswer({ ...answer, results }, user.player.run(), user.edit).join('\n')).toContain(problem)
})

/** Checks the user's last answer, with other fields in its last result. */
function checkChanged({ answer: original, player, edit }: SandboxUser, change: Partial<Result>): string {
  const results = original.results.map((result) =>
    result === original.results.at(-1) ? { ...result, ...change } : result,
  )
  return checkAnswer({ ...original, results }, player.run(), edit).join('\n')
}

describe('rejects a false reason of version 1.2', () => {
  const open = async (...args: Parameters<typeof SandboxUser.open>) => (await SandboxUser.open(...args)).wait(15)

  test('a leader whose messages arrive “reaches no other”', async () => {
    const raft = await open('raft-3')
    for (const from of ['n1', 'n3']) raft.act({ do: 'cut', from, to: 'n2', oneWay: true })
    const text = 'Blocked: S2 needs 2 of 3 servers to commit x = 3, and reaches no other.'
    expect(checkChanged(raft, { text })).toContain('The server reaches others')
  })

  test('a restart is blamed for the failover after the crash', async () => {
    const pbft = (await open('pbft')).act({ do: 'crash', node: 'n1' }).wait(3).act({ do: 'restart', node: 'n1' })
    const text = 'Failover: S2 took over as primary, because S1 restarted.'
    expect(checkChanged(pbft, { text })).toContain('The failover does not need the repair')
  })

  test('a majority “is enough” for a leader that got no reply', async () => {
    const raft = await open('raft-3', {}, ['majority-to-commit'])
    raft.act({ do: 'crash', node: 'n1' }).act({ do: 'crash', node: 'n3' })
    const text = 'Tolerated: Ana’s x = 3 succeeds, because the leader, S2, needs responses from only 2 of 3 servers.'
    expect(checkChanged(raft, { text })).toContain('Too few servers replied')
  })

  test('a fault that makes the client retry is “tolerated”', async () => {
    const raft = (await open('raft-3')).act({ do: 'crash', node: 'n2' })
    expect(checkChanged(raft, { kind: 'tolerated' })).toMatch(/ends differently[^]*The leader changes/)
  })
})

describe('rejects a harmless name for a broken cluster', () => {
  const open = async (id: string) => (await SandboxUser.open(id)).wait(25)

  test('no client is served', async () => {
    const raft = (await open('raft-3')).act({ do: 'crash', node: 'n1' }).act({ do: 'crash', node: 'n3' })
    expect(checkChanged(raft.wait(12).skew('n2'), { kind: 'side-effect' })).toContain('No client is served')
  })

  test('nodes wait forever', async () => {
    const mutex = (await open('ricart-agrawala')).act({ do: 'crash', node: 'n3' })
    expect(checkChanged(mutex.wait(12).skew('n1'), { kind: 'side-effect' })).toContain('Nodes wait forever')
  })

  test('two leaders remain', async () => {
    const bully = (await open('bully')).cutOff(['n4', 'n1'])
    expect(checkChanged(bully.wait(12).skew('n1'), { kind: 'side-effect' })).toContain('Two leaders remain')
  })

  test('the replicas stay diverged', async () => {
    const register = (await open('last-write-wins')).cutOff(['n1', 'c1'])
    expect(checkChanged(register.wait(12).skew('n2'), { kind: 'side-effect' })).toContain('The replicas stay diverged')
  })
})
