- id: prove-commit-wait
  question: >-
    Every server’s clock is always within ε of the true time, and never runs backward. A server gives a write the
    timestamp s, which is its clock’s reading when the write arrives. It acknowledges the write only when its clock
    reads more than s + 2ε. Prove that if write W1 is acknowledged before write W2 starts, on any server, W1 has the
    lower timestamp. Then give a counterexample with ε = 250 ms for servers that wait only until their clocks read
    more than s + ε.
  answer:
    - >-
      Suppose that W1 has the timestamp s₁, and is acknowledged at the true time t₁. Its server’s clock then reads
      more than s₁ + 2ε, and is at most ε ahead. So t₁ > s₁ + ε.
    - >-
      W2 gets its timestamp s₂ at a true time t₂ > t₁. Its server’s clock is at most ε behind, so s₂ ≥ t₂ − ε.
      Together, s₂ > t₁ − ε > s₁.
    - >-
      For the counterexample, S1’s clock is 250 ms ahead, and S2’s is 250 ms behind. W1 reaches S1 at the true time
      1,007 ms, and gets the timestamp 1,257. S1 acknowledges it just after the true time 1,257 ms. W2 then starts,
      reaches S2 at 1,261 ms, and gets the timestamp 1,011. The later write has the lower timestamp.
  points:
    - >-
      The proof uses the wait: at W1’s acknowledgement, its server’s clock is more than 2ε past W1’s timestamp.
    - >-
      It bounds both clocks: the first is at most ε ahead and the second at most ε behind, or they differ by at most
      2ε.
    - It combines these facts with the real-time order to show that W2 has the higher timestamp.
    - >-
      In the counterexample, both clocks are within 250 ms of the true time, and W2 starts after W1’s wait but gets a
      lower timestamp.
  run: scenario:truetime-and-commit-wait?variant=once-is-not-enough
  shows: >-
    With one clock 250 ms ahead, the other 250 ms behind and a wait of 250 ms, the first write gets the timestamp
    1.257 s, and the second gets 1.011 s and is lost.
