- id: prove-equal-states
  question: >-
    Replicas start in the same state and execute deterministic commands in the order in which total order broadcast
    delivers them. Prove that any two replicas have the same state after each has executed k commands. A new command
    sets a ticket’s expiry to the local time plus one hour. Which step of your proof fails? Would perfectly
    synchronized clocks repair it? Show how to support the command correctly.
  answer:
    - >-
      Use induction on k. For k = 0, both replicas are in the initial state. Suppose that their states are equal
      after k commands. Total order broadcast gives both the same command k + 1. It is deterministic, so the next
      state depends only on the current state and the command. So the states are equal after k + 1 commands.
    - >-
      The new command is not deterministic, because it also depends on the clock. In the induction step, equal
      states and equal commands no longer give equal next states.
    - >-
      Perfect clocks do not repair this, because the replicas execute the command at different instants. Instead,
      the replica that receives the request reads its clock once and puts the time in the command before
      broadcasting it. All replicas use that value.
  points:
    - The proof starts from the equal initial states, and uses total order to get the same next command.
    - Determinism then gives the same next state.
    - The new command breaks the step that uses determinism.
    - Perfect clocks do not help, because replicas execute the command at different times.
    - One node chooses the time, and all replicas get that value through the broadcast.
  run: scenario:state-machine-replication?variant=now-skewed
  shows: >-
    A command stores the local time in whole seconds, so two replicas agree by luck at first, but store 0:03 and 0:05
    once their clocks differ by 2 s.
