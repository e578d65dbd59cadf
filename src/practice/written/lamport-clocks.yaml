- id: prove-clock-condition
  question: >-
    Each process has a counter L that starts at 0. It adds 1 for a local event or a send, and each message carries
    the timestamp of its send. On receiving the timestamp t, it sets L := max(L, t) + 1. L(a) is the counter just
    after event a. Define the happened-before relation a → b, and prove that a → b implies L(a) < L(b). Give an
    execution, with timestamps, that shows that the converse is false.
  answer:
    - >-
      Happened-before is the smallest transitive relation in which a → b if a comes before b in the same process, or
      if a sends a message and b receives it.
    - >-
      So if a → b, a chain of events leads from a to b, with two kinds of step. A step to the next event of the same
      process raises the timestamp, because every event adds at least 1. A step from a send with the timestamp t to
      its receipt raises it, because max(L, t) + 1 > t. The timestamp rises at every step, so L(a) < L(b).
    - >-
      For the converse, suppose that no messages are sent. P1 executes a, with L(a) = 1. P2 executes c and then b,
      with L(b) = 2. Then L(a) < L(b), but a and b are concurrent.
  points:
    - The definition has the order within a process, send before receipt, and transitivity.
    - Timestamps rise within a process.
    - A receipt has a higher timestamp than its send, because of the maximum and the increment.
    - A chain or an induction extends these two cases to every a → b.
    - The execution has two concurrent events with correct, different timestamps.
  run: scenario:happened-before
  shows: >-
    With three processes, timestamps rise along every process and message, but the events with the timestamps 3 at
    P1 and 5 at P3 are concurrent.
