- id: prove-the-theorem
  question: >-
    A read/write register starts at 0 and is replicated on two nodes, which never crash. The network may lose any
    messages between the nodes. Each client uses only one node. Define availability as in the CAP theorem. Prove
    that no deterministic algorithm guarantees both availability and linearizability. Would perfectly synchronized
    clocks change the result? Justify your answer.
  answer:
    - >-
      Availability means that every request to a node that has not crashed eventually gets a result, and not an
      error.
    - >-
      Suppose that an algorithm guarantees both, and that all messages between the nodes S1 and S2 are lost. Ana
      writes 1 at S1. By availability, her write completes. Afterward, Ben reads at S2. By availability, his read
      returns a value.
    - >-
      Take a second run with the same partition and the same read at the same time, but without the write. There the
      read must return 0. S2 observes the same in both runs, so it also returns 0 in the first run. But that read
      began after the write completed, so linearizability requires 1. This is a contradiction.
    - Clocks change nothing. S2’s clock shows the same times in both runs, so S2 still cannot distinguish them.
  points:
    - Availability requires every running node to eventually give a result for every request.
    - During a partition, availability makes a write on one side and a later read on the other side complete.
    - The reader’s node cannot distinguish this run from a run without the write, so it returns 0.
    - Linearizability requires the new value, because the write completed before the read began.
    - Clocks do not help, because the two runs remain indistinguishable.
  run: scenario:cap-theorem
  shows: >-
    One of three nodes is cut off and stays available, so it returns x = 0 after the write of x = 1 has completed on
    the other side.
