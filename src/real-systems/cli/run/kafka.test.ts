// @module-tag slow
import { describe, expect, test } from 'vitest'
import type { MaelstromBody } from '#engine/recording/maelstrom-lines.ts'
import type { MaelstromRunSettings } from './plan.ts'
import { buildRealRunReport } from './report.ts'
import { kafkaNode, recordTestRun } from './testing/test-run.ts'

async function runKafka(command: readonly string[], settings: Partial<MaelstromRunSettings> = {}) {
  const run = await recordTestRun({ workload: 'kafka', command, nodes: 1, requestsPerSecond: 1000, ...settings })
  expect(run.failure).toBeUndefined()
  const requests = run.trace.flatMap((event) =>
    event.kind === 'deliver' && event.node === 'n0' ? [event.message as MaelstromBody] : [],
  )
  return { ...buildRealRunReport(run), requests }
}

describe.concurrent('the kafka workload', () => {
  test.each([
    [['memory'], 1, true, 'Maelstrom’s rules hold'],
    [['lin-kv'], 2, true, 'Maelstrom’s rules hold'],
    [['memory'], 2, false, 'Inconsistent offsets'],
    [['memory', 'exclusive'], 1, false, 'Lost write'],
    [['memory', 'from-start'], 1, false, 'Nonmonotonic poll'],
    [['memory', 'no-commits'], 1, false, 'Unseen message'],
    [['memory', 'no-list'], 1, null, 'No “list_committed_offsets” request has succeeded'],
  ])('%j on %i nodes gives %s: %s', async (args, nodes, holds, why) => {
    expect(await runKafka(kafkaNode(...args), { nodes })).toMatchObject({ holds, why: expect.stringContaining(why) })
  })

  test('the client keeps its offsets only for the keys that stay assigned, and commits what it polls', async () => {
    const script = [
      { op: 'send', key: 'k90', value: 7 },
      { op: 'assign', value: ['k90'] },
      { op: 'poll' },
      { op: 'assign', value: [90, 91] },
      { op: 'poll' },
      { op: 'assign', value: ['k91'] },
      { op: 'assign', value: ['k90'] },
      { op: 'poll' },
      { op: 'crash' },
      { op: 'poll' },
    ].map((request) => ({ atMs: 0, do: 'op', client: 'c1', ...request }) as const)
    const { holds, requests } = await runKafka(kafkaNode('memory'), { script, requestsPerSecond: 0 })
    const firstPoll = [
      { type: 'poll', offsets: { 90: 0 } },
      { type: 'commit_offsets', offsets: { 90: 0 } },
    ]
    const list = (...keys: string[]) => ({ type: 'list_committed_offsets', keys })
    const expected = [
      { type: 'send', key: '90', msg: 7 },
      list('90'),
      ...firstPoll,
      list('90', '91'),
      { type: 'poll', offsets: { 90: 1, 91: 0 } },
      list('91'),
      list('90'),
      ...firstPoll,
      { type: 'poll', offsets: {} },
    ]
    expect(requests.slice(0, expected.length)).toEqual(expected.map((body, i) => ({ ...body, msg_id: i + 1 })))
    expect(holds).toBe(true)
  })
})
