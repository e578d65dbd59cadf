- id: next-primary
  question: Viewstamped Replication runs on replicas 0 to 4. The primary of view 6 crashes. Which replica is the primary of view 7?
  right: Replica 2, whatever its log contains
  why: The primary is the view-number modulo the number of replicas.
  wrong:
    - answer: The replica with the most up-to-date log
      why: The new primary gets the best log from the others.
    - answer: The replica that times out first
      why: It starts the view change, but does not become the primary for that reason.
    - answer: Replica 4, which has the highest ID
      why: That is the bully algorithm’s rule.

- id: select-log
  question: A new primary in Viewstamped Replication has three logs, from five replicas. Their latest normal views and lengths are (2, 9), (3, 6) and (3, 7). Which does it select?
  right: The log from view 3 with 7 operations
  why: The latest normal view is compared first, and then the length.
  wrong:
    - answer: The log from view 2 with 9 operations
      why: It can lack operations that view 3 committed.
    - answer: The log from view 3 with 6 operations
      why: Operation 7 may have been committed.
    - answer: Its own log, whichever of the three it is
      why: Its own log may be behind.
  scenario: viewstamped-replication-view-change

- id: prepare-oks
  question: Viewstamped Replication runs on seven replicas. From how many backups does the primary need PREPARE-OK to commit an operation?
  right: '3'
  why: With the primary itself, that is a majority of four.
  wrong:
    - answer: '4'
      why: The primary’s own copy counts too.
    - answer: '6'
      why: One crashed backup would then block all operations.
    - answer: '1'
      why: A view change could miss both copies.

- id: skip-recovery
  question: In Viewstamped Replication with three replicas, only the primary and one backup have a committed write. That backup restarts with an empty log and skips recovery. The primary is then cut off. What can happen?
  right: The next view starts without the write.
  why: The two backups are a majority, and neither has the write.
  wrong:
    - answer: The view change waits for the old primary’s log.
      why: Any two logs are enough for a view change.
    - answer: The restarted backup reads the write from its disk.
      why: The log is kept only in memory.
    - answer: The other backup supplies the write.
      why: It never received the write.
  scenario: viewstamped-replication-recovery

- id: recovery-nonce
  question: Why does a recovering replica in Viewstamped Replication put a nonce in its RECOVERY message?
  right: To reject delayed responses to an earlier recovery
  why: They could contain a state older than the one that it lost.
  wrong:
    - answer: To prove its identity to the other replicas
      why: The protocol tolerates only crashes.
    - answer: To select the next primary at random
      why: The view-number determines the primary.
    - answer: To detect a client’s repeated requests
      why: The client table does that.
  scenario: viewstamped-replication-recovery
  variant: old-nonce
