- id: two-traitors
  question: With oral messages, what is the least that a deterministic algorithm needs to tolerate two traitors?
  right: 7 generals and 3 rounds
  why: It needs 3m + 1 generals and m + 1 rounds.
  wrong:
    - answer: 5 generals and 3 rounds
      why: A loyal majority is not enough without signatures.
    - answer: 7 generals and 2 rounds
      why: A second traitor can lie while relaying, so the relayed values must be compared too.
    - answer: 6 generals and 2 rounds
      why: More than two thirds must be loyal.
  scenario: oral-messages-with-two-traitors
  variant: fixed

- id: commander-lies
  question: Four generals run OM(1). The commander is the traitor, and sends attack to L1 and L2, and retreat to L3. What do the lieutenants do?
  right: All three of them attack.
  why: After relaying, each has two values for attack and one for retreat.
  wrong:
    - answer: L1 and L2 attack, and L3 retreats.
      why: L3 follows the majority, not its own order.
    - answer: They see conflicting orders, and all retreat.
      why: That is the rule with signed messages. OM(1) takes the majority.
    - answer: They cannot decide.
      why: Every lieutenant decides after round 2.

- id: three-generals
  question: Three generals use oral messages, and at most one is a traitor. L1 gets attack from the commander, and L2 reports that the order was retreat. What can L1 conclude?
  right: One of the two is a traitor, but it cannot tell which.
  why: Both cases give L1 exactly the same messages.
  wrong:
    - answer: L2 is the traitor, since a direct order outweighs a report.
      why: The commander may have sent different orders.
    - answer: The commander is the traitor.
      why: L2 may be lying about the order.
    - answer: One more round will reveal the traitor.
      why: The traitor can keep lying consistently in any number of rounds.
  scenario: three-generals

- id: two-signed-orders
  question: In SM(1), a loyal lieutenant ends with both attack and retreat, each validly signed by the commander. What follows?
  right: The lieutenant uses the default, because the commander is a traitor.
  why: A loyal commander signs one order. All loyal lieutenants have the same set, and retreat.
  wrong:
    - answer: The lieutenant that relayed the second order is a traitor.
      why: A loyal lieutenant relays whatever the commander signed.
    - answer: The lieutenant obeys the order that came directly.
      why: Loyal lieutenants would then disagree.
    - answer: IC2 is violated.
      why: IC2 applies only if the commander is loyal.

- id: signatures-and-timing
  question: Nodes can sign their messages, but the system is only partially synchronous. How many nodes does consensus need to tolerate f Byzantine nodes?
  right: 3f + 1
  why: Signatures lower the bound only in a synchronous system.
  wrong:
    - answer: 2f + 1
      why: That is enough for crashes, or with both signatures and synchrony.
    - answer: f + 2
      why: SM(m) needs synchronous rounds.
    - answer: f + 1
      why: Correct nodes that are slow cannot be told from faulty ones.
