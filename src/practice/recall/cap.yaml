- id: meaning-of-c
  question: What does consistency mean in Gilbert and Lynch’s CAP theorem?
  right: Reads and writes are linearizable.
  why: The paper calls this atomic consistency.
  wrong:
    - answer: Transactions preserve the application’s invariants.
      why: That is the C of ACID.
    - answer: The replicas eventually converge.
      why: That is possible together with availability.
    - answer: All replicas are identical at every instant.
      why: Only what clients observe matters.

- id: minority-read
  question: A store uses majority quorums and stays linearizable. A partition cuts off one of its three servers, and a client that can reach only this server sends it a read. What happens?
  right: The read waits or fails while the partition lasts.
  why: The server cannot know whether the other two have accepted a write.
  wrong:
    - answer: The server returns its local value, which is still current.
      why: The majority may have overwritten that value.
    - answer: The read can succeed, but a write would need a majority.
      why: A stale read also violates linearizability.
    - answer: All three servers stop serving requests.
      why: The other two are a majority, and can continue.
  scenario: cap-theorem
  variant: fixed

- id: both-sides-write
  question: An AP store uses last write wins. During a partition, both sides acknowledge a write to the same key. What happens after it heals?
  right: One of the acknowledged writes is discarded.
  why: The replicas converge on the write with the higher timestamp.
  wrong:
    - answer: Both values are kept for the application to merge.
      why: That needs version vectors instead of last write wins.
    - answer: The majority side’s write wins, whatever its timestamp.
      why: Only the timestamps count.
    - answer: The replicas differ forever.
      why: The same rule on every replica makes them converge.
  scenario: cap-theorem
  variant: both-write

- id: one-rejection
  question: During a partition, a store serves 98% of all requests. A running server that is cut off rejects the rest. Is the store available in the sense of the CAP theorem?
  right: No, because every running server must serve its requests.
  why: CAP availability is not a percentage.
  wrong:
    - answer: Yes, because a majority still serves requests.
      why: The definition covers the minority too.
    - answer: Yes, because a rejection is also a response.
      why: Then any store could be available by rejecting everything.
    - answer: No, because availability requires at least 99.9%.
      why: The theorem has no such threshold.
  scenario: cap-what-availability-means

- id: pacelc
  question: According to PACELC, what does a replicated store trade off while there is no partition?
  right: Latency against consistency
  why: Strong consistency makes requests wait for other replicas.
  wrong:
    - answer: Availability against consistency
      why: That is the choice during a partition.
    - answer: Latency against partition tolerance
      why: Partitions are a fault, and not an option to choose.
    - answer: Cost against durability
      why: PACELC says nothing about either.
  scenario: pacelc-latency-and-consistency
