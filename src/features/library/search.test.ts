import { expect, test } from 'vitest'
import { getTermSynonyms } from '../lesson/glossary/find-terms.ts'
import { termAliases, strings } from '../lesson/glossary/glossary.ts'
import { find } from './search.ts'
import { topics } from './syllabus.ts'

/** A student types what stands in the schedule of the course. */

const firstFor = (query: string) => [...find(query).cards.keys()][0]

test.each([
  ['serializability', 'I3'],
  ['2PL', 'I2'],
  ['two-phase locking', 'I2'],
  ['OCC', 'I5'],
  ['DHT', 'K12'],
  ['pre-vote', 'F5'],
  ['read-your-writes', 'L1'],
])('“%s” is played by %s', (query, first) => {
  expect([firstFor(query), find(query).isNear]).toEqual([first, false])
})

test.each([
  ['view change', 'F1'],
  ['joint consensus', 'F6'],
  ['log compaction', 'J5'],
  ['total order broadcast', 'J4'],
  ['FLP', 'F7'],
  ['two generals', 'B2'],
  ['Bitcoin', 'F11'],
  ['Viewstamped Replication', 'F1'],
])('no scenario plays “%s”: that is said, and %s comes nearest', (query, first) => {
  expect([firstFor(query), find(query).isNear]).toEqual([first, true])
})

const planned = Object.values(topics).flatMap(({ title, near = '', nearest }) =>
  [...near.split(', '), ...(nearest === undefined ? [] : [title])].flatMap((phrase) =>
    getTermSynonyms(phrase).map((name) => name.toLowerCase()),
  ),
)
/** Found by what it is called, or near what was thought of: no chance likeness of letters. */
const isKnown = (query: string) =>
  find(query).cards.size > 0 && (!find(query).isNear || planned.includes(query.toLowerCase()))

test.each([
  [
    'MIT 6.5840',
    'MapReduce, RPC, GFS, primary-backup, Raft, log compaction, linearizability, ZooKeeper, two-phase commit, two-phase locking, Spanner, optimistic concurrency control, chain replication, DynamoDB, memcache, serverless, Ray, fork consistency, Bitcoin, PBFT, verification, sharding',
  ],
  [
    'Kleppmann’s lecture notes',
    'two generals, byzantine generals, system model, partially synchronous, fault tolerance, failure detector, physical clocks, NTP, monotonic clock, causality, happens-before, Lamport clocks, vector clocks, FIFO broadcast, causal broadcast, total order broadcast, gossip, quorum, read repair, state machine replication, consensus, FLP, Raft, atomic commit, linearizability, eventual consistency, CAP theorem, CRDT, operational transformation, TrueTime',
  ],
  [
    'Designing Data-Intensive Applications',
    'leaders and followers, synchronous replication, write-ahead log, replication lag, read-your-writes, monotonic reads, consistent prefix reads, multi-leader replication, leaderless replication, sloppy quorum, hinted handoff, version vector, key range, hot spot, secondary index, rebalancing, request routing, ACID, atomicity, read committed, snapshot isolation, repeatable read, MVCC, lost update, write skew, phantom, serial execution, serializable snapshot isolation, partial failure, process pause, fencing, Byzantine fault, causal consistency, sequence number, XA, membership, service discovery, change data capture, event sourcing, stream processing, exactly once',
  ],
])('knows what %s names', (_course, words) => {
  expect(words.split(', ').filter((word) => !isKnown(word))).toEqual([])
})

test.each([...Object.keys(strings), ...Object.keys(termAliases)])('“%s” is explained, and finds a run', (name) => {
  const { terms, cards } = find(name)
  expect(getTermSynonyms(terms[0] ?? '')).toContain(name)
  expect(cards.size).toBeGreaterThan(0)
})

test.each(Object.entries(topics))('“%s” has a scenario, or one that comes nearest', (_id, { title }) => {
  expect(find(title).cards.size).toBeGreaterThan(0)
})
