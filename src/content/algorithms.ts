/** An algorithm that the simulator can run, under its textbook name, with the scenarios that teach it. */
export interface AlgorithmCatalogEntry {
  /** The last segment of the page's URL. */
  readonly slug: string
  readonly name: string
  /** Other names and subtopics, shown next to the name. */
  readonly keywords: string
  readonly summary: string
  /** Scenario ids, in teaching order. */
  readonly scenarios: readonly string[]
}

type Row = readonly [slug: string, name: string, keywords: string, scenarios: string, summary: string]

// prettier-ignore
const rowsByGroup: Readonly<Record<string, readonly Row[]>> = {
  'Consensus and commit': [
    ['raft', 'Raft', 'leader election, log replication', 'F12 F1 F2 F3 F5 F6', 'Servers elect a leader, and the leader replicates a log to a majority.'],
    ['raft-snapshots', 'Raft snapshots', 'log compaction, InstallSnapshot', 'F16', 'Each server replaces its applied log entries with a snapshot. The leader sends its snapshot to a follower that is far behind.'],
    ['paxos', 'Paxos', 'single-decree', 'F13 F7', 'Proposers and acceptors choose one value in two phases: Prepare and Accept.'],
    ['multi-paxos', 'Multi-Paxos', 'stable leader, replicated log', 'F14 F15', 'A leader runs phase 1 of Paxos once for all slots of a log, and then only phase 2 for each command.'],
    ['viewstamped-replication', 'Viewstamped Replication', 'view change, recovery', 'F17 F18', 'Replicas take turns as the primary. The log stays in memory, and a restarted replica recovers it from the others.'],
    ['two-phase-commit', 'Two-phase commit', '2PC, atomic commit', 'I7 I6', 'A coordinator collects votes, so that all participants commit or all abort.'],
    ['three-phase-commit', 'Three-phase commit', '3PC, termination protocol', 'I13 I14', 'A pre-commit phase lets the participants decide without the coordinator, unless the network is partitioned.'],
    ['replicated-two-phase-commit', 'Two-phase commit over Paxos', 'replicated coordinator, as in Spanner', 'I15', 'The coordinator and the participants are Paxos groups, so one crashed server does not block a transaction.'],
    ['two-generals', 'Two Generals problem', 'coordinated attack', 'B5', 'If any message can be lost, no number of acknowledgements guarantees that two nodes act together.'],
    ['floodset', 'FloodSet', 'synchronous consensus, f + 1 rounds', 'P1', 'Nodes exchange all the values they know for f\u00A0+\u00A01 synchronous rounds, and then decide the minimum.'],
    ['flp', 'FLP impossibility', 'bivalence, you are the scheduler', 'P2', 'You choose the order of the messages, and can keep a deterministic consensus protocol from ever deciding.'],
    ['ben-or', 'Ben-Or', 'randomized consensus', 'P3', 'A node that receives no proposed value flips a coin, so the nodes decide with probability 1 without any timeout.'],
  ],
  'Byzantine faults': [
    ['byzantine-generals', 'Byzantine generals', 'oral messages, OM(m)', 'F11 Q1 Q2', 'With unsigned messages, agreement despite f faulty nodes takes at least 3f\u00A0+\u00A01 nodes.'],
    ['signed-messages', 'Signed messages', 'SM(m)', 'Q3', 'With signatures that cannot be forged, any number of generals tolerate m traitors in m\u00A0+\u00A01 rounds.'],
    ['pbft', 'PBFT', 'practical Byzantine fault tolerance', 'Q4 Q5 Q6', 'Three phases of signed votes let 3f\u00A0+\u00A01 replicas order requests, even if f of them lie.'],
    ['nakamoto', 'Nakamoto consensus', 'Bitcoin, proof of work', 'Q7 Q8 Q9', 'Miners add blocks at random times and follow the longest chain. A payment gets safer with each block, but is never final.'],
  ],
  'Time and order': [
    ['last-write-wins', 'Last write wins', 'clock skew, tombstones', 'D1 D2 D3 A3 D6', 'Each replica keeps the write with the highest timestamp and discards the others.'],
    ['cristian', 'Cristian’s algorithm', 'clock synchronization', 'D15', 'A client sets its clock to a time server’s time plus half the round-trip time.'],
    ['ntp', 'NTP', 'offset and delay, slewing', 'D16', 'Four timestamps give a clock’s offset and an error bound. The client uses the recent sample with the least delay.'],
    ['berkeley', 'Berkeley algorithm', 'internal synchronization', 'D17', 'A coordinator averages the clocks that nearly agree and sends each node an adjustment.'],
    ['lamport-clocks', 'Lamport clocks', 'happens-before', 'D12 D6', 'A counter on each node gives every event a higher timestamp than its causes.'],
    ['vector-clocks', 'Vector clocks', 'concurrent events', 'D12', 'With one counter per process, two timestamps show whether their events are ordered or concurrent.'],
    ['version-vectors', 'Version vectors', 'siblings', 'D7', 'A version vector is a vector clock that counts only writes. It shows whether two writes are ordered or concurrent.'],
    ['commit-wait', 'Commit wait', 'TrueTime, Spanner', 'D10', 'A server delays acknowledging a write until its clock uncertainty interval has passed.'],
    ['consistent-cuts', 'Consistent cuts', 'global states', 'D13', 'A cut is consistent if it contains the send of every message whose receipt it contains.'],
    ['chandy-lamport', 'Chandy–Lamport', 'distributed snapshots', 'D11', 'Marker messages record a consistent global state while the system keeps running.'],
    ['checkpointing', 'Checkpointing', 'rollback recovery', 'D14', 'Processes save their states, and roll back to a consistent set of checkpoints after a crash.'],
  ],
  Broadcast: [
    ['best-effort-broadcast', 'Best-effort broadcast', 'basic multicast', 'M1', 'The sender sends one copy to each node. If it crashes, only some nodes may deliver the message.'],
    ['reliable-broadcast', 'Reliable broadcast', 'eager relaying, agreement', 'M2 M1', 'Every node relays each new message, so that all correct nodes deliver it or none does.'],
    ['uniform-broadcast', 'Uniform reliable broadcast', 'majority-ack', 'M3 M2', 'A node delivers a message only after a majority has relayed it.'],
    ['fifo-broadcast', 'FIFO broadcast', 'hold-back queue', 'M4', 'Sequence numbers make every node deliver each sender’s messages in the order they were sent.'],
    ['causal-broadcast', 'Causal broadcast', 'Birman–Schiper–Stephenson', 'M5 M4', 'A vector in each message lets a node hold it back until its causes are delivered.'],
    ['sequencer-broadcast', 'Total order: sequencer', 'atomic broadcast', 'M6 M5', 'One node numbers all messages, and every node delivers them in that order.'],
    ['lamport-broadcast', 'Total order: Lamport', 'timestamps, acknowledgements', 'M7', 'Nodes deliver messages in timestamp order, once no earlier message can still arrive.'],
    ['isis', 'Total order: ISIS', 'proposed and agreed priorities', 'M8', 'Every node proposes a priority for a message, and the highest proposal fixes its place in the order.'],
  ],
  'Mutual exclusion and election': [
    ['central-mutex', 'Central server mutual exclusion', 'coordinator, lock queue', 'N1', 'A coordinator grants the critical section to one node at a time and queues the other requests.'],
    ['token-ring', 'Token ring', 'mutual exclusion', 'N2 N3', 'One token circulates around a ring, and only its holder may enter the critical section.'],
    ['lamport-mutex', 'Lamport’s mutual exclusion', 'request queue', 'N4', 'Every node keeps a copy of the request queue, sorted by Lamport timestamp.'],
    ['ricart-agrawala', 'Ricart–Agrawala', 'mutual exclusion', 'N5 N6', 'A node enters once all other nodes have replied. A node with an older request defers its reply.'],
    ['maekawa', 'Maekawa', 'voting sets', 'N7', 'A node needs the votes of only about √n nodes, because any two voting sets intersect.'],
    ['chang-roberts', 'Chang–Roberts', 'ring election', 'N8 N9', 'Ids travel around a one-way ring. Only the highest id returns to its node, which becomes the leader.'],
    ['bully', 'Bully algorithm', 'election by timeouts', 'N10 N11', 'A node sends ELECTION to all higher ids. If none of them answers in time, it becomes the coordinator.'],
  ],
  Replication: [
    ['primary-backup', 'Primary-backup', 'failover, split brain', 'E1 E2 E3 E4 E5 E6 C4 A7', 'One primary accepts writes and copies them to backups, which can take over.'],
    ['chain-replication', 'Chain replication', 'head and tail', 'E9', 'Writes enter at the head of a chain of servers, and the tail answers reads.'],
    ['quorums', 'Quorums', 'Dynamo, N/R/W, CAP', 'G2 G3 G4 G6 H1 H4 H6 A13 C8', 'A write waits for W of N replicas and a read for R. If R + W > N, the two sets overlap.'],
    ['crdts', 'CRDTs', 'eventual consistency', 'G8', 'Replicas accept updates independently and converge when they merge their states.'],
  ],
  Caching: [
    ['cache-ttl', 'Caching with a TTL', 'time to live, DNS', 'K11', 'A cache uses a value for a fixed time without asking the server, so a read can be stale for that long.'],
    ['cache-invalidation', 'Cache invalidation', 'callbacks, write-through', 'K6', 'The server records which caches hold a value and invalidates their copies before it stores a write.'],
    ['cache-leases', 'Cache leases', 'Gray–Cheriton', 'K15', 'A cache may use a value until its lease expires, so an unreachable cache delays a write for only a limited time.'],
    ['look-aside-cache', 'Look-aside cache', 'memcache, fill tokens', 'K16', 'Web servers fill the cache after a miss and delete the key after a write. A fill token stops an outdated fill.'],
  ],
  'Failure and membership': [
    ['failure-detectors', 'Failure detectors', 'heartbeats, leases', 'C1 C2 C3', 'A node suspects a peer whose heartbeats stop. The peer may only be slow.'],
    ['swim', 'SWIM', 'membership', 'C5', 'Members probe each other, directly and indirectly, and spread the results by gossip.'],
    ['gossip', 'Gossip', 'anti-entropy', 'G1', 'Nodes pass updates to random peers until every node has them.'],
    ['fencing-tokens', 'Locks and fencing tokens', 'leases', 'E11', 'The storage server rejects a write whose token is lower than one it has already seen.'],
  ],
  'Storage and processing': [
    ['consistent-hashing', 'Consistent hashing', 'sharding', 'K3 K5', 'Keys and servers hash onto a ring, so adding a server moves only a small share of the keys.'],
    ['chord', 'Chord', 'distributed hash table', 'K12', 'Finger tables find the owner of a key in O(log N) hops.'],
    ['copysets', 'Copysets', 'replica placement', 'A8', 'Using fewer distinct replica sets makes data loss rarer, but each loss is larger.'],
    ['record-append', 'Record append', 'GFS', 'K8', 'Clients append records at least once, so replicas can contain duplicates and padding.'],
    ['mapreduce', 'MapReduce', 'shuffle, backup tasks', 'K13 K14', 'Map tasks turn input splits into key-value pairs, and reduce tasks combine the values of each key. Lost work runs again.'],
  ],
  'Locking and deadlock': [
    ['two-phase-locking', 'Two-phase locking', '2PL, wait-for graph', 'I8', 'A transaction locks each key before it uses it, and keeps its locks until it ends. Deadlocks are possible.'],
    ['deadlock-timeouts', 'Deadlock timeouts', 'lock wait timeout', 'I9', 'A transaction that waits too long for a lock is aborted, whether or not it is deadlocked.'],
    ['central-deadlock-detection', 'Central deadlock detection', 'global wait-for graph', 'I10', 'One site merges the wait-for graphs of all sites and aborts a transaction in each cycle.'],
    ['edge-chasing', 'Edge chasing', 'Chandy–Misra–Haas', 'I11', 'Probes follow the edges of the wait-for graph. A probe that returns to its initiator has found a cycle.'],
    ['wait-die', 'Wait-die', 'deadlock prevention', 'I12', 'An older transaction waits for a younger one. A younger one aborts instead of waiting for an older one.'],
    ['wound-wait', 'Wound-wait', 'deadlock prevention', 'I12', 'An older transaction aborts a younger one that blocks it. A younger one waits for an older one.'],
  ],
  'Transactions and services': [
    ['isolation-levels', 'Isolation levels', 'write skew, phantoms', 'I1 I2 I3 I4 I5 J7', 'Each isolation level prevents some anomalies of concurrent transactions and allows others.'],
    ['serial-execution', 'Serial execution', 'VoltDB', 'J1 J2 J3 J4 J5 J6 J8 H2 H3', 'Each shard runs one transaction at a time, so it needs no locks.'],
    ['retries', 'Retries and idempotency', 'RPC', 'B1 B2 B6', 'A sender retries until it gets a response, so the receiver must handle duplicates.'],
    ['load-balancing', 'Load balancing', 'queues, tail latency', 'K1 K2 K7 A11', 'A load balancer spreads requests over servers. Its policy affects queue lengths and latency.'],
  ],
}

