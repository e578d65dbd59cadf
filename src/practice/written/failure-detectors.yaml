- id: fixed-and-growing-timeouts
  question: >-
    Node q sends a heartbeat to the correct node p every second over a reliable link, unless it has crashed for
    good. While q runs, the gaps between arrivals never exceed some bound B, which p does not know. Node p suspects
    q after 5 s without a heartbeat, and trusts q again when a heartbeat arrives. Show that this detector is not
    eventually perfect (◇P). Change it so that it is, and prove both of the required properties.
  answer:
    - >-
      Suppose that q is correct, B is 6 s, and gaps of 6 s occur again and again. Then p suspects q infinitely
      often, which violates eventual strong accuracy.
    - Make p add 1 s to its timeout whenever a heartbeat arrives while it suspects q.
    - >-
      Strong completeness: if q crashes, it has sent finitely many heartbeats. After the last one arrives, the
      timeout is finite and no longer changes. It expires, and p suspects q forever.
    - >-
      Eventual strong accuracy: if q is correct, every suspicion ends with a heartbeat and adds 1 s. Once the
      timeout exceeds B, it never expires again. So there are only finitely many suspicions, and after the last one
      p trusts q forever.
  points:
    - Gaps above 5 s can recur forever, so p may never stop suspecting a correct q by mistake.
    - The timeout can grow without limit, for example by a fixed amount after each false positive.
    - >-
      Completeness: after the last heartbeat of a crashed q, the timeout expires and the suspicion is permanent.
    - >-
      Accuracy: only finitely many mistakes occur before the timeout exceeds B, and none occur afterward.
  run: scenario:failure-detectors-timeouts
  shows: >-
    With a fixed timeout of 5 s, a node that pauses once for 6 s is wrongly declared dead and then trusted again.
