- id: in-doubt-timeout
  question: In two-phase commit, a participant has voted yes. It times out waiting for the decision, and can reach no other node. What must it do?
  right: Keep its locks, and keep asking
  why: The decision could be either commit or abort, so it is blocked.
  wrong:
    - answer: Abort, and release its locks
      why: The coordinator may have committed.
    - answer: Commit, because it voted yes
      why: Another participant may have voted no.
    - answer: Release its locks, but keep its vote
      why: Other transactions could then make the commit impossible, or see the wrong data.
  scenario: two-phase-commit
  variant: fixed

- id: coordinator-restarts
  question: In two-phase commit with presumed abort, all participants vote yes. The coordinator crashes before it logs a decision, and restarts. What does it respond when a participant asks?
  right: Abort, because it has no commit record
  why: No participant can have received Commit, so aborting is safe.
  wrong:
    - answer: Commit, because all the votes were yes
      why: The votes were only in its memory, and it never reached the commit point.
    - answer: Nothing, because it is in doubt itself
      why: The coordinator is never in doubt. Its log decides.
    - answer: Whatever most participants prefer
      why: Two-phase commit does not use majorities.
  scenario: two-phase-commit
  variant: nobody-told

- id: commit-point
  question: In two-phase commit, at which moment does it become certain that the transaction commits?
  right: When the coordinator’s commit record is on disk
  why: From then on, the coordinator sends Commit even after a crash.
  wrong:
    - answer: When the last participant has sent its yes vote
      why: The coordinator can still time out or crash, and then abort.
    - answer: When the first participant has applied the changes
      why: The decision was already final before Commit was sent.
    - answer: When the last Ack has arrived
      why: The Acks only let the coordinator stop resending.
  scenario: two-phase-commit-normal-operation

- id: message-count
  question: A coordinator and four other nodes, the participants, commit a transaction by two-phase commit without faults. How many messages do they send, if the final Acks are not counted?
  right: '12'
  why: Each of the four participants gets a Prepare, sends a vote and gets the decision.
  wrong:
    - answer: '8'
      why: This counts only two of the three kinds of message.
    - answer: '16'
      why: This includes the four Acks.
    - answer: '15'
      why: The coordinator sends no messages to itself.

- id: peer-has-not-voted
  question: In two-phase commit, the coordinator has crashed. A participant in doubt asks another participant, which has not voted yet. What can they safely do?
  right: Both can abort.
  why: The second one can still refuse, and then the coordinator cannot have decided to commit.
  wrong:
    - answer: Both can commit.
      why: The coordinator or a third participant may have aborted.
    - answer: They can only wait for the coordinator.
      why: That is necessary only if all reachable participants are in doubt.
    - answer: Only the second can abort.
      why: Once it has aborted, the first one knows that no commit is possible.
