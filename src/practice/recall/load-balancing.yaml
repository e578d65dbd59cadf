- id: utilization
  question: An M/M/1 server needs 10 ms per request on average. What happens to the mean response time when its utilization rises from 80% to 90%?
  right: It rises from 50 ms to 100 ms.
  why: The mean response time is 10 ms / (1 − utilization).
  wrong:
    - answer: It rises from 18 ms to 19 ms.
      why: Waiting time is not proportional to the utilization.
    - answer: It rises from 80 ms to 90 ms.
      why: 'The service time is divided by the idle fraction: 0.2, and then 0.1.'
    - answer: It stays at 10 ms.
      why: Random arrivals cause queues below full load.

- id: fan-out
  question: A request needs responses from 100 servers. Each is slow independently with probability 1%. About how often is the request slow?
  right: 63%
  why: The probability is 1 − 0.99¹⁰⁰.
  wrong:
    - answer: 1%
      why: One slow server among the 100 is enough.
    - answer: 37%
      why: That is the probability that no server is slow.
    - answer: 100%
      why: The probabilities cannot be added, because several servers can be slow at once.

- id: slow-server
  question: A load balancer uses round robin over four servers. One server becomes too slow for its share, but still passes its health checks. What happens?
  right: It keeps getting a quarter of the requests.
  why: Round robin ignores the load, so that server’s queue grows.
  wrong:
    - answer: Its queue grows, and so it gets fewer requests.
      why: That happens with least connections.
    - answer: The other servers take requests from its queue.
      why: Each server has its own queue.
    - answer: All four queues grow equally.
      why: The other servers still keep up with their shares.
  scenario: load-balancing

- id: littles-law
  question: A stable service handles 200 requests per second, with a mean response time of 50 ms. How many requests are in the service on average?
  right: '10'
  why: By Little’s law, it is 200 per second × 0.05 s.
  wrong:
    - answer: '4'
      why: Little’s law multiplies the rate by the time, and does not divide it.
    - answer: '200'
      why: That would need a response time of one second.
    - answer: '0.25'
      why: This divides the time by the rate.

- id: hedging
  question: A client sends a read to a second replica if the first has not responded by the 95th percentile of the latency. What is the usual effect?
  right: About 5% more requests, and a shorter tail
  why: Only the slowest 5% are sent twice, and the second replica is usually fast.
  wrong:
    - answer: About twice as many requests, and a shorter tail
      why: That is the cost of always sending both at once.
    - answer: About 5% more requests, and half the median
      why: Requests near the median finish before the second one is sent.
    - answer: No more requests, and a shorter tail
      why: The second requests are extra work.
