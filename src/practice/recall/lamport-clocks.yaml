- id: receive-rule
  question: A process’s Lamport clock is 7, and every event adds 1. It receives a message with the timestamp 4. What is the timestamp of the receipt?
  right: '8'
  why: The rule gives max(7, 4) + 1.
  wrong:
    - answer: '5'
      why: The clock never goes backward, so the receiver takes the maximum first.
    - answer: '7'
      why: The receipt is an event, so the clock is also incremented.
    - answer: '12'
      why: The receiver takes the maximum of the two values, not their sum.

- id: lower-timestamp
  question: Events a and b have the Lamport timestamps 3 and 5. What follows?
  right: Event b did not happen before a.
  why: If b → a, then L(b) < L(a). Either a → b, or the events are concurrent.
  wrong:
    - answer: Event a happened before b.
      why: The converse of the clock condition is false.
    - answer: Event a occurred earlier in real time.
      why: Concurrent events can have timestamps in either order.
    - answer: Exactly one event lies between a and b.
      why: The events may be concurrent, with no chain between them.
  scenario: happened-before

- id: equal-timestamps
  question: Two different events have the same Lamport timestamp. What follows?
  right: They are concurrent with each other.
  why: If one had happened before the other, it would have a lower timestamp.
  wrong:
    - answer: They occurred at the same real time.
      why: Lamport clocks do not measure real time.
    - answer: They are a send and its receipt.
      why: A receipt has a higher timestamp than its send.
    - answer: The one with the lower process ID happened before the other.
      why: The tie-break defines a total order, but it does not change happened-before.

- id: no-maximum
  question: A faulty Lamport clock adds 1 for every event but ignores the timestamps in messages. What can happen?
  right: A receipt gets a lower timestamp than its send.
  why: The receiver may have had fewer events than the sender.
  wrong:
    - answer: Two events of one process get the same timestamp.
      why: Each process still increments its counter for every event.
    - answer: A process’s counter goes backward at a receipt.
      why: The counter is only ever incremented.
    - answer: A send gets a lower timestamp than its process’s previous event.
      why: Timestamps still rise within each process.

- id: chain
  question: P1 executes a and then sends m in event b. P2 executes c, receives m in event d, and then executes e. There are no other messages. Which two events are concurrent?
  right: b and c
  why: No chain of local steps and messages leads from either one to the other.
  wrong:
    - answer: a and e
      why: The chain a → b → d → e orders them.
    - answer: b and d
      why: A send happened before its receipt.
    - answer: a and d
      why: The chain a → b → d orders them.

- id: total-order
  question: Events are ordered by Lamport timestamp, and the lower process ID breaks ties. P1 has an event with the timestamp 4, and P2 has events with 3 and 4. What is the order?
  right: P2’s 3, P1’s 4, P2’s 4
  why: The timestamp is compared first, and the ID only breaks the tie.
  wrong:
    - answer: P1’s 4, P2’s 3, P2’s 4
      why: This compares the IDs first, which can put an effect before its cause.
    - answer: P2’s 3, P2’s 4, P1’s 4
      why: The lower ID comes first in a tie.
    - answer: P2’s 3, with the other two unordered
      why: A total order leaves no pair unordered.
