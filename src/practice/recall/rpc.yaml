- id: timeout
  question: A client sends one request, never retries, and times out. The network may lose messages but does not duplicate them. How often has the server executed the request?
  right: Once or never, because the outcome is unknown
  why: A lost request and a lost response look the same to the client.
  wrong:
    - answer: Not at all, because the call failed
      why: The server may have executed the request, and only the response was lost.
    - answer: Exactly once, because it was sent once
      why: The request may have been lost.
    - answer: At least once, and possibly more often
      why: Only one copy of the request exists, and it may have been lost.
  scenario: retries-and-idempotency
  variant: give-up

- id: idempotent
  question: Which operation is idempotent?
  right: Set the balance to 100.
  why: A second execution leaves the same state as the first.
  wrong:
    - answer: Add 100 to the balance.
      why: A second execution adds another 100.
    - answer: Append a line to a file.
      why: A second execution appends a second line.
    - answer: Remove the first item of a queue.
      why: A second execution removes another item.

- id: response-lost
  question: An at-most-once server executes a request, and its response is lost. The client retries with the same request ID. What should the server do?
  right: Resend the response that it stored earlier.
  why: The client gets its result, and the request takes effect only once.
  wrong:
    - answer: Execute the request again and respond.
      why: That is at-least-once semantics.
    - answer: Discard the retry without responding.
      why: The client would never learn the result.
    - answer: Execute it again, but discard the result.
      why: The second execution would still have its effect.
  scenario: retries-and-idempotency
  variant: fixed

- id: keys-in-memory
  question: A bank stores balances on disk and request IDs only in memory. It charges a customer, crashes before responding, and restarts. What happens when the client retries with the same ID?
  right: The customer is charged a second time.
  why: The charge survived the crash, but its ID did not. Both must be stored atomically.
  wrong:
    - answer: The bank resends its stored response.
      why: The table of IDs was lost in the crash.
    - answer: The customer is charged once, as the crash undid the first charge.
      why: The first charge is on disk.
    - answer: TCP discards the retry as a duplicate.
      why: The retry uses a new connection, and TCP removes duplicates only within one connection.
  scenario: retries-and-idempotency
  variant: key-apart

- id: late-duplicate
  question: With at-least-once RPC, a client calls put(x, 1), retries it, and gets a response. It then calls put(x, 2) and gets a response. Messages may be reordered. What can its next get(x) return, if there are no other clients?
  right: Either 1 or 2
  why: A delayed copy of put(x, 1) may be executed after put(x, 2).
  wrong:
    - answer: Only 2, because put is idempotent
      why: Idempotence does not help if another write comes between the two executions.
    - answer: Only 2, because put(x, 2) was acknowledged
      why: The acknowledgement does not stop an old request from arriving later.
    - answer: Only 1, because it was sent twice
      why: Both copies may have been executed before put(x, 2).

- id: marshaling
  question: In an RPC system, what does the client stub do?
  right: It encodes the arguments, sends them, and decodes the result.
  why: This marshaling makes the remote call look like a local one.
  wrong:
    - answer: It runs a local copy of the procedure if the server is too slow.
      why: The stub has the procedure’s signature, but not its implementation.
    - answer: It lets the server follow pointers into the client’s memory.
      why: The two machines have separate memory, so the data is copied.
    - answer: It guarantees that the procedure is executed exactly once.
      why: The semantics depend on retries, duplicate filtering and recovery.
