- id: two-primaries-in-logs
  question: >-
    After a failover, S2’s log says that it became the primary at 2.136 s. The log of the old primary, S1, says that
    it acknowledged a write at 2.257 s. Each server uses its own clock, and the clocks differ by at most 600 ms. A
    colleague concludes that S1 acknowledged this write after S2 took over. Give two executions with these log lines,
    one in which that is true and one in which it is false. What should messages and logs record so that events can be
    ordered without clocks? When would those records prove the colleague wrong, and when would they leave the order
    open?
  answer:
    - >-
      If both clocks are correct, S1 acknowledged the write 121 ms after S2 took over, and the colleague is right. Now
      suppose that S2’s clock is 500 ms behind. S1 acknowledges the write at 2.257 s and crashes, and S2 takes over at
      the true time 2.636 s. The log lines are the same, but the colleague is wrong.
    - >-
      Each message should carry the ID of the event that sent it, and the receiver should log that ID. With the order
      of each server’s own log, this gives the happened-before relation.
    - >-
      The acknowledgement certainly came first if a chain of messages leads from it to the takeover. For example, S1
      sent a heartbeat after the acknowledgement, and S2 received that heartbeat before it took over. If no chain
      leads in either direction, the events are concurrent, and the records do not order them.
  points:
    - In one execution, S2’s clock is less than 121 ms behind S1’s, or not behind at all, so the takeover comes first.
    - In the other, S2’s clock is more than 121 ms and at most 600 ms behind S1’s, so the acknowledgement comes first.
    - Messages and logs record causality, for example with the IDs of parent events or with vector clocks.
    - The colleague is wrong if a chain of messages leads from the acknowledgement to the takeover.
    - The order stays open if the two events are concurrent.
  run: scenario:distributed-tracing
  shows: >-
    The logs have these two timestamps because S2’s clock is 500 ms behind, although S1 crashed before S2 took over.
