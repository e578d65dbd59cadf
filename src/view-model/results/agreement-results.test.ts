// @module-tag slow
import { expect, test } from 'vitest'
import { toMessageRef } from '#core/engine/network/message-id.ts'
import { verdictsAt } from '#runtime/verdicts.ts'
import { Opening } from './testing/placed-faults.ts'
import { formatResult, SandboxUser } from './testing/sandbox-faults.ts'

/** Textbook failures of consensus, atomic commit, elections and broadcasts, each at the moment that shows its lesson. */

const getCaption = ({ answer }: SandboxUser) => answer.results.map(formatResult).at(-1)
const getHeadline = ({ answer }: SandboxUser) => answer.results.at(-1)?.text

/** Opens a sandbox, and returns the first message of a type in its opening. */
async function openAt(slug: string, type: string) {
  const opening = await Opening.open(slug)
  const send = opening.sends.find(({ message }) => message.type === type)
  if (!send) throw new Error(`The opening has no ${type}.`)
  return { opening, send }
}

test('Paxos names the chosen value, and not a proposal that “succeeds”', async () => {
  const user = (await SandboxUser.open('paxos')).wait(20).act({ do: 'crash', node: 'n3' })
  expect(getHeadline(user)).toMatchInlineSnapshot(
    `"Delayed: Ben learns the chosen value, X, 169 ms later, because Ben timed out waiting for S3 and retried."`,
  )
})

test('a value survives the crash of its proposer', async () => {
  const { opening, send } = await openAt('paxos', 'accept')
  const [crash] = opening.crash('n1', send, 0)
  expect(getHeadline(opening.place([crash]))).toMatchInlineSnapshot(
    `"Delayed: X survives S1’s crash and is chosen, because the next proposer, S3, learns it from a promise and adopts it."`,
  )
})

test('best-effort broadcast tolerates the crash of its sender only by luck', async () => {
  const { opening, send } = await openAt('best-effort-broadcast', 'data')
  const [crash] = opening.crash(send.node, send, 0)
  expect(getCaption(opening.place([crash]))).toMatchInlineSnapshot(
    `"Tolerated: all 3 running nodes deliver “a”, but only because every copy had already left P1 when it crashed. (A crash while sending would break agreement, because no node relays a message.)"`,
  )
})

test('a lost DATA is the headline, although another node is already cut off', async () => {
  const user = (await SandboxUser.open('fifo-broadcast')).wait(15).cutOff(['n1']).wait(8)
  user.player.intervene({ do: 'op', op: 'broadcast', node: 'n2', value: 'late' })
  const { inFlight } = user.wait(0.1).player.world()
  const data = inFlight.find(({ messageId }) => messageId.from === 'n2' && messageId.to === 'n3')
  if (!data) throw new Error('P2 has sent no DATA to P3.')

  expect(user.act({ do: 'drop', ...toMessageRef(data.messageId) }).describe()).toMatchInlineSnapshot(`
    [
      "Drop DATA P2 → P3, sent at 2.99 s",
      "   0.0 s  Blocked: P3 does not deliver “late”, because P2’s DATA to P3 was lost, and no other node relays it. (The algorithm assumes that links eventually deliver every message, and that no node crashes.)",
    ]
  `)
})

test('a skew does not get the result of an earlier partition', async () => {
  const user = (await SandboxUser.open('wait-die')).wait(30).cutOff(['n1']).wait(15).skew('n2')
  expect(getCaption(user)).toMatchInlineSnapshot(
    `"Tolerated: wait-die compares transaction numbers, not clock readings, so a wrong clock only changes when steps and restarts happen. (Still blocked: T4 waits for the lock on y, which only S2 can grant, but a partition separates S1 from S2.)"`,
  )
})

test('a deadlock that needs no fault is not blamed on one', async () => {
  const user = (await SandboxUser.open('I8')).wait(3).act({ do: 'duplicate', from: 'n3', to: 'n1', nth: 1 })
  expect(user.answer.results.map(({ kind }) => kind)).not.toContain('blocked')
})

test('a partition during PRE-COMMIT splits the decision', async () => {
  const { opening, send } = await openAt('three-phase-commit', 'preCommit')
  const [{ atMs }] = opening.isolate('n3', send, 0)
  const sides = [
    ['n1', 'n2'],
    ['n3', 'n4', 'c1'],
  ]
  expect(getHeadline(opening.place([{ do: 'partition', atMs, sides }]))).toMatchInlineSnapshot(
    `"Violation: S2 committed T1, but S3 aborted it, because S3 timed out, and no participant that it reached had seen PRE-COMMIT."`,
  )
})

test('a participant that has crashed is not in doubt', async () => {
  const { opening, send } = await openAt('two-phase-commit', 'vote')
  const [crash] = opening.crash(send.node, send, 0)
  expect(getHeadline(opening.place([crash]))).toMatchInlineSnapshot(
    `"Tolerated: S1 commits T1, because S2 voted yes before it crashed."`,
  )
})

const WITHOUT_P4 = [['n4'], ['n1', 'n2', 'n3']]

test.for([61, 63, 75, 300])('cutting off the bully’s coordinator at %i ms is a split brain', async (atMs) => {
  const user = await SandboxUser.open('bully')
  const { results } = user.wait(atMs / user.player.run().plan.pace).cutOff(['n4']).answer
  // If P4’s COORDINATOR is still in flight, the nodes first diverge.
  expect(results.map(({ kind }) => kind).filter((kind) => kind !== 'diverged')).toEqual(['pending', 'split-brain'])
  expect(results.at(-1)?.subject.nodes.toSorted()).toEqual(['n3', 'n4'])
})

test('two coordinators are a split brain even if no node takes another step', async () => {
  const user = (await Opening.open('bully')).place([{ do: 'partition', atMs: 63, sides: WITHOUT_P4 }])
  expect(user.describe()).toMatchInlineSnapshot(`
    [
      "Partition P4 | P1, P2 and P3",
      "   0.0 s  Do all running nodes agree on one coordinator?",
      "   0.3 s  Diverged: P1 still follows P3 although P4 has won, because a partition separates P4 from P1.",
      "   1.5 s  Split brain: P3 and P4 are both coordinators, because a coordinator steps down only when a higher id reaches it, and a partition separates P4 from P3. (This run is outside the algorithm’s system model: a partition separated P4 from P1, although every message must arrive within 12.5 ms. It is triggered by “Kill P4” at 0.002 s, “Restart P4” at 0.060 s and “Partition P4 | P1, P2 and P3” at 0.063 s.)",
    ]
  `)
})

test('a restarted coordinator whose announcement arrives in time causes no split brain', async () => {
  const { player } = (await SandboxUser.open('bully')).wait(20)
  const { timeline } = player.run()
  const holds = [61_000, 65_000, 90_000, 300_000].map(
    (at) => verdictsAt(player.run(), timeline.momentAt(at)).find(({ check }) => check === 'one-coordinator')?.holds,
  )
  expect(holds).not.toContain(false)
})
