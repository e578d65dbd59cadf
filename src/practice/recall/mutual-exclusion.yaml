- id: ricart-agrawala-messages
  question: Six nodes run Ricart–Agrawala with point-to-point messages. How many messages does one entry and exit take?
  right: '10'
  why: There are five requests and five replies, which is 2(n − 1).
  wrong:
    - answer: '15'
      why: That is Lamport’s algorithm, which also sends releases.
    - answer: '3'
      why: That is the central server algorithm.
    - answer: '12'
      why: A node sends no request or reply to itself.

- id: defer
  question: In Ricart–Agrawala, node 2 is waiting with the request (7, 2), written as (timestamp, node ID). It receives the request (7, 3). Lower pairs go first. What does it do?
  right: It defers its reply until it has entered and exited.
  why: The timestamps are equal, so the lower node ID goes first.
  wrong:
    - answer: It is waiting but not inside yet, so it replies.
      why: A waiting node also defers if its own request is lower.
    - answer: It defers its reply until it has entered.
      why: Node 3 could then enter while node 2 is inside.
    - answer: It requests again with a new timestamp.
      why: A request keeps its timestamp. The node ID breaks the tie.

- id: idle-crash
  question: In Ricart–Agrawala without a failure detector, a node that does not want the critical section crashes. Another node then makes a request. What happens?
  right: The requester waits forever.
  why: It needs a reply from every other node.
  wrong:
    - answer: The requester enters with a majority of the replies.
      why: The algorithm needs all replies.
    - answer: The requester can enter without the idle node’s reply.
      why: An idle node must reply too.
    - answer: Two nodes may enter.
      why: A crash violates liveness, but not safety.
  scenario: ricart-agrawala-crashed-node

- id: synchronization-delay
  question: With a central server, one client exits the critical section while another is waiting. How long does it take until the waiting client enters?
  right: Two message delays
  why: RELEASE goes to the server, and GRANT goes to the next client.
  wrong:
    - answer: One message delay
      why: That holds in Ricart–Agrawala, where the exiting node replies directly.
    - answer: Three message delays
      why: The waiting client has already sent its REQUEST.
    - answer: Up to n − 1 message delays
      why: That holds in a token ring.
  scenario: central-server-mutual-exclusion
  variant: fixed

- id: maekawa-concurrent
  question: Three nodes request at the same time in Maekawa’s algorithm without deadlock handling. No node crashes, and no message is lost. What can go wrong?
  right: None enters, because each holds a vote that another needs.
  why: Intersecting voting sets give safety, but not liveness.
  wrong:
    - answer: Two enter, because they ask different voting sets.
      why: Any two sets share a voter, which votes for one request at a time.
    - answer: Two enter, because a shared voter votes for both of them.
      why: A voter queues the second request until it gets RELEASE.
    - answer: Nothing, because the lowest node ID gets all the votes.
      why: A voter votes for the first request that arrives.
  scenario: maekawa-voting-sets

- id: ordering
  question: Which algorithm guarantees that requests are granted in happened-before order?
  right: Ricart–Agrawala
  why: It grants requests in the order of their Lamport timestamps.
  wrong:
    - answer: Central server
      why: It uses the order of arrival, and a later request can arrive first.
    - answer: Token ring
      why: Nodes enter in the order of the ring.
    - answer: Maekawa without timestamps
      why: Each voter uses the order of arrival.
