- id: why-work
  question: Why does Bitcoin use proof of work instead of one vote per node?
  right: An attacker could create any number of nodes.
  why: This is a Sybil attack. More identities do not give more hash power.
  wrong:
    - answer: The work proves that transactions are valid.
      why: Every node checks the transactions itself.
    - answer: The work makes forks impossible.
      why: Two miners can find blocks at nearly the same time.
    - answer: The work proves who owns a coin.
      why: Signatures do that.

- id: partition-heals
  question: During a partition, both sides mine Bitcoin blocks. What happens to a payment that is only in the branch with less work, once the partition heals?
  right: It is unconfirmed again, and may enter a later block.
  why: That is possible unless the winning branch has spent the same coin.
  wrong:
    - answer: The branches are merged, and the payment stays confirmed.
      why: Branches are never merged.
    - answer: It stays confirmed if it already had six confirmations.
      why: No number of confirmations stops a reorganization.
    - answer: It is dropped, and its coins are destroyed.
      why: In the winning chain, the payment simply has not happened.
  scenario: blockchain-forks

- id: majority-attacker
  question: An attacker has 60% of Bitcoin’s hash power. What can it do?
  right: Reverse its own confirmed payments
  why: Its private branch eventually has more work than the honest one.
  wrong:
    - answer: Spend coins without their owners’ keys
      why: Hash power does not forge signatures.
    - answer: Make honest full nodes accept a larger block reward
      why: They reject an invalid block, whatever its work.
    - answer: Edit an old block without new work
      why: The edit changes the block’s hash, so it and all later blocks must be mined again.

- id: catch-up
  question: An attacker has 25% of the hash power, and its branch is two blocks behind the honest chain. Ignoring delays, what is the probability that it ever draws level?
  right: 1/9
  why: It is (q/p)², with q/p = 0.25/0.75.
  wrong:
    - answer: 1/16
      why: That counts only the case in which it finds the next two blocks.
    - answer: 1/3
      why: That is the probability for a deficit of one block.
    - answer: '0'
      why: A minority attacker can be lucky.

- id: more-miners
  question: Bitcoin’s total hash power doubles and stays there. What happens to the average block interval?
  right: It shrinks, and then returns to about 10 minutes.
  why: The target is adjusted every 2,016 blocks.
  wrong:
    - answer: It falls to about 5 minutes and stays there permanently.
      why: The puzzle becomes harder at the next adjustments.
    - answer: It stays at 10 minutes throughout.
      why: The target does not change until the next adjustment.
    - answer: It rises to about 20 minutes.
      why: More attempts per second find blocks sooner.
