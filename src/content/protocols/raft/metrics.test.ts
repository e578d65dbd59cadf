import { expect, test } from 'vitest'
import type { Scenario } from '../../../core/engine/scenario.ts'
import { runToEnd } from '../../../runtime/verdicts.ts'
import { partitionAt } from '../testing/interventions.ts'
import { protocol } from './protocol.ts'
import { appendOp, campaignAt, raftScenario } from './testing/scenarios.ts'

const runMetrics = (overrides: Partial<Scenario>) => runToEnd(raftScenario(overrides), protocol).measures

test('does not count successful elections as split votes', () => {
  expect(runMetrics({ script: [campaignAt(10, 'n1'), campaignAt(100, 'n2'), campaignAt(200, 'n3')] })).toMatchObject({
    termsSeen: 3,
    splitVotes: 0,
    electionRounds: 1,
    entriesWithoutClient: 3,
  })
})

test('counts split votes and the rounds that an election takes', () => {
  const tied = [campaignAt(100, 'n2'), campaignAt(100, 'n3')]
  const script = [campaignAt(10, 'n1'), partitionAt(50, 'n1', 'n2 n3'), ...tied]
  expect(runMetrics({ script })).toMatchObject({ termsSeen: 2, splitVotes: 0, electionRounds: 1 })
  const tiedAgain = [campaignAt(200, 'n2'), campaignAt(200, 'n3')]
  expect(runMetrics({ script: [...script, ...tiedAgain] })).toMatchObject({ splitVotes: 1, electionRounds: 2 })
  expect(runMetrics({ script: [...script, ...tiedAgain, campaignAt(300, 'n2')] })).toMatchObject({
    termsSeen: 4,
    splitVotes: 2,
    electionRounds: 3,
  })
})

test('measures how long a new leader takes to commit inherited entries', () => {
  const metrics = runMetrics({
    script: [campaignAt(10, 'n1'), { atMs: 115, do: 'crash', node: 'n1' }, campaignAt(200, 'n2')],
    workload: [appendOp(101, 'x')],
  })
  expect(metrics).toMatchObject({ oldEntryCommitMs: 20 })
  expect(runMetrics({ script: [campaignAt(10, 'n1')] })).toMatchObject({ oldEntryCommitMs: null, rejections: 0 })
})
