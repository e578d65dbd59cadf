- id: receive-rule
  question: Every event increments a vector clock. P2, the second of three processes, has [1,3,2] and receives a message with [4,1,0]. What is the vector of the receipt?
  right: '[4,4,2]'
  why: The maximum is [4,3,2], and P2 increments its own entry.
  wrong:
    - answer: '[4,3,2]'
      why: The receipt is an event, so P2 also increments its own entry.
    - answer: '[5,4,3]'
      why: P2 increments only its own entry.
    - answer: '[4,2,0]'
      why: P2 takes the maximum of each entry. It does not replace its vector.

- id: compare
  question: Events a and b have the vector timestamps [2,1,0] and [1,3,2]. How are they related?
  right: They are concurrent.
  why: The first entry is larger in a, and the others are larger in b.
  wrong:
    - answer: Event a happened before b.
      why: A smaller sum is not enough. Every entry of a would have to be at most that of b.
    - answer: Event b happened before a.
      why: Vectors are not compared by their first entry alone.
    - answer: The vectors do not determine it.
      why: Vector timestamps determine happened-before exactly.

- id: count-the-past
  question: Vector clocks start at zero and count every event. How many events happened before an event with the timestamp [2,3,1]?
  right: '5'
  why: The entries add up to 6, which includes the event itself.
  wrong:
    - answer: '6'
      why: An event does not happen before itself.
    - answer: '3'
      why: The largest entry counts the events of only one process.
    - answer: '2'
      why: The vector counts events, not other processes.

- id: lost-message
  question: P1 sends its only message to P2, and the message is lost. P2 receives no other messages and executes an event an hour later. What do vector clocks show about the send and that event?
  right: They are concurrent.
  why: Only a message that is received orders events on different processes.
  wrong:
    - answer: The send happened before the event.
      why: Being earlier in real time does not imply happened-before.
    - answer: The event happened before the send.
      why: No message leads from P2 to P1.
    - answer: They have equal vectors.
      why: Each process has incremented only its own entry.

- id: siblings
  question: A replica stores a value with the version vector [2,0] and receives another value for the same key with [1,1]. What does a store such as Dynamo do?
  right: It keeps both values, for a client to merge.
  why: The vectors are concurrent, so neither write has seen the other.
  wrong:
    - answer: It keeps the value with [2,0], and drops the other.
      why: The vector [2,0] does not include the second replica’s write.
    - answer: It keeps the value with [1,1], and drops the other.
      why: Arriving later does not make a version newer.
    - answer: It keeps one value and labels it [2,1].
      why: That would silently discard a concurrent write.
  scenario: vector-clocks
  variant: fixed
