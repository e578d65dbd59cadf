- id: cristian
  question: In Cristian’s algorithm, a client measures a round-trip time of 40 ms, and the response contains the time 1,000 ms. Each message takes at least 5 ms. What does the client set its clock to, and what is the tightest error bound?
  right: 1,020 ms, within ±15 ms
  why: It adds RTT/2, and the error is at most RTT/2 − 5 ms.
  wrong:
    - answer: 1,020 ms, within ±20 ms
      why: The known minimum delay tightens the bound by 5 ms.
    - answer: 1,040 ms, within ±15 ms
      why: Only the response’s delay is added, not the whole round trip.
    - answer: 1,015 ms, within ±5 ms
      why: The minimum delay changes the bound, but not the midpoint.

- id: ntp-offset
  question: An NTP client sends at 100 and receives at 160 on its clock. The server receives at 220 and responds at 240 on its clock. What are the round-trip delay δ and the offset θ that the client adds to its clock?
  right: δ = 40, θ = +100
  why: δ = (160 − 100) − (240 − 220), and θ = ((220 − 100) + (240 − 160)) / 2.
  wrong:
    - answer: δ = 60, θ = +110
      why: The 20 units that the server spent on the request are not network delay.
    - answer: δ = 40, θ = −100
      why: The client is behind the server, so it must move forward.
    - answer: δ = 40, θ = +120
      why: The difference 220 − 100 also contains the request’s delay.

- id: asymmetric-delays
  question: A client uses Cristian’s algorithm and adds half the round-trip time. Every request takes 10 ms, and every response takes 90 ms. Clocks do not drift. Where is its clock after 100 synchronizations?
  right: 40 ms behind the server’s
  why: It adds 50 ms to a time that is 90 ms old, and it makes the same error every time.
  wrong:
    - answer: 40 ms ahead of the server’s
      why: The client underestimates the response’s delay, so it is behind.
    - answer: 80 ms behind the server’s
      why: The error is half the difference between the two delays.
    - answer: Within 1 ms of the server’s
      why: Repetition does not remove an error that is the same in every sample.
  scenario: cristians-algorithm
  variant: hundred

- id: berkeley-adjustment
  question: In the Berkeley algorithm, the coordinator reads 100, and the other clocks read 106, 97 and 500. It treats 500 as an outlier. Delays are negligible. What does it send to the node that reads 106?
  right: The adjustment −5
  why: The average of 100, 106 and 97 is 101.
  wrong:
    - answer: The adjustment −6
      why: The target is the average, not the coordinator’s clock.
    - answer: The adjustment −4.5
      why: The coordinator’s own clock is part of the average.
    - answer: The new time 101
      why: The coordinator sends adjustments, because a time would be old on arrival.

- id: external-implies-internal
  question: Every clock in a system is within 5 ms of UTC. What is the largest possible skew between two of the clocks?
  right: 10 ms
  why: One clock may be 5 ms ahead while another is 5 ms behind.
  wrong:
    - answer: 5 ms
      why: That bounds the skew between a clock and UTC.
    - answer: 2.5 ms
      why: The errors of the two clocks can add up.
    - answer: There is no bound.
      why: External synchronization within D implies internal synchronization within 2D.

- id: delayed-sample
  question: An NTP client has a recent sample with a round-trip delay of 20 ms. Congestion then gives a new sample with a delay of 300 ms. Which offset does its clock filter select?
  right: The offset of the older sample
  why: Its error is at most 10 ms, while the new sample’s error may be 150 ms.
  wrong:
    - answer: The offset of the newer sample
      why: The filter selects the least delay among the last eight samples.
    - answer: The average of the two offsets
      why: The delayed sample could add a large error to the average.
    - answer: The offset that is closer to zero
      why: A small offset does not mean a small error.
  scenario: ntp
  variant: fixed
