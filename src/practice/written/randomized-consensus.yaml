- id: prove-ben-or-agreement
  question: >-
    Ben-Or’s algorithm runs on n > 2f nodes with reliable links, and at most f crash. In each round, a node sends its
    estimate to all nodes and waits for n − f estimates of that round. It proposes v to all if more than n/2 estimates
    are v, and otherwise proposes “?”. It then waits for n − f proposals of that round. If any is a value v, it adopts
    v as its estimate, and otherwise it flips a coin. With f + 1 proposals of v, it also decides v, and keeps taking
    part. Prove that if the earliest round with a decision is r, and a node decides v in it, all correct nodes decide
    v by round r + 1. Which step fails if one proposal is enough to decide?
  answer:
    - >-
      Proposing a value takes estimates from a majority. Two majorities share a node, which sends only one estimate
      per round. So v is the only value that is proposed, or decided, in round r.
    - >-
      At least f + 1 nodes proposed v. A node that receives n − f proposals misses only f, so it receives at least one
      v. So every node that finishes round r adopts v, and flips no coin.
    - >-
      In round r + 1, every correct node receives n − f > n/2 estimates, all v, and only v is proposed. It then
      receives n − f ≥ f + 1 proposals of v, and decides v.
    - >-
      If one proposal is enough, the second step fails. The other nodes can miss that proposal, get the opposite value
      from their coins, and later decide that value.
  points:
    - Two different values cannot be proposed in one round, because majorities overlap.
    - Any n − f proposals include one of the f + 1 proposals of v, so all nodes adopt v in round r.
    - In round r + 1, all correct nodes propose and decide v, because n − f > n/2 and n − f ≥ f + 1.
    - Other nodes can miss a single proposal, so their coins can give them the opposite value.
  run: rule:ben-or/f-plus-one-to-decide
  shows: >-
    S2 decides 1 on a single proposal in round 1, while S1 and S3 miss that proposal, flip coins and decide 0 in round
    4.
