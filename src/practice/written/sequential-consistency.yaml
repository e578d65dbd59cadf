- id: write-returns-early
  question: >-
    Each client of a store stays with one replica. A read returns the replica’s local value. A write is sent by
    total order broadcast, and replicas apply it on delivery. The write returns once the client’s own replica has
    applied it. All keys start at 0, and nothing fails. Explain why this store is sequentially consistent, and give
    an execution that is not linearizable. Then show that sequential consistency breaks if a write returns as soon
    as it is sent.
  answer:
    - >-
      Order the writes as the broadcast delivers them. Put each read after the last write that its replica had
      applied, keeping reads at the same place in the order of their calls. Each read then returns the latest write
      to its key. A client waits for its own writes, and its replica only moves forward, so this order respects
      program order.
    - >-
      Ana’s write of x = 1 returns at S1. Ben then reads x = 0 at S2, which has not delivered the write yet. This
      violates real-time order, so it is not linearizable.
    - >-
      After the change, Ana can write x = 1 and then read x = 0, because her replica has not delivered her write
      yet. Program order puts the only write before her read, so every legal order requires the result 1.
  points:
    - >-
      The total order has the writes in broadcast order, and each read after the writes that its replica had applied.
    - This order respects program order, because a client waits for its writes and its replica only moves forward.
    - >-
      In the first execution, a read at a lagging replica misses a write that had completed or had already been read.
    - >-
      The second execution has no legal order that respects program order, for example because a client misses its
      own write.
