- id: key-and-charge-in-two-steps
  question: >-
    A client resends a request to charge 100, always with the same unique key, until it gets a response. The bank
    handles one request at a time. If the key is on disk, it only responds OK. Otherwise it (1) writes the new
    balance to disk, (2) writes the key to disk, and (3) responds OK. The bank may crash between any two steps and
    then restarts. Give an execution that goes wrong. Does swapping steps 1 and 2 make the bank correct? Give a
    correct design and justify it.
  answer:
    - >-
      The bank writes the new balance and crashes before step 2. The client gets no response and retries. The
      restarted bank does not find the key, so it charges 100 a second time.
    - >-
      Swapping the steps does not make it correct. The bank writes the key and crashes before it writes the balance.
      The retry finds the key and gets OK, although nothing was charged.
    - >-
      The bank must write the balance and the key in one atomic step, such as a transaction, before it responds.
      After any crash, the key is then on disk if and only if the charge is. So a retry charges if and only if no
      earlier attempt did, and OK means exactly one charge.
  points:
    - After a crash between steps 1 and 2, the retry charges a second time.
    - With the steps swapped, a crash between them leads to an OK without a charge.
    - The correct design makes the key and the charge durable atomically.
    - After a crash, both or neither are stored, so a retry charges only if the charge is missing.
  run: scenario:retries-and-idempotency?variant=key-apart
  shows: >-
    Here the key is only in memory, and the bank restarts with the charge but without the key, so the retry charges
    100 again and the balance falls to 800.
