import { expect, test } from 'vitest'
import { runScenarioHeadless } from '#engine/run/verdicts.ts'
import { crashAndRestart } from '#testing/protocols/intervention-builders.ts'
import { workloadReadOp, workloadWriteOp } from '#testing/protocols/scenario-builders.ts'
import { protocol } from '../protocol.ts'
import { fireElectionTimerAt, createScenario } from './scenarios.ts'
import { ServerHarness } from './server-harness.ts'

/** Tests for client requests that the network duplicates. */

const request = (attempt = 1) => {
  const message = { type: 'request', id: 'a', session: 'c1', serial: 1, attempt, op: 'write', key: 'x', value: 1 }
  return { type: 'request', from: 'c1', message }
}

test.each([
  ['arrives after the server became leader', []],
  ['arrives after the server restarted', crashAndRestart(300, 'n1', 400)],
])('a rejected request has no effect when its duplicate %s', (_, faults) => {
  const sent = { from: 'c1', to: 'n1', type: 'request', sentAtMs: 100 } as const
  const scenario = createScenario({
    workload: [workloadWriteOp(100, 1), workloadReadOp(2000, { to: 'n1' })],
    script: [
      { atMs: 101, do: 'duplicate', ...sent },
      { atMs: 101, do: 'hold', ...sent, copy: 1 },
      ...faults,
      fireElectionTimerAt(500, 'n1'),
      { atMs: 1000, do: 'release', ...sent, copy: 1 },
    ],
  })
  const { world, verdicts } = runScenarioHeadless(scenario, protocol)
  expect(world.operations).toMatchObject([{ outcome: 'failed' }, { outcome: 'ok', value: null }])
  expect(verdicts.find(({ check }) => check === 'no-ghosts')).toMatchObject({ holds: true })
})

test('ignores a duplicate of a rejected attempt but accepts a new attempt', () => {
  const server = new ServerHarness().dispatch(request(1))
  expect(server.sent('redirect')).toEqual([{ type: 'redirect', id: 'a', attempt: 1 }])
  expect(server.winElection().dispatch(request(1)).terms).toEqual([1])
  expect(server.dispatch(request(2)).terms).toEqual([1, 1])
})

test('a former leader does not reject a duplicate of a request that may still commit', () => {
  const server = new ServerHarness().winElection().dispatch(request(1))
  server.receive('n2', { ...server.voteReply(false), term: 2 })
  expect([server.role, server.dispatch(request(1)).effects]).toEqual(['follower', []])
  expect(server.dispatch(request(2)).sent('redirect')).toHaveLength(1)
})

test('remembers recent attempts and evicts the oldest ones', () => {
  const server = new ServerHarness()
  for (let attempt = 1; attempt <= 101; attempt++) server.dispatch(request(attempt))
  server.winElection()
  expect(server.dispatch(request(52)).terms).toEqual([1])
  expect(server.dispatch(request(1)).terms).toEqual([1, 1])
})
