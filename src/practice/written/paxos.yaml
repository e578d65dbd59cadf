- id: explain-livelock
  question: >-
    Two proposers run single-decree Paxos with three acceptors. No node crashes, and every message is eventually
    delivered. A proposer that is rejected or times out retries with a higher number. Describe an infinite execution
    in which no value is chosen. Explain how electing one distinguished proposer helps, and what else progress then
    needs. Why is safety not affected if that election wrongly yields two proposers?
  answer:
    - >-
      P gets promises for number 1 from all acceptors. Before its Accept(1) arrives, Q gets promises for number 2, so
      all acceptors reject Accept(1). P retries, and gets promises for number 3 before Q’s Accept(2) arrives. So they
      reject Accept(2) too. This can repeat forever, and no proposal is ever accepted.
    - >-
      If only one proposer is active, its number eventually exceeds every promise, and no higher Prepare interrupts
      it. It completes both phases if it stays up, and a majority of the acceptors responds before it times out.
    - >-
      Safety never assumes a single proposer. Any two majorities overlap, so a proposer with a higher number finds any
      chosen value in phase 1, and adopts it. Two elected proposers can only delay each other.
  points:
    - >-
      A higher Prepare reaches a majority between the other proposer’s two phases, so that proposer’s Accept is
      rejected.
    - The proposers repeat this in turn, with ever higher numbers.
    - A single proposer eventually has the highest number, and is not interrupted.
    - Progress also needs a majority of the acceptors to respond in time.
    - Safety comes from overlapping majorities and adopting reported values, which work with any number of proposers.
  run: scenario:paxos-two-proposers?variant=duel
  shows: >-
    S1 and S3, which are also acceptors, keep interrupting each other, and no value is chosen in 47 attempts.

- id: prove-one-value
  question: >-
    In single-decree Paxos, a proposal (n, v) is chosen if a majority of the acceptors accepts it. No proposal number
    is used twice, and acceptors never lose their state. Suppose that (n, v) is chosen at some time in a run. Prove
    that every message Accept(m, w) in that run with m > n has w = v.
  answer:
    - >-
      We use strong induction on m. Assume that every proposal with a number from n to m − 1 has the value v. For n
      itself this holds, because no number is used twice.
    - >-
      The proposer of m had promises from a majority. That majority shares an acceptor A with the majority that
      accepts (n, v). A accepted n before it promised m, because afterward it would have rejected n. A promise reports
      the acceptor’s highest-numbered accepted proposal, so A reported a number of at least n.
    - >-
      An acceptor promises m only if it has accepted no higher number, and Accept(m, w) is sent only after these
      promises. So the highest number k in all these promises satisfies n ≤ k < m. By the hypothesis, proposal k has
      the value v. The proposer must use the value of the highest-numbered reported proposal, so w = v.
  points:
    - The proof uses induction on the proposal number, or takes the smallest number above n with another value.
    - The majority that promises m shares an acceptor with the majority that accepts n.
    - That acceptor accepted n before it promised m, because the promise would have made it reject n.
    - The highest reported number is therefore at least n and below m.
    - That proposal has the value v by the hypothesis, and the proposer must adopt its value.
  run: scenario:paxos-two-proposers?variant=fixed
  shows: >-
    After (1, red) is chosen, S2 is in both majorities and reports red, so S3 sends Accept(3, red) although it wanted
    blue.

- id: accept-without-promise
  question: >-
    A Paxos acceptor handles Accept(n, v) as follows: if n ≥ promised, it sets promised := n and accepted := (n, v). A
    programmer removes the assignment promised := n from this handler, because “Prepare has already done that”.
    Proposers send each request to all three acceptors, and messages can be lost or delayed. Why is the programmer
    wrong? Give an execution in which two different values are chosen.
  answer:
    - >-
      A proposer needs promises only from a majority. So an acceptor can receive Accept(n, v) without having received
      Prepare(n).
    - >-
      Call the acceptors S1, S2 and S3. Proposer P gets promises for number 1 from S1 and S2. It sends Accept(1, red),
      which is delayed. Proposer Q gets promises for number 3 from S2 and S3, which report nothing. Its Accept(3,
      blue) reaches only S1 and S3. Both accept, so blue is chosen. But S1 still has promised = 1.
    - >-
      Now Accept(1, red) reaches S1, which accepts it and overwrites (3, blue). P retries, and gets promises for
      number 4 from S1 and S2. The only reported proposal is (1, red), so P sends Accept(4, red). S1 and S2 accept,
      and red is chosen too.
  points:
    - An acceptor can receive an Accept without the Prepare that has the same number.
    - A value is chosen by a majority that includes such an acceptor.
    - That acceptor then accepts a lower-numbered proposal with another value.
    - A majority accepts one proposal with that other value, and no step breaks any of the remaining rules.
  run: scenario:paxos-two-proposers?variant=low-promise
  shows: >-
    S1 replaces the chosen proposal (3, blue) with (1, red), and red is then chosen with number 4.
