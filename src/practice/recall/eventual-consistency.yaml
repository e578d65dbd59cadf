- id: guarantee
  question: What does eventual consistency guarantee?
  right: If updates stop, the replicas reach the same state.
  why: It sets no deadline, and does not restrict reads until then.
  wrong:
    - answer: Every read is stale by at most a known time.
      why: That is bounded staleness, which is stronger.
    - answer: A client always reads its own earlier writes.
      why: That is a session guarantee, which must be added.
    - answer: Every acknowledged write affects the final state.
      why: Last write wins converges, but discards concurrent writes.

- id: merge-counters
  question: Two replicas of a G-Counter have the states [3,1,0] and [2,4,0]. What is the counter’s value after they merge?
  right: '7'
  why: The merge takes the maximum of each entry, which gives [3,4,0].
  wrong:
    - answer: '10'
      why: Adding the states counts some increments twice.
    - answer: '6'
      why: That is the larger total, which loses one increment.
    - answer: '4'
      why: That is the largest entry, but the value is the sum.

- id: add-and-remove
  question: Two replicas of an OR-Set contain milk. One removes milk, while the other concurrently adds milk again. What is the result after they merge?
  right: Both contain milk, because the new tag was not removed.
  why: A remove cancels only the tags that its replica had seen.
  wrong:
    - answer: Neither contains milk, because a tombstone always wins.
      why: That is how a two-phase set behaves.
    - answer: The operation with the later timestamp decides the result.
      why: That is last write wins. An OR-Set uses no timestamps.
    - answer: They disagree until a client resolves the conflict.
      why: Replicas of a CRDT with the same updates have the same value.
  scenario: crdt-counters
  variant: cart

- id: duplicate-state
  question: The network delivers the same message of a state-based CRDT twice. Which property of the merge makes that harmless?
  right: It is idempotent.
  why: Merging the same state again changes nothing.
  wrong:
    - answer: It is commutative.
      why: Addition is commutative, but counts a duplicate twice.
    - answer: It is associative.
      why: That makes the grouping irrelevant, but not the repetition.
    - answer: It is atomic.
      why: An atomic operation can still be applied twice.

- id: overdraft
  question: A balance of 100 is a PN-Counter. During a partition, two replicas each check their local balance and allow a withdrawal of 80. What is the balance after they merge?
  right: −60, because the merge keeps both withdrawals
  why: The merge keeps every update, and cannot enforce a limit.
  wrong:
    - answer: 20, because the merge takes the maximum
      why: The maximum is taken per entry, and each replica has its own entry.
    - answer: 20, because the later withdrawal is undone
      why: A merge never undoes an update.
    - answer: 0, because the counter cannot be negative
      why: A PN-Counter can be negative.
  scenario: crdt-counters
  variant: overdraft

- id: session
  question: A client reads a new comment from one replica. It then reads from another replica, and the comment is missing. Another client wrote the comment, and it was not deleted. Which session guarantee is violated?
  right: Monotonic reads
  why: A later read must include all the writes that an earlier read included.
  wrong:
    - answer: Read your writes
      why: The client did not write the comment.
    - answer: Monotonic writes
      why: That orders one client’s writes.
    - answer: Writes follow reads
      why: The client has not written anything.
