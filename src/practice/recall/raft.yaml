- id: vote-by-last-term
  question: A Raft follower’s log has entries with the terms 1, 1, 3. It has not voted in term 5. A candidate for term 5 has a log with the terms 1, 1, 2, 2, 2. What happens to its vote request?
  right: It is rejected, because the candidate’s last term is lower.
  why: Last terms are compared first, and 2 is below 3.
  wrong:
    - answer: It is granted, because the candidate’s log is longer.
      why: Length counts only if the last terms are equal.
    - answer: It is granted, because the follower has not voted.
      why: The candidate’s log must also be at least as up to date.
    - answer: It is rejected, because the logs conflict at index 3.
      why: A conflict alone is no reason. A candidate with the terms 1, 1, 4 would get the vote.

- id: old-term-entry
  question: The Raft leader of term 4 has copied an uncommitted entry from term 2 to a majority. No entry from term 4 exists yet. What may the leader do with the old entry?
  right: Commit it once a majority stores an entry from term 4
  why: Until then, a server with a last entry from term 3 could win an election and overwrite it.
  wrong:
    - answer: Commit it now, because a majority of the servers stores it
      why: A leader counts replicas only for entries from its own term.
    - answer: Change its term to 4 and then commit it
      why: An entry keeps its term forever.
    - answer: Delete it, because its term is over
      why: A leader never deletes entries from its own log.
  scenario: raft-commit-rule

- id: minority-leader
  question: A partition leaves the leader of five Raft servers with one follower. A client sends a write to this leader, and to no other server. What happens while the partition lasts?
  right: The leader only appends it, because it lacks a majority.
  why: Committing takes three of the five servers.
  wrong:
    - answer: The leader commits it, because all reachable servers store it.
      why: A majority counts all servers, reachable or not.
    - answer: The leader commits it, and undoes it after the partition.
      why: A committed entry is never undone.
    - answer: The three other servers commit it.
      why: They never receive it from this leader.
  scenario: raft-log-replication
  variant: fixed

- id: forgotten-vote
  question: A Raft server keeps votedFor only in memory. It votes, crashes and restarts within one term. What can happen?
  right: Two leaders are elected in that term.
  why: The server can vote a second time, and so be part of two majorities.
  wrong:
    - answer: Its first vote is withdrawn, and that leader steps down.
      why: The first candidate has already counted the vote.
    - answer: The election is slower, but stays safe.
      why: Election Safety depends on one vote per server and term.
    - answer: Its term decreases by one.
      why: The term is stored separately, and is still on disk.

- id: six-servers
  question: How many crashed servers can a Raft cluster of six tolerate while it still commits new entries?
  right: '2'
  why: A majority of six is four, so six servers tolerate no more crashes than five.
  wrong:
    - answer: '3'
      why: Three of six are not a majority.
    - answer: '1'
      why: Four servers are still a majority.
    - answer: '5'
      why: One server cannot tell crashes from a partition, so it must not commit alone.

- id: equal-timeouts
  question: All Raft servers use the same fixed election timeout, and the leader crashes. What is the risk?
  right: Votes split repeatedly, so no leader is elected.
  why: Servers that time out together each vote for themselves.
  wrong:
    - answer: Two candidates both become the leader of the same term.
      why: Each server still votes only once per term.
    - answer: A server without a committed entry wins the election.
      why: The comparison of logs does not depend on timeouts.
    - answer: Followers apply uncommitted entries.
      why: Timing affects only Raft’s liveness.
  scenario: raft-leader-election