export const algorithmGroups: readonly {
  readonly title: string
  readonly algorithms: readonly AlgorithmCatalogEntry[]
}[] = Object.entries(rowsByGroup).map(([title, rows]) => ({
  title,
  algorithms: rows.map(([slug, name, keywords, ids, summary]) => ({
    slug,
    name,
    keywords,
    summary,
    scenarios: ids.split(' '),
  })),
}))

export const algorithmCatalog: readonly AlgorithmCatalogEntry[] = algorithmGroups.flatMap((group) => group.algorithms)

/** An algorithm or system that users may search for but that the simulator cannot run, such as Zab. */
export interface UnsupportedAlgorithm {
  /** The name in the singular, spelled as in the middle of a sentence: `erasure coding`. */
  readonly name: string
  /** Other search phrases for this algorithm, such as `Reed-Solomon` for erasure coding. */
  readonly aliases: readonly string[]
  /** The alternative to suggest: the URL slug of a similar supported algorithm, or the id of a scenario. */
  readonly closest: string
}

// prettier-ignore
const absentRows: readonly (readonly [name: string, closest: string, aliases?: string])[] = [
  ['Hirschberg–Sinclair', 'chang-roberts', 'Hirschberg'],
  ['Fast Paxos', 'paxos'],
  ['Flexible Paxos', 'paxos'],
  ['EPaxos', 'multi-paxos', 'Egalitarian Paxos'],
  ['Zab', 'viewstamped-replication', 'ZooKeeper atomic broadcast'],
  ['joint consensus', 'F6'],
  ['HotStuff', 'pbft'],
  ['Tendermint', 'pbft'],
  ['Dolev–Strong', 'signed-messages'],
  ['Ethereum', 'nakamoto', 'proof of stake'],
  ['SUNDR', 'byzantine-generals', 'fork consistency'],
  ['the bakery algorithm', 'lamport-mutex', 'bakery'],
  ['Suzuki–Kasami', 'token-ring'],
  ['Redlock', 'fencing-tokens'],
  ['PTP', 'ntp', 'Precision Time Protocol'],
  ['the matrix clock', 'vector-clocks'],
  ['virtual synchrony', 'isis', 'view-synchronous'],
  ['Dijkstra–Scholten', 'chandy-lamport', 'termination detection'],
  ['timestamp ordering', 'wait-die'],
  ['the saga pattern', 'two-phase-commit', 'saga, compensating transaction'],
  ['Percolator', 'I5'],
  ['Calvin', 'serial-execution'],
  ['FaRM', 'I5'],
  ['Merkle tree synchronization', 'C8', 'Merkle, hash tree'],
  ['operational transformation', 'crdts'],
  ['Bayou', 'crdts'],
  ['COPS', 'version-vectors'],
  ['CRAQ', 'chain-replication'],
  ['erasure coding', 'copysets', 'erasure code, Reed-Solomon'],
  ['Kademlia', 'chord'],
  ['Pastry', 'chord'],
  ['Tapestry', 'chord'],
  ['BitTorrent', 'chord'],
  ['rendezvous hashing', 'consistent-hashing', 'rendezvous'],
  ['Hadoop', 'mapreduce'],
  ['HDFS', 'record-append'],
  ['Spark', 'mapreduce', 'RDD'],
  ['NFS', 'cache-ttl'],
  ['AFS', 'cache-invalidation', 'Andrew File System'],
  ['Frangipani', 'fencing-tokens'],
  ['ZooKeeper', 'fencing-tokens'],
  ['Kafka', 'record-append'],
]

/** Algorithms that the simulator lacks, best known first. If a query names several, the first is reported. */
export const unsupportedAlgorithms: readonly UnsupportedAlgorithm[] = absentRows.map(([name, closest, aliases]) => ({
  name,
  closest,
  aliases: aliases?.split(', ') ?? [],
}))
