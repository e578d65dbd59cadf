- id: derive-error-bound
  question: >-
    A client asks a server for the time. The response contains the server’s time t and arrives after a round-trip
    time R. Each message takes at least d, and nothing else is known about the delays. Ignore drift and processing
    time. The client sets its clock to t + R/2. Prove that it then differs from the server’s clock by at most R/2 −
    d. Explain why no other setting has a smaller worst-case error, and why averaging many exchanges need not reduce
    the error.
  answer:
    - >-
      The response took at least d. The request also took at least d, so the response took at most R − d. On its
      arrival, the server’s clock is therefore between t + d and t + R − d. This interval has the width R − 2d and
      the midpoint t + R/2. So the error is at most R/2 − d.
    - >-
      The client observes only t and R, and both ends of the interval fit these observations. Any setting other than
      the midpoint is more than R/2 − d away from one end.
    - >-
      If the request takes a and the response takes b, the error is (a − b)/2. If one direction is always slower by
      the same amount, every exchange has the same error, and so does their average.
  points:
    - The response took between d and R − d.
    - The setting is the midpoint of the possible server times, so the error is at most R/2 − d.
    - The client cannot rule out either extreme, and any other setting is further from one of them.
    - A constant difference between the two directions gives every exchange the same error.
  run: scenario:cristians-algorithm
  shows: >-
    Requests take 10 ms and responses take 90 ms, so the client is 40 ms behind after each of five exchanges, within
    its bound of 50 ms.
