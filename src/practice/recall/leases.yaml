- id: pause-after-check
  question: A client checks that its lease is valid, and is then paused until another client has acquired the lock and written. The storage checks no tokens. What happens when the first client resumes and writes?
  right: Its write is accepted and overwrites the newer data.
  why: The check was made before the pause, and the storage knows nothing about the lease.
  wrong:
    - answer: The lock service blocks its write.
      why: The write does not pass through the lock service.
    - answer: The storage sees the expired lease, and rejects the write.
      why: Without fencing, the storage accepts every write.
    - answer: Its write waits until the lock is free again.
      why: The client believes that it holds the lock, so it does not wait.
  scenario: locks-and-fencing-tokens

- id: old-token
  question: A storage server uses fencing and has accepted a write with token 34. A write with token 33 arrives. What does it do?
  right: It rejects the write, because 33 is lower.
  why: A lower token belongs to an earlier holder.
  wrong:
    - answer: It accepts the write if it was sent before the lease expired.
      why: The storage compares tokens, and not times.
    - answer: It applies the write before the one with 34.
      why: The storage does not reorder writes.
    - answer: It accepts the write, because 33 is unused.
      why: Only the highest token seen matters.
  scenario: locks-and-fencing-tokens
  variant: fixed

- id: clock-assumption
  question: A lease is granted as a duration. The holder starts its timer when it sends the request, and allows a safety margin. What must be true of the clocks, so that the lease ends at the holder first?
  right: Their rates differ by at most a known bound.
  why: Each side measures only a duration, so the margin has to cover only drift.
  wrong:
    - answer: They show the same time of day.
      why: An offset does not affect a measured duration.
    - answer: The holder’s clock is never ahead of the service’s.
      why: An offset does not matter, and a fast clock at the holder is harmless.
    - answer: Nothing, because the holder’s timer starts first.
      why: A slow enough clock at the holder would still finish last.

- id: shorter-lease
  question: What is the effect of making a lease shorter?
  right: Faster recovery from a crash, but more renewals
  why: The lock is freed sooner, and a running holder must renew more often.
  wrong:
    - answer: Faster recovery from a crash, and no need for fencing
      why: A pause can outlast any lease, and a short one more easily.
    - answer: Fewer renewals, but slower recovery from a crash
      why: That is the effect of a longer lease.
    - answer: Fewer expirations of slow holders
      why: A slow holder misses a short deadline more often.

- id: herd-effect
  question: In ZooKeeper’s lock recipe, why does a waiting client watch only the znode just before its own?
  right: So that a release wakes only one of the waiting clients
  why: If all clients watched the holder, all would wake up. That is the herd effect.
  wrong:
    - answer: So that the znode is deleted if its creator crashes
      why: That happens because the znode is ephemeral.
    - answer: So that the storage can reject late writes
      why: That needs a fencing token.
    - answer: So that its own session is renewed
      why: Heartbeats keep the session alive.
