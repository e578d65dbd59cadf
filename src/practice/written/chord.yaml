- id: prove-halving
  question: >-
    A Chord ring has m-bit identifiers, and no node joins or fails. Finger i of node p is the first node at or after p
    + 2ⁱ⁻¹ (mod 2ᵐ), for i = 1, …, m. Call the last node strictly before key k its predecessor q. Every node other
    than q forwards a lookup of k to its farthest finger strictly between itself and k. Prove that each hop at least
    halves the clockwise distance to q, and that the lookup reaches q in at most m hops.
  answer:
    - >-
      Suppose that the lookup is at p ≠ q, at the clockwise distance d from q. Choose i with 2ⁱ⁻¹ ≤ d < 2ⁱ.
    - >-
      The node q is at or after p + 2ⁱ⁻¹, and finger i is the first such node. So finger i is not beyond q, and lies
      strictly between p and k. The finger that p uses is at least as far, so the hop covers at least 2ⁱ⁻¹. It does
      not pass q, because no node lies between q and k.
    - >-
      Since 2ⁱ⁻¹ > d/2, the remaining distance is less than d/2. The first distance is below 2ᵐ, so after m hops it
      would be below 1. Distances are whole numbers, so the lookup has reached q by then.
  points:
    - The proof considers the finger for the largest power of two that is at most the distance to q.
    - That finger is not beyond q, because q is itself a node at or after the finger’s starting position.
    - The hop goes at least as far as that finger, so it covers at least half of the distance.
    - The distance starts below 2ᵐ, so it is 0 after at most m hops.
  run: scenario:chord?variant=fixed
  shows: >-
    On a ring of 16 nodes with fingers, four lookups each reach the key’s owner in two to four hops.
