- id: write-ahead-rule
  question: A database uses undo/redo logging. What must be on disk before a changed page is written there?
  right: The log records of the page’s changes
  why: Without them, recovery could not undo an uncommitted change.
  wrong:
    - answer: The commit records of all transactions that changed it
      why: With a steal policy, uncommitted changes may be written.
    - answer: A checkpoint that lists the page
      why: Checkpoints only shorten recovery.
    - answer: All pages that were changed earlier
      why: Pages can be written in any order.

- id: recover-values
  question: Log records have the form (transaction, item, old value, new value). After a crash, the log is (T1, x, 3, 4), (T2, y, 7, 8), (T2, commit). What are the values after recovery?
  right: x = 3 and y = 8
  why: T1 has no commit record and is undone. T2 is redone.
  wrong:
    - answer: x = 4 and y = 8
      why: T1 did not commit, so its change is undone.
    - answer: x = 3 and y = 7
      why: T2’s commit record is in the log, so its change must survive.
    - answer: x = 4 and y = 7
      why: This keeps the uncommitted change and loses the committed one.

- id: crash-after-commit-record
  question: A server forces a transaction’s commit record to its redo log. It crashes before it writes any data page or responds to the client. What happens to the transaction?
  right: Recovery redoes its changes.
  why: The transaction committed when its commit record reached the disk.
  wrong:
    - answer: Recovery undoes it, because the client got no response.
      why: The commit record decides, and not the response.
    - answer: It is lost, because no page was written.
      why: The log contains the new values.
    - answer: It stays in doubt until the client retries.
      why: The commit record leaves no doubt.

- id: no-steal-no-force
  question: A database never writes uncommitted changes to its data pages on disk, and does not write those pages at commit. What must recovery be able to do?
  right: Redo, but not undo
  why: Committed changes may be missing on disk, but no uncommitted change is there.
  wrong:
    - answer: Undo, but not redo
      why: 'That fits the opposite policy: steal and force.'
    - answer: Both undo and redo
      why: Undo is needed only if uncommitted changes can reach the data pages.
    - answer: Neither of the two
      why: Committed changes may exist only in the log.

- id: asynchronous-log
  question: A database acknowledges each transaction first, and writes its log to disk a little later. What happens if all its servers lose power?
  right: The latest acknowledged transactions can be lost.
  why: Their log records were still only in memory.
  wrong:
    - answer: Only unacknowledged work can be lost.
      why: That needs the log to be forced before the acknowledgment.
    - answer: All work since the checkpoint is lost.
      why: The part of the log that reached the disk is replayed.
    - answer: The replicas restore whatever the log lacks.
      why: They have lost their memory too.
  scenario: snapshots-and-command-logs
  variant: async
