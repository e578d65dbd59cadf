- id: lease-from-response
  question: >-
    A server gives a cache a value with a lease of duration T, which the server counts from when it responds. It
    stores a write only when each holder has acknowledged an invalidation, or that holder’s lease has expired. Clocks
    run at the correct rate, but are not synchronized. Messages can be delayed or lost. A cache normally counts T from
    when it sent its request. Give an execution that is not linearizable if it counts T from when the response
    arrives. Prove that under the normal rule, the cache’s lease never ends after the server’s. Why do the clocks’
    offsets not matter?
  answer:
    - >-
      Take T = 10 s. At time 0, the server responds with x = 1 and a lease. The response arrives at 5 s, so the cache
      uses its copy until 15 s. A write of x = 2 reaches the server at 6 s, and the invalidation is lost. At 10 s, the
      lease expires at the server, which stores and acknowledges the write. A read starts at 12 s and gets 1 from the
      cache. It misses a completed write, which violates linearizability.
    - >-
      Under the normal rule, the cache sends its request at the true time a, and the server responds at b. The request
      causes the response, so a ≤ b. The cache’s lease ends at a + T, which is not after b + T, whatever the delays
      are.
    - >-
      Each node measures only a duration on its own clock, so its offset cancels out.
  points:
    - A delayed response makes the lease end later at the cache than at the server.
    - The server completes a write after the lease has expired there, and no invalidation has reached the cache.
    - A read that starts after that write has completed returns the old value.
    - >-
      The request is sent before the server grants the lease, so under the normal rule the cache’s lease ends no
      later.
    - Offsets do not matter, because each node measures a duration on its own clock.
  run: rule:cache/lease-from-request
  shows: >-
    With other values and times, a response to a cache is held for 1.5 seconds, and counting the lease from its
    arrival violates linearizability.
