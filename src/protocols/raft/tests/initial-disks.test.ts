import { describe, expect, test } from 'vitest'
import { Run } from '#engine/run/run.ts'
import { simulateTestRunToEnd } from '#engine/run/testing/finished-run.ts'
import { runScenarioHeadless, runSelectedCheckers } from '#engine/run/verdicts.ts'
import { loadProtocolById } from '#protocols/catalog/protocol-registry.ts'
import { clusterTestScenario, getViolatedCheckIds } from '#testing/protocols/scenario-builders.ts'

/** Returns three servers and gives the first ones these initial disks. */
const nodesWith = (...disks: readonly unknown[]) =>
  ['n1', 'n2', 'n3'].map((id, i) => ({ id, ...(disks[i] !== undefined && { disk: disks[i] }) }))

const raft = await loadProtocolById('raft')

const raftDisk = (terms: readonly number[], term = Math.max(...terms)) => ({
  term,
  log: terms.map((entryTerm) => ({ term: entryTerm })),
})

describe('Log Matching on initial logs', () => {
  function checkLogMatching(...disks: readonly unknown[]) {
    const { verdicts } = runScenarioHeadless(clusterTestScenario(raft, { nodes: nodesWith(...disks), endMs: 1 }), raft)
    return verdicts.find(({ check }) => check === 'log-matching')
  }

  test('is violated by equal entries whose preceding entries differ in term', () => {
    expect(checkLogMatching(raftDisk([1, 1, 3, 3]), raftDisk([1, 2, 2, 3]))).toMatchObject({
      holds: false,
      at: 0,
      why: 'n1 and n2 both stored an entry with index 4 and term 3, but the preceding entries had terms 3 and 2. This guarantee assumes that the run starts in a state that the algorithm can reach, but the setup chose the contents of n1’s disk.',
    })
  })

  test('is violated by different commands with the same index and term', () => {
    const diskWithWrite = (value: number) => ({ term: 1, log: [{ term: 1, key: 'x', value }] })
    expect(checkLogMatching(diskWithWrite(1), diskWithWrite(2))?.holds).toBe(false)
    expect(checkLogMatching(diskWithWrite(1), diskWithWrite(1))?.holds).toBe(true)
  })

  test('holds for logs that differ only in their suffixes', () => {
    expect(checkLogMatching(raftDisk([1, 1, 3, 3]), raftDisk([1, 1, 2, 2, 2]))?.holds).toBe(true)
  })
})

test('Raft configurations that differ only in member order are equal', () => {
  const diskWith = (...members: readonly string[]) => ({ term: 1, log: [{ term: 1, members }] })
  const nodes = nodesWith(diskWith('n1', 'n2', 'n3'), diskWith('n3', 'n2', 'n1'))
  const { verdicts } = runScenarioHeadless(clusterTestScenario(raft, { nodes, endMs: 1000 }), raft)
  expect(verdicts.filter(({ holds }) => holds === false)).toEqual([])
})

test.each(['x', 'y'])('a read that misses a write to %s is stale, although x is on the disks', (key) => {
  const disk = { term: 1, log: [{ term: 1, key: 'x', value: 1 }] }
  const scenario = clusterTestScenario(raft, {
    nodes: nodesWith(disk, disk, disk),
    clients: 1,
    workload: [
      { atMs: 600, op: 'write', key, value: 2 },
      { atMs: 900, op: 'read', key },
    ],
  })
  const run = simulateTestRunToEnd(Run.create(scenario, raft))
  const input = run.checkInputAt(run.timeline.frontier)
  const operations = input.operations.map((record) => (record.op.op === 'read' ? { ...record, value: null } : record))
  const verdicts = runSelectedCheckers({ ...input, operations }, run.suite, () => true)
  expect(getViolatedCheckIds(verdicts)).toEqual(['linearizable', 'sequential', 'read-your-writes'])
})
