- id: local-clock
  question: Replicas execute the same commands in the same order. One command stores the replica’s local time. What can happen?
  right: The replicas end up with different states.
  why: The command is not deterministic.
  wrong:
    - answer: Nothing, because the order is the same.
      why: The same order is not enough without determinism.
    - answer: Nothing, if NTP synchronizes the replicas’ clocks.
      why: The clocks still differ, and the replicas execute at different times.
    - answer: The broadcast detects this, and rejects the command.
      why: The broadcast does not look at what a command does.
  scenario: state-machine-replication
  variant: now-skewed

- id: random-value
  question: A command in a replicated state machine needs a random number. Which design keeps the replicas identical?
  right: One node draws it and puts it in the replicated command.
  why: The number is then an input that every replica gets from the log.
  wrong:
    - answer: Each replica draws it from its own hardware.
      why: The replicas get different numbers.
    - answer: Each replica seeds a generator with its local time.
      why: The seeds differ.
    - answer: Each replica draws it while holding a global lock.
      why: A lock orders the draws, but does not make them equal.

- id: causal-enough
  question: Replicas apply deterministic updates that are sent by reliable causal broadcast. Which further condition guarantees that they converge?
  right: Concurrent updates commute.
  why: Only concurrent updates can be delivered in different orders.
  wrong:
    - answer: Every update is idempotent.
      why: “Set x to 1” and “set x to 2” are idempotent, but their order matters.
    - answer: All links are FIFO.
      why: FIFO links do not order the updates of different senders.
    - answer: A majority of the replicas is correct.
      why: The replicas can diverge without any fault.

- id: byzantine-responses
  question: Up to two replicas of a state machine may be Byzantine. What is the smallest number of equal responses, from different replicas, that a client can trust?
  right: '3'
  why: Among f + 1 responses, at least one is from a correct replica.
  wrong:
    - answer: '1'
      why: That is enough only for crashes.
    - answer: '2'
      why: Both could be from faulty replicas.
    - answer: '5'
      why: 2f + 1 equal responses are more than the client needs.

- id: output-rule
  question: Suppose that a VMware FT primary ignores the Output Rule. It responds to a client and crashes before the log entries reach the backup. What can happen?
  right: The backup takes over without a change that the client has seen.
  why: The Output Rule delays the response until the backup can replay everything that led to it.
  wrong:
    - answer: The backup executes the request twice, once from the log and once live.
      why: The request is not in the backup’s log at all.
    - answer: The backup finds a gap in its log, and refuses to take over.
      why: The backup cannot know that later entries existed.
    - answer: Both servers continue as the primary.
      why: The primary has crashed, and a test-and-set prevents split brain.
