- id: safe-gap-between-writes
  question: >-
    Two replicas give each write a timestamp from their own clocks, exchange their writes, and keep the write with
    the highest timestamp. Every 100 s, each clock is set to within 2 ms of real time. In between, it drifts by at
    most 50 ppm. Derive the largest possible skew between the clocks. Give an execution in which a later write loses
    to an earlier write. Then prove that the later write wins if the real time between the writes exceeds that skew.
  answer:
    - >-
      In 100 s, a clock drifts by at most 100 s × 50 / 1,000,000 = 5 ms. So it is always within 7 ms of real time.
      The clocks can be wrong in opposite directions, so the largest skew is 14 ms.
    - >-
      Suppose that S1 is 6 ms ahead and S2 is 6 ms behind. S1 accepts x = 1 at real time t, with the timestamp t +
      6. S2 accepts x = 2 at t + 10, with the timestamp t + 4. Both replicas keep x = 1.
    - >-
      A write at real time t₁ gets a timestamp of at most t₁ + 7. A write at t₂ gets at least t₂ − 7. If t₂ − t₁ >
      14, then t₂ − 7 > t₁ + 7, so the later write wins.
  points:
    - Each clock drifts by at most 5 ms between synchronizations.
    - The largest skew is 14 ms.
    - In the execution, the clocks stay within their bounds, and the later write gets the lower timestamp.
    - The proof uses the bounds on the clocks to show that a write over 14 ms later has the higher timestamp.
  run: scenario:last-write-wins-clock-skew
  shows: >-
    With a much larger skew of 5 s, S2 acknowledges a write and discards it in favor of a write made 2 s earlier.
