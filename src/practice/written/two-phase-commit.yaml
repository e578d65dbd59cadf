- id: explain-blocking
  question: >-
    A coordinator runs two-phase commit with the participants A, B and C. A and B have voted yes and received no
    decision. They can reach each other, but neither the coordinator nor C. Explain why no rule lets A and B decide
    safely, by describing two executions. How does their wait affect other transactions? If C becomes reachable, in
    which of its states do they get a decision from it, and in which do they not?
  answer:
    - >-
      In one execution, C voted yes. The coordinator decided to commit, and its Commit reached only C, which
      committed. In another execution, C voted no and aborted.
    - >-
      A and B have received the same messages in both executions, so any rule gives the same decision in both.
      Aborting violates atomicity in the first, and committing violates it in the second. So they must wait. They keep
      their locks meanwhile, which blocks every transaction that needs a conflicting lock.
    - >-
      If C has committed or aborted, they adopt that decision. If C has not voted, it aborts, and so can they. If C is
      in doubt too, they stay blocked: the coordinator may have committed, or may have aborted after a timeout.
  points:
    - The coordinator or C has committed in one execution, and has aborted in another.
    - A and B cannot distinguish these executions, so either decision could violate atomicity.
    - They keep their locks, which blocks conflicting transactions.
    - They can decide if C has committed, has aborted or has not voted yet.
    - They stay blocked if C is also in doubt.
  run: scenario:two-phase-commit?variant=nobody-told
  shows: >-
    The last case is shown with two participants: both are in doubt, so they keep their locks for about 30 seconds,
    until the coordinator has restarted.

- id: prove-atomicity
  question: >-
    In two-phase commit with presumed abort, a participant forces its changes and its yes vote to disk before it sends
    the vote. It never votes yes after it has aborted. The coordinator forces a commit record before it sends Commit,
    and keeps that record. After a restart, it treats a transaction without a commit record as aborted. Nodes can
    crash and restart with their disks, and messages can be lost. Participants ask only the coordinator for the
    decision. Prove that if one participant commits a transaction, no participant aborts it, earlier or later.
  answer:
    - >-
      A participant commits only when it receives Commit. So the coordinator has written a commit record, and had yes
      votes from all participants. A participant P could abort in two ways: on its own, or on receiving Abort.
    - >-
      P did not abort before its vote, because it would then not have voted yes. After voting yes, it never aborts on
      its own. That also holds after a restart, because it finds the vote on its disk and asks for the decision.
    - >-
      The coordinator did not send Abort before it wrote the commit record. Once it has aborted, or restarted without
      that record, it never commits the transaction. It does not send Abort afterward either, because the record
      survives every crash and makes it respond with Commit. So P never receives Abort, and does not abort.
  points:
    - >-
      A commit at one participant implies that the coordinator decided to commit, with yes votes from all
      participants.
    - A participant that votes yes does not abort on its own.
    - This also holds after the participant restarts, because its vote is on disk.
    - The coordinator decides only once, so it has not sent Abort before it commits.
    - >-
      A restarted coordinator does not presume abort, because the commit record was on disk before any Commit was
      sent.
  run: scenario:two-phase-commit?variant=fixed
  shows: >-
    S2 commits, while S3 misses the decision and waits until the restarted coordinator finds its commit record and
    sends Commit again.

- id: vote-in-memory
  question: >-
    To save a disk write in two-phase commit, a participant now votes yes while its vote and its changes are only in
    memory. A transaction moves money from bank A to bank B. Give an execution with one crash and restart, and no lost
    messages, that violates atomicity. Would it be enough to force only the vote to disk, without the changes? Must a
    no vote be forced before it is sent? Justify both answers.
  answer:
    - >-
      A and B both vote yes. A then crashes and restarts. It has no record of the transaction, so it has in effect
      aborted. The coordinator has two yes votes, so it decides to commit. B adds the money. A also receives Commit,
      but has no change to apply. The transfer takes effect only at B.
    - >-
      Forcing only the vote is not enough. A would know that it is in doubt, and would learn the decision. But Commit
      does not contain the lost changes, so A still could not apply them.
    - >-
      A no vote need not be forced. A participant that restarts without a yes vote on disk aborts anyway, which agrees
      with its no vote.
  points:
    - A participant sends yes, and loses its vote and changes in a crash before it gets the decision.
    - The coordinator commits with that vote, so only the other bank applies the transfer.
    - Forcing only the vote is not enough, because the participant needs the changes in order to commit.
    - A no vote need not be forced, because a participant without a record aborts anyway.
  run: rule:two-phase-commit/vote-is-durable
  shows: >-
    The paying bank, S2, forgets its yes vote in a crash, so the transfer commits without its half.
