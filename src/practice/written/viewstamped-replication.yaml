- id: truncate-before-transfer
  question: >-
    Three replicas run Viewstamped Replication. S1, S2 and S3 are the primaries of views 0, 1 and 2. Suppose that a
    replica that has missed START-VIEW does this when it learns of the new view: it enters that view with status
    normal, truncates its log to its commit-number, and then requests the missing operations. Messages can be lost,
    and at most one replica crashes. Give an execution that loses a committed operation, using the rule by which a new
    primary selects its log. How would you repair the state transfer?
  answer:
    - >-
      In view 0, all replicas store operation x, and S1 commits it. A partition cuts off S1 before the backups learn
      of the commit, so S3’s commit-number is still 0.
    - >-
      S2 and S3 change to view 1, but the START-VIEW to S3 is lost. S3 learns of view 1 from S2’s next message. It
      enters the view and truncates its log, which deletes x. S2 crashes before it sends the missing operations, and
      the partition heals.
    - >-
      S1 and S3 change to view 2. The new primary selects the log with the highest latest normal view, and uses length
      only to break ties. So S3’s empty log from view 1 wins over S1’s log from view 0, and x is lost.
    - >-
      To repair this, a replica must keep its log and its latest normal view until the new state arrives. It then
      replaces both in one step.
  points:
    - An operation is committed, but some replica’s commit-number does not cover it yet.
    - >-
      That replica enters a later view without the operation, and another view change starts before its state transfer
      ends.
    - Its log is selected because it has the highest latest normal view, so the operation is lost.
    - >-
      In the repair, a replica neither truncates its log nor counts as normal in the new view until it has that view’s
      log.
  run: scenario:viewstamped-replication-view-change?variant=early-truncation
  shows: >-
    S3 truncates its log in view 1, and starts view 2 with that empty log, so the acknowledged write x = 1 is lost.
