- id: sender-crashes
  question: In best-effort broadcast over reliable links, the sender crashes after it has sent m to only one of three correct receivers. What can happen?
  right: One receiver delivers m, and the other two never do.
  why: Best-effort broadcast guarantees delivery only if the sender is correct.
  wrong:
    - answer: The receiver that got m relays it to the other two.
      why: Relaying is what reliable broadcast adds.
    - answer: The reliable links get m to the other two receivers as well.
      why: A link carries only the messages that were sent on it.
    - answer: No receiver delivers m until the sender restarts.
      why: A receiver delivers a message as soon as it arrives.
  scenario: best-effort-broadcast

- id: deliver-and-crash
  question: A node broadcasts m, delivers it and crashes. No other node ever delivers m. Which property is violated?
  right: Uniform agreement
  why: It covers deliveries by all nodes, including those that crash later.
  wrong:
    - answer: Agreement among correct nodes
      why: No correct node delivers m, so the correct nodes agree.
    - answer: Validity
      why: Validity applies only to a correct sender.
    - answer: Integrity
      why: The message was really broadcast, and was delivered only once.
  scenario: reliable-broadcast

- id: eager-messages
  question: Five nodes run eager reliable broadcast without faults. Every node sends each new message to all other nodes. How many messages does one broadcast take?
  right: '20'
  why: Each of the five nodes sends four messages, which is n(n − 1).
  wrong:
    - answer: '4'
      why: That counts only the sender’s messages, as in best-effort broadcast.
    - answer: '8'
      why: That is one message and one acknowledgment per receiver, without relays.
    - answer: '10'
      why: That counts each pair once, but a message goes in each direction.

- id: no-majority
  question: Five nodes run majority-ack uniform reliable broadcast. Three crash, and then a correct node broadcasts m. What happens?
  right: Neither correct node delivers m, because too few acknowledge it.
  why: Each counts only two nodes, and a majority of five is three.
  wrong:
    - answer: Both deliver m, because they are a majority of the running nodes.
      why: The majority is counted among all five nodes.
    - answer: The sender delivers m, but the other node does not.
      why: The sender also waits for a majority.
    - answer: Both deliver m after a timeout.
      why: The algorithm has no timeouts or failure detector.

- id: lazy-relay
  question: When does a node relay a message in lazy reliable broadcast?
  right: When it detects that the node that sent it the message has crashed
  why: A correct node reaches all the others itself, so a run without faults needs no relays.
  wrong:
    - answer: Whenever it receives the message for the first time
      why: That is the eager algorithm.
    - answer: When a majority of the nodes has acknowledged the message
      why: A majority is the delivery condition of uniform broadcast.
    - answer: When it receives a second copy from another node
      why: Duplicates are discarded.

- id: no-order
  question: A correct node sends m1 and then m2 by reliable broadcast. What is guaranteed at the correct nodes?
  right: They all deliver both, in any order.
  why: Reliable broadcast says which messages are delivered, but not in which order.
  wrong:
    - answer: They all deliver m1 and then m2.
      why: That needs FIFO order.
    - answer: They all deliver both, in the same order.
      why: That needs total order.
    - answer: They all deliver both within a known time.
      why: Delivery is only eventual.
