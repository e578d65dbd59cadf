- id: two-phase-rule
  question: Which rule defines two-phase locking?
  right: A transaction acquires no lock after it has released one.
  why: So it has a growing phase and then a shrinking phase.
  wrong:
    - answer: A transaction takes read locks before write locks.
      why: Read and write locks can be acquired in any order.
    - answer: A transaction collects votes before it commits.
      why: That is two-phase commit.
    - answer: All transactions lock items in the same order.
      why: That prevents deadlocks, but is not the two-phase rule.

- id: both-upgrade
  question: Under strict two-phase locking, T1 and T2 both hold a shared lock on x. Both now want to write x. What happens if there is no deadlock handling?
  right: Both wait forever.
  why: Each upgrade waits for the other transaction’s shared lock.
  wrong:
    - answer: T1 writes first, and then T2.
      why: T1 cannot upgrade while T2 holds its shared lock.
    - answer: Both write, and an update is lost.
      why: A write needs an exclusive lock.
    - answer: T2’s request is rejected.
      why: A conflicting request waits. Only deadlock handling would abort a transaction.

- id: late-write
  question: Under basic timestamp ordering, x has read timestamp 20 and write timestamp 10. What happens when the transaction with timestamp 15 writes x?
  right: It aborts, because a later transaction has read x.
  why: The transaction with timestamp 20 should have seen this write.
  wrong:
    - answer: It writes x, because 15 is above 10.
      why: A write must also be checked against the read timestamp.
    - answer: It waits until the reader has committed.
      why: Waiting cannot change the value that was already read.
    - answer: It continues, and the write is skipped.
      why: Even the Thomas write rule aborts a write that is below the read timestamp.

- id: backward-validation
  question: Under optimistic concurrency control with backward validation, T has read x and written y. Meanwhile, U has read y, written x and committed. What happens when T is validated?
  right: T aborts, because U wrote an item that T read.
  why: Backward validation compares T’s read set with the write sets of transactions that committed meanwhile.
  wrong:
    - answer: T commits, because the write sets are disjoint.
      why: That is the test of snapshot isolation, which allows write skew.
    - answer: U is rolled back, because T started first.
      why: A committed transaction is never rolled back.
    - answer: T waits until U releases its lock on x.
      why: Optimistic transactions hold no locks while they work.

- id: why-strict
  question: What does strict two-phase locking guarantee that basic two-phase locking does not?
  right: There are no cascading aborts.
  why: Write locks are held to the end, so no transaction reads uncommitted data.
  wrong:
    - answer: Transactions can never deadlock.
      why: Both variants can deadlock.
    - answer: Schedules are conflict serializable.
      why: The basic variant already guarantees that.
    - answer: A reader never waits for a writer.
      why: A reader waits for an exclusive lock in both variants.
