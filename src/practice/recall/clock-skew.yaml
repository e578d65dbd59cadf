- id: skew-or-drift
  question: Clock A always shows exactly 3 s more than clock B. What are their skew and their relative drift rate?
  right: The skew is 3 s, and the drift rate is zero.
  why: Skew is the difference in readings. It stays constant, so the rates are equal.
  wrong:
    - answer: The skew is zero, and the drift rate is 3 s.
      why: A drift rate is a difference in speed, not in readings.
    - answer: The skew is 3 s, and the drift rate is 3 ppm.
      why: With different rates, the skew would change.
    - answer: The skew and the drift rate are both zero.
      why: The readings differ, so there is skew.

- id: resynchronize
  question: Two clocks each drift from real time by at most 20 ppm. Each synchronization makes them exactly equal. What is the longest interval between synchronizations that keeps their skew within 2 ms?
  right: 50 s
  why: They can move apart at 40 ppm, and 2 ms / 0.00004 = 50 s.
  wrong:
    - answer: 100 s
      why: One clock may be fast while the other is slow, which doubles the rate.
    - answer: 200 s
      why: 'The factor of 2 belongs in the denominator: D / (2ρ).'
    - answer: 25 s
      why: This is safe, but an interval twice as long is also safe.

- id: fast-clock
  question: A store uses last write wins with server timestamps, and S1’s clock is 5 s ahead of S2’s. Ana writes x = 1 through S1, and 2 s later x = 2 through S2. What do the replicas store after they have exchanged both writes?
  right: Both store 1.
  why: The first write’s timestamp is 3 s higher, so the later write is discarded.
  wrong:
    - answer: Both store 2.
      why: The replicas compare timestamps, and do not know the real order.
    - answer: S1 stores 1, and S2 stores 2.
      why: Both replicas keep the write with the higher timestamp.
    - answer: Both store 1 and 2 as a conflict.
      why: Last write wins keeps only one value.
  scenario: last-write-wins-clock-skew

- id: clock-set-back
  question: A program reads the time-of-day clock before and after a task that takes 100 ms. During the task, the clock is set back by 300 ms. What duration does the program compute?
  right: −200 ms
  why: The second reading includes the correction. A monotonic clock would give 100 ms.
  wrong:
    - answer: 100 ms
      why: That would need a monotonic clock.
    - answer: 400 ms
      why: That is the result if the clock is set forward by 300 ms.
    - answer: 0 ms
      why: A time-of-day clock can go backward, so the difference can be negative.

- id: monotonic
  question: What is a monotonic clock suitable for?
  right: Measuring a timeout on one node
  why: It never jumps backward, so differences between its readings measure elapsed time.
  wrong:
    - answer: Ordering writes from different nodes
      why: Each node’s monotonic clock has its own arbitrary starting point.
    - answer: Checking a certificate’s expiry date
      why: It has no relation to the calendar.
    - answer: Measuring a one-way network delay
      why: That would subtract readings from two different nodes.
