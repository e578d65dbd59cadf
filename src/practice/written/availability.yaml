- id: shared-supply-limit
  question: >-
    A service has two servers and works if at least one of them works. Each server has a mean time to failure of 90
    hours and a mean time to repair of 10 hours. Failover is instant. (a) Compute the availability if the servers
    fail independently. (b) Both servers now also need one power supply, which is 98% available, independently of
    the servers’ own faults. Compute the availability again. (c) Explain why no number of servers on this supply
    reaches 99%, and propose a design that does.
  answer:
    - >-
      (a) One server has the availability 90 / (90 + 10) = 0.9. The service is down only if both servers are down,
      so its availability is 1 − 0.1² = 99%.
    - (b) The supply is in series with the pair of servers, so the availability is 0.98 × 0.99 = 97.02%.
    - >-
      (c) The supply is a single point of failure: if it fails, all servers fail together. With n servers, the
      availability is 0.98 × (1 − 0.1ⁿ), which is always below 98%. Use three servers, each with its own independent
      supply. A server with its supply has the availability 0.9 × 0.98 = 0.882, so the service has 1 − 0.118³ ≈
      99.8%.
  points:
    - The availability in (a) is 99%.
    - The availability in (b) is about 97%.
    - All servers fail with the supply, so the availability cannot exceed 98%.
    - The proposed design reaches 99%, for example with three servers on independent supplies.
  run: scenario:availability-mttf-and-mttr?variant=same-rack
  shows: >-
    In a larger system with other numbers, spares take over from single machines in 30 s, but one power failure of a
    shared rack causes almost all the downtime.
