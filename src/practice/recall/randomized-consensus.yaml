- id: what-is-random
  question: In Ben-Or’s algorithm with n > 2f and at most f crashes, what can unlucky coin flips cause?
  right: Many rounds without any decision
  why: Only termination depends on the coins.
  wrong:
    - answer: Two nodes that decide different values
      why: Agreement holds in every run.
    - answer: A decision that was not the input of any node
      why: If all inputs are equal, no coin is flipped.
    - answer: A node that changes its decision
      why: After a decision, all nodes hold that value.
  scenario: randomized-consensus

- id: equal-inputs
  question: All nodes start Ben-Or’s algorithm with the input 1. At most f of n > 2f nodes crash. What do the correct nodes do?
  right: They decide 1 in round 1.
  why: Every report and every proposal says 1.
  wrong:
    - answer: They may decide either 0 or 1, depending on the coins.
      why: A node flips only if it counts no proposal with a value.
    - answer: They decide 1 in round f + 1.
      why: That is FloodSet’s number of rounds.
    - answer: They decide 1 only if no node crashes.
      why: Each phase needs only n − f messages.

- id: one-proposal
  question: Ben-Or’s algorithm runs with n = 5 and f = 2. In phase 2, a node counts the proposals 1, ? and ?. What does it do?
  right: It only adopts 1, because a decision needs three 1s.
  why: Another node may have counted three proposals of 1, and decided.
  wrong:
    - answer: It flips a coin, because most proposals are “?”.
      why: It could then leave a value that another node has decided.
    - answer: It decides 1, because no node can propose 0.
      why: Other nodes may count only “?”, and flip 0.
    - answer: It waits for the other two proposals.
      why: Their senders may have crashed.

- id: fixed-coin
  question: The coin in Ben-Or’s algorithm is replaced by the constant 0. What happens?
  right: It stays safe, but some schedule never decides.
  why: It is now deterministic, so the FLP result applies.
  wrong:
    - answer: It always decides 0, even if all inputs are 1.
      why: With equal inputs, the coin is never used.
    - answer: It always decides within two rounds.
      why: Some nodes can adopt 1 while others take 0, in every round.
    - answer: Two nodes can decide different values.
      why: Agreement holds for every outcome of the coins.
  scenario: flp-impossibility

- id: shared-coin
  question: What does Ben-Or’s algorithm gain from a shared coin that the adversary cannot learn in time?
  right: A constant expected number of rounds
  why: In each round, all estimates become equal with at least a constant probability.
  wrong:
    - answer: A fixed bound on the rounds of every run
      why: The coin can still be unlucky any number of times.
    - answer: Tolerance of n − 1 crashes
      why: Asynchronous consensus still needs n > 2f.
    - answer: Agreement in every run
      why: Local coins already give that.
