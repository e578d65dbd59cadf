- id: finger-table
  question: A Chord ring has 4-bit IDs and the nodes 2, 5, 8, 12 and 15. What are the fingers of node 12, in order?
  right: 15, 15, 2, 5
  why: They are the successors of 13, 14, 0 and 4.
  wrong:
    - answer: 15, 2, 5, 8
      why: These are the next four nodes, as in a successor list.
    - answer: 13, 14, 0, 4
      why: These are the starting points. A finger is the first node at or after each.
    - answer: 12, 12, 15, 2
      why: These are the nodes before the starting points.

- id: next-hop
  question: A Chord ring has 4-bit IDs and the nodes 2, 5, 8, 12 and 15. Node 2 has the fingers 5, 5, 8 and 12. Where does it forward a lookup of key 11?
  right: To node 8
  why: That is its farthest finger before the key.
  wrong:
    - answer: To node 12
      why: Node 12 owns the key, but a lookup uses only fingers before the key, or the successor.
    - answer: To node 5
      why: Node 8 is farther, and still before the key.
    - answer: To node 15
      why: Node 15 is not one of its fingers.

- id: stale-fingers
  question: In a Chord ring, all nodes are running and all successor pointers are correct. Many fingers are out of date, because nodes have joined. What happens to lookups?
  right: They are always correct, only slower.
  why: A lookup never passes the key, and the last step uses a successor pointer.
  wrong:
    - answer: They may return the wrong owner.
      why: The owner is determined by a successor pointer.
    - answer: They may circle the ring forever.
      why: Every hop gets closer to the key.
    - answer: They fail, but work again once the fingers are fixed.
      why: Successor pointers alone are enough.
  scenario: chord

- id: join
  question: In Chord, node 30 joins between nodes 20 and 40, and notifies its successor, 40. How does node 20 find its new successor?
  right: It asks 40 for its predecessor.
  why: Node 20 does that each time it stabilizes.
  wrong:
    - answer: Node 30 broadcasts its ID to all nodes.
      why: Chord uses no broadcast.
    - answer: A central directory informs it.
      why: Chord has no directory.
    - answer: It times out on node 40.
      why: Node 40 is still running and responds.

- id: double-the-nodes
  question: A stable Chord ring with random IDs grows from 1,000 to 1,000,000 nodes. What happens to the mean number of hops per lookup?
  right: It roughly doubles.
  why: The mean is about ½ log₂ n, so it grows from about 5 to about 10.
  wrong:
    - answer: It grows about 1,000 times.
      why: That would happen with successor pointers alone.
    - answer: It grows about 30 times.
      why: The number grows with the logarithm, and not with the square root.
    - answer: It stays the same.
      why: A constant number of hops needs larger routing tables.
