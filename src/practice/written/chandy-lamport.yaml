- id: state-that-never-occurred
  question: >-
    Processes P and Q have a reliable FIFO channel in each direction, and neither fails. P has a variable x and Q
    has a variable y, both initially 0. Give an execution in which a Chandy–Lamport snapshot records a global state
    that the system was never in at any instant. How is a recorded state related to the states in which the snapshot
    started and ended? Use this to explain why a snapshot that shows a deadlock can still be trusted.
  answer:
    - >-
      P starts the snapshot, records x = 0 and sends its marker. While the marker is in flight, P sets x := 1, and
      afterward Q sets y := 1. Q then receives the marker, records y = 1 and sends its own marker. Both channels are
      recorded as empty.
    - The snapshot has (x, y) = (0, 1), but the system went through (0, 0), (1, 0) and (1, 1).
    - >-
      The recorded state is reachable from the state in which the snapshot started, and the state in which it ended
      is reachable from the recorded state. Deadlock is a stable property: if it holds in a state, it holds in every
      state reachable from there. So a deadlock in the snapshot really exists when the snapshot ends.
  points:
    - The execution follows the marker rules and gives the recorded state.
    - The recorded state differs from every state that occurred in the execution.
    - The recorded state is reachable from the starting state, and the final state is reachable from it.
    - Deadlock is stable, so it also holds when the snapshot ends.
- id: money-is-conserved
  question: >-
    Banks send each other payments over reliable FIFO channels, and no bank fails. A bank subtracts a payment from
    its balance when it sends it, and adds a payment when it receives it. Initially, the balances add up to 300 and
    the channels are empty. Prove that, in every completed Chandy–Lamport snapshot, the recorded balances and the
    payments recorded in the channels add up to 300. Say where you use FIFO order.
  answer:
    - >-
      We show that each payment m, from p to q, contributes 0 to the recorded total. Bank p sends its marker after
      recording its balance, before any further payment.
    - >-
      Suppose that p sends m after recording, so m is not subtracted from p’s recorded balance. By FIFO order, m
      arrives after the marker. By then, q has recorded its balance and is not recording this channel. So m is not
      added anywhere.
    - >-
      Suppose that p sends m before recording, so m is subtracted. By FIFO order, m arrives before the marker. If q
      has not recorded yet, m is added to its recorded balance only. Otherwise q is recording the channel, and m is
      in the channel state only. So m is subtracted once and added once.
    - No payment changes the recorded total, so it is 300.
  points:
    - By FIFO order, a payment arrives before the marker if and only if it was sent before its sender recorded.
    - >-
      A payment sent after its sender recorded is in neither the receiver’s recorded balance nor the channel state.
    - A payment sent before its sender recorded is in exactly one of these two.
    - So a payment is added if and only if it is subtracted, and the total stays 300.
  run: scenario:chandy-lamport-snapshots?variant=fixed
  shows: The snapshot records the balances 80, 100 and 100, and a payment of 20 in a channel, which add up to 300.
- id: channels-not-recorded
  question: >-
    Banks A and B each start with 100 and send each other payments over reliable FIFO channels. Neither fails. They
    run the Chandy–Lamport algorithm with one change: they send markers and record their balances as usual, but
    record every channel as empty. Give an execution in which the recorded total is wrong. Do the points at which
    the banks record still form a consistent cut? Can the recorded total exceed 200? Justify both answers.
  answer:
    - >-
      A sends 20 to B. Before the payment arrives, B starts a snapshot, records 100 and sends a marker. A receives
      the marker and records 80. The payment reaches B before A’s marker, but is not recorded. The total is 180.
    - >-
      The cut is still consistent. A payment that is sent after its sender recorded follows the marker on a FIFO
      channel. So its receiver has recorded before it arrives, and there is no orphan message.
    - >-
      The total cannot exceed 200. Since the cut is consistent, every payment that was added to a recorded balance
      was also subtracted from the other recorded balance. So the total is 200 minus the payments in transit across
      the cut.
  points:
    - In the execution, a payment is sent before its sender records and arrives after its receiver records.
    - The recorded total is too low by the amount in transit.
    - The cut is consistent, because a payment sent after recording arrives after the marker.
    - The total cannot exceed 200, because every payment recorded as received is also recorded as sent.
  run: sandbox:chandy-lamport?task=3
  shows: Three banks take a snapshot without recording their channels, so the total misses the money in flight.
