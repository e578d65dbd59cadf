- id: drop-each-force
  question: >-
    A database uses undo/redo logging. It may write a changed page to disk at any time, before or after the commit. A
    crash erases memory, but not the disk. T moves 10 from x to y, which both start at 50 and are on different pages.
    Consider two separate changes: (a) a page may be written before its log records are on disk; (b) a commit is
    acknowledged before its commit record is on disk. For each, give an execution with a crash, the values after
    recovery, and the ACID property that is violated. Can change (b) alone leave half of the transfer? Explain.
  answer:
    - >-
      (a) T sets x = 40, and that page is written to disk. The server crashes while the log record is still in memory.
      Recovery has no old value to restore, so it ends with x = 40 and y = 50. This violates atomicity.
    - >-
      (b) T changes both items and is acknowledged. The server crashes before the commit record is on disk. Recovery
      treats T as unfinished, and ends with x = 50 and y = 50. This violates durability.
    - >-
      Change (b) cannot leave half of the transfer. The log is written in order, so if the commit record is on disk,
      both updates are in the log and are redone. Otherwise, the write-ahead rule ensures that every change on disk
      has a log record, and is undone.
  points:
    - In (a), one page reaches the disk without its log record, so recovery leaves only one item changed.
    - Change (a) violates atomicity.
    - In (b), a crash after the acknowledgement loses the commit record, so recovery leaves x = 50 and y = 50.
    - Change (b) violates durability.
    - >-
      Change (b) cannot leave half of the transfer, because every change on disk is still logged, so recovery undoes
      or redoes all of T.
  run: scenario:snapshots-and-command-logs?variant=async
  shows: >-
    Change (b) is shown with a command log of seat orders: all servers crash, and two acknowledged orders are missing
    after recovery.
