- id: three-counter-merges
  question: >-
    Replicas of a counter start at 0, accept increments locally, and keep sending each other their states. Messages
    may be duplicated or reordered. In design A, the state is one integer, and a merge adds the received integer. In
    design B, the state is one integer, and a merge takes the maximum. Give an execution with a wrong count for each
    design. Then give a correct state and merge. Explain why duplicates and reordering do no harm, and why each
    increment is counted exactly once.
  answer:
    - >-
      In design A, S1 increments once and sends 1. S2 receives this message twice and counts 2. In design B, S1 and
      S2 each increment once and then exchange states. Both have max(1, 1) = 1 instead of 2.
    - >-
      Use a G-Counter: a vector with one entry per replica. A replica increments only its own entry, a merge takes
      the maximum of each entry, and the value is the sum.
    - >-
      This merge is commutative and associative, so the order of messages does not matter. It is idempotent, so
      duplicates do not matter. Only replica i increments entry i, so the maximum of that entry is the latest known
      number of increments at i. Once the latest states have arrived, the sum counts every increment exactly once.
  points:
    - The execution for design A counts an increment more than once.
    - The execution for design B loses a concurrent increment.
    - The design is correct, for example one entry per replica, merged by maximum and read as the sum.
    - The merge is commutative, associative and idempotent, so order and duplicates do not matter.
    - Increments at different replicas are stored separately, so a merge neither loses nor repeats them.
  run: scenario:crdt-counters
  shows: >-
    As in design B, three replicas each count 5 increments in the same entry, and they converge to 5 instead of 15.
