import { describe, expect, test } from 'vitest'
import { toMessageRef } from '#core/engine/network/message-id.ts'
import { SandboxUser } from './testing/sandbox-faults.ts'

const open = async (...args: Parameters<typeof SandboxUser.open>) => (await SandboxUser.open(...args)).wait(25)
const getKinds = ({ answer }: SandboxUser) => [...new Set(answer.results.map(({ kind }) => kind))]
const getLast = ({ answer }: SandboxUser) => answer.results.at(-1)

describe('Raft', () => {
  test('says how many servers a leader in the minority needs, and calls two leaders of different terms no split brain', async () => {
    const user = (await open('raft')).cutOff(['n1', 'n2', 'c1'])
    expect(getKinds(user)).toEqual(['no-effect-yet', 'blocked', 'failover'])
    expect(user.answer.results.map(({ text }) => text)).toContain(
      'Blocked: S2 needs 3 of 5 servers to commit x = 2, and reaches only S1.',
    )
  })

  test('tolerates a crashed follower only once a request has succeeded', async () => {
    const user = (await open('raft')).act({ do: 'crash', node: 'n5' })
    const { at = 0, text } = getLast(user) ?? {}
    expect(text).toContain('Tolerated: 4 of 5 servers are still a majority')
    expect(user.wait((at - user.player.getState().at) / user.toMicros(1)).player.world().operations[1]?.outcome).toBe(
      'ok',
    )
  })

  test('blames the three crashes that take the majority away, and not the skew', { tags: 'slow' }, async () => {
    const user = (await open('raft')).skew('n2')
    for (const node of ['n3', 'n4', 'n5']) user.wait(8).act({ do: 'crash', node })
    expect(getLast(user)?.kind).toBe('blocked')
    expect(user.answer.blamed.map((fault) => fault.do)).toEqual(['crash', 'crash', 'crash'])
  })

  test('does not take a later repair into account', async () => {
    const user = (await open('raft')).cutOff(['n1', 'n2', 'c1'])
    const { edit, answer } = user
    user.wait(4).act({ do: 'heal' })
    expect(user.findAnswer(edit.intervention).results).toEqual(answer.results)
  })
})

describe('primary-backup', () => {
  test('has a split brain until Heal, which loses a write', async () => {
    const user = (await open('primary-backup')).cutOff(['n1', 'c1'])
    expect(getLast(user)?.kind).toBe('split-brain')
    expect(getLast(user.wait(60).act({ do: 'heal' }))?.kind).toBe('lost-write')
  })

  test('does not say “no effect” after the old primary has stepped down', async () => {
    const user = (await open('primary-backup')).cutOff(['n1', 'c1']).wait(60).act({ do: 'heal' })
    expect(user.answer.results.at(-2)?.text).toMatch(/^No result yet/)
  })

  test('loses nothing with majority acknowledgement', async () => {
    const user = (await open('primary-backup', { ack: 'majority' })).cutOff(['n1', 'c1'])
    expect(getLast(user.wait(60).act({ do: 'heal' }))?.kind).toBe('recovered')
  })

  test('fails over when the primary is killed', async () => {
    expect(getLast((await open('primary-backup')).act({ do: 'crash', node: 'n1' }))?.kind).toBe('failover')
  })
})

test('partitioned CRDTs diverge, and converge after Heal', async () => {
  const user = (await open('crdts')).cutOff(['c1', 'n1', 'n3'])
  expect(getLast(user)?.kind).toBe('diverged')
  expect(getLast(user.wait(20).act({ do: 'heal' }))?.kind).toBe('recovered')
})

test('a skewed clock loses a write under last write wins, and the sentence names the clock', async () => {
  expect(getLast((await open('last-write-wins')).skew('n1'))).toMatchObject({
    kind: 'lost-write',
    text: expect.stringContaining('clock'),
  })
})

test('a dropped REPLY alone is blamed for a deadlock, although a crash follows it', async () => {
  const user = (await SandboxUser.open('ricart-agrawala')).wait(1.5)
  const reply = user.player.world().inFlight.find(({ message }) => message.type === 'reply')
  if (!reply) throw new Error('No REPLY is in flight.')
  user
    .act({ do: 'drop', ...toMessageRef(reply.messageId) })
    .wait(10)
    .act({ do: 'crash', node: reply.messageId.from })
  expect(getLast(user)?.kind).toBe('blocked')
  expect(user.answer.blamed).toMatchObject([{ do: 'drop' }])
})

test('a fault that changes nothing says why', async () => {
  const user = (await open('raft')).act({ do: 'restart', node: 'n1' })
  expect(getLast(user)?.text).toBe('No effect yet: S1 was already running, so nothing changed.')
})

test('a violation that a disabled rule causes is not hidden behind “tolerated”, and no fault is blamed for it', async () => {
  const user = (await open('paxos', {}, ['adopt-accepted'])).skew('n2')
  expect(getLast(user)).toMatchObject({ kind: 'violation', detail: expect.stringContaining('without your faults too') })
  expect(user.answer.blamed).toEqual([])
})
