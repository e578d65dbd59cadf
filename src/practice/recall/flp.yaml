- id: statement
  question: What does the FLP result say about a deterministic consensus algorithm that guarantees agreement and validity in an asynchronous system in which one node may crash?
  right: It has an admissible run that never decides.
  why: Termination cannot be guaranteed, although many runs may decide.
  wrong:
    - answer: It never decides if a node crashes.
      why: It may decide in many such runs.
    - answer: It decides, but in exponential time.
      why: Some run does not decide at all.
    - answer: It terminates unless a message is lost.
      why: The proof assumes reliable links.
  scenario: flp-impossibility

- id: bivalent
  question: In the FLP proof, when is a configuration bivalent?
  right: When both decisions are still reachable from it
  why: The rest of the schedule determines the decision.
  wrong:
    - answer: When two nodes have decided different values in it
      why: That would violate agreement.
    - answer: Whenever no node has decided yet
      why: The decision can be fixed before any node knows it.
    - answer: Whenever the nodes have different inputs
      why: Mixed inputs can already determine the decision.

- id: reliable-links
  question: An asynchronous network is improved so that it delivers every message exactly once, but still with unbounded delay. One node may crash. What changes for deterministic consensus?
  right: Nothing, because FLP already assumes such links
  why: The adversary only delays and reorders messages.
  wrong:
    - answer: It becomes solvable if a majority of the nodes is correct
      why: The result holds for one crash among any number of nodes.
    - answer: It becomes solvable in two rounds
      why: Rounds with a time limit need synchrony.
    - answer: It becomes solvable if the inputs are single bits
      why: The proof is about single bits.

- id: no-crash-allowed
  question: In an asynchronous system with reliable links, it is guaranteed that no node ever crashes. What happens to deterministic consensus?
  right: It is solvable, because waiting for all inputs works.
  why: Each node can then decide the minimum.
  wrong:
    - answer: It stays impossible, because FLP’s endless run has no crash.
      why: That run exists only because the algorithm must be prepared for a crash.
    - answer: It is solvable only with synchronized clocks.
      why: Every message eventually arrives, so waiting needs no clock.
    - answer: It is solvable only for two nodes.
      why: Waiting for all inputs works for any number of nodes.

- id: paxos-delays
  question: Paxos runs in a network whose delays never become bounded. Which property can fail?
  right: Termination
  why: Proposers can interrupt each other forever.
  wrong:
    - answer: Agreement
      why: Overlapping majorities ensure it under any timing.
    - answer: Validity
      why: Only proposed values are ever accepted.
    - answer: Both agreement and termination
      why: Paxos uses timing only to make progress.
  scenario: paxos-two-proposers
  variant: duel
