- id: rounds
  question: In push gossip, every node that has an update sends it to one random node per round. How does the expected number of rounds to reach all n nodes grow?
  right: As log n
  why: The number of informed nodes nearly doubles at first, and the rest then shrinks by a constant factor per round.
  wrong:
    - answer: As n
      why: That would hold if only the first node sent the update.
    - answer: As n log n
      why: That is the total number of messages.
    - answer: As the square root of n
      why: That is the diameter of a grid, but here any node can be chosen.

- id: pull-round
  question: In a large group, 10% of the nodes lack an update. Every node pulls from one random node. About what fraction lacks the update after this round?
  right: 1%
  why: A node still lacks it only if it asked another such node, so p becomes p².
  wrong:
    - answer: 5%
      why: Pull does much better than halving when few nodes are left.
    - answer: 4%
      why: That is about the result of a round of push.
    - answer: 9%
      why: That is the fraction that gets the update in this round.

- id: rumor-dies
  question: In rumor mongering, a node stops spreading an update as soon as it contacts a node that already has it. No message is lost, and no node crashes. What happens in a large group?
  right: Some nodes will probably never get the update.
  why: The rumor dies out, and misses about 20% of the nodes.
  wrong:
    - answer: All nodes get the update, but more slowly.
      why: When no node is infective, the update spreads no further.
    - answer: The links lose nothing, and so each node gets the update.
      why: Some nodes are never chosen as a peer.
    - answer: Only a few nodes get the update.
      why: Early contacts are almost always useful, so most nodes get it.

- id: delete
  question: Replicas run push-pull anti-entropy. One replica deletes an item by removing its copy, and keeps no record. What happens?
  right: A peer sends the item back to it in a later exchange.
  why: A missing item looks like an update that has not arrived yet. A deletion needs a death certificate.
  wrong:
    - answer: The deletion spreads to its peers.
      why: There is no record that could spread.
    - answer: Only that replica lacks the item from now on.
      why: Anti-entropy resolves every difference.
    - answer: The peers notice the deletion, and vote on it.
      why: Anti-entropy has no voting.

- id: why-anti-entropy
  question: Why do systems that use rumor mongering also run anti-entropy?
  right: It reaches the nodes that a rumor has missed.
  why: Anti-entropy never stops, so it reaches every connected node with probability 1.
  wrong:
    - answer: It puts the updates in one order at all nodes.
      why: Neither method orders deliveries.
    - answer: It needs less work for each exchange.
      why: Comparing all data costs more than sending recent updates.
    - answer: It guarantees a deadline for each update.
      why: Peers are random, so there is no fixed deadline.
