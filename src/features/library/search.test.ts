import { expect, test } from 'vitest'
import { getTermSynonyms } from '../lesson/glossary/find-terms.ts'
import { termAliases, strings } from '../lesson/glossary/glossary.ts'
import { searchScenarios } from './search.ts'
import { courseTopics } from './syllabus.ts'

/** Tests search with the terms that students find in their course schedules. */

const topResult = (query: string) => [...searchScenarios(query).cards.keys()][0]

test.each([
  ['serializability', 'I3'],
  ['2PL', 'I2'],
  ['two-phase locking', 'I2'],
  ['OCC', 'I5'],
  ['DHT', 'K12'],
  ['pre-vote', 'F5'],
  ['read-your-writes', 'L1'],
])('“%s” is an exact match with %s first', (query, first) => {
  expect([topResult(query), searchScenarios(query).isApproximate]).toEqual([first, false])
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
])('“%s” is an approximate match with %s first', (query, first) => {
  expect([topResult(query), searchScenarios(query).isApproximate]).toEqual([first, true])
})

const relatedPhrases = Object.values(courseTopics).flatMap(({ title, keywords = '', closestTopic }) =>
  [...keywords.split(', '), ...(closestTopic === undefined ? [] : [title])].flatMap((phrase) =>
    getTermSynonyms(phrase).map((name) => name.toLowerCase()),
  ),
)
/** Returns true for an exact match or a listed related phrase, but not for an accidental fuzzy match. */
const isKnown = (query: string) =>
  searchScenarios(query).cards.size > 0 &&
  (!searchScenarios(query).isApproximate || relatedPhrases.includes(query.toLowerCase()))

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
])('finds every term used in %s', (_course, words) => {
  expect(words.split(', ').filter((word) => !isKnown(word))).toEqual([])
})

test.each([...Object.keys(strings), ...Object.keys(termAliases)])(
  '“%s” has a definition and finds a scenario',
  (name) => {
    const { terms, cards } = searchScenarios(name)
    expect(getTermSynonyms(terms[0] ?? '')).toContain(name)
    expect(cards.size).toBeGreaterThan(0)
  },
)

test.each(Object.entries(courseTopics))('topic “%s” finds at least one scenario', (_id, { title }) => {
  expect(searchScenarios(title).cards.size).toBeGreaterThan(0)
})
