- id: snapshot-past-applied
  question: >-
    A Raft follower has the log entries 1 to 8, each of which adds 1 to a counter that starts at 0. Only entries 1 to
    5 are committed, and it has applied those. To save space, it stores its current state as a snapshot with
    lastIncludedIndex = 8, and discards the whole log. What goes wrong if entries 6 to 8 are later committed? Would it
    be safe to apply them just before the snapshot instead? Justify your answer. Then state the correct rule, and
    explain why it is safe.
  answer:
    - >-
      The snapshot holds the value 5, but claims to cover eight entries. The follower continues with entry 9, and
      never applies entries 6 to 8. At index 8, its counter is 5, while the other servers have 8.
    - >-
      Applying them first is not safe either. They are not committed, so a new leader may lack them and commit other
      commands at those indexes. The follower can delete log entries, but cannot remove their effects from a snapshot.
      It has then applied different commands than the other servers, which violates State Machine Safety.
    - >-
      A snapshot must replace exactly the applied entries, here 1 to 5, and the later entries must stay in the log.
      Applied entries are committed, so they never change. The state machine is deterministic, so loading the snapshot
      gives the same state as replaying them.
  points:
    - The follower never applies entries 6 to 8, so its state differs from that of the other servers.
    - Applying them early is unsafe, because a new leader may replace them while their effects stay in the snapshot.
    - The snapshot may replace only committed and applied entries, here 1 to 5.
    - Committed entries never change, so such a snapshot always equals a replay of the log up to its index.
  run: rule:raft/snapshot-only-applied
  shows: >-
    In a shorter log with other commands, a server discards more than it has applied, so its snapshot differs from a
    replay of the entries that it replaces.
