- id: no-locks
  question: Why does a single-partition transaction in VoltDB need no locks?
  right: No other transaction runs on its shard meanwhile.
  why: Each shard runs one transaction at a time, from start to end.
  wrong:
    - answer: It is validated when it commits.
      why: That is optimistic concurrency control.
    - answer: It reads from a snapshot of the shard.
      why: A snapshot alone would allow write skew.
    - answer: It is allowed to read rows, but not to change them.
      why: A single-partition transaction can both read and write its shard.
  scenario: serial-execution
  variant: fixed

- id: slow-procedure
  question: A database runs transactions serially on each shard. One single-partition procedure takes a whole second. What happens to the other single-partition calls?
  right: All calls for that shard wait.
  why: The shard runs nothing else until the procedure ends.
  wrong:
    - answer: Only calls for the same rows wait.
      why: That would be true with row locks.
    - answer: The calls for all shards wait.
      why: The other shards run independently.
    - answer: They need no locks, and can run at once.
      why: Calls on one shard never overlap.

- id: multi-partition-limit
  question: Each shard runs one transaction at a time. One call in ten blocks all shards for 10 ms. What happens to the throughput as more shards are added?
  right: It stays below 1,000 calls per second.
  why: At most 100 such calls fit into a second, and they are a tenth of all calls.
  wrong:
    - answer: It stays below 100 calls per second.
      why: That limit applies only to the multi-partition calls.
    - answer: It grows in proportion to the number of shards.
      why: More shards do not shorten the time for which all are blocked.
    - answer: It falls to zero through deadlocks.
      why: Multi-partition calls run one at a time, and cannot deadlock.
  scenario: multi-partition-transactions

- id: k-safety
  question: A VoltDB cluster has K-safety with K = 2. How many replicas does each shard have?
  right: '3'
  why: With K + 1 replicas, one is left after K crashes.
  wrong:
    - answer: '2'
      why: Two crashes could then destroy both replicas.
    - answer: '4'
      why: K counts the extra replicas, so one more than K is enough.
    - answer: '5'
      why: That is 2K + 1, which a majority quorum for each shard would need.

- id: local-clock
  question: Each replica of a shard runs the same stored procedure, which writes the time of that server’s own clock into a row. What can happen?
  right: The replicas store different values.
  why: The procedure is not deterministic. It must take the time from the call.
  wrong:
    - answer: The replicas run the calls in different orders.
      why: The leader fixes the order.
    - answer: The leader’s value is copied to the others.
      why: The replicas receive the call, and not its result.
    - answer: The replicas deadlock.
      why: There are no locks.
  scenario: state-machine-replication
  variant: now-skewed

- id: why-stored-procedures
  replaces: local-clock
  question: A database runs one transaction at a time on each shard. Why does it use stored procedures instead of interactive transactions?
  right: The shard would be idle during every round trip to the client.
  why: No other transaction may run on the shard while one waits for its client’s next statement.
  wrong:
    - answer: Interactive transactions may not be serializable when run serially.
      why: A serial schedule is serializable, however its statements arrive.
    - answer: Two interactive transactions on one shard can deadlock.
      why: The second does not start until the first has ended.
    - answer: A stored procedure is durable without a log or a replica.
      why: Its writes are in memory, so durability still needs a log or replicas.
