- id: precedence-order
  question: Is the schedule r1(x) w2(x) r3(y) w1(y) conflict serializable, if all three transactions commit?
  right: Yes, in the order T3, T1, T2
  why: The conflict on y puts T3 before T1, and the conflict on x puts T1 before T2.
  wrong:
    - answer: Yes, in the order T1, T2, T3
      why: T3 reads y before T1 writes it, so T3 must precede T1.
    - answer: Yes, in the order T2, T3, T1
      why: T1 reads x before T2 writes it, so T1 must precede T2.
    - answer: No, its graph has a cycle
      why: The only edges are T3 → T1 and T1 → T2.

- id: conflicting-pair
  question: Which two operations conflict?
  right: r1(x) and w2(x)
  why: They belong to different transactions and access the same item, and one is a write.
  wrong:
    - answer: r1(x) and r2(x)
      why: Two reads never conflict.
    - answer: w1(x) and w2(y)
      why: They access different items.
    - answer: r1(x) and w1(x)
      why: They belong to the same transaction.

- id: write-skew
  question: Under snapshot isolation, T1 and T2 both read x and y from the same snapshot. T1 writes only x, and T2 writes only y. What happens when both try to commit?
  right: Both commit, and the result may not be serializable.
  why: Their write sets do not overlap, so neither aborts. This is write skew.
  wrong:
    - answer: The first commits, but the second aborts for its stale reads.
      why: Snapshot isolation checks only for conflicts between writes.
    - answer: Both commit, and the result is always serializable.
      why: Each missed the other’s write, which no serial order allows.
    - answer: They deadlock on their read locks.
      why: Snapshot reads take no locks.
  scenario: snapshot-isolation-and-write-skew

- id: two-increments
  question: A counter is 10. Under read committed, two transactions both read it without locking it. Each then writes the value that it read plus 1, and commits. What happens?
  right: The counter ends at 11.
  why: Both write 11, so one update is lost. Neither read uncommitted data.
  wrong:
    - answer: The counter ends at 12.
      why: The second write was computed from the old value, 10.
    - answer: The second transaction must abort.
      why: Snapshot isolation would abort it, but read committed does not.
    - answer: Both are rolled back.
      why: Read committed does not detect this conflict.
  scenario: lost-updates

- id: not-recoverable
  question: What is wrong with the schedule w1(x) r2(x) c2 a1?
  right: It is not recoverable.
  why: T2 has committed after reading a value that is then rolled back.
  wrong:
    - answer: It contains a lost update.
      why: Only one transaction writes.
    - answer: It contains write skew.
      why: Write skew needs two transactions that write.
    - answer: It contains a phantom read.
      why: No query’s set of matching rows changes.

- id: strict-serializability
  question: What does strict serializability require in addition to serializability?
  right: The serial order respects real time.
  why: If T1 ends before T2 starts, T1 must come first.
  wrong:
    - answer: No two transactions overlap in time.
      why: They may overlap, as long as the result is that of a serial order.
    - answer: Every transaction holds its locks until it ends.
      why: The guarantee does not prescribe a method.
    - answer: No transaction is ever aborted and retried.
      why: Aborts are allowed.
