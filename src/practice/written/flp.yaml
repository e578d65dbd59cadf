- id: prove-initial-bivalence
  question: >-
    Suppose that a deterministic algorithm solves consensus on the inputs 0 and 1 in an asynchronous system with
    reliable links, even if one of its n ≥ 2 nodes crashes. The decision must be some node’s input. Without using the
    FLP theorem, prove that the algorithm has a bivalent initial configuration, from which both decisions are
    reachable. Point out where your proof needs the algorithm to tolerate a crash.
  answer:
    - >-
      Suppose that every initial configuration is univalent. Define Cᵢ as the configuration in which the first i nodes
      have the input 1, and the others have 0. By validity, C₀ is 0-valent and Cₙ is 1-valent. So for some i, Cᵢ₋₁ is
      0-valent and Cᵢ is 1-valent. They differ only in the input of one node, p.
    - >-
      Take a run from Cᵢ₋₁ in which p crashes before its first step, and all messages between the other nodes are
      delivered. The other nodes must decide: this is where the algorithm must tolerate a crash. They decide 0.
    - >-
      Apply the same schedule to Cᵢ. The other nodes start in the same states, receive the same messages and are
      deterministic. So they decide 0 again, although Cᵢ is 1-valent. This is a contradiction.
  points:
    - By validity, only 0 can be decided if all inputs are 0, and only 1 if all inputs are 1.
    - If no initial configuration is bivalent, a 0-valent and a 1-valent one differ in only one node’s input.
    - The other nodes must decide even if that node takes no step, because the algorithm tolerates one crash.
    - They cannot distinguish the two configurations and decide the same value in both, which is a contradiction.
  run: scenario:flp-impossibility
  shows: >-
    In one deterministic protocol, the initial configuration with the inputs 0, 1 and 1 is bivalent, and both
    decisions are still reachable after a whole round.
