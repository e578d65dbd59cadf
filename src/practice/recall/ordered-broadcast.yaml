- id: hold-back
  question: In causal broadcast, a vector counts the delivered messages of each sender, and a message’s vector includes the message itself. P3 has [1,0,0] and receives a message from P2 with [2,1,0]. What does P3 do?
  right: It holds it back until it has delivered the second message that P1 broadcast.
  why: P2 had delivered two messages from P1, and P3 has delivered only one.
  wrong:
    - answer: It delivers it, because it is the next message from P2.
      why: That is only the FIFO condition. The other entries must be checked too.
    - answer: It delivers it, and takes the maximum of the two vectors as its own.
      why: That is the rule of a vector clock. It would skip a message from P1.
    - answer: It holds it back until it has delivered an earlier one from P2.
      why: The entry for P2 is 1, so this is P2’s first message.

- id: implication
  question: Which implication between delivery orders always holds?
  right: Causal order implies FIFO order.
  why: A node’s earlier broadcast happened before its later one.
  wrong:
    - answer: Total order implies causal order.
      why: All nodes may deliver an effect before its cause, as long as they all do.
    - answer: Total order implies FIFO order.
      why: All nodes may deliver a sender’s second message first.
    - answer: Causal order implies total order.
      why: Concurrent messages may be delivered in different orders.

- id: concurrent-updates
  question: Two replicas hold 1,000. They concurrently send “add 100” and “add 10%” by causal broadcast, and each delivers its own update at once. What are the final values?
  right: One has 1,210, and the other has 1,200.
  why: Causal order does not order concurrent messages, and these updates do not commute.
  wrong:
    - answer: Both have 1,210, because node IDs break the tie.
      why: Causal broadcast has no tie-break.
    - answer: Both have 1,100, because one update is discarded.
      why: Both replicas deliver both updates.
    - answer: Both have 1,100, because each holds the other update back.
      why: Neither update depends on the other, so neither is held back.
  scenario: causal-and-total-order

- id: isis-priority
  question: In ISIS, a priority is written as number.node. The proposals for a message are 4.1, 2.2 and 3.3. What is its agreed priority?
  right: 4.1, the highest proposal
  why: The numbers are compared first, and the node ID only breaks ties.
  wrong:
    - answer: 2.2, the lowest proposal
      why: The agreed priority must not be lower than any node’s proposal.
    - answer: 3.3, the proposal of the highest node
      why: The node ID matters only if the numbers are equal.
    - answer: 5.1, one above the highest proposal
      why: Nodes go higher only in their next proposals.
  scenario: isis-total-order
  variant: fixed

- id: isis-head
  question: In ISIS, message m has its agreed priority, but a message with a lower, proposed priority is ahead of it in a node’s queue. What does the node do?
  right: It waits until m is at the head of the queue.
  why: The other message may still get an agreed priority below that of m.
  wrong:
    - answer: It treats the priority as final, and delivers m.
      why: Another node could then deliver the two in the opposite order.
    - answer: It delivers the other message and then m.
      why: The other message’s priority can still rise above that of m.
    - answer: It proposes a new, higher priority for m.
      why: An agreed priority never changes.
  scenario: isis-total-order

- id: lamport-crash
  question: Nodes run total order broadcast with Lamport timestamps and acknowledgments, without a failure detector. A node that never broadcasts crashes. What happens to later broadcasts?
  right: No node delivers them, not even their own senders.
  why: A delivery needs an equal or later timestamp from every other node.
  wrong:
    - answer: They are delivered as usual.
      why: The others cannot know that no earlier message from that node is in flight.
    - answer: They are delivered once a majority acknowledges.
      why: The algorithm waits for every node.
    - answer: Their senders deliver them, but the other nodes do not.
      why: A sender waits like every other node.
  scenario: total-order-with-lamport-timestamps
