- id: write-all-is-not-enough
  question: >-
    A register starts at 0 and has three replicas. Its only writer sends each write to all three, and the write
    completes when all have acknowledged it. A replica applies a write on arrival. A read returns the value of any
    one replica. Delays vary, but nothing fails. A designer says: “Every read sees all completed writes, so the
    register is linearizable.” Define linearizability, and explain with a history of this register why the designer
    is wrong.
  answer:
    - >-
      A history is linearizable if its operations have a total order with two properties. Each read returns the
      latest write before it, or else the initial value. And if one operation responds before another is called, it
      comes first. The register is linearizable if all its histories are.
    - >-
      Ana writes 1. The write reaches S1 and S2 quickly, but its message to S3 is slow. Ben reads 1 from S2. After
      his read has returned, Chi reads 0 from S3. Then Ana’s write reaches S3 and completes.
    - >-
      Ben read 1, so the write must precede his read. His read precedes Chi’s in real time. So the write precedes
      Chi’s read, which would have to return 1. No valid order exists, although no read missed a completed write.
  points:
    - The definition requires one order of all operations in which each read returns the latest write.
    - The order must respect real time, or each operation must take effect between its call and its response.
    - >-
      During a write, one read returns the new value, and a read that starts afterward returns the old value from
      another replica.
    - No order fits, because the write would have to be before the first read and after the second.
  run: scenario:linearizability
  shows: While a write of 1 waits for the third replica, one client reads 1 and another client afterward reads 0.
- id: prove-log-order
  question: >-
    Replicas of a deterministic object start in the same state and agree on one log, whose decided entries never
    change. Every operation, including a read, is put in the log exactly once, after its call. A replica responds
    only when the operation’s position and all earlier positions are decided, and it has executed them in order.
    Prove that every history in which all operations complete is linearizable. Which part of the proof fails if a
    replica instead serves reads at once from its local state?
  answer:
    - >-
      Order the operations by their positions in the log. This is a total order, because each operation has exactly
      one position, which is the same at all replicas.
    - >-
      The order is legal. Each result comes from executing the log up to that operation, from the initial state. The
      object is deterministic, so a single copy would give the same results.
    - >-
      The order respects real time. Suppose that a responds before b is called. At that response, all positions up
      to a’s are decided. None holds b, which has not been called, and they never change. So b gets a later
      position.
    - >-
      With local reads, the real-time part fails. A replica that lags can return the old value after a write has
      completed at another replica. This read would have to be ordered before the write, although it was called
      after the write’s response.
  points:
    - The proof uses the order of the log as the total order.
    - The order is legal, because each result comes from executing the log in sequence.
    - If a responds before b is called, all positions up to a’s are already decided, so b comes later.
    - A local read at a lagging replica can miss a completed write, which violates real-time order.
- id: reads-that-do-not-wait
  question: >-
    A primary applies each write to its own state, sends it to all backups, and responds when they have all stored
    it. If the primary crashes, its messages may be lost, and a backup takes over. There is never more than one
    primary. A read takes the primary’s value, and waits until all backups have stored that value before it
    responds. A programmer removes this wait. Give a history of a register, initially 0, that is not linearizable.
    Justify this for both ways of treating a write that gets no response. Why does the wait prevent your history?
  answer:
    - >-
      Ana calls a write of 1, and the primary applies it. Ben reads and gets 1 at once. The primary crashes before
      any backup receives the write, so Ana gets no response. A backup takes over. Chi then reads and gets 0.
    - >-
      Ana’s write is pending, so it may take effect or be left out. If it is left out, Ben has read a value that was
      never written. If it takes effect, it must precede Ben’s read, which precedes Chi’s read in real time. Then
      Chi must read 1. So neither choice gives a legal order.
    - >-
      With the wait, Ben gets 1 only after every backup has stored it. The new primary then has the write, and Chi
      reads 1 too.
  points:
    - A read returns a write that the next primary has not stored.
    - After the failover, a later read returns the older value.
    - If the pending write is left out, the first read is not legal.
    - If the pending write takes effect, real-time order makes the second read illegal.
    - With the wait, every value that a read has returned survives the failover.
  run: scenario:reads-during-a-partition
  shows: >-
    With a partition instead of a crash, a client reads an unreplicated seat booking from the old leader, and the
    new leader continues without that booking.
