- id: explain-retry-storm
  question: >-
    A load balancer spreads 40 new requests per second evenly over three servers. Each server handles one call at a
    time, in arrival order, and needs 60 ms per call. The balancer retries a call after a timeout of 200 ms, at most
    twice per request. Servers also process calls that have timed out. A short fault leaves a full second of work in
    every queue. Explain, with numbers, why the service coped before the fault but does not recover after it. Does a
    longer pause before each retry remove the overload in the long run, if calls keep timing out? Give a remedy that
    adds no capacity, and explain why it works.
  answer:
    - >-
      The servers can handle 3 / 0.06 = 50 calls per second. Before the fault, 40 arrive per second, so the
      utilization is 80%.
    - >-
      After the fault, every call waits longer than 200 ms and times out. Each request then causes three calls, which
      makes 120 calls per second. That exceeds the capacity, so the queues grow and calls keep timing out. This retry
      storm sustains itself without the fault.
    - >-
      A pause only postpones the retries. New requests arrive at the same rate, and each still causes three calls, so
      the load returns to 120 per second.
    - >-
      A retry budget stops retries while many calls fail. The load falls to about 40 calls per second, and the spare
      capacity of 10 per second drains the queues.
  points:
    - The capacity is 50 calls per second, which is above the normal load of 40.
    - With long queues, every call times out, so the load rises to 120 calls per second.
    - That overload keeps the queues long, which causes further timeouts and retries.
    - A pause does not reduce the number of calls per request, so the overload remains.
    - >-
      A remedy, such as a retry budget, a circuit breaker or load shedding, is shown to shorten the queues or bring
      the load below the capacity.
  run: scenario:retries-under-load
  shows: >-
    With these rates and queues of at most 30 calls, a partition of one second starts a retry storm that still
    continues seven seconds after the partition heals.
