- id: skip-phase-one
  question: Why can a stable Multi-Paxos leader skip phase 1 for a new command?
  right: Its earlier phase 1 covered all later slots.
  why: Phase 1 does not depend on the value, so it can run in advance.
  wrong:
    - answer: No other server can send a PREPARE.
      why: Any server can start a higher ballot at any time.
    - answer: Its log is always the most up to date.
      why: Any server can become the leader in Multi-Paxos.
    - answer: Phase 1 is needed only for liveness.
      why: Phase 1 finds values that may be chosen, which safety requires.
  scenario: multi-paxos-normal-operation

- id: gap-blocks
  question: A Multi-Paxos server knows that slots 1, 2 and 4 are chosen, but knows nothing about slot 3. Which slots may it execute?
  right: Slots 1 and 2
  why: Slot 4 must wait, because all servers execute in slot order.
  wrong:
    - answer: Slots 1, 2 and 4
      why: Another server could execute slot 3 before slot 4, and reach a different state.
    - answer: Slots 1 and 2, a no-op, and slot 4
      why: It may execute a no-op only if that is chosen for slot 3.
    - answer: No slot
      why: Nothing is missing before slots 1 and 2.
  scenario: multi-paxos-leader-change

- id: fill-slots
  question: A new Multi-Paxos leader knows that slot 7 is chosen. Among a majority of promises, one reports X for slot 5, and none reports a value for slot 6. It has no client commands. What does it propose?
  right: X for slot 5, and a no-op for slot 6
  why: X may be chosen, whereas no lower ballot can have chosen a value for slot 6.
  wrong:
    - answer: No-ops for slots 5 and 6
      why: X may have been accepted by a majority.
    - answer: X for slot 5, and slot 7’s command for slot 6
      why: Chosen commands do not move.
    - answer: Nothing until all acceptors respond
      why: A crashed acceptor would then block the log.
  scenario: multi-paxos-leader-change
  variant: fixed

- id: old-leader
  question: A majority has promised ballot 8 to a new Multi-Paxos leader. The old leader does not know this, and proposes a new command with ballot 5. What happens?
  right: The command cannot be chosen with ballot 5.
  why: Every majority includes an acceptor that has promised 8.
  wrong:
    - answer: Two different commands can be chosen for the slot.
      why: Safety does not depend on having a single leader.
    - answer: Every acceptor is certain to reject it.
      why: An acceptor that has not seen ballot 8 can accept it.
    - answer: It is chosen if it arrives before the new leader’s ACCEPT.
      why: The promises already rule it out.

- id: versus-raft
  question: A server lacks some committed commands. Can it become the leader in Multi-Paxos, and in Raft?
  right: Only in Multi-Paxos
  why: It learns the commands in phase 1. Raft’s voters would reject it.
  wrong:
    - answer: Only in Raft
      why: Raft’s leader never gets entries from its followers.
    - answer: In both protocols
      why: Raft’s voters compare the logs.
    - answer: In neither protocol
      why: A Paxos acceptor compares only ballots.
