- id: sizes
  question: PBFT must tolerate two Byzantine replicas. What are the smallest number of replicas, and the number of matching COMMITs that a replica then needs?
  right: 7 replicas and 5 COMMITs
  why: These are 3f + 1 and 2f + 1.
  wrong:
    - answer: 5 replicas and 3 COMMITs
      why: Two such quorums may share only a faulty replica.
    - answer: 7 replicas and 4 COMMITs
      why: Two majorities of seven may share only a faulty replica.
    - answer: 7 replicas and 7 COMMITs
      why: One silent replica would block every request.

- id: client-replies
  question: Why does a PBFT client wait for f + 1 matching replies to an ordinary request?
  right: At least one of them is from a correct replica.
  why: A correct replica replies only after the request has committed.
  wrong:
    - answer: They form a majority of the 3f + 1 replicas.
      why: f + 1 is not a majority if f ≥ 1.
    - answer: Any two sets of f + 1 replicas overlap.
      why: Among 3f + 1 replicas, they can be disjoint.
    - answer: One of them must be from the primary.
      why: The primary’s reply counts like any other.
  scenario: pbft-normal-operation

- id: equivocation
  question: The primary is the only faulty one of four PBFT replicas. It proposes A as number 1 to two backups, and B as number 1 to the third. What can happen in this view?
  right: A can become prepared, but B cannot.
  why: B would need PREPAREs from two backups, and only one accepted it.
  wrong:
    - answer: Both A and B can become prepared.
      why: The two backups that accepted A do not vote for B.
    - answer: The third backup can execute B as number 1.
      why: It needs a prepared certificate and three COMMITs.
    - answer: Neither request can become prepared.
      why: A has the PRE-PREPARE and two matching PREPAREs.
  scenario: pbft-equivocating-primary

- id: no-commit-phase
  question: PBFT is changed so that a replica executes a request for good as soon as it is prepared there. What can go wrong?
  right: A later view gives that number to another request.
  why: The view change may miss the only replica with the certificate.
  wrong:
    - answer: Two requests are prepared with that number in the same view.
      why: The prepare phase still prevents that.
    - answer: A backup executes a request that no client signed.
      why: Signatures are still checked.
    - answer: Nothing, apart from slower view changes.
      why: Correct replicas can execute different requests at the same number.
  scenario: pbft-commit-phase

- id: lying-new-primary
  question: A faulty new primary in PBFT sends a NEW-VIEW that replaces a committed request with another. What do the correct backups do?
  right: They recompute the proposals and reject the message.
  why: NEW-VIEW must contain 2f + 1 signed VIEW-CHANGE messages, and one of them proves the request.
  wrong:
    - answer: They accept it, and the higher view overrides the lower one.
      why: A new view must keep every committed request.
    - answer: They ask the client which request is right.
      why: Clients take no part in a view change.
    - answer: They undo the committed request.
      why: A committed request is never undone.
  scenario: pbft-equivocating-primary
  variant: unchecked-new-view
