import { defineStrings } from '../../../lib/i18n.ts'

/** The glossary: each term, spelled as it appears in a sentence, with a short definition. */
export const strings = defineStrings('terms', {
  acceptor:
    'in Paxos, a server that votes on proposals; a value is chosen once a majority of acceptors accept the same proposal',
  ACID: 'the four guarantees of a transaction: atomicity, consistency, isolation and durability',
  acknowledged: 'confirmed by a reply; a write is acknowledged once the client has received an OK for it',
  acknowledgement: 'a reply confirming that a message was received or a request was completed',
  AFR: 'annual failure rate, the fraction of machines that fail in a year',
  'anti-entropy': 'a background process in which replicas compare their data and copy whatever is missing',
  'asynchronous replication': 'the primary acknowledges a write without waiting for the replicas to store it',
  'asynchronous system': 'a system model in which message delays and processing times have no upper bound',
  'at least once': 'a message is resent until it is acknowledged, so it may be delivered more than once',
  'at most once': 'a request is executed once or not at all, but never twice',
  'atomic commit': 'either all servers in a transaction commit it, or none of them do',
  atomicity: 'either all operations of a transaction take effect, or none of them do',
  'auto-increment id': 'an id that the database assigns to each new row from a counter: 1, 2, 3, …',
  availability:
    'the fraction of requests that succeed; in the CAP theorem, the guarantee that every request to a running server gets a non-error response',
  backup:
    'a stored copy of the data at one point in time, used for recovery; in primary-backup replication, a replica that can replace the primary',
  'backup tasks': 'duplicate copies of slow tasks that run on other workers; the first result to arrive is used',
  ballot: 'in Paxos, a proposal number; no two proposers use the same one, and a higher ballot overrides a lower one',
  'Berkeley algorithm':
    'a coordinator measures the other clocks, averages those that nearly agree, and sends each node an adjustment',
  'best-effort broadcast':
    'a broadcast that is guaranteed to reach all correct nodes only if the sender does not crash',
  blockchain: 'a sequence of blocks of transactions, in which each block contains the hash of the one before it',
  blocking: 'a protocol is blocking if running servers may have to wait until a crashed server recovers',
  buffer: 'temporary storage for data that cannot be processed yet',
  'bully algorithm':
    'an election algorithm in which a node becomes the coordinator if no node with a higher id answers in time',
  bivalent: 'a configuration from which some schedule leads to the decision 0 and another to the decision 1',
  'Byzantine fault': 'a fault in which a server behaves arbitrarily, such as by lying or sending conflicting messages',
  cache: 'a store of recent results, kept so that they do not have to be fetched again',
  callback: 'a server’s promise to notify a cache before a value that the cache holds changes',
  candidate: 'a server that is requesting votes to become the leader',
  CAP: 'the theorem that, during a network partition, a system cannot be both available and linearizable',
  'causal consistency':
    'a consistency model in which no client sees a write without also seeing the writes it depends on',
  'causal order': 'if one message happened before another, no node delivers the second before the first',
  'chain replication':
    'a replication method in which writes pass along a chain of servers from the head to the tail, and the tail serves reads',
  checkpoint:
    'a saved copy of a process’s state, from which the process can restart after a crash; in PBFT, a copy of the service state that lets replicas discard their logs',
  'clock drift': 'the gradual growth of a clock’s error because the clock runs faster or slower than real time',
  'clock filter': 'in NTP, the rule that a client uses the sample with the least delay among its last eight',
  'clock skew': 'the difference between the readings of two clocks at the same instant',
  combiner: 'in MapReduce, a function that merges a map task’s pairs with the same key before they are shuffled',
  commit:
    'to make a write or transaction final, so that it will not be undone; in PBFT, COMMIT is a replica’s vote that a request is prepared',
  'commit index': 'the index of the highest log entry known to be committed',
  'commit rule':
    'in Raft, the rule that a leader may commit an entry by counting its replicas only if the entry is from the leader’s current term',
  'client delay':
    'the time from a request until the entry into the critical section, if no other node is inside or waiting',
  'commit wait': 'delaying the acknowledgement of a write until its timestamp is guaranteed to be in the past',
  'commit-number': 'in Viewstamped Replication, the op-number of the latest operation known to be committed',
  committed: 'made final; the protocol must never undo a committed write or transaction',
  'common knowledge':
    'a fact that every node knows, that every node knows that every node knows, and so on without end',
  'compare-and-set': 'an atomic operation that writes a new value only if the current value equals an expected value',
  concurrent:
    'two events are concurrent if neither happens before the other, so neither could have influenced the other; in linearizability, two operations that overlap in time',
  'conflict resolution': 'deciding which value to keep after concurrent writes to the same data',
  consensus: 'the problem of getting several servers to agree on one value, so that the decision never changes',
  consistency: 'the guarantees about which values a read may return; in the CAP theorem, linearizability',
  'consistent cut':
    'a prefix of each process’s events that contains the send of every message whose receipt it contains',
  'consistent hashing': 'a way to assign keys to servers so that few keys move when a server joins or leaves',
  controller: 'a server that manages the other servers and assigns work to them',
  convergence: 'all replicas eventually reach the same state',
  coordinator:
    'the server that decides for a group, such as which node gets a lock or a task, or whether a transaction commits; in the bully algorithm, the elected leader',
  copyset: 'a set of servers that together hold all replicas of a piece of data',
  'correct node': 'a node that never fails during the whole run',
  'correlated failure': 'several components fail together because of a common cause',
  crash: 'a server stops abruptly and loses everything that is not on its disk',
  CRDT: 'conflict-free replicated data type, a data type whose replicas can be merged in any order with the same result',
  'Cristian’s algorithm': 'a client sets its clock to a time server’s time plus half the round-trip time',
  'critical section': 'the part of a program that uses a shared resource, and that only one process at a time may run',
  deadlock: 'two or more nodes or transactions wait for each other in a cycle, so none of them can proceed',
  dependency: 'a service or component that another one needs in order to work',
  determinism: 'the same operations applied to the same state always produce the same result',
  'dirty read': 'a read that returns uncommitted data, which may still be rolled back',
  'distributed deadlock':
    'a deadlock whose wait-for edges are on several sites, so that no site’s own wait-for graph needs to have a cycle',
  'distributed hash table':
    'a key-value table spread over many nodes, in which any node can route a lookup to the node that holds the key',
  'distributed snapshot': 'a consistent record of the state of every server and of the messages in flight between them',
  'domino effect':
    'a cascade in which one process’s rollback forces other rollbacks, possibly back to the initial state',
  'double spending': 'paying with the same coin twice, for example by replacing the blocks with the first payment',
  durability: 'an acknowledged write is not lost, even after a crash',
  'edge chasing':
    'detecting a deadlock by sending probes along wait-for edges; a probe that returns to its initiator has found a cycle',
  'election timeout': 'how long a follower waits without a message from the leader before it starts an election',
  epoch: 'a numbered period; a new epoch starts whenever the leader or the membership changes',
  equivocation: 'sending conflicting messages to different nodes',
  'eventual consistency': 'if writes stop, all replicas eventually reach the same state',
  'exactly once': 'a request takes effect once, even if messages are lost or duplicated',
  'exclusive lock': 'a lock for writing, which conflicts with every other transaction’s lock on the same key',
  'external synchronization': 'keeping clocks close to an authoritative source of time, such as UTC',
  'fair run': 'a run in which every message to a correct node is eventually delivered',
  failover: 'switching to another server when the active one fails or appears to have failed',
  'failure detector':
    'a component that suspects a server has crashed, usually because it has not responded within a timeout',
  'false suspicion': 'a running server is wrongly suspected of having crashed',
  FIFO: 'first in, first out: messages from one sender are delivered in the order in which they were sent',
  'fencing token':
    'a number that increases each time a lock is granted, so that the storage service can reject writes from a previous lock holder',
  'fill token':
    'a number that a look-aside cache issues on a miss and requires for the next SET, and that a DELETE invalidates; memcache calls it a lease',
  flooding: 'a broadcast method in which every server forwards each new message to all its neighbors',
  FloodSet: 'a consensus algorithm in which nodes exchange all known values for f + 1 synchronous rounds',
  'FLP impossibility':
    'if message delays are unbounded and one server may crash, no deterministic consensus protocol can guarantee termination',
  follower: 'a server that replicates the leader’s data',
  fork: 'in a blockchain, two blocks with the same parent, which start competing branches',
  fsync: 'a system call that forces buffered writes to disk, so that they survive a power failure',
  gossip: 'a protocol in which each server periodically sends its information to a few randomly chosen servers',
  guarantee: 'a property that a system must satisfy; in each run, Faultline checks whether it holds or is violated',
  'happens-before': 'event A happens before event B if a chain of local steps and messages leads from A to B',
  hash: 'a number computed from a key; the same key always gives the same number',
  'hash power':
    'the rate at which a miner can search for a proof of work; its share is its chance to find the next block',
  hashing: 'computing a number from a key, so that the same key always gives the same number',
  head: 'the first entry of a queue; in chain replication, the first server, which receives the writes',
  heartbeat: 'a periodic message that shows the sender is still running',
  'hinted handoff': 'a server stores a write for an unreachable replica and delivers it when that replica is back',
  'hold-back queue': 'the messages that a node has received but may not deliver to its application yet',
  'home site': 'the server that runs a transaction and requests its locks',
  'hot key': 'a key that receives far more requests than other keys',
  'hot spot': 'a key, shard or server that receives a disproportionate share of the load',
  'hybrid logical clock':
    'a clock that stays close to physical time but never falls behind any timestamp that the node has received',
  idempotence: 'repeating an operation has the same effect as performing it once',
  'idempotency key': 'a unique id attached to a request, so that the server can detect duplicates',
  InstallSnapshot:
    'the Raft message in which a leader sends its snapshot to a follower that needs discarded log entries',
  'in doubt': 'the state of a two-phase commit participant that has voted yes but does not know the decision yet',
  'in flight': 'sent, but not yet received',
  'indirect probe': 'asking other servers to ping a server that did not respond to a direct ping',
  'interactive consistency': 'all loyal lieutenants obey the same order (IC1), and they obey a loyal commander (IC2)',
  'internal synchronization': 'keeping clocks close to each other, but not necessarily to the true time',
  'ISIS algorithm':
    'a total order broadcast in which every node proposes a priority for a message and the highest proposal wins',
  invalidation: 'a message that tells a cache to discard its copy of a value',
  isolation:
    'how well concurrent transactions are protected from each other; weaker isolation levels allow more anomalies',
  jitter: 'random variation in a delay or timeout, often added so that nodes do not all act at the same time',
  'joint consensus':
    'a phase of a Raft membership change in which decisions need a majority of both the old and the new configuration',
  'K-safety': 'a cluster is K-safe if any K servers can fail without data being lost',
  'Lamport clock':
    'a counter that a node increments on each event and advances past any timestamp it receives, so a cause always has a lower timestamp than its effect',
  'last write wins': 'a conflict resolution rule that keeps the write with the highest timestamp',
  latency: 'the time between sending a request and receiving its response',
  leader: 'the server that coordinates the other servers, for example by ordering writes',
  'leader completeness': 'the Raft guarantee that a committed entry is in the log of every leader of a later term',
  'leader election': 'the process by which servers choose a leader',
  lease: 'a right, such as a lock or the use of a cached value, that expires after a fixed time unless it is renewed',
  linearizability:
    'the system behaves like a single copy of the data, and each operation takes effect at one instant between its request and its response',
  liveness: 'a guarantee that something good eventually happens, such as a leader being elected',
  load: 'the amount of work that a system receives, often stated relative to its capacity',
  'load balancing': 'distributing requests across several servers that can all handle them',
  lock: 'a mechanism that gives one holder at a time exclusive access to a resource',
  'lock upgrade':
    'turning a shared lock into an exclusive one, which has to wait until no other transaction holds the lock',
  log: 'an ordered sequence of records, to which new records are appended',
  'log compaction': 'replacing old log entries with a snapshot of the state they produced',
  'log matching': 'if two logs have an entry with the same index and term, they are identical up to that entry',
  'longest-chain rule': 'every miner extends the longest valid chain that it knows',
  'look-aside cache':
    'a cache that the application fills itself after a miss, and from which it deletes a key after writing to the database',
  'lost update':
    'two clients read the same value and each writes back a modified version, so one update overwrites the other',
  'lost write': 'a write that was acknowledged to the client but no longer exists in the system',
  majority:
    'more than half of all servers in the cluster; crashed and unreachable servers still count toward the total',
  'map task': 'in MapReduce, a task that turns one split of the input into key-value pairs',
  MapReduce:
    'a way to process data in parallel: map tasks emit key-value pairs, and reduce tasks combine the values of each key',
  master: 'a server that coordinates the others; an older name for a leader or primary',
  membership: 'the set of servers that belong to a cluster; each server has its own view of this set',
  merge: 'to combine two versions of a value that were updated independently',
  'Merkle tree': 'a tree of hashes that lets two replicas quickly find where their data differs',
  'message loss': 'a message is never delivered, and the sender is not notified',
  'monotonic reads': 'after a client has read a value, its later reads never return an older one',
  MTBF: 'mean time between failures',
  MTTF: 'mean time to failure, the total running time of many machines divided by the number of failures; it is not the service life of one machine',
  MTTR: 'mean time to repair, the average time needed to recover from a failure',
  'multi-leader replication': 'several servers accept writes and replicate them to each other',
  'Multi-Paxos':
    'a replicated log with one instance of Paxos per slot, in which a leader runs phase 1 once for all slots',
  'mutual exclusion': 'at most one process at a time may use a resource',
  MVCC: 'multi-version concurrency control, in which the database keeps old versions of rows so that readers do not wait for writers',
  'Nakamoto consensus': 'agreement on a blockchain by proof of work and the longest-chain rule, as in Bitcoin',
  nines: 'a measure of availability; three nines is 99.9%, or about nine hours of downtime a year',
  'no-op entry':
    'a log entry that changes no data, which a new leader uses in Raft to commit entries from earlier terms, and in Multi-Paxos to fill a gap',
  nonce: 'a value that is used only once, for example to match responses to their request',
  'non-repeatable read': 'a transaction reads the same row twice and gets different values',
  NTP: 'the Network Time Protocol, which estimates a clock’s offset and the network delay from four timestamps',
  OLAP: 'online analytical processing, a workload of a few long-running queries over large amounts of data',
  OLTP: 'online transaction processing, a workload of many short transactions that need fast responses',
  'op-number': 'in Viewstamped Replication, the position of an operation in the log',
  'optimistic concurrency control':
    'transactions run without locks and are validated at commit; a transaction with a conflict is aborted and retried',
  'oral message': 'a message without a signature, so a node that relays it can change it unnoticed',
  'orphan message': 'a message that is recorded as received although its send is outside the cut or has been undone',
  overlap: 'two quorums overlap if they have at least one server in common',
  'partial failure': 'some parts of a system fail while others keep running, often without knowing what has failed',
  'partial partition':
    'a network failure in which two servers cannot reach each other, but a third server can reach both',
  'partially synchronous':
    'a system model in which message delays are usually bounded, but can be arbitrarily long for limited periods',
  participant:
    'in a commit protocol, a server or replicated group that votes on the transaction; in a ring election, a node that has sent an ELECTION message and does not know the result yet',
  partition:
    'a network failure that splits the servers into groups that cannot reach each other; in databases, also another word for a shard; in MapReduce, the part of a map task’s output for one reduce task',
  'partition detection': 'detecting that some servers are cut off from the rest of the cluster',
  Paxos: 'a consensus protocol that lets servers agree on one value despite crashes and lost messages',
  'Paxos group': 'the replicas of one shard, which agree on their own log with Multi-Paxos and have their own leader',
  PBFT: 'Practical Byzantine Fault Tolerance, a protocol in which 3f + 1 replicas order requests even if f of them are Byzantine',
  'peer-to-peer': 'a design in which all nodes have the same role and there is no central coordinator',
  phantom: 'a row that one transaction inserts or deletes, changing the result of another transaction’s query',
  'phantom deadlock':
    'a cycle that a detector finds in information from different times, although its edges never existed together',
  'pre-vote': 'a Raft extension in which a server checks that it could win before it starts an election',
  'pre-committed':
    'the state of a three-phase commit participant that knows that all votes were yes, but has not committed yet',
  'pre-prepare': 'in PBFT, the primary’s message that assigns a sequence number to a request',
  prepare:
    'the first phase of two-phase commit, which asks each participant whether it can commit; in Paxos, the request that asks acceptors for a promise; in Viewstamped Replication, the message that sends an operation to the backups; in PBFT, a backup’s vote for a PRE-PREPARE',
  'prepared certificate':
    'in PBFT, a PRE-PREPARE and 2f matching PREPAREs, which prove that no other request prepared with that sequence number in that view',
  primary: 'the server that accepts writes and replicates them to the other servers',
  'process pause': 'a process stops running for a while without noticing, for example during garbage collection',
  'proof of work': 'a solution to a puzzle that is expensive to find and cheap to check; each block needs one',
  proposer: 'in Paxos, a server that proposes a value and tries to get a majority of acceptors to accept it',
  queue: 'a list of requests or messages that are waiting to be processed',
  quorum: 'a set of servers whose responses are enough for an operation to succeed, such as any majority',
  Raft: 'a consensus protocol in which an elected leader replicates a log to the other servers',
  'read committed': 'an isolation level in which a transaction sees only committed data from other transactions',
  'randomized consensus': 'consensus in which nodes flip coins, so that they decide with probability 1',
  'read repair': 'updating stale replicas with the newest value when a read detects them',
  'read-your-writes': 'a client’s reads always reflect its own earlier writes',
  rebalancing: 'moving data between servers to spread the load evenly',
  reconfiguration: 'changing the set of servers that belong to a cluster',
  'record append':
    'an operation that atomically appends a record to a file, even while other clients are appending to it',
  'recovery line': 'the latest set of checkpoints, one per process, that forms a consistent cut',
  'reduce task': 'in MapReduce, a task that combines the values of each key in its share of the keys',
  redundancy: 'having extra copies of a component, so that the system keeps working if one fails',
  'reliable broadcast':
    'a broadcast in which all correct nodes deliver a message if any correct node does, even if the sender crashes',
  reorganization: 'a miner’s switch to a longer branch, which undoes the blocks of its old branch',
  'repeatable read': 'an isolation level in which a transaction gets the same value each time it reads a row',
  replica: 'a server that stores a copy of the data',
  'replicated log': 'a log that several servers store with the same entries in the same order',
  replication: 'keeping copies of the same data on several servers',
  'replication lag': 'how far a replica is behind the primary',
  retransmission: 'resending a message that was not acknowledged',
  retry: 'sending a request again after it failed or timed out',
  'ring election':
    'an election in which ids travel around a ring of nodes, and the node with the highest id becomes the leader',
  rollback: 'undoing writes or events to return to an earlier state',
  'round-trip time': 'the time from sending a request until its response arrives',
  scalability: 'the ability to handle more load by adding machines',
  'secondary index': 'an index for finding rows by a field other than the primary key',
  'selfish mining': 'withholding blocks and publishing them later, so that other miners waste their work',
  'sequence number':
    'a number assigned to each message in sending order, which lets the receiver detect gaps, duplicates and reordering; in PBFT, a request’s position in the order of execution',
  sequencer: 'a server that assigns sequence numbers to put all messages or writes in a single order',
  'sequential consistency':
    'all operations appear to run in a single order that preserves the order of each client’s own operations',
  serializability: 'transactions have the same effect as if they had run one at a time in some order',
  'serializable read': 'in etcd, a read that one server answers from its own data, so the value may be stale',
  'serializable snapshot isolation':
    'snapshot isolation that also aborts transactions whose conflicts could violate serializability',
  shard: 'a subset of the data, usually stored on its own server or group of replicas',
  'shared lock': 'a lock for reading, which several transactions can hold on the same key at once',
  shuffle:
    'in MapReduce, the transfer of each map task’s pairs to the reduce tasks that are responsible for their keys',
  siblings: 'concurrent versions of a value that are all kept until they are merged',
  signature: 'cryptographic proof of who wrote a message and that it has not been modified',
  'single point of failure': 'a component whose failure stops the whole system',
  slewing: 'correcting a clock gradually by running it faster or slower, so that it never jumps',
  'sloppy quorum': 'a quorum that may include substitute servers when the usual replicas for a key are unreachable',
  snapshot: 'a copy of the data at one point in time',
  'snapshot isolation':
    'each transaction reads from a snapshot taken when it starts, and aborts if a concurrent transaction has committed a write to a row that it also writes',
  'split brain': 'two servers act as the leader at the same time and accept writes independently',
  'split vote': 'an election in which the votes are divided among several candidates, so that none gets a majority',
  'stable checkpoint': 'in PBFT, a checkpoint whose digest 2f + 1 replicas have signed',
  stale: 'out of date',
  'stale block': 'a valid block that is not in the longest chain',
  'stale leader': 'a server that still acts as the leader after it has been replaced',
  'stale read': 'a read that returns an old value even though a newer write was already acknowledged',
  standby: 'a server that is ready to take over if the active server fails',
  starvation: 'a process or transaction never gets what it needs, although others keep making progress',
  'state machine replication':
    'all replicas apply the same deterministic commands in the same order, so they reach the same state',
  'state machine safety': 'the Raft guarantee that no two servers ever apply different entries at the same log index',
  stateless: 'keeping no data between requests',
  'sticky sessions': 'all requests from one client are routed to the same server',
  'stored procedure': 'a program that runs inside the database; in VoltDB, each call is one transaction',
  straggler: 'an unusually slow task or server that delays the whole job',
  'synchronization delay': 'the time from one node’s exit from the critical section until the next waiting node enters',
  'synchronous system': 'a system model in which message delays and processing times have known upper bounds',
  tail: 'the last server in a replication chain',
  'tail latency': 'the latency of the slowest requests, such as the 99th percentile',
  term: 'in Raft, a numbered period with at most one leader, which begins with an election; of a lease or TTL, its duration',
  throughput: 'the number of requests that a system completes per unit of time',
  'tie-break': 'a rule that chooses between two values that rank equally, such as writes with the same timestamp',
  'time to live': 'how long a cached value may be used before it must be fetched again',
  timeout: 'the maximum time to wait for a message before retrying or assuming a failure',
  timestamp: 'a physical or logical clock reading that is attached to an event or a write',
  toil: 'repetitive manual work that grows with the size of the system',
  token: 'a value that marks a position on a hash ring, or that proves ownership of a lock or similar right',
  'token ring':
    'a mutual exclusion algorithm in which a token circulates around a ring of nodes, and only its holder may enter the critical section',
  'total order broadcast': 'a broadcast in which all servers deliver the same messages in the same order',
  tracing:
    'following a request across servers by tagging each message with the request’s id and the step that caused it',
  transaction: 'a group of operations that take effect together or not at all',
  'two generals':
    'the Two Generals problem, which shows that two parties cannot guarantee agreement over a link that may lose messages',
  'termination protocol':
    'the steps by which the participants of a transaction try to decide it without their coordinator',
  'three-phase commit':
    'an atomic commit protocol that adds a pre-commit phase to two-phase commit, so that a coordinator crash does not block the participants',
  'two-phase commit':
    'an atomic commit protocol in which a coordinator collects votes from all participants and then sends them its decision',
  'two-phase locking':
    'a transaction acquires no new locks after it has released one, and usually holds all its locks until it ends',
  'uniform agreement':
    'in broadcast, if any node delivers a message, even one that then crashes, all correct nodes deliver it',
  univalent: 'a configuration from which only one value can still be decided; it is 0-valent or 1-valent',
  utilization: 'the fraction of time that a server is busy',
  'vector clock':
    'a logical clock with one counter per node, which shows whether one event happened before another or whether the two are concurrent',
  'version vector':
    'a set of counters, one per replica, that shows whether one version of a value supersedes another or the two are concurrent',
  victim: 'the transaction that is aborted to end a deadlock',
  'view change': 'the protocol that moves the replicas to a later view, and so replaces a primary that seems faulty',
  'view-number': 'the number of a view, which is a period with one primary; the number determines that primary',
  'Viewstamped Replication':
    'a replication protocol in which the replicas take turns as the primary and keep their logs in memory',
  'virtual node': 'one of several positions on a hash ring that belong to the same server',
  VoltDB: 'an in-memory database that runs one transaction at a time on each shard',
  vote: 'in an election, a server’s choice of candidate, made at most once per term; in two-phase commit, a participant’s yes or no; in Maekawa’s algorithm, a permission that a node gives to one request at a time',
  'voting set':
    'in Maekawa’s algorithm, the nodes whose votes a node needs to enter the critical section; any two voting sets intersect',
  'wait-die':
    'a rule that prevents deadlocks: an older transaction waits for a younger one, but a younger one aborts instead of waiting',
  'wait-for graph':
    'a graph with an edge from each waiting transaction or process to those that it waits for; a cycle is a deadlock',
  'water mark':
    'in PBFT, a bound on the sequence numbers that a replica accepts; both bounds advance with each stable checkpoint',
  'wound-wait':
    'a rule that prevents deadlocks: an older transaction aborts a younger one that blocks it, and a younger one waits',
  'write concern': 'the number of servers that must store a write before it is acknowledged',
  'write skew':
    'an anomaly in which two concurrent transactions read the same data and update different rows, together violating a constraint that neither would violate alone',
  'write-ahead log': 'a log on disk in which each change is recorded before it is applied',
  'write-back':
    'the step in which a reader stores the newest value it found on a quorum of replicas before returning it',
  'write-through': 'a caching policy in which a write is acknowledged only after the server has stored it',
})

export type GlossaryTerm = keyof typeof strings
