- id: why-current-term
  question: >-
    A Raft leader commits an entry by counting replicas only if the entry is from its current term. Three servers
    start with the same log of one entry, and leaders do not append no-op entries. Explain the rule with an execution
    in which an entry is stored on a majority, but is later overwritten. How can a leader safely commit such an entry,
    and why does that prevent your execution?
  answer:
    - >-
      S1 is the leader of term 2, and appends x at index 2, but only to its own log. S3 wins term 3 with S2’s vote,
      and appends y at index 2, also only to its own log. S1 wins term 4 with S2’s vote, and copies x to S2. A
      majority now stores x, which still has term 2.
    - >-
      S1 crashes. S3’s last term, 3, is higher than S2’s last term, 2. So S2 votes for S3 in term 5, and S3 replaces x
      with y. If S1 had committed x, a committed entry would be lost.
    - >-
      S1 must first replicate an entry of term 4 on a majority, which also commits x. Every majority then includes a
      server whose last term is at least 4. That server rejects S3’s less up-to-date log, so S3 cannot win.
  points:
    - Leaders of two different terms create different entries at the same index.
    - The entry with the lower term reaches a majority, in a term after both.
    - A server with the other entry is elected, because its last term is higher, and overwrites the entry.
    - The leader commits the old entry by replicating a later entry of its own term on a majority.
    - That majority would refuse to vote for the server with the conflicting entry.
  run: scenario:raft-commit-rule
  shows: >-
    With the rule off, S1 commits entry 2 from term 2 in term 4, and S3 wins term 5 and overwrites it on S2.

- id: prove-log-matching
  question: >-
    Prove Raft’s Log Matching property: if two logs have an entry with the same index and term, they are identical up
    to and including that entry. Logs start empty and survive crashes. You may assume that each term has at most one
    leader, and that a leader only appends to its log. State the check on AppendEntries that your proof uses.
  answer:
    - >-
      Only the leader of term t creates entries of term t. It only appends, so it creates at most one entry at index
      i. So the pair (i, t) identifies one entry.
    - >-
      We show by induction on the steps of a run that every log with entry (i, t) agrees up to i with the log that
      this leader had on creating the entry. The property follows. The claim holds for empty logs. Creating an entry
      preserves it, and so does deleting a suffix.
    - >-
      A follower accepts AppendEntries only if it has an entry with prevLogIndex and prevLogTerm, or prevLogIndex is
      0. By the hypothesis, its log then equals the sender’s up to prevLogIndex. It keeps matching entries, deletes a
      conflicting entry and all after it, and appends the missing entries in order. So up to each appended entry, its
      log equals the sender’s log at the time of sending. That log satisfied the claim, so the follower’s log does
      too.
  points:
    - An index and a term identify one entry, because the term’s only leader creates at most one entry per index.
    - A follower accepts entries only if it has the preceding entry, with the same index and term.
    - The proof uses induction with a base case, or a smallest counterexample.
    - The hypothesis and the check together show that the logs also agree before an appended entry.
  run: scenario:raft-log-replication?variant=fixed
  shows: >-
    S3 rejects the new leader’s AppendEntries twice, and accepts entries only when the preceding entry matches.

- id: acknowledge-before-disk
  question: >-
    Raft is changed so that a follower acknowledges new entries while they are only in memory, and writes them to disk
    later. It still writes currentTerm and votedFor to disk before it responds. There are three servers, and the
    network can partition. Give an execution with only one crash and restart in which an acknowledged write is lost.
    Name a safety property of Raft that is violated, and say which step of the argument for it fails.
  answer:
    - >-
      S1 is the leader, and a partition cuts off S3. S1 appends a write e and sends it to S2, which acknowledges it
      from memory. S1 counts two of three servers, commits e and acknowledges it to the client.
    - >-
      S2 crashes before it writes e to disk, and restarts without e. The partition now cuts off S1 instead. S3 starts
      an election in a higher term. Its log is at least as up to date as S2’s, so S2 votes for it. S3 commits another
      entry at e’s index. When the partition heals, S1 deletes e.
    - >-
      This violates Leader Completeness. The proof takes a server that both acknowledged e and voted for the new
      leader, and assumes that it still had e when it voted. The two majorities do overlap in S2, but S2 has forgotten
      e.
  points:
    - The leader commits a write with the acknowledgement of one follower, while the other follower lacks the entry.
    - The first follower crashes and restarts without the entry.
    - The two servers without the entry elect a leader, which replaces the entry.
    - The answer names Leader Completeness or State Machine Safety.
    - The argument fails because the server in both majorities no longer has the entry when it votes.
  run: scenario:raft-deferred-fsync
  shows: >-
    S2 restarts with an empty log and votes for S3, which replaces the acknowledged write x = 2.
