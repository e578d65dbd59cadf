- id: mttf-and-mttr
  question: A server runs for 999 hours on average before it fails, and a repair takes 1 hour on average. What is its availability?
  right: 99.9%
  why: Availability is MTTF / (MTTF + MTTR) = 999 / 1,000.
  wrong:
    - answer: 99%
      why: That would allow 10 hours of downtime in every 1,000 hours.
    - answer: 99.99%
      why: That would allow only 6 minutes of downtime in every 1,000 hours.
    - answer: 0.1%
      why: MTTR / (MTTF + MTTR) is the unavailability.

- id: series
  question: A request needs a web server, a database and a login server. Each is 99% available, and they fail independently. About how available is the service?
  right: 97%
  why: 'All three are needed, so their availabilities multiply: 0.99³ ≈ 0.97.'
  wrong:
    - answer: 99%
      why: A series is less available than its weakest part, because the parts fail at different times.
    - answer: 99.97%
      why: That is the availability if any two of the three are enough.
    - answer: 99.9999%
      why: That is the availability if any one of the three is enough.

- id: repair-time-halves
  question: A team halves its server’s mean time to repair (MTTR), and the mean time to failure (MTTF) stays the same. What happens to the availability?
  right: It rises as much as if the MTTF had doubled.
  why: MTTF / (MTTF + MTTR) depends only on the ratio of the two times.
  wrong:
    - answer: It stays the same, because the MTTF has not changed.
      why: Availability also depends on how long each failure lasts.
    - answer: It doubles, because each outage is half as long.
      why: The downtime is roughly halved. The availability does not double.
    - answer: It rises, but less than if the MTTF had doubled.
      why: Both changes give the same ratio of MTTR to MTTF.

- id: shared-power
  question: Two replicas never fail by themselves, and either one can serve all requests. Both use one power supply, which is 99% available. What happens to the availability if a third replica is added on the same supply?
  right: It stays at 99%, because of the supply.
  why: The power supply is a single point of failure, and it stops all replicas at once.
  wrong:
    - answer: It rises from 99.99% to 99.9999%.
      why: The formula for parallel parts assumes independent failures.
    - answer: It rises from 99% to 99.97%.
      why: A replica on the same supply is never up when the others are down.
    - answer: It falls from 98% to 97%.
      why: The replicas are not in series, and there is only one supply.

- id: majority-crashes
  question: A service has four nodes and needs a majority of all four. What happens if two nodes crash?
  right: It stops, because it needs three of the four nodes to be up.
  why: A majority is more than half. Tolerating f = 2 crashes takes 2f + 1 = 5 nodes.
  wrong:
    - answer: It continues, because half of the nodes are up.
      why: Exactly half is not a majority.
    - answer: It continues, because f + 1 nodes tolerate f crashes.
      why: That holds only if any one node can provide the service.
    - answer: It stops, because it tolerates no crash at all.
      why: It tolerates one crash, which leaves three of four nodes.

- id: available-but-unreliable
  question: Server A is down for 1 ms every hour. Server B is down once a year, for two weeks. Which has the higher availability, and which is more likely to run for a day without interruption (reliability)?
  right: A is more available, and B is more reliable.
  why: A has under 9 seconds of downtime per year, but it never runs for a whole day.
  wrong:
    - answer: B is more available, and A is more reliable.
      why: B is only about 96% available, and A fails 24 times a day.
    - answer: A is both more available and more reliable.
      why: Reliability depends on how often a server fails, however short the failures are.
    - answer: B is both more available and more reliable.
      why: Availability depends on the total downtime, and B has far more.
