- id: prove-floodset
  question: >-
    In a synchronous system with reliable links, at most f nodes crash. A node that crashes while sending may reach
    any subset of the others. Each node starts with W = {its input}. In each of f + 1 rounds, it sends W to all nodes
    and adds all received values to W. It then decides min(W). Prove that no two nodes decide differently. Then show
    that a node must not decide early just because its W did not change in a round.
  answer:
    - >-
      There are f + 1 rounds and at most f crashes, so some round has no crash. In that round, every running node
      receives the set of every other running node. So they all end it with the same union U. From then on, every
      message contains exactly U, so no set changes, whichever nodes crash. Every node that decides therefore decides
      min(U).
    - >-
      For early decisions, take four nodes and f = 2. S1 has the input 0, and the others have 1. S1 crashes in round
      1, and reaches only S2. S3’s set is still {1} after that round, so S3 would decide 1. But S2 has {0, 1} and
      decides 0, which violates agreement.
  points:
    - At least one of the f + 1 rounds has no crash.
    - After that round, all running nodes have the same set, because each has received the sets of all the others.
    - The sets never change afterward, so all nodes decide the same minimum.
    - >-
      In a counterexample, one node’s set is unchanged for a round, while a crashing node passes a smaller value to
      another node, which decides that value.
  run: scenario:floodset?variant=fixed
  shows: >-
    S3’s set is unchanged in round 1, but round 2 has no crash and gives all running nodes {0, 1}, so they all decide
    0 after round 3.
