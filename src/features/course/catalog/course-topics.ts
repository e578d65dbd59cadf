/**
 * The topics of distributed systems courses, from their published schedules: MIT 6.5840 (2025, 2026), Cambridge Part IB
 * Concurrent and Distributed Systems (2025/26), UW CSE 452 (2024, 2025), CMU 15-440 (2012, 2024). Scenarios refer to
 * topics by id.
 */

export const universityCourses = ['MIT 6.5840', 'Cambridge', 'UW CSE 452', 'CMU 15-440'] as const
export type UniversityCourse = (typeof universityCourses)[number]

const [mit, cambridge, uw, cmu] = universityCourses

interface Topic {
  readonly title: string
  readonly courses: readonly UniversityCourse[]
  /** Comma-separated search terms that have no scenario of their own, and lead to this topic instead. */
  readonly keywords?: string
  /** The id of the topic to suggest instead, if no scenario covers this one. */
  readonly closestTopic?: string
}

const allCourses = universityCourses
export const courseTopics: Readonly<Record<string, Topic>> = {
  why: { title: 'Benefits and costs of distribution', courses: allCourses },
  rpc: {
    title: 'Remote procedure calls (RPC) and delivery semantics',
    courses: allCourses,
    keywords: 'gRPC, REST, API, webhook',
  },
  retries: {
    title: 'Idempotence and retries',
    courses: [cambridge, cmu],
    keywords: 'RabbitMQ, message queue, outbox, retry storm, backoff, deduplication',
  },
  generals: { title: 'The Two Generals problem', courses: [cambridge, cmu] },
  models: {
    title: 'System models',
    courses: [cambridge],
    keywords: 'system model, partially synchronous, synchronous model, asynchronous model, safety, liveness',
  },
  transport: { title: 'Networking, latency and bandwidth', courses: [cambridge, cmu], keywords: 'TCP, UDP' },
  naming: { title: 'Naming and DNS', courses: [cmu] },
  caching: { title: 'Caching', courses: [mit, uw, cmu], keywords: 'CDN' },
  availability: {
    title: 'Availability and fault tolerance',
    courses: [cambridge],
    keywords: 'RAID',
  },
  detectors: {
    title: 'Failure detectors',
    courses: [cambridge],
    keywords: 'circuit breaker, health check, liveness probe',
  },
  clocks: {
    title: 'Physical clocks',
    courses: [cambridge, uw, cmu],
    keywords: 'monotonic clock, time-of-day clock, leap second, clock synchronization, clock drift',
  },
  lamport: { title: 'Happens-before and Lamport clocks', courses: [cambridge, uw, cmu], keywords: 'causality' },
  vectors: { title: 'Vector clocks', courses: [cambridge, uw] },
  snapshots: { title: 'Global states and distributed snapshots', courses: [uw] },
  broadcast: {
    title: 'Broadcast ordering (FIFO, causal, total)',
    courses: [cambridge, cmu],
    keywords: 'multicast, group communication',
  },
  gossip: { title: 'Gossip', courses: [cambridge] },
  locks: {
    title: 'Mutual exclusion, leases and fencing',
    courses: [cmu],
    keywords: 'mutex, semaphore, STONITH',
  },
  election: { title: 'Leader election', courses: allCourses },
  'primary-backup': {
    title: 'Primary-backup replication',
    courses: [mit, cambridge, uw],
    keywords: 'leaders and followers, follower, log shipping, VM-FT',
  },
  chain: { title: 'Chain replication', courses: [mit] },
  quorums: { title: 'Quorum replication', courses: [cambridge, cmu] },
  smr: {
    title: 'State machine replication',
    courses: [mit, cambridge, uw],
    keywords: 'active replication, event sourcing, statement-based replication',
  },
  raft: {
    title: 'Raft',
    courses: [mit, cambridge],
    keywords: 'Consul, CockroachDB, Kubernetes, ReadIndex',
  },
  paxos: { title: 'Paxos', courses: allCourses },
  vr: {
    title: 'Viewstamped Replication and Zab',
    courses: [cambridge, uw],
  },
  flp: { title: 'FLP impossibility', courses: [cambridge] },
  membership: { title: 'Membership and reconfiguration', courses: [cambridge] },
  coordination: {
    title: 'Coordination services',
    courses: [mit],
    keywords: 'ephemeral node',
  },
  linearizability: {
    title: 'Consistency models and linearizability',
    courses: allCourses,
    keywords: 'strong consistency',
  },
  sessions: {
    title: 'Session guarantees',
    courses: [cambridge, uw, cmu],
    keywords:
      'monotonic reads, consistent prefix reads, causal consistency, sequential consistency, client-centric consistency',
  },
  cap: { title: 'The CAP theorem', courses: [cambridge, cmu] },
  eventual: {
    title: 'Eventual consistency and conflict resolution',
    courses: [cambridge, cmu],
    keywords: 'BASE, NoSQL, multi-leader replication',
  },
  crdt: {
    title: 'CRDTs',
    courses: [cambridge],
    keywords: 'local-first software, collaborative editing',
  },
  dynamo: { title: 'Dynamo-style databases', courses: [mit, cambridge], keywords: 'DynamoDB, ScyllaDB' },
  isolation: { title: 'ACID transactions and isolation levels', courses: [mit, cmu], keywords: 'atomicity' },
  locking: { title: 'Concurrency control and locking', courses: [mit] },
  commit: {
    title: 'Two-phase commit (2PC)',
    courses: allCourses,
    keywords: 'XA',
  },
  optimistic: { title: 'Optimistic concurrency control (OCC)', courses: [mit] },
  spanner: { title: 'Spanner and TrueTime', courses: [mit] },
  deterministic: { title: 'Deterministic databases', courses: [], keywords: 'NewSQL' },
  sharding: {
    title: 'Sharding (partitioning)',
    courses: [mit, uw, cmu],
    keywords: 'secondary index, key range, range partitioning, request routing, service discovery',
  },
  dht: {
    title: 'Distributed hash tables',
    courses: [cmu],
    keywords: 'IPFS',
  },
  balancing: {
    title: 'Load balancing',
    courses: [mit],
    keywords:
      'thundering herd, stampede, backpressure, back-pressure, load shedding, rate limiting, queueing, autoscaling',
  },
  mapreduce: {
    title: 'Parallel and batch processing',
    courses: [mit, cmu],
    keywords: 'Flink, Ray, Amdahl’s law',
  },
  files: { title: 'Distributed file systems', courses: [mit, uw, cmu] },
  streams: {
    title: 'Stream processing and message queues',
    courses: [],
    keywords: 'change data capture, CDC, stream processing, publish and subscribe, Boki',
    closestTopic: 'files',
  },
  services: {
    title: 'Microservices and serverless computing',
    courses: [mit, uw],
    keywords: 'microservices, serverless, Lambda',
    closestTopic: 'rpc',
  },
  recovery: {
    title: 'Logging, checkpoints and recovery',
    courses: [mit, cmu],
    keywords: 'write-ahead log, snapshotting',
  },
  byzantine: { title: 'Byzantine fault tolerance', courses: [mit, cambridge, cmu] },
  forks: {
    title: 'Bitcoin and fork consistency',
    courses: [mit],
  },
  testing: {
    title: 'Testing and verification',
    courses: [mit],
    keywords: 'TLA+, Jepsen, formal methods, verification, model checking',
  },
  practice: { title: 'Operations and observability', courses: [cmu], keywords: 'chaos engineering, canary, rollout' },
}
