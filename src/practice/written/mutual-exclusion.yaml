- id: voting-sets-safe-not-live
  question: >-
    In the basic version of Maekawa’s algorithm, a node enters the critical section when every member of its voting
    set has voted for it. A voter votes for the first request that it receives, and queues other requests until that
    node exits. A node’s request reaches itself at once. Nodes A, B and C have the voting sets {A, B}, {B, C} and
    {C, A}. Links are reliable and FIFO, and no node fails. Explain why two nodes are never inside together. Give an
    execution in which no request is ever granted, and outline a change that prevents this.
  answer:
    - >-
      Any two of the voting sets share a voter. Two nodes that are inside together would both hold that voter’s
      vote. But a voter votes for only one request at a time, so this is impossible.
    - >-
      Suppose that all three nodes request at once, and each receives its own request first and votes for itself. A
      waits for B’s vote, B waits for C’s, and C waits for A’s. A vote is released only on exit, and no node can
      enter. This is a deadlock.
    - >-
      To prevent it, order the requests by (Lamport timestamp, node ID). A voter that receives an older request asks
      the holder of its vote to return it. A holder that has not entered does so. So the oldest request eventually
      gets all its votes.
  points:
    - Any two voting sets share a voter.
    - That voter votes for one request at a time, so two nodes cannot both have all their votes.
    - In the execution, the nodes wait in a cycle for votes that the others hold.
    - >-
      The change prevents or breaks the cycle, for example by returning votes to older requests or by collecting
      votes in one fixed order.
  run: scenario:maekawa-voting-sets
  shows: >-
    In a larger group with voting sets of three, three nodes vote for themselves and then wait for each other’s
    votes forever.
- id: prove-ricart-agrawala
  question: >-
    In Ricart–Agrawala, a node sends a request with the pair (Lamport timestamp, node ID) to all other nodes, and
    enters the critical section when all have replied. A node that receives a request advances its clock past the
    timestamp. If it is inside, or is waiting with a lower pair, it defers its reply until it exits. Otherwise it
    replies at once. Links are reliable, and no node fails. Prove that two nodes are never inside together. Say
    where you use the node IDs and the clock rule.
  answer:
    - >-
      Suppose that i and j are inside together. Their node IDs differ, so their pairs differ even if the timestamps
      are equal. Let i have the lower pair. Node j is inside, so i has received j’s request and replied to it. There
      are two cases.
    - >-
      If i received j’s request before making its own current request, the clock rule moved its clock past j’s
      timestamp. Then i’s request has the higher pair, which is a contradiction.
    - >-
      If i received j’s request after making its own, it was either inside or waiting with the lower pair. So it
      deferred the reply until its exit. It has not exited, so it has not replied, which is also a contradiction.
  points:
    - The node IDs break ties, so one of the two requests has the strictly lower pair.
    - If both nodes are inside, the node with the lower pair has replied to the other.
    - If it received the other request before making its own, the clock rule would make its pair the higher one.
    - If it received the other request afterward, it would defer the reply until its exit.
  run: scenario:ricart-agrawala-equal-timestamps?variant=fixed
  shows: Two nodes request with the timestamp 1, and the node with the lower ID defers its reply until it has exited.
- id: lamport-without-fifo
  question: >-
    In Lamport’s mutual exclusion algorithm, a node sends its request to all other nodes, which acknowledge it at
    once. Every node queues the requests by (Lamport timestamp, node ID) until they are released. A node enters when
    its request is first in its own queue and it has received a message with a later timestamp from every other
    node. No node fails, and no message is lost, but the links are no longer FIFO. Give an execution in which two
    nodes are inside together. Explain why FIFO links rule it out.
  answer:
    - >-
      Take two nodes. S1 sends the request (1, S1), which is delayed. S2 has had one local event, and sends the
      request (2, S2).
    - >-
      S1 receives S2’s request, queues it behind its own, and acknowledges it with the timestamp 4. S1’s request is
      first in its queue, and it has received the later timestamp 2 from S2. So S1 enters.
    - >-
      The acknowledgment overtakes S1’s request. S2’s queue holds only its own request, and S2 has received the
      later timestamp 4 from S1. So S2 enters too.
    - >-
      On a FIFO link, S1’s request arrives before any message from S1 with a later timestamp. So S2 would have (1,
      S1) at the head of its queue, and would wait for S1’s release.
  points:
    - The request with the lower pair is overtaken by a later message on the same link.
    - The node with the lower pair meets both conditions and enters.
    - The other node also meets both conditions, because the lower request is missing from its queue.
    - With FIFO links, the lower request is queued before the later timestamp arrives, so the other node waits.
  run: scenario:lamport-mutual-exclusion
  shows: With three nodes, S1’s acknowledgment overtakes its request, so S2 enters while S1 is inside.
