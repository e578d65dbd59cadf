- id: no-exact-crash-detection
  question: >-
    Nodes p and q are connected by reliable links. Node p is correct, and q may crash and then stays down. Node p
    must meet two requirements: (1) if q crashes, p eventually reports it, and (2) p never reports a crash that has
    not happened. Classify each requirement as safety or liveness. Prove that no deterministic algorithm meets both
    in an asynchronous system. Which step of your proof fails in a synchronous system?
  answer:
    - Requirement 1 is liveness, and requirement 2 is safety.
    - >-
      Suppose that an algorithm meets both. In run A, q crashes before it sends anything. By requirement 1, p
      reports the crash at some time t. In run B, q is correct, but all its messages are delayed until after t. The
      asynchronous model allows this, because delays have no bound. Until t, p observes the same in both runs. It is
      deterministic, so it also reports a crash in run B. This violates requirement 2.
    - >-
      In a synchronous system, delays and processing times have known bounds. Node p can wait for longer than a
      response can take, and then run B is not an allowed run.
  points:
    - Requirement 1 is liveness, and requirement 2 is safety.
    - In a run in which q crashes, p must report the crash at some finite time.
    - In a second run, q is correct, but q or its messages are delayed beyond that time.
    - Node p cannot distinguish the runs, so it violates requirement 2 in the second run.
    - Known time bounds rule out the second run, if p waits long enough.
  run: scenario:failure-detectors
  shows: >-
    One worker has crashed, one is cut off and one is paused, but the monitor observes the same for all three and
    declares them all dead.
