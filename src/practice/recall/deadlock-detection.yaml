- id: local-graphs
  question: Three sites use exclusive locks, and none of their local wait-for graphs has a cycle. What follows?
  right: There may still be a deadlock.
  why: The union of the graphs can have a cycle.
  wrong:
    - answer: There is no deadlock in the system.
      why: A cycle can have its edges on different sites.
    - answer: There may be a phantom deadlock, but no real one.
      why: A cycle across sites is a real deadlock.
    - answer: All waits will end without an abort.
      why: The transactions in a global cycle wait forever.
  scenario: distributed-deadlock

- id: wait-die
  question: Under wait-die, T2 with timestamp 20 requests a lock that the older T1 with timestamp 10 holds. What happens?
  right: T2 aborts, and restarts with timestamp 20.
  why: A younger requester dies. It keeps its timestamp so that it cannot starve.
  wrong:
    - answer: T2 aborts, and restarts with a new timestamp.
      why: With a new timestamp, it could be the youngest forever.
    - answer: T2 waits until T1 releases the lock.
      why: That is what happens under wound-wait.
    - answer: T1 aborts, and T2 gets the lock.
      why: Wait-die never aborts the holder.
  scenario: wait-die-and-wound-wait

- id: wound-wait
  question: Under wound-wait, T1 requests a lock that the younger T2 holds. T2 is still running, and waits for nothing. What happens?
  right: T2 is aborted, and T1 gets the lock.
  why: An older requester wounds the holder, even without a deadlock.
  wrong:
    - answer: T1 waits until T2 has ended.
      why: Wound-wait compares timestamps, and does not look for cycles.
    - answer: T1 is aborted, and restarts later.
      why: The older transaction is never the one that aborts.
    - answer: Both are aborted.
      why: Only the younger holder is aborted.
  scenario: wait-die-and-wound-wait
  variant: fixed

- id: probe-returns
  question: In edge chasing, when is a deadlock declared?
  right: When a probe returns to its initiator
  why: The probe has then followed a cycle of wait-for edges.
  wrong:
    - answer: When a probe finds a running node
      why: A transaction that is not blocked discards the probe.
    - answer: When a probe gets no response in time
      why: Probes have no responses and no timeouts.
    - answer: When a probe has visited every site
      why: A cycle can involve any number of the sites.
  scenario: edge-chasing

- id: phantom
  question: A central detector has an old report of the edge T1 → T2. T1 has since aborted. Another site, which does not know that yet, reports T2 → T1. What happens if the detector trusts both?
  right: It may abort T2 needlessly.
  why: The edges come from different times, so the cycle is a phantom deadlock.
  wrong:
    - answer: It finds a real deadlock.
      why: T1 no longer waits for T2.
    - answer: It misses a real deadlock.
      why: There is no deadlock to miss.
    - answer: It ignores the ended T1, and sees no cycle.
      why: The detector does not know that yet.
  scenario: central-deadlock-detection
