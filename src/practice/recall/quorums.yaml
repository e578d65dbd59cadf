- id: smallest-read
  question: A key has N = 7 replicas, and a write waits for W = 3. What is the smallest R for which every read quorum overlaps every write quorum?
  right: '5'
  why: R + W must be greater than 7.
  wrong:
    - answer: '4'
      why: Four replicas can be exactly those that the write missed.
    - answer: '3'
      why: Two sets of three among seven replicas need not overlap.
    - answer: '7'
      why: Reading all replicas works, but is more than necessary.

- id: two-crashed
  question: A store has strict quorums with N = 5, R = 2 and W = 4. Reads do not write back. Two replicas crash. Which operations can still complete?
  right: Only reads
  why: Three replicas remain, which is at least R but less than W.
  wrong:
    - answer: Writes, but not reads
      why: A write needs four acknowledgments.
    - answer: Both, because a majority remains
      why: A write needs W replicas, and not just a majority.
    - answer: Neither reads nor writes
      why: A read needs only two responses.

- id: incomplete-write
  question: With N = 3 and R = W = 2, a write in progress has reached one replica. A read returns the new value and does not write it back. What can a later read return?
  right: The old or the new value, because quorums vary
  why: Its quorum may or may not include the one replica that has the new value.
  wrong:
    - answer: Only the new value, because R + W > N
      why: Overlap covers only writes that have reached W replicas.
    - answer: Only the old value, because most replicas have it
      why: A read picks the highest version, and does not vote.
    - answer: Only an error
      why: Any two responses complete the read.
  scenario: quorums-and-linearizability

- id: sloppy-read
  question: Dynamo runs with N = 3 and R = W = 2. During a partition, two stand-in nodes acknowledge a write. A client on the other side then reads from two of the key’s usual replicas. What happens?
  right: The read returns the older value.
  why: Sloppy quorums need not overlap, even if R + W > N.
  wrong:
    - answer: The read returns the write, because R + W > N.
      why: The write was stored outside the usual N replicas.
    - answer: The read blocks until the hinted handoff is done.
      why: The usual replicas do not know about the write.
    - answer: The read fails with a version conflict.
      why: The read sees only the older version.

- id: merkle-trees
  question: What does Dynamo use Merkle trees for?
  right: To find the keys on which two replicas have different data
  why: Equal hashes let the replicas skip a whole range of keys.
  wrong:
    - answer: To decide whether two versions are concurrent
      why: It uses vector clocks for that.
    - answer: To choose the nodes that store a key
      why: It uses consistent hashing for that.
    - answer: To detect which nodes have joined or left
      why: It uses gossip for that.
