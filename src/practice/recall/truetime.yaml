- id: end-of-wait
  question: A Spanner coordinator has chosen the commit timestamp 50. Which result of TT.now(), as [earliest, latest], is the first of these that lets it acknowledge the commit?
  right: '[51, 59]'
  why: The commit wait ends when earliest is above the timestamp.
  wrong:
    - answer: '[43, 51]'
      why: The true time may still be 43.
    - answer: '[47, 55]'
      why: The midpoint has passed 50, but the true time may not have.
    - answer: '[59, 67]'
      why: This is safe, but the wait could have ended earlier.

- id: larger-uncertainty
  question: TrueTime’s uncertainty grows from 4 ms to 100 ms, and its intervals still contain the true time. What happens in Spanner?
  right: Commits only take longer.
  why: The commit wait grows to about 200 ms.
  wrong:
    - answer: Commits are as fast as before, but can be misordered.
      why: The wait adapts to the uncertainty.
    - answer: Read-only transactions start to take locks.
      why: They never take locks.
    - answer: Replicas of a group can diverge.
      why: Paxos keeps the replicas’ logs identical.

- id: no-wait
  question: Servers take commit timestamps from imperfect clocks, and skip the commit wait. T2 starts on another server after T1 has been acknowledged. What can happen?
  right: T2 gets a lower timestamp than T1.
  why: T1’s timestamp can still be in the future for T2’s clock.
  wrong:
    - answer: T2 waits forever for T1’s locks.
      why: T1 has finished and released its locks.
    - answer: T1 commits on only some of its servers.
      why: Atomicity comes from two-phase commit, and not from the wait.
    - answer: T2 aborts T1.
      why: T1 has already committed.
  scenario: truetime-and-commit-wait

- id: lagging-replica
  question: A read-only transaction in Spanner has timestamp 80. It reads from a replica whose safe time is 70. What does the replica do?
  right: It waits until its safe time is at least 80.
  why: It may still lack writes with timestamps between 70 and 80.
  wrong:
    - answer: It returns the latest version that it has now.
      why: That could miss a write that belongs to the snapshot.
    - answer: It takes a shared lock, and then reads.
      why: Read-only transactions take no locks.
    - answer: It lowers the timestamp to 70.
      why: The read could then miss a transaction that finished before it started.

- id: why-not-lamport
  question: Why are Lamport clocks not enough for external consistency?
  right: They miss orderings that arise outside the system.
  why: A user can see T1 finish and then start T2, without any message between the servers.
  wrong:
    - answer: They can decrease when a message arrives late.
      why: A Lamport clock never decreases.
    - answer: They need a bound on message delays.
      why: They make no timing assumption.
    - answer: They need one entry for each server.
      why: That describes vector clocks.
