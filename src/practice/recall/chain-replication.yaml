- id: roles
  question: In basic chain replication, where does a client send its requests?
  right: Writes to the head, and reads to the tail
  why: The head orders the writes, and the tail has exactly the committed ones.
  wrong:
    - answer: Writes to the tail, and reads to the head
      why: Writes flow from the head to the tail.
    - answer: Writes to the head, and reads to any server
      why: Other servers may have uncommitted writes.
    - answer: Writes and reads to the master
      why: The master only manages the chain.

- id: middle-crash
  question: In the chain A, B, C, server B crashes after it has received an update from A, but before it has forwarded it. The master removes B. What happens to the update?
  right: A still has it in its Sent list, and resends it to C.
  why: A keeps every update until the tail’s acknowledgment arrives.
  wrong:
    - answer: The master sends its own copy to C.
      why: The master stores no updates.
    - answer: A undoes it, and reports an error to the client.
      why: Servers in the chain never undo an update.
    - answer: B had acknowledged it, but it is now lost.
      why: Acknowledgments start at the tail, which never got the update.
  scenario: chain-replication
  variant: fixed

- id: tail-crash
  question: In the chain A, B, C, the tail C crashes. B has applied an update that C never received. What happens to the update when B becomes the tail?
  right: It is now committed.
  why: An update is committed when the tail has it, and B is now the tail.
  wrong:
    - answer: B rolls it back to match the old tail.
      why: B does not need to know the old tail’s state. It has all that C had.
    - answer: B keeps it, but hides it until C restarts.
      why: The chain continues without C.
    - answer: A must first send it again.
      why: B already has it.

- id: write-latency
  question: A chain has four servers. How many message delays pass between a client’s sending a write and its receiving the response, without faults?
  right: '5'
  why: There is one delay to the head, three along the chain, and one from the tail.
  wrong:
    - answer: '2'
      why: The head does not respond. The write must reach the tail first.
    - answer: '4'
      why: That is primary-backup, which contacts the backups in parallel.
    - answer: '8'
      why: The tail responds directly, so the client does not wait for the acknowledgments.

- id: craq-dirty
  question: In CRAQ, a middle server gets a strongly consistent read for an object whose newest version is dirty. What does it do?
  right: It asks the tail which version is committed, and returns that.
  why: Only the tail knows whether the dirty version has been committed by now.
  wrong:
    - answer: It returns its newest clean version without asking any server.
      why: The tail may already have committed the dirty version, so that could be stale.
    - answer: It returns the dirty version, which is the newest.
      why: That version may not be committed yet.
    - answer: It asks the head for the newest version, and returns that.
      why: The head’s newest version may not be committed.
