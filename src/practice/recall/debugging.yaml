- id: log-order
  question: Server A logs an event at 10.200 s, and server B logs one at 10.100 s. Nothing is known about their clocks. What follows about the order of the events?
  right: Nothing follows about their order.
  why: The skew between the clocks can be larger than the difference.
  wrong:
    - answer: B’s event was certainly the first.
      why: B’s clock may be behind A’s.
    - answer: The two events were concurrent.
      why: One may have caused the other. The timestamps do not show it.
    - answer: A’s event cannot have caused B’s.
      why: With clock skew, an effect can have a lower timestamp than its cause.
  scenario: distributed-tracing

- id: timed-out-write
  question: In a test of linearizability, a write of x = 5 times out. A later read returns 5. How must the checker treat this?
  right: As allowed, since the write may have taken effect
  why: A timeout leaves the outcome unknown.
  wrong:
    - answer: As a violation, since the write failed
      why: The response may have been lost after the write took effect.
    - answer: As a violation, unless the client retried
      why: One attempt is enough for the write to take effect.
    - answer: As a dirty read of aborted data
      why: A timeout is not an abort.

- id: missing-trace-id
  question: A service does not pass the trace ID on in the calls that it makes. What happens to the trace of a request that goes through it?
  right: It lacks the work that those calls cause.
  why: The later spans cannot be linked to the request.
  wrong:
    - answer: It is complete, but in the wrong order.
      why: Without the ID, the later spans are not in this trace at all.
    - answer: It is repaired from the spans’ timestamps.
      why: Timestamps do not show which request caused a call.
    - answer: It is unchanged, but takes longer to collect.
      why: The collector joins spans by their trace ID.

- id: model-checked
  question: A model checker has explored all states of a protocol’s model with three nodes, and found no violation of an invariant. What has it shown?
  right: The invariant holds in that model with three nodes.
  why: The result covers exactly the model and the size that were checked.
  wrong:
    - answer: The invariant holds for any number of nodes.
      why: A bug may need more nodes.
    - answer: The implementation keeps the invariant.
      why: The code can differ from the model.
    - answer: The protocol always terminates.
      why: An invariant is a safety property, and says nothing about liveness.

- id: same-seed
  question: A deterministic simulation finds a bug. What happens when the same code runs again with the same seed and settings?
  right: The same events occur, and the bug appears again.
  why: The seed determines all delays, faults and random numbers.
  wrong:
    - answer: The same faults occur, but the messages may be reordered.
      why: The simulator also controls the order of messages.
    - answer: The bug appears only on an equally fast machine.
      why: The simulation uses virtual time.
    - answer: A new interleaving is explored.
      why: That needs another seed.
