- id: detect-conflicting-carts
  question: >-
    Replicas S1 and S2 store an empty shopping cart with the version vector [0,0]. During a partition, Ana adds tea
    at S1 and Ben adds milk at S2. Give the vectors of the two versions, and explain what the replicas do when the
    partition heals. A client then reads the cart and writes a cart with both items through S1. Give its vector, and
    explain what happens to the older versions. Why could Lamport timestamps not replace the vectors?
  answer:
    - >-
      Ana’s version has [1,0], and Ben’s has [0,1]. Each vector is larger in one entry, so the versions are
      concurrent. Neither replaces the other, and both replicas keep both as siblings.
    - >-
      The client reads both siblings and sends the maximum of their vectors, [1,1], with its write. S1 advances its
      own entry, which gives [2,1]. This vector is larger than both [1,0] and [0,1], so the new version replaces
      both siblings.
    - >-
      A higher Lamport timestamp can belong to a write that has seen the other version, or to a concurrent write. So
      a replica could not tell whether it may discard the version with the lower timestamp.
  points:
    - The two versions have the vectors [1,0] and [0,1].
    - The vectors are concurrent, so the replicas keep both versions.
    - The merged cart has the vector [2,1].
    - Its vector is larger than both older vectors, so it replaces both versions.
    - A higher Lamport timestamp does not distinguish a causally later write from a concurrent write.
  run: scenario:vector-clocks?variant=merged
  shows: >-
    The replicas keep tea and milk as siblings until the merged cart replaces them, with the vector [2,1] written as
    {S1:2, S2:1}.
- id: one-entry-decides
  question: >-
    Processes use vector clocks that start at zero. Every event increments its process’s own entry, and a message
    carries the vector of its send. A receiver takes the maximum of each entry before it increments. Let a be an
    event of process i, and let b be an event of another process. Prove that one comparison is enough: a happened
    before b if and only if V(a)[i] ≤ V(b)[i].
  answer:
    - >-
      Suppose that a → b. A chain of local steps and messages leads from a to b. Neither an increment nor a maximum
      lowers an entry, so entry i never decreases along the chain. So V(a)[i] ≤ V(b)[i].
    - >-
      Conversely, let k = V(b)[i] ≥ V(a)[i] ≥ 1. Only process i increments entry i, so the value k was created by
      the kth event of process i. Call that event c. Process i increments the entry at every event, and k ≥ V(a)[i],
      so c is a or comes after a.
    - >-
      An event of another process can only copy k, from the previous event of that process or from a message.
      Following these copies back from b leads to c. So c → b, and therefore a → b.
  points:
    - If a → b, entry i never decreases along the chain from a to b.
    - The converse uses that only process i increments entry i.
    - A value of at least V(a)[i] is created at a or at a later event of process i.
    - That value can reach b only along local steps and messages, so a → b.
  run: scenario:happened-before?variant=fixed
  shows: >-
    P1’s event with [2,0,0] happened before P3’s event with [2,2,2], but P1’s event with [3,0,0] did not, as the
    first entries alone show.
- id: without-the-maximum
  question: >-
    Vector clocks guarantee that a → b (a happened before b) if and only if V(a) < V(b). In a faulty implementation,
    the vectors start at zero and every event increments its process’s own entry, but a receiver ignores the vector
    in the message. Which direction of the guarantee breaks? Give an execution, with its vectors. Prove that the
    other direction still holds.
  answer:
    - >-
      The direction “a → b implies V(a) < V(b)” breaks. P1 sends a message in event a, with the vector [1,0]. P2
      receives it in event b, which gets [0,1] instead of [1,1]. So a → b, but the vectors are concurrent.
    - >-
      For the other direction, note that the kth event of process i now has k ≥ 1 in entry i, and 0 in all other
      entries. If two events belong to different processes, each vector is larger in its own entry, so neither
      vector is smaller. So V(a) < V(b) implies that a and b belong to the same process. Its entry rises with each
      event, so a came first, and a → b.
  points:
    - The direction that breaks is that a → b implies V(a) < V(b).
    - The execution has two events that a message orders, but whose vectors are concurrent.
    - Only a process’s own entry is positive, so vectors of different processes are never ordered.
    - Within one process, the smaller vector belongs to the earlier event, so V(a) < V(b) still implies a → b.
  run: sandbox:vector-clocks?task=3
  shows: Three processes run without the maximum, so a send and its receipt get vectors that look concurrent.
