- id: orphans-and-consistency
  question: >-
    A cut contains a prefix of the events of each process. It is consistent if, for every event b in it, it also
    contains every event that happened before b. An orphan message is received inside the cut and sent outside it.
    Prove that a cut is consistent if and only if it has no orphan message. Then prove that the union of two
    consistent cuts of the same run is consistent.
  answer:
    - >-
      Suppose that the cut has an orphan message. Its send happened before its receipt, but only the receipt is
      inside. So the cut is inconsistent.
    - >-
      Conversely, suppose that the cut is inconsistent: a → b, with b inside and a outside. A chain of local steps
      and messages leads from a to b, and some step goes from an event outside to an event inside. This is not a
      local step, because the cut contains a prefix of each process. So it is an orphan message.
    - >-
      The union is a cut, because it contains the longer prefix of each process. Let b be in the union, and let a →
      b. Then b is in one of the two cuts. That cut is consistent, so it contains a, and so does the union.
  points:
    - An orphan message makes the cut inconsistent, because its send happened before its receipt.
    - For the converse, the proof follows a chain of local steps and messages from a to b.
    - A local step cannot enter a prefix, so only an orphan message can enter the cut.
    - Each event of the union is in one of the two cuts, which also contains its causes (for a receipt, its send).
  run: scenario:consistent-cuts
  shows: The cut contains the receipt of m2 but not its send, so m2 is an orphan message and the cut is inconsistent.
