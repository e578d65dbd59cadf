- id: after-new-value
  question: A linearizable register holds 0, and the only write, of 1, is still in progress. Ben’s read returns 1. Afterward, Chi starts a read. What may it return?
  right: Only 1, because the write has taken effect
  why: The write’s linearization point is before the end of Ben’s read.
  wrong:
    - answer: 0 or 1, because the write is incomplete
      why: Ben’s read has already fixed the order.
    - answer: Either 0 or 1, unless Ben has sent Chi a message
      why: Real-time order needs no message.
    - answer: Only 0, until the write completes
      why: A write may take effect before its response.
  scenario: linearizability

- id: concurrent-writes
  question: On a linearizable register, a write of 1 lasts from time 0 to 5, and a write of 2 from time 2 to 7. Two reads follow, one after the other, from time 8 on. Which results are possible?
  right: Both return 1, or both return 2.
  why: The writes may take effect in either order, but both do so before the reads.
  wrong:
    - answer: Both must return 2.
      why: The write of 2 can take effect at time 3, and the write of 1 at time 4.
    - answer: Each read may return either 1 or 2, independently.
      why: No write can take effect between the reads.
    - answer: Both must return 1.
      why: The write of 2 can take effect last.

- id: timed-out-write
  question: A linearizable register holds 0. A write of 1 times out without a response, and there are no other writes. Which results of two later, consecutive reads are impossible?
  right: 1 and then 0
  why: Once the write has taken effect, it cannot be undone.
  wrong:
    - answer: 0 and then 1
      why: A pending write may take effect at any later time.
    - answer: 0 and then 0
      why: A pending write may never take effect.
    - answer: 1 and then 1
      why: The write may have taken effect, and only its response was lost.

- id: two-increments
  question: A linearizable register holds 0. Two clients concurrently read it, and each then writes the value that it read plus 1. What is the final value?
  right: Either 1 or 2
  why: Both reads can take effect before both writes. An atomic increment needs an operation such as compare-and-set.
  wrong:
    - answer: Always 2
      why: Only each single operation is atomic.
    - answer: Always 1
      why: One client’s write can take effect before the other’s read.
    - answer: Either 0, 1 or 2
      why: Both writes store at least 1.

- id: composable
  question: In a history, the operations on x are linearizable, and so are those on y. What follows for the whole history?
  right: It is always linearizable too.
  why: Linearizability is a local property.
  wrong:
    - answer: It is linearizable only if x and y share a server.
      why: The definition does not depend on the implementation.
    - answer: It is linearizable only if no client uses both.
      why: The linearization points of both objects lie on the same time line.
    - answer: Nothing follows.
      why: That is true of sequential consistency.
