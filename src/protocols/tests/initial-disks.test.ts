import { expect, test } from 'vitest'
import { createRunPlan } from '#engine/simulator/plan.ts'
import { loadProtocolById } from '#protocols/catalog/protocol-registry.ts'
import { clusterTestScenario } from '#testing/protocols/scenario-builders.ts'

/** Returns three servers and gives the first ones these initial disks. */
const nodesWith = (...disks: readonly unknown[]) =>
  ['n1', 'n2', 'n3'].map((id, i) => ({ id, ...(disks[i] !== undefined && { disk: disks[i] }) }))

const raftDisk = (terms: readonly number[], term = Math.max(...terms)) => ({
  term,
  log: terms.map((entryTerm) => ({ term: entryTerm })),
})

test.each<readonly [string, readonly unknown[], RegExp]>([
  ['raft', [raftDisk([1, 1, 3, 2, 2])], /^nodes\[0\]\.disk\.log\[3\]: .*terms never decrease/],
  [
    'raft',
    [raftDisk([1, 3], 2)],
    /^nodes\[0\]\.disk: .*expected a "term" that is at least the term of the last log entry/,
  ],
  ['raft', [raftDisk([0, 1])], /log\[0\]\.term: found 0; expected an integer of at least 1/],
  ['raft', [{ term: 1, vote: 'n9', log: [] }], /disk\.vote: found "n9"; expected a server: "n1", "n2" or "n3"/],
  ['raft', [{ term: 1, vote: 'c1', log: [] }], /disk\.vote: found "c1"; expected a server/],
  ['raft', [{ term: 1, log: [{ term: 1, members: ['n1', 'N1'] }] }], /members: .*without duplicates/],
  ['raft', [{ term: 1, log: [{ term: 1, members: [] }] }], /members: .*one or more servers/],
  ['raft', [{ term: 1, log: [{ term: 1, value: 1 }] }], /log\[0\]: .*a "key" for the "value"/],
  ['raft', [{ term: 1, log: [{ term: 1, key: 'x', members: ['n1'] }] }], /log\[0\]: .*not both/],
  ['lock-service', [undefined, { token: 3 }], /^nodes\[1\]\.disk: .*only the first server, n1/],
  ['services', [{ asks: [['n1']] }], /asks\[0\]\[0\]: .*cannot call itself/],
  ['services', [{ ledger: 'n9' }], /ledger: found "n9"; expected a server/],
  ['services', [{ directory: 'n2', asks: [['n3']] }], /together with "directory"/],
])('%s rejects the initial disks %j', async (id, disks, error) => {
  const protocol = await loadProtocolById(id)
  expect(() => createRunPlan(clusterTestScenario(protocol, { nodes: nodesWith(...disks) }), protocol)).toThrow(error)
})
