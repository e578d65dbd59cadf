- id: stale-read
  question: x starts at 0. Ana’s write of x = 1 completes. Afterward, Ben reads x and gets 0. There are no other operations. What is the strongest of these models that allows this?
  right: Sequential consistency
  why: The read can be ordered before the write, although real time forbids that under linearizability.
  wrong:
    - answer: Linearizability
      why: The read began after the write had completed.
    - answer: Causal consistency
      why: It allows this, but so does a stronger model.
    - answer: FIFO (PRAM) consistency
      why: It allows this, but so do two stronger models.

- id: opposite-orders
  question: Ana writes x = 1, and Ben writes x = 2. Neither reads anything. Chi reads 1 and then 2, and Dana reads 2 and then 1. What is the strongest of these models that allows this?
  right: Causal consistency
  why: The writes are concurrent, so readers may see them in different orders.
  wrong:
    - answer: Sequential consistency
      why: One total order cannot have each write before the other.
    - answer: Linearizability
      why: It also requires one total order.
    - answer: FIFO consistency
      why: It allows this, but so does causal consistency.

- id: both-read-zero
  question: x and y start at 0 in a sequentially consistent store. Ana writes x = 1 and then reads y. Ben writes y = 1 and then reads x. Which outcome is impossible?
  right: Both reads return 0.
  why: The later read in the total order comes after both writes.
  wrong:
    - answer: Both reads return 1.
      why: Both writes can come before both reads.
    - answer: Only Ana’s read returns 0.
      why: Ana’s operations can both come first.
    - answer: Only Ben’s read returns 0.
      why: Ben’s operations can both come first.

- id: effect-before-cause
  question: In a causally consistent store, x and y start at 0. Ana writes x = 1. Ben reads x = 1 and then writes y = 2. Chi reads y = 2 and then reads x. What may she get?
  right: Only 1, because y = 2 depends on x = 1
  why: Ben’s read puts Ana’s write before his own in causal order.
  wrong:
    - answer: Either 0 or 1, because the keys differ
      why: Causal order crosses keys.
    - answer: 0 or 1, because the writers differ
      why: FIFO consistency would allow that, but Ben read Ana’s write.
    - answer: Only 0, until Ana contacts Chi
      why: A client that sees an effect must see its cause.

- id: session-guarantee
  question: A user who writes nothing sees a new comment. She reloads the page from another replica, and the comment is missing, although it was not deleted. Which guarantee is violated?
  right: Monotonic reads
  why: A later read returned an older state than an earlier read.
  wrong:
    - answer: Read your writes
      why: The comment is not her own write.
    - answer: Monotonic writes
      why: That guarantee orders one client’s writes.
    - answer: Writes follow reads
      why: She wrote nothing after reading.

- id: each-key-alone
  replaces: session-guarantee
  question: In a history, the operations on x are sequentially consistent, and so are those on y. Is the whole history sequentially consistent?
  right: Not always, because program order also links the keys
  why: Each key of W(x)1 R(y)0; W(y)1 R(x)0 has a legal order, but the whole history has none.
  wrong:
    - answer: Yes, because the two orders can be merged into a single one
      why: The merged order can contradict a client’s program order.
    - answer: Yes, provided that each key has a single writer
      why: W(x)1 R(y)0; W(y)1 R(x)0 has one writer per key, and is not sequentially consistent.
    - answer: Yes, provided that there are at most two clients
      why: W(x)1 R(y)0; W(y)1 R(x)0 has two clients, and is not sequentially consistent.
