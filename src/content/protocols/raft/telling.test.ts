import { expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { narrate } from '../../../view-model/scene/narrate.ts'
import { Run } from '../../../runtime/run.ts'
import { protocol } from './protocol.ts'
import { campaign, raft } from './testing/cluster.ts'

/** Sentences name the true cause, also of servers that were added or started again. */

const electionTimeoutMs = [150, 300] as const

function toldIn(scenario: Partial<Scenario>, ...notes: readonly string[]): readonly string[] {
  const { timeline, plan } = Run.create(raft(scenario), protocol)
  timeline.advanceTo(plan.endsAt)
  const { trace } = timeline
  return trace
    .filter((event) => event.kind === 'note' && notes.includes(event.note))
    .map((event) => narrate(event, { plan, trace }))
}

test('a server that is added belongs to nothing, and does not stand for election', () => {
  const script = [campaign(5, 'n1'), { atMs: 1500, do: 'add', node: 'n4' } as const]
  const scenario = { nodes: 3, clients: 0, knobs: { electionTimeoutMs }, script }
  expect(toldIn(scenario, 'waitsToJoin', 'electionStarted')).toEqual([
    'N4 is a new machine and belongs to no cluster yet: it waits until a leader names it in the list of members.',
  ])
})

test('thesis §4.2.3: a server that was taken out unseats leaders, unless servers ask before they stand', () => {
  const script = [campaign(5, 'n1'), { atMs: 500, do: 'op', node: 'n1', op: 'reconfigure', value: 'n1 n2' } as const]
  const unseated = (preVote: boolean) =>
    toldIn({ nodes: 3, clients: 0, knobs: { electionTimeoutMs, preVote }, script }, 'unseatedFromOutside')
  expect(unseated(false)[0]).toBe(
    'S3 is no member any more, so it gets no heartbeats and asks for votes in the newer term 2: S1 stops leading term 1. Servers that ask before they stand for election prevent this.',
  )
  expect(unseated(true)).toEqual([])
})

test('a server that was started again has heard no leader: it has been up for a moment only', () => {
  const script = [
    campaign(5, 'n1'),
    { atMs: 600, do: 'crash', node: 'n2' },
    { atMs: 700, do: 'crash', node: 'n1' },
    { atMs: 3000, do: 'restart', node: 'n2' },
  ] as const
  const scenario = { nodes: 4, clients: 0, knobs: { electionTimeoutMs, preVote: true }, script }
  expect(toldIn(scenario, 'mayHaveHeardLeader', 'leaderAliveRefused')[0]).toMatch(
    /^S2 has been up for only \d+ ms and may have heard from a leader just before, so it does not vote for S\d\.$/,
  )
})
