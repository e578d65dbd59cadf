- id: ring-winner-and-cost
  question: >-
    The ids 1 to n are placed on a one-way ring with reliable links and no crashes. All nodes start an election at
    once by sending their own ids to their successors. A node forwards a higher id than its own and discards a lower
    id. It becomes the leader if it receives its own id. Prove that exactly one node becomes the leader. Derive the
    number of these messages if the ids decrease in the direction of sending, and if they increase. Do not count the
    announcement of the result.
  answer:
    - >-
      No node discards the id n, because it is the highest. Links are reliable and no node crashes, so this id
      returns, and node n becomes the leader. Any other id would have to pass node n to return, and node n discards
      it. So there is no second leader.
    - >-
      If the ids decrease, id k passes the k − 1 lower nodes and then reaches node n. That takes k messages. The
      total is 1 + 2 + … + n = n(n + 1)/2.
    - >-
      If the ids increase, each of the n − 1 lower ids is discarded after one message. The id n takes n messages.
      The total is 2n − 1.
  points:
    - The highest id is never discarded, so it returns and there is a leader.
    - No other id can pass the highest node, so there is only one leader.
    - With decreasing ids, id k takes k messages, which gives n(n + 1)/2.
    - With increasing ids, every id except the highest takes one message, which gives 2n − 1.
  run: scenario:ring-election
  shows: Five nodes with decreasing ids send 15 ELECTION messages, and only the id 5 returns to its sender.
