- id: first-marker
  question: In the Chandy–Lamport algorithm, a process that has not recorded its state receives a marker on channel c. What does it record as the state of c?
  right: The empty sequence
  why: Every message before the marker is already reflected in the state that it records now.
  wrong:
    - answer: All messages received on c so far
      why: Those messages are already reflected in its own state.
    - answer: The messages that follow the marker on c
      why: Those were sent after the sender recorded its state.
    - answer: The marker itself
      why: Markers are not part of the application’s state.

- id: channel-state
  question: In a Chandy–Lamport snapshot, Q receives m1 from P and then records its state. It then receives m2, the marker and m3 from P, in that order. What is the recorded state of the channel from P to Q?
  right: Only m2
  why: Q records the messages that arrive after it records its state and before the marker.
  wrong:
    - answer: m1 and m2
      why: Message m1 is already reflected in Q’s recorded state.
    - answer: m2 and m3
      why: P sent m3 after it recorded its state.
    - answer: No messages
      why: A channel is empty by rule only if its marker makes the receiver record its state.

- id: marker-count
  question: Four processes have a channel in each direction between every pair. How many markers does one Chandy–Lamport snapshot send?
  right: '12'
  why: One marker crosses each of the n(n − 1) channels.
  wrong:
    - answer: '3'
      why: Every process sends markers, not only the initiator.
    - answer: '6'
      why: Each pair has two channels.
    - answer: '24'
      why: Markers are not acknowledged.

- id: marker-overtakes
  question: Bank A sends 20 euros to bank B and then starts a Chandy–Lamport snapshot. The channel is not FIFO, and the marker overtakes the payment. There are no other payments. What is the recorded total?
  right: It is 20 euros below the true total.
  why: A has deducted the money, and B records its balance and an empty channel before the money arrives.
  wrong:
    - answer: It is 20 euros above the true total.
      why: That can happen if a later payment overtakes the marker.
    - answer: It is correct, with 20 euros in the channel.
      why: B does not record messages that arrive after the channel’s marker.
    - answer: It is correct, with 20 euros in B’s balance.
      why: B records its balance before the payment arrives.
  scenario: chandy-lamport-snapshots
  variant: overtaken

- id: stable-property
  question: A Chandy–Lamport snapshot shows that a stable property, such as deadlock, holds. What follows?
  right: It holds when the snapshot ends.
  why: The final state is reachable from the recorded state, and a stable property stays true.
  wrong:
    - answer: It held when the snapshot started.
      why: It may have become true while the snapshot was running.
    - answer: The system passed through the recorded state.
      why: The recorded state may never have occurred in real time.
    - answer: It may have become false by the end.
      why: A stable property never becomes false again.

- id: crash
  question: A process other than the initiator crashes permanently before it receives any marker of a Chandy–Lamport snapshot. All processes are directly connected. What happens?
  right: It never completes, because markers are missing.
  why: The other processes wait forever for its markers. The algorithm assumes no failures.
  wrong:
    - answer: The snapshot completes once a majority has recorded.
      why: A process needs a marker on every incoming channel.
    - answer: The snapshot records its channels as empty.
      why: A channel’s state is final only when its marker arrives.
    - answer: The initiator sends the missing markers for it.
      why: Only the sender on a channel can send that channel’s marker.
