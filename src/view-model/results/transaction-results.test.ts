// @module-tag slow
import { expect, test } from 'vitest'
import { SandboxUser } from './testing/sandbox-faults.ts'

/** Faults in the middle of a transaction, which the golden files do not have. */

const getSentence = ({ answer }: SandboxUser) => answer.results.at(-1)?.text

test('a coordinator crash after the votes blocks two-phase commit until the restart', async () => {
  const user = (await SandboxUser.open('two-phase-commit')).wait(1.7)
  expect(getSentence(user.act({ do: 'crash', node: 'n1' }))).toMatchInlineSnapshot(
    `"Blocked: S2 and S3 voted yes on T1 and must keep their locks until the coordinator’s decision arrives, but S1 has crashed."`,
  )
  expect(getSentence(user.wait(20).act({ do: 'restart', node: 'n1' }))).toMatchInlineSnapshot(
    `"Recovered: S2 receives S1’s Abort for T1, so it is no longer in doubt and releases its lock."`,
  )
})

test('a participant that misses the decision keeps its lock, and votes no on the next transfer', async () => {
  const user = (await SandboxUser.open('two-phase-commit')).wait(1.7)
  expect(getSentence(user.drop(2))).toMatchInlineSnapshot(
    `"Delayed: S2 missed the decision on T1, so it held its lock until S1’s Commit arrived, 620 ms later than without this fault."`,
  )
})

test('three-phase commit decides without its coordinator', async () => {
  const user = (await SandboxUser.open('three-phase-commit')).wait(1.5)
  expect(getSentence(user.act({ do: 'crash', node: 'n1' }))).toMatchInlineSnapshot(
    `"Failover: S2 timed out, ran the termination protocol and aborted T1, because no participant that it reached was pre-committed."`,
  )
})

test('a lost report leaves a deadlock unresolved', async () => {
  const user = await SandboxUser.open('central-deadlock-detection')
  const { timeline } = user.player.run()
  timeline.advanceTo(user.toMicros(20))
  const report = timeline.trace.find((event) => event.kind === 'send' && event.message.type === 'edges')
  user.wait((report?.at ?? 0) / user.toMicros(1) + 0.1)
  expect(getSentence(user.act({ do: 'drop', from: 'n3', to: 'n1', type: 'edges', nth: 1 }))).toMatchInlineSnapshot(
    `"Blocked: the deadlock T3 → T1 → T2 → T3 is not resolved: that needs every EDGES message, but S3’s EDGES to S1 was lost."`,
  )
})

test('the storage rejects a lock holder that resumes after its lease', async () => {
  // The traffic after a harmless fault makes Ben start an edit.
  const user = (await SandboxUser.open('fencing-tokens')).wait(25).act({ do: 'drift', node: 'n2', driftPpm: 1 })
  user.wait(3.2).act({ do: 'pause', node: 'c2' })
  expect(user.describe()).toMatchInlineSnapshot(`
    [
      "Pause Ben",
      "   0.0 s  Can clients take the lock in turn, without losing a write?",
      "   0.5 s  > Ana requests: write 2 to file",
      "   2.4 s  Side effect: no release arrives from Ben in time, but the lock is a lease, so it expires.",
    ]
  `)
  expect(user.wait(15).act({ do: 'resume', node: 'c2' }).describe()).toMatchInlineSnapshot(`
    [
      "Resume Ben",
      "   0.0 s  Can clients take the lock in turn, without losing a write?",
      "   0.6 s  Rejected: the storage has seen fencing token 4, so it rejects Ben’s request with the older token 3.",
      "   3.0 s  > Ben requests: write 3 to file",
    ]
  `)
})
