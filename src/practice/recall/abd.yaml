- id: no-write-back
  question: ABD runs with one writer, but reads skip the write-back. What can happen?
  right: A read returns an older value than an earlier read did.
  why: A write in progress can be in the first read’s majority, but not in the second’s.
  wrong:
    - answer: A read misses a write that completed before it.
      why: The two majorities still overlap.
    - answer: A read returns a value that was never written.
      why: Replicas store only written values.
    - answer: A write never completes.
      why: Writes do not depend on readers.
  scenario: quorums-and-linearizability

- id: writer-crashes
  question: In ABD with five replicas, a writer crashes after its value has reached one replica. There are no other writes. What can later reads return?
  right: Both values, but never the old one after the new one
  why: A read that returns the new value first stores it on a majority.
  wrong:
    - answer: Only the old value, because the write reached no majority
      why: A read picks the highest timestamp, even from one replica.
    - answer: The new value, but not the old one
      why: A majority need not include that replica.
    - answer: Nothing until the writer restarts
      why: A read needs only a majority of the replicas.

- id: first-phase
  question: Why does a write in multi-writer ABD first query a majority?
  right: To pick a timestamp above those of all completed writes
  why: Otherwise, the replicas could ignore it in favor of an earlier write.
  wrong:
    - answer: To lock the replicas against writes by all the other clients
      why: ABD has no locks.
    - answer: To check that the value is unchanged
      why: ABD’s writes are unconditional.
    - answer: To become the leader
      why: ABD has no leader.

- id: round-trips
  question: In ABD with one writer and no optimizations, how many round trips do a write and a read take?
  right: One for a write, and two for a read
  why: The writer knows the latest timestamp, but a read must write back.
  wrong:
    - answer: Two for a write, and one for a read
      why: A single writer needs no query, and a read needs a write-back.
    - answer: One for a write, and one for a read
      why: That gives only a regular register.
    - answer: Two for a write, and two for a read
      why: That is the cost with several writers.

- id: compare-and-set
  question: Two clients each implement compare-and-set as an ABD read followed by an ABD write. Both concurrently try to change x from 1 to a new value. What can happen?
  right: Both of them report success.
  why: Both can read 1 before either writes. Compare-and-set needs consensus.
  wrong:
    - answer: Only the client with the higher ID can succeed.
      why: The ID only orders the two writes.
    - answer: The replicas refuse to acknowledge the second write.
      why: A replica acknowledges every write.
    - answer: The two clients deadlock.
      why: No operation waits for another client.
  scenario: quorums-and-linearizability
  variant: cas

- id: half-crashed
  replaces: no-write-back
  question: ABD runs on four replicas, and two of them crash permanently. What happens to later operations?
  right: Neither reads nor writes complete.
  why: Every phase waits for a majority, which is three of the four replicas.
  wrong:
    - answer: Reads complete, but writes wait forever.
      why: A read needs a majority too.
    - answer: Both complete, and stay linearizable.
      why: Two of four is not a majority, because two halves need not overlap.
    - answer: Both complete, but reads may be stale.
      why: ABD waits for a majority instead of returning a stale value.
