- id: signed-rounds
  question: >-
    A commander C and the lieutenants L1, L2 and L3 work in synchronous rounds, with reliable links and unforgeable
    signatures. In round 1, C sends its signed order. In round k, a lieutenant accepts an order if and only if k
    different generals have signed it, C first. If the order is new to it, it signs the order and relays it to the
    other lieutenants in the next round, if there is one. At the end, it obeys its accepted order if it has exactly
    one, and otherwise retreats. C and L3 are traitors. Show how they can make L1 and L2 disagree if there are two
    rounds. Prove that they cannot if there are three.
  answer:
    - >-
      With two rounds, C sends its signed order “attack” only to L3. In round 2, L3 signs it and sends it only to L2.
      L2 accepts it, but has no round left to relay it. So L2 attacks, while L1 has no order and retreats.
    - >-
      With three rounds, suppose that a loyal lieutenant first accepts an order in round k. If k ≤ 2, it relays the
      order with k + 1 signatures, so the other loyal lieutenant has accepted it by round k + 1. If k = 3, the order
      has three different signatures. There are only two traitors, and signatures cannot be forged. So the other loyal
      lieutenant has signed the order, and had therefore accepted it.
    - >-
      L1 and L2 thus end with the same set of orders. They apply the same rule to it, so they agree.
  points:
    - >-
      With two rounds, L3 gives a validly signed order to only one loyal lieutenant in round 2, so that L1 and L2 act
      differently.
    - With three rounds, an order that is accepted in round 1 or 2 is relayed in time to the other loyal lieutenant.
    - An order that is accepted in round 3 has a loyal signer, who has already accepted it.
    - L1 and L2 therefore have the same set of orders, and act alike.
  run: scenario:signed-messages?variant=two-traitors
  shows: >-
    With two rounds, only L2 receives the order that C and L3 have signed, so L2 attacks and L1 retreats.
