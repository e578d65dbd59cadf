- id: repair-without-resending
  question: >-
    Servers A (the head), B and C (the tail) use chain replication over reliable FIFO links. Each server applies
    updates as they arrive, and keeps those that it has forwarded in a list Sent until the tail has acknowledged
    them. B crashes, and the master makes C the successor of A. State the invariant that relates the histories of A
    and C. Give an execution that violates it if A forwards only new updates to C. Describe the correct repair, and
    explain why Sent contains everything that it needs.
  answer:
    - The Update Propagation Invariant says that a server’s history is a prefix of its predecessor’s history.
    - >-
      A applies u1 and forwards it to B, which crashes before forwarding it. After the repair, A applies u2 and
      forwards it to C. A has the history u1, u2, and C has only u2, which is not a prefix of it.
    - >-
      A must resend the updates in Sent to C, in their original order and before any new update. C skips those that
      it has already applied. An update leaves Sent only after the tail has acknowledged it, and so has applied it.
      Every forwarded update that C lacks is therefore still in Sent, and no gap remains.
  points:
    - C’s history must be a prefix of A’s history.
    - In the execution, an update is lost with B, and C then applies a later update.
    - A must resend the missing updates in order, before any new update.
    - An update leaves Sent only after the tail has applied it, so Sent has every update that C missed.
  run: scenario:chain-replication
  shows: >-
    In a chain of five, the third server crashes and its predecessor does not resend, so the last two servers apply
    later updates but never x = 4.
