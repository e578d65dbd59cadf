- id: justify-no-ops
  question: >-
    Three servers run Multi-Paxos, and the leader, S1, crashes. S2 knows that slots 1 to 3, 7 and 8 are chosen. It
    completes phase 1 with promises from itself and S3. Only S3 reports a value for slot 4, and neither reports one
    for slot 5 or 6. Explain how slot 7 can be chosen before slot 5, and why S2 cannot leave slot 5 empty. Prove that
    no lower ballot can have chosen, or can still choose, a value for slot 5. Why would a no-op be unsafe in slot 4?
  answer:
    - >-
      Each slot is a separate instance of Paxos, and a leader can have several slots in flight. S1’s ACCEPT messages
      for slot 5 may have been lost, while those for slot 7 arrived. Servers execute commands in slot order, so an
      empty slot 5 would block every later command.
    - >-
      Choosing a value takes two of the three acceptors, so it needs S2 or S3. Neither had accepted a value for slot 5
      before its promise, or it would have reported that value. After its promise, each rejects all lower ballots. So
      no lower ballot ever chooses a value there, and S2 may propose a no-op.
    - >-
      In slot 4, S1 may have accepted the same proposal as S3. That value is then already chosen, and a no-op would
      become a second chosen value.
  points:
    - A leader has several slots in flight, and the messages for an earlier slot can be lost or delayed.
    - Commands execute in slot order, so a gap blocks all later commands.
    - Every majority includes S2 or S3, and neither had accepted a value for slot 5.
    - Their promises make them reject lower ballots in the future.
    - The value in slot 4 may already have been chosen by S1 and S3.
  run: scenario:multi-paxos-leader-change?variant=fixed
  shows: >-
    S2 proposes no-ops for slots 5 and 6, and proposes the reported values again for slot 4 and for a further slot, 9.
