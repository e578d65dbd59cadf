- id: suspects-all
  question: A failure detector permanently suspects every node from the start. Which properties does it guarantee?
  right: Strong completeness, but no form of accuracy
  why: It suspects every crashed node, but also every correct node.
  wrong:
    - answer: Strong accuracy, but no form of completeness
      why: That describes a detector that never suspects any node.
    - answer: Strong completeness and eventual weak accuracy
      why: Eventual weak accuracy needs a correct node that is eventually not suspected.
    - answer: Neither completeness nor accuracy
      why: Every crashed node is suspected forever, so it is complete.

- id: eventually-perfect
  question: Which behavior does an eventually perfect failure detector (◇P) allow, but a perfect one (P) forbid?
  right: Suspecting a correct node for a finite time
  why: ◇P has to be accurate only after some unknown time.
  wrong:
    - answer: Suspecting a correct node forever
      why: Eventual strong accuracy forbids this.
    - answer: Never suspecting a node that has crashed
      why: Both detectors have strong completeness.
    - answer: Suspecting a crashed node only after a delay
      why: Both detectors allow this, because completeness is an eventual property.

- id: long-pause
  question: A node pauses for 6 s and then resumes. Its peers use heartbeats with a 5 s timeout, and delays are negligible. What happens?
  right: They suspect it, which violates strong accuracy.
  why: The node has not crashed, so the suspicion is a false positive.
  wrong:
    - answer: They suspect it, which violates strong completeness.
      why: Completeness is only about nodes that have crashed.
    - answer: They keep trusting it, because it has not crashed.
      why: The peers see only that its heartbeats have stopped.
    - answer: They keep trusting it, because its links still work.
      why: A paused node sends no heartbeats, even over working links.
  scenario: failure-detectors-timeouts

- id: heartbeat-timeout
  question: A node sends a heartbeat every 100 ms over a reliable link whose delay is between 10 and 40 ms. What is the longest possible gap between the arrivals of two consecutive heartbeats?
  right: 130 ms
  why: One heartbeat takes 10 ms and the next takes 40 ms, which gives 100 + 40 − 10.
  wrong:
    - answer: 100 ms
      why: That holds only if the delay is constant.
    - answer: 140 ms
      why: The earlier heartbeat also takes at least 10 ms.
    - answer: 180 ms
      why: A heartbeat travels one way, so no round trip is involved.

- id: swim-link-fails
  question: In SWIM, only the link between members A and B fails. All other messages arrive promptly. What happens when A pings B?
  right: A gets B’s ack through other members and keeps trusting B.
  why: After the direct ping times out, A asks k members to ping B, so it does not suspect B.
  wrong:
    - answer: A declares B dead when the ping times out.
      why: A first tries indirect probes.
    - answer: A suspects B until B increments its incarnation.
      why: A suspects B only if the indirect probes fail too.
    - answer: A asks a majority to vote on whether B is dead.
      why: SWIM has no votes. One relayed ack is enough.

- id: all-to-all
  question: Ten nodes use all-to-all heartbeats, sent as point-to-point messages. How many heartbeats do they send in total per period?
  right: '90'
  why: Each of the n nodes sends to n − 1 others.
  wrong:
    - answer: '9'
      why: That is the count with one central monitor.
    - answer: '45'
      why: Each pair needs a heartbeat in both directions.
    - answer: '180'
      why: Heartbeats are not acknowledged.
