- id: push-or-pull-at-the-end
  question: >-
    In a very large group of n nodes, a small fraction p still lacks an update. No node fails, and no message is
    lost. In a round of push, every node that has the update sends it to one node. In a round of pull, every node
    asks one node for updates. Peers are chosen independently and uniformly at random. Derive the expected fraction
    that lacks the update after one round of each method. For p = 0.01, estimate how many rounds each needs to get
    below 10⁻⁷. Give one drawback of pull.
  answer:
    - >-
      With push, n(1 − p) nodes send the update, and each misses a given node with probability 1 − 1/n. Since p is
      small, all miss it with probability about (1 − 1/n)ⁿ ≈ 1/e. So p becomes about p/e.
    - >-
      With pull, a node still lacks the update only if it asks a node that also lacks it. That has probability p, so
      p becomes p².
    - >-
      Pull goes from 10⁻² to 10⁻⁴ to 10⁻⁸, so it needs 2 rounds. Push must divide p by 10⁵, and ln 10⁵ ≈ 11.5, so it
      needs about 12 rounds.
    - A drawback of pull is that nodes send requests in every round, even if there is no new update.
  points:
    - All pushes miss a given node with probability about 1/e, so push leaves about p/e.
    - A pull fails with probability p, so pull leaves p².
    - Pull needs 2 rounds, and push needs about 12.
    - The answer gives a drawback of pull, such as requests while there is no update.
