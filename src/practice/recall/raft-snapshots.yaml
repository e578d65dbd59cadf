- id: which-entries
  question: A Raft server has 100 log entries. It knows that 90 are committed, and has applied 80. What is the highest log index that a snapshot of its current state can replace?
  right: '80'
  why: The state contains the effects of only the applied entries.
  wrong:
    - answer: '90'
      why: The effects of entries 81 to 90 would be lost.
    - answer: '100'
      why: Entries 91 to 100 are not applied, and may still be overwritten.
    - answer: '79'
      why: The last applied entry can go too, because the snapshot records its index and term.

- id: lagging-follower
  question: A Raft leader has a snapshot up to index 80, and entries 81 to 100. A follower’s log ends at index 10. How does the follower catch up?
  right: It gets the snapshot, and then entries 81 to 100.
  why: The snapshot replaces the entries that the leader has discarded.
  wrong:
    - answer: It gets entries 11 to 100, rebuilt by the leader.
      why: A state does not reveal the commands that produced it.
    - answer: It gets only entries 81 to 100.
      why: The consistency check fails, because it lacks entry 80.
    - answer: It takes its own snapshot up to index 80.
      why: It has not applied those entries.
  scenario: raft-log-compaction
  variant: fixed

- id: matching-suffix
  question: A Raft follower has entries 1 to 60 and a commitIndex of 40. A delayed snapshot from its leader ends at index 50, with the same term as the follower’s entry 50. What must happen to entries 51 to 60?
  right: The follower keeps them, and applies them once committed.
  why: The leader may already have counted them toward a majority.
  wrong:
    - answer: The follower discards them, and the snapshot replaces its log.
      why: That could delete a copy of a committed entry.
    - answer: The follower applies them at once.
      why: It does not know that they are committed.
    - answer: The follower renumbers them from 1.
      why: Log indexes never change.
  scenario: raft-log-compaction
  variant: delayed-snapshot

- id: no-sessions
  question: Raft snapshots contain the data, but not the client sessions. A follower installs one, and a later log entry is a retry of an append that the snapshot covers. What happens?
  right: The follower diverges, because it applies the append again.
  why: The other servers still have the session, and skip the retry.
  wrong:
    - answer: The consistency check of AppendEntries rejects the entry.
      why: That check compares only an index and a term.
    - answer: All servers apply it twice, and stay identical.
      why: Servers that applied the first entry themselves recognize the retry.
    - answer: The follower skips it, because its index is too low.
      why: The retry is a separate entry with a later index.
  scenario: raft-log-compaction

- id: last-included-term
  question: Why does a Raft snapshot record the index and term of its last entry?
  right: The consistency check for the next entry needs them.
  why: AppendEntries names the index and term of the previous entry.
  wrong:
    - answer: All servers must take snapshots at that index.
      why: Each server takes snapshots independently.
    - answer: They replace currentTerm and votedFor on disk.
      why: Those must still be stored separately.
    - answer: The leader must commit the snapshot in that term.
      why: A snapshot covers entries that are already committed.
