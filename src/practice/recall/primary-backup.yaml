- id: async-failover
  question: A primary replicates asynchronously. It acknowledges a write and crashes before it has sent the write to a backup. A backup takes over. What happens to the write?
  right: It is missing at the new primary, although it was acknowledged.
  why: Only the crashed primary has it.
  wrong:
    - answer: The client notices, and retries it at the new primary.
      why: The client got an OK, so it has no reason to retry.
    - answer: The new primary recovers it from the other backups.
      why: No backup received it.
    - answer: It is in the new primary’s log, but not yet applied.
      why: It never left the old primary.
  scenario: asynchronous-replication

- id: partition
  question: A backup promotes itself whenever the primary’s heartbeats stop, and a primary acknowledges writes without waiting. A partition separates the two, with clients on both sides. What happens?
  right: Their states diverge, because both servers accept writes.
  why: This is split brain. A timeout cannot tell a crash from a partition.
  wrong:
    - answer: The old primary learns of the promotion and steps down.
      why: No message crosses the partition.
    - answer: Neither server accepts writes until the partition heals.
      why: Neither server waits for the other.
    - answer: The backup stays passive, because the primary is running.
      why: The backup cannot know that.
  scenario: split-brain-and-majorities

- id: servers-needed
  question: Servers elect their primary by majority vote, without an outside service. How many servers are needed to tolerate two crashes?
  right: '5'
  why: The three remaining servers are a majority of five.
  wrong:
    - answer: '3'
      why: That is enough only with reliable failure detection or an outside view server.
    - answer: '4'
      why: Two of four servers are not a majority.
    - answer: '7'
      why: 3f + 1 servers are needed for Byzantine faults.

- id: retry-after-failover
  question: A primary replicates “add 10” to its backup, and crashes before it responds. The client retries at the new primary. What prevents a second addition?
  right: The request ID was replicated with the write.
  why: The new primary recognizes the retry and returns the earlier result.
  wrong:
    - answer: The new primary has a higher term.
      why: Terms reject an old primary’s messages, and not a client’s retries.
    - answer: The backup discards all writes that the client has no OK for.
      why: The backup cannot know which responses reached the client.
    - answer: The replication was synchronous.
      why: That ensures that the backup has the write, but does not identify a retry.

- id: old-primary-read
  question: A primary is cut off and replaced without noticing. It serves reads from its own state, without a lease. What can a client that still reaches it observe?
  right: A value that an acknowledged write has replaced
  why: The new primary’s writes do not reach the old primary.
  wrong:
    - answer: An error, because the primary’s term is too old
      why: The old primary has not seen the newer term.
    - answer: A redirect to the new primary
      why: The old primary does not know that there is one.
    - answer: Only current values, if all writes are synchronous
      why: Synchronous writes stop it from acknowledging writes, but not from serving reads.
