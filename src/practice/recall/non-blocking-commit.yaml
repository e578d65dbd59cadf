- id: pre-commit-meaning
  question: In three-phase commit, what does a participant learn from PRE-COMMIT?
  right: All participants have voted yes.
  why: The coordinator sends it only after it has all the yes votes.
  wrong:
    - answer: All participants are pre-committed.
      why: The others may not have received PRE-COMMIT yet.
    - answer: The transaction has already committed.
      why: It can still abort if all pre-committed nodes crash.
    - answer: The coordinator is suspected of a crash.
      why: PRE-COMMIT is a part of every successful run.
  scenario: three-phase-commit

- id: all-uncertain
  question: In three-phase commit, timeouts are accurate and there is no partition. The coordinator crashes. All running participants have voted yes, but none has received PRE-COMMIT. What does the termination protocol do?
  right: It aborts the transaction.
  why: No node can have committed while a running participant is uncertain.
  wrong:
    - answer: It commits the transaction.
      why: A crashed node may have voted no or aborted.
    - answer: It waits for the coordinator to restart.
      why: Two-phase commit would block here, but three-phase commit does not.
    - answer: It asks everyone to vote again.
      why: The participants’ states are enough to decide.

- id: partition
  question: In three-phase commit without quorums, the coordinator crashes. A partition separates the only pre-committed participant from the uncertain ones. What happens when both sides time out?
  right: One side commits, and the other aborts.
  why: Each side assumes that the other has crashed, and decides from its own states.
  wrong:
    - answer: Both sides block until the partition heals.
      why: The protocol treats a timeout as a crash, and continues.
    - answer: Both sides commit.
      why: The uncertain side sees no pre-committed participant, so it aborts.
    - answer: Both sides abort.
      why: The pre-committed participant finishes the commit.
  scenario: three-phase-commit-partition

- id: leader-crashes
  question: In two-phase commit over Paxos groups, the decision to commit is chosen in the coordinator’s group. Its leader crashes before it sends the decision. A majority of every group is running. What happens?
  right: A new leader finds the decision and sends it.
  why: A chosen value survives a change of leader.
  wrong:
    - answer: All wait for the old leader to restart.
      why: The other replicas can replace it.
    - answer: A new leader aborts the transaction.
      why: It must keep the decision that was chosen.
    - answer: The participants time out and abort.
      why: A yes vote is still binding.
  scenario: two-phase-commit-over-paxos
  variant: decision-survives

- id: what-commit-needs
  question: A transaction spans three Paxos groups of three servers each, and uses two-phase commit. Whose agreement does a commit need?
  right: A majority of each of the three groups
  why: Every group must vote yes, and a majority of a group can record its vote.
  wrong:
    - answer: A majority of each of any two of the groups
      why: Atomic commit needs a yes from every group.
    - answer: Any five of the nine servers, in any groups
      why: Five servers may include none from one group.
    - answer: All three servers of each of the three groups
      why: Replication lets each group continue without one server.
