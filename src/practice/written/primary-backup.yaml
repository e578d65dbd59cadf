- id: votes-without-log-check
  question: >-
    Three servers use primary-backup replication. The primary acknowledges a write once two servers, including
    itself, have stored it. A backup becomes the primary of a new term with two votes, including its own, and the
    other servers then adopt its log. Each server votes once per term. A programmer removes the rule that a server
    votes only for a candidate whose log is at least as up to date as its own. Give an execution that loses an
    acknowledged write. Can a term now have two primaries? Explain why the rule prevents the loss at the first
    failover.
  answer:
    - >-
      The primary S1 and the backup S2 store a write, and S1 acknowledges it. The copy to S3 is lost, and S1
      crashes. S3 starts an election and gets S2’s vote. S3 becomes the primary without the write. S2 adopts S3’s
      log and rolls the write back, so it is lost.
    - >-
      A term still has at most one primary. Any two majorities share a server, and that server votes only once in
      the term.
    - >-
      The two servers that stored the write and the two voters that a candidate needs also share a server. Before
      the first failover, every log is a prefix of S1’s log, so a log without the write is less up to date. With the
      rule, the shared server rejects such a candidate. So the winner has the write.
  points:
    - In the execution, a write is acknowledged while one backup lacks it.
    - That backup wins the election, and the write is rolled back.
    - A term has at most one primary, because majorities overlap and each server votes once.
    - >-
      With the rule, every majority of voters includes a server that has the write and rejects a candidate without
      it.
  run: scenario:failover-to-a-stale-replica?variant=majority-only
  shows: >-
    S2 votes for the stale S3 and rolls back three acknowledged writes that a majority had stored, although this run
    replicates asynchronously.
