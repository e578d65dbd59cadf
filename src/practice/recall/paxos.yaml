- id: highest-reported
  question: A Paxos proposer wants Z and uses number 9. Three of five acceptors promise. They report the accepted proposals (3, X), (3, X) and (5, Y). Which value must it propose?
  right: Y, because it has the highest number
  why: If any value has been chosen, it is that of the highest-numbered report.
  wrong:
    - answer: X, because it is reported most often
      why: Frequency does not matter.
    - answer: Z, because 9 is higher than every reported number
      why: It may use its own value only if nothing is reported.
    - answer: Either X, Y or Z, because none has a majority
      why: Y may have been accepted by the two other acceptors, and so be chosen.

- id: late-accept
  question: A Paxos acceptor has promised number 4 and then number 7, and has accepted nothing. Now Accept(4, X) arrives. What does it do?
  right: It rejects the proposal.
  why: Its promise for 7 rules out all lower numbers.
  wrong:
    - answer: It accepts, because it promised 4 first.
      why: A promise does not oblige it to accept that proposal.
    - answer: It accepts, because it has no value yet.
      why: The proposer of 7 relies on its report that it accepted nothing.
    - answer: It accepts X under the number 7.
      why: Only the proposer of 7 can select that proposal’s value.

- id: when-chosen
  question: At which moment is a value chosen in Paxos?
  right: When a majority has accepted the same proposal
  why: No server needs to know it yet.
  wrong:
    - answer: When a majority has promised the proposal’s number
      why: A higher Prepare can still interrupt the proposal.
    - answer: When the proposer has received Accepted from a majority
      why: That is when the proposer learns it. It was chosen earlier.
    - answer: When the first acceptor accepts it
      why: A later proposer may not hear from that acceptor.
  scenario: paxos-normal-operation

- id: proposer-crashes
  question: Acceptors A and B, out of three, accept (1, X). The proposer crashes before any server learns this. A new proposer wants Y, and gets promises for number 2 from B and C. What does it do?
  right: It proposes X, because B reports it in its promise.
  why: Every majority includes an acceptor that accepted the chosen proposal.
  wrong:
    - answer: It proposes Y, because no server has learned that X is chosen.
      why: X is chosen whether or not any server knows it.
    - answer: It proposes Y, because only one promise reports X.
      why: One report is enough.
    - answer: It must wait for a promise from A.
      why: Promises from any majority are enough.
  scenario: paxos-two-proposers
  variant: fixed

- id: duel
  question: Two Paxos proposers keep sending higher Prepare messages, each just before the other’s Accept arrives. What is the result?
  right: No value is chosen as long as this continues.
  why: This livelock violates only liveness.
  wrong:
    - answer: One value is chosen, and later the other one too.
      why: Paxos is safe with any number of proposers.
    - answer: The proposer with the higher ID wins.
      why: The other proposer can always pick a higher number.
    - answer: The acceptors time out and choose a value.
      why: Acceptors only respond to proposers.
  scenario: paxos-two-proposers
  variant: duel
