- id: prove-uniform-agreement
  question: >-
    Fewer than half of n nodes may crash. Links between correct nodes are reliable, but a message may be lost if its
    sender crashes. When a node broadcasts m or first receives it, it sends m to all other nodes. It delivers m once
    it has copies from more than n/2 different nodes, counting itself. Prove that if any node delivers m, even a
    node that later crashes, every correct node eventually delivers m. Show that this fails if a node delivers m
    right after sending its copies.
  answer:
    - >-
      Suppose that some node delivers m. Then more than n/2 nodes have had m. Fewer than n/2 nodes crash, so one of
      these nodes is correct. It sends m to all other nodes, and links between correct nodes are reliable. So every
      correct node gets m and sends it to all other nodes too.
    - >-
      Each correct node therefore eventually counts a copy from every correct node, including itself. There are more
      than n/2 correct nodes, so it delivers m.
    - >-
      Without the wait, one of three nodes can broadcast m, deliver it and crash, and both its copies can be lost.
      The two correct nodes never deliver m. This violates uniform agreement.
  points:
    - The majority that the delivering node counted contains a correct node.
    - That node’s copies reach all correct nodes, which all relay m.
    - The correct nodes are a majority, so each of them counts enough copies to deliver m.
    - In the counterexample, a node delivers m and crashes, and no copy reaches a correct node.
  run: scenario:uniform-reliable-broadcast
  shows: >-
    In a run without crashes, each of five nodes, including the sender, holds the message back until it knows that
    three nodes have it.
