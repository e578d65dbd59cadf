- id: read-one-write-all
  question: >-
    A key has three replicas. A client sends each request to all three, and waits for R responses to a read or W
    acknowledgments of a write. One writer numbers the versions. A read returns the highest version that it receives,
    and does not write back. Compare R = 1, W = 3 with R = W = 2. Explain whether a read can miss a completed write,
    how one slow replica affects latency, and what still works after one crash. With W = 3, a write times out after
    that crash. Explain whether a read can return its value.
  answer:
    - >-
      In both configurations, R + W = 4 > 3. So every read quorum overlaps every write quorum, and a read cannot
      miss a completed write.
    - >-
      With R = 1 and W = 3, a read waits only for the fastest replica, but the slow replica delays every write. With
      R = W = 2, both operations wait for the second fastest replica, so the slow replica delays neither.
    - >-
      After one crash, two replicas respond. With R = 1 and W = 3, reads work, but no write completes. With R = W =
      2, both operations work.
    - >-
      A read can return the value of the write that timed out. The two running replicas may have stored it, and a
      timeout does not undo that.
  points:
    - Neither configuration misses a completed write, because the quorums overlap.
    - One slow replica delays only the writes with W = 3.
    - One crash blocks the writes with W = 3, and no other operation.
    - A read can return the value, because replicas that stored the write do not undo it.
  run: scenario:read-and-write-quorums?variant=r1-w3
  shows: >-
    With R = 1 and W = 3, the write of x = 3 cannot complete after S2 crashes, but S1 and S3 store it and reads
    still succeed.
- id: prove-overlap
  question: >-
    A key has N fixed replicas, and its only writer gives the writes increasing versions. A replica keeps the
    highest version that it has received on disk, and acknowledges after storing it. A write completes when W
    replicas have acknowledged it. A read returns the highest version among the responses of any R replicas. Delays
    have no bound. Prove that if R + W > N, a read that starts after a write has completed returns that write or a
    newer one. Show that this fails for all R, W ≥ 1 with R + W ≤ N.
  answer:
    - >-
      Let the write have version v. The W replicas that acknowledged it and the R replicas that respond to the read
      cannot be disjoint, because that would need R + W > N replicas. So some replica s is in both sets.
    - >-
      Replica s had at least version v when it acknowledged, which was before the read started. Its version never
      decreases, so it responds with at least v. The read returns the highest version among its responses, which is
      therefore at least v.
    - >-
      If R + W ≤ N, suppose that the latest write reaches exactly W replicas and completes, while its other messages
      are delayed. N − W ≥ R replicas still have an older version. If R of these respond first to a later read, it
      returns a stale value.
  points:
    - By counting, the read quorum and the write quorum share a replica.
    - >-
      That replica acknowledged before the read and never lowers its version, so it responds with that version or a
      higher one.
    - The read picks the highest version, so older responses do not matter.
    - For R + W ≤ N, the execution has a read quorum that the completed write has not reached.
  run: scenario:read-and-write-quorums?variant=fixed
  shows: >-
    With N = 3 and R = W = 2, Ben’s read after the completed write gets x = 1 from S3 and x = 2 from S2, and returns
    the newer version.
- id: versions-from-clocks
  question: >-
    A store has N = 3 replicas and the quorum sizes R = W = 2. A replica keeps the highest version and acknowledges
    every write. A read returns the highest version in its quorum. A writer first asks two replicas for their
    versions and chooses a higher one. To save this round trip, a programmer uses the writer’s clock as the version
    instead. Clocks are not synchronized. Give an execution without concurrent operations in which a read misses the
    last completed write. Does R = W = 3 help? Explain why the original rule prevents this.
  answer:
    - >-
      Ana’s clock is 5 s ahead, and Ben’s is correct. At time 1 s, Ana writes x = old with version 6, and all
      replicas store it. At time 2 s, Ben writes x = new with version 2. The replicas acknowledge his write but keep
      version 6. After his write has completed, a read returns old.
    - >-
      R = W = 3 does not help. The same execution is possible, because Ben’s write loses at every replica. The
      quorums already overlap, but the versions are in the wrong order.
    - >-
      With the original rule, the two replicas that Ben asks include one of the two that acknowledged Ana’s
      completed write. So he sees at least her version and chooses a higher one, and later reads prefer his write.
  points:
    - Because of clock skew, the later of two writes gets the lower version.
    - The later write is acknowledged, but a read after it returns the earlier value.
    - Larger quorums do not help, because they do not change the order of the versions.
    - >-
      The original first phase overlaps the quorum of every completed write, so a later write gets a higher version.
  run: scenario:quorums-with-timestamps
  shows: >-
    Ana’s clock is 5 s ahead, so the replicas acknowledge and discard Ben’s later write, and a read returns her
    older value.
