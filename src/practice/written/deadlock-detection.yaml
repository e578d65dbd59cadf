- id: prove-wait-die
  question: >-
    Transactions use exclusive locks, and get unique, increasing timestamps when they first start. Under wait-die, a
    transaction may wait for a lock only while the holder is younger. Otherwise it aborts, releases its locks and
    restarts with its original timestamp. Prove that no deadlock can occur. Then prove that no transaction aborts
    infinitely often, assuming that a transaction commits eventually once it is no longer aborted. What can happen if
    each restart takes a new timestamp, and why?
  answer:
    - >-
      A deadlock is a cycle in the wait-for graph. A transaction waits only for a younger one, so timestamps strictly
      increase along every edge. Around a cycle, a timestamp would be lower than itself. So there is no cycle.
    - >-
      Suppose that some transactions abort infinitely often, and take the oldest of them, T. T keeps its timestamp, so
      only finitely many transactions are ever older. Each of those aborts finitely often, and so commits eventually.
      T is then the oldest unfinished transaction. Only an older holder can make it abort, so it never aborts again.
      This is a contradiction.
    - >-
      With a new timestamp, T is the youngest transaction after each restart. It can find an older holder every time,
      so it can starve.
  points:
    - Timestamps strictly increase along every edge of the wait-for graph.
    - A deadlock needs a cycle, which increasing timestamps make impossible.
    - The oldest unfinished transaction is never aborted.
    - A transaction has only finitely many older ones, so it commits or eventually becomes the oldest.
    - With new timestamps, a transaction is the youngest after each restart, and can starve.
  run: scenario:wait-die-and-wound-wait
  shows: >-
    T1 waits for the younger T3, while T2 aborts three times, keeps its timestamp, and commits once T1 has finished.
