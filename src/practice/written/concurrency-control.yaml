- id: prove-two-phase-locking
  question: >-
    Transactions hold a shared or exclusive lock for each read, and an exclusive lock for each write. Under two-phase
    locking, a transaction acquires or upgrades no lock after it has released one. Prove that every resulting schedule
    of committed transactions is conflict serializable. You may use that this holds if and only if the precedence
    graph has no cycle. Then show that the claim is false if each lock is released directly after its read or write.
  answer:
    - >-
      Define the lock point L(T) as the moment when T last acquires or upgrades a lock. Take an edge T → U in the
      precedence graph. An operation of T precedes a conflicting operation of U, and their locks are incompatible. So
      T released its lock before U acquired its own.
    - >-
      By the two-phase rule, L(T) is before that release. By definition, L(U) is not before that acquisition. So L(T)
      < L(U). Along a cycle, we would get L(T) < L(T), so the graph has no cycle.
    - >-
      If each lock is released at once, no lock is held between operations, so r1(x) r2(x) w1(x) w2(x) is allowed.
      Each transaction reads x before the other writes it. That gives the cycle T1 → T2 → T1.
  points:
    - An edge T → U means that T released a lock before U acquired an incompatible one.
    - >-
      By the two-phase rule, a fixed moment of each transaction, such as its lock point or first release, gets later
      along every edge.
    - A cycle would put that moment before itself, so there is no cycle.
    - A schedule that is allowed with immediate releases is shown not to be conflict serializable.
  run: sandbox:two-phase-locking?task=3
  shows: >-
    With the two-phase rule off, the schedule r1(x) r2(x) w1(x) w2(x) runs and violates conflict serializability.
