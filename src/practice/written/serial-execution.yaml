- id: fast-reads
  question: >-
    A shard has three replicas, which run the same transactions one at a time, in the leader’s order. The leader runs
    a write at once, and acknowledges it when all replicas have run it. If a partition cuts off the leader, it shuts
    down after a timeout, and only then do the other two continue. A developer argues: “Transactions never overlap, so
    the leader can respond to a read as soon as it has run.” Refute this with an execution, and name the anomaly. Give
    a repair, explain why it works, and state its cost.
  answer:
    - >-
      A partition separates the leader, S1, from S2 and S3. Before its timeout, S1 runs Ana’s order for seat 2, but
      cannot replicate it. It then runs a read, and responds that seat 2 belongs to Ana. S1 shuts down. S2 and S3
      continue without the order, and sell seat 2 to Ben.
    - >-
      The read returned a write that never committed, which is a dirty read. Serial execution ensures that earlier
      writes have run on the leader, but not that they are committed.
    - >-
      The leader must delay the response to a read until all writes before it are replicated. Any new leader then has
      every write that the read saw. A read that follows a write can now wait for a round trip to the replicas, and
      gets no response during the partition.
  points:
    - The leader runs a write that does not reach the other replicas, and a read returns that write.
    - The other replicas continue without the write.
    - The anomaly is a dirty read, which is a read of uncommitted data.
    - The repair lets a read return only replicated writes, which survive a failover.
    - The answer states a cost of its repair, such as slower reads or keeping old versions.
  run: scenario:reads-during-a-partition
  shows: >-
    A client reads that seat 2 is Ana’s from a leader that is cut off, and the new leader then gives seat 2 to Ben.
