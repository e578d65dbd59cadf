- id: lock-or-write-guard
  question: >-
    At least one doctor must be on call, and Ana and Ben both are. Each runs a transaction under snapshot isolation:
    read both doctors’ rows and, if both are on call, set their own row to off call. Both transactions take their
    snapshots before either commits. Explain why the result is not serializable, and name the anomaly. Two repairs use
    a third row, rota, before the reads: (a) lock it exclusively until the commit, without writing it; (b) write it.
    Explain whether each repair works.
  answer:
    - >-
      Both snapshots show two doctors on call. The transactions write different rows, so “first committer wins” aborts
      neither, and both doctors go off call. In either serial order, the second transaction would see only one doctor
      on call, and change nothing. This anomaly is write skew.
    - >-
      Repair (a) fails. The second transaction waits for the lock until the first has committed, but then still reads
      from its old snapshot. The write sets are still disjoint, so it commits too.
    - >-
      Repair (b) works. Two concurrent transactions now write the same row, so only one may commit. If the other is
      retried, its new snapshot shows only one doctor on call.
  points:
    - Both transactions commit, because they write different rows.
    - No doctor is then on call, which neither serial order can produce.
    - The anomaly is write skew.
    - Repair (a) fails, because the transaction that waited still reads its old snapshot.
    - Repair (b) works, because both transactions write the same row, so one aborts.
  run: scenario:snapshot-isolation-and-write-skew?variant=guard-locked
  shows: >-
    With repair (a), Ben waits for the lock until Ana has committed, but still reads that she is on call, so both go
    off call.

- id: prove-precedence-graph
  question: >-
    All transactions in a finite schedule commit. The schedule is conflict serializable if some serial schedule orders
    all pairs of conflicting operations in the same way. Define its precedence graph. Prove that the schedule is
    conflict serializable if and only if that graph has no cycle. Apply the result to r1(x) r2(x) w1(x) c1 w2(x) c2,
    where r1(x), w1(x) and c1 mean that T1 reads x, writes x and commits.
  answer:
    - >-
      The graph has one node per transaction. It has an edge from T to another transaction U if an operation of T
      precedes an operation of U on the same item, and at least one of them is a write.
    - >-
      Suppose that an equivalent serial schedule exists. For each edge T → U, it keeps the conflicting pair in order,
      so it runs T before U. With a cycle, a transaction would run before itself. So there is no cycle.
    - >-
      Conversely, a graph without a cycle has a topological order. Run the transactions serially in that order. Every
      conflicting pair has an edge, and every edge points forward in this order. So every conflicting pair keeps its
      order.
    - >-
      In the example, r1(x) before w2(x) gives T1 → T2, and r2(x) before w1(x) gives T2 → T1. That is a cycle, so the
      schedule is not conflict serializable.
  points:
    - An edge leads from T to U if an operation of T precedes a conflicting operation of U.
    - An equivalent serial schedule must respect every edge, which is impossible with a cycle.
    - Without a cycle, the proof builds a serial order, such as a topological order.
    - That order keeps every conflicting pair in order, because each pair has an edge.
    - The example has edges in both directions, so it is not conflict serializable.
  run: scenario:lost-updates
  shows: >-
    The example’s schedule runs on a counter of likes: both transactions read 10 and write 11, which no serial order
    explains.

- id: read-latest-committed
  question: >-
    Under snapshot isolation, a read returns the version that was committed when its transaction began. A developer
    changes this rule: a read now returns the latest committed version, still without a lock. Initially, safe = 10 and
    till = 20. T1 reads both items and reports their sum. T2 moves 2 from till to safe. Give a schedule in which T1
    reports a wrong sum, show that it is not serializable, and name the anomaly. Why does “first committer wins” not
    prevent it? What would T1 report under the original rule, and why?
  answer:
    - >-
      T1 reads safe = 10. T2 then writes till = 18 and safe = 12, and commits. T1 reads till = 18, and reports 28. The
      transfer preserves the sum, so T1 reports 30 in both serial orders. The schedule is therefore not serializable.
      This anomaly is read skew, or inconsistent retrieval.
    - >-
      “First committer wins” aborts a transaction only if a concurrent transaction has written an item that it also
      writes. T1 writes nothing, so both commit.
    - >-
      Under the original rule, both reads use the snapshot from before T2’s commit. T1 reads 10 and 20, and reports
      30, as if it had run before T2.
  points:
    - T2 commits between T1’s two reads, so T1 reports 28 or 32.
    - >-
      The schedule is not serializable, because both serial orders give 30, or because the precedence graph has a
      cycle.
    - The anomaly is read skew, or inconsistent retrieval, a form of non-repeatable read.
    - “First committer wins” compares only writes, and T1 writes nothing.
    - Under the original rule, both reads use one snapshot, so T1 reports 30.
  run: scenario:non-repeatable-reads
  shows: >-
    Under read committed, T1 reads safe = 10 before T2’s transfer and till = 18 after it, which gives 28.
