- id: synchronous-bounds
  question: Which assumption makes a distributed system synchronous?
  right: Delays, processing times and clock rate errors have known bounds.
  why: With these bounds, a node can compute how long it has to wait for a response.
  wrong:
    - answer: A caller blocks until the response to its request has arrived.
      why: That is a synchronous call, which is a different use of the word.
    - answer: The clocks of all nodes show exactly the same time at every instant.
      why: Equal clocks are not required, and they do not limit message delays.
    - answer: Every message that is sent is eventually delivered exactly once.
      why: That describes reliable links, which may have unbounded delays.

- id: silence
  question: An asynchronous system has reliable links and crash-stop nodes. Node p sends a request to q and gets no response for an hour. What can p conclude?
  right: Node q may have crashed, or it may only be slow.
  why: There is no bound on delays or on processing time, so the response may still arrive.
  wrong:
    - answer: Node q has crashed, since links are reliable.
      why: A reliable link delivers eventually, but not within a known time.
    - answer: Node q has not received the request yet.
      why: The response may be delayed, or q may have crashed after receiving the request.
    - answer: Node q is correct, but a message was lost.
      why: A reliable link loses no messages between correct nodes.

- id: liveness
  question: Which of these guarantees is a liveness property?
  right: Every request eventually gets a response.
  why: No finite run violates it, because the response may still come.
  wrong:
    - answer: Every request gets a response within 5 seconds.
      why: A finite run can violate a deadline, so this is a safety property.
    - answer: No request is ever executed more than once.
      why: A second execution violates it at a finite point, so this is a safety property.
    - answer: Every delivered message was sent earlier.
      why: One invented message violates it, so this is a safety property.

- id: restart
  question: In the crash-recovery model, a node writes x = 1 to stable storage, sets y = 2 only in memory, and crashes. What does it have after it restarts?
  right: It has x = 1, but it has lost y.
  why: Stable storage survives a crash, and memory does not.
  wrong:
    - answer: It has both x = 1 and y = 2.
      why: That describes a pause. A crash erases the memory.
    - answer: It has lost both x and y.
      why: Stable storage survives a crash.
    - answer: It has arbitrary values for x and y.
      why: Arbitrary state belongs to the Byzantine model.

- id: fair-loss-retries
  question: A correct node resends a message forever over a fair-loss link to another correct node. What happens?
  right: The message always arrives repeatedly.
  why: A message that is sent infinitely often arrives infinitely often, so the receiver must filter duplicates.
  wrong:
    - answer: The message arrives exactly once.
      why: A fair-loss link does not remove duplicates.
    - answer: The message arrives within a known time.
      why: Fair loss says nothing about timing.
    - answer: The message may never arrive, as every copy can be lost.
      why: Fairness rules out losing all of infinitely many copies.

- id: partial-synchrony
  question: A system is partially synchronous, with a global stabilization time (GST). What may an algorithm assume?
  right: The delay bound holds from a time that no node knows in advance.
  why: GST exists in every run, but no node knows when it is.
  wrong:
    - answer: The delay bound holds from a time that all nodes know.
      why: If GST were known, the nodes could wait for it and run a synchronous algorithm.
    - answer: The delay bound always holds for a majority of the nodes.
      why: Before GST, every message may be delayed.
    - answer: The delay bound holds for a fixed share of the messages.
      why: The model makes no statistical assumption about delays.
