- id: prove-no-inversion
  question: >-
    In the ABD register, each replica keeps the value with the highest timestamp that it has received. A read asks a
    majority and picks the value with the highest timestamp. It sends that pair to all replicas, and returns when a
    majority has acknowledged it. Delays have no bound. Prove that a read that starts after another read has
    returned never returns a lower timestamp. Then give an execution with three replicas in which this fails if a
    read sends the pair but returns without waiting for acknowledgments.
  answer:
    - >-
      Suppose that the first read returns the timestamp t. By then, a majority has acknowledged its write-back, so
      each of these replicas stores at least t. A replica’s timestamp never decreases. The second read asks a
      majority later, and any two majorities share a replica. That replica responds with at least t. The read picks
      the highest timestamp, so it returns at least t.
    - >-
      Without the wait, suppose that all replicas store x = 1, and Ana’s newer write of x = 2 has reached only S1.
      Ben reads from S1 and S2, sends his write-back and returns 2. His messages and Ana’s remaining messages are
      delayed. Chi then reads from S2 and S3 and returns 1, which has a lower timestamp.
  points:
    - When the first read returns, a majority stores at least its timestamp.
    - The majority of the second read shares a replica with that majority.
    - That replica’s timestamp has not decreased, so the highest response is at least as high.
    - In the execution, a read returns the value of an incomplete write, and its write-back is delayed.
    - A later read uses the two replicas that lack the write, and returns the older value.
  run: scenario:quorums-and-linearizability?variant=after-answer
  shows: Ben’s read returns 2, and Chi’s later read returns 1 before his write-back has reached S2 or S3.
