- id: definition
  question: Which kind of message makes a cut inconsistent?
  right: One that is received inside the cut and sent outside it
  why: This orphan message is an effect without its cause.
  wrong:
    - answer: One that is sent inside the cut and received outside it
      why: That message is in transit, which is allowed.
    - answer: One that is sent inside the cut and never received
      why: A lost message does not make a cut inconsistent.
    - answer: One that overtakes an earlier message inside the cut
      why: Consistency does not require FIFO order.
  scenario: consistent-cuts

- id: vector-test
  question: The frontier events of a cut have the vector timestamps [2,0] at P1 and [3,2] at P2. Is the cut consistent?
  right: No, because P2 depends on a third event of P1.
  why: The cut contains only two events of P1.
  wrong:
    - answer: No, because the two vectors are not equal.
      why: The frontier events of a consistent cut need not have equal vectors.
    - answer: Yes, because [2,0] is less than [3,2].
      why: P2’s entry for P1 must not exceed P1’s own entry.
    - answer: Yes, because P1 depends on no event of P2.
      why: The test must hold in both directions.

- id: count-cuts
  question: P1 has one event, which sends m. P2 has one event, which receives m. How many consistent cuts are there, including the empty cut?
  right: '3'
  why: They are the empty cut, the send alone, and both events.
  wrong:
    - answer: '4'
      why: The receipt alone is not a consistent cut.
    - answer: '2'
      why: The send alone is consistent, with m in transit.
    - answer: '1'
      why: The empty cut and the full cut are both always consistent.

- id: undone-send
  question: P1 takes a checkpoint and then sends m. P2 receives m and then takes its only checkpoint. Messages are not logged. What happens to P2 if P1 crashes and restarts from its checkpoint?
  right: It rolls back all the way to its initial state.
  why: The send of m is undone, and P2’s only checkpoint contains the receipt.
  wrong:
    - answer: It rolls back to its checkpoint.
      why: That checkpoint contains the receipt of m, which is now an orphan message.
    - answer: It keeps its state, as it has not crashed.
      why: Its state depends on a send that has been undone.
    - answer: It keeps its state and records m as in transit.
      why: A message in transit is sent but not received. This one is received but not sent.

- id: domino
  question: What happens if processes switch from uncoordinated to coordinated checkpoints?
  right: They never roll back past the latest complete set.
  why: Each complete set is a consistent cut, so there is no domino effect.
  wrong:
    - answer: They never have to roll back unless they crash themselves.
      why: A process may still have received a message whose send is undone.
    - answer: They never lose any work in a crash.
      why: Work since the latest complete set can be lost.
    - answer: They need synchronized clocks to take their checkpoints.
      why: Control messages are enough to make the cut consistent.
  scenario: checkpoints-and-rollback
  variant: fixed
