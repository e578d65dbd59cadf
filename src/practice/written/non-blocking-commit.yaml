- id: decide-on-timeout
  question: >-
    Three-phase commit runs with two participants in a synchronous system without partitions. Crashed nodes do not
    restart. A designer replaces the termination protocol with a local rule: on a timeout, a participant commits if it
    has received PRE-COMMIT, and otherwise aborts. Give an execution with one crash that violates atomicity. What does
    the real termination protocol do in that execution? Explain why it may safely abort if all running participants
    are uncertain, even though it cannot ask the crashed nodes.
  answer:
    - >-
      S2 and S3 vote yes. The coordinator crashes while it sends PRE-COMMIT, and the message reaches only S2. Both
      participants time out. S2 commits and S3 aborts, which violates atomicity.
    - >-
      In the termination protocol, a new coordinator collects the states of all running participants. S2 is
      pre-committed and S3 is uncertain. So it sends PRE-COMMIT to S3, waits for the ACK, and then commits at both.
    - >-
      Every coordinator commits only after each participant has acknowledged PRE-COMMIT or timed out. In this system,
      a timeout proves a crash. So no node commits while a running participant is uncertain. If the running
      participants are all uncertain, not even a crashed node has committed, and aborting contradicts no decision.
  points:
    - The coordinator crashes after PRE-COMMIT has reached only one participant, so one commits and the other aborts.
    - In the termination protocol, a new coordinator collects the states of the running participants.
    - It first makes the uncertain participant pre-committed, and then both commit.
    - >-
      No node commits until all running participants are pre-committed, so if they are uncertain, no crashed node has
      committed.
  run: scenario:three-phase-commit
  shows: >-
    The coordinator’s PRE-COMMIT reaches only S2, which runs the real termination protocol and pre-commits S3 before
    both commit.
