- id: ring-worst-initiator
  question: In a Chang–Roberts election on a ring of 6 nodes, only the successor of the highest node starts. No node fails. How many messages are sent, including ELECTED?
  right: '17'
  why: It takes n − 1 messages to reach the highest node, n for its id to return, and n for ELECTED, which is 3n − 1.
  wrong:
    - answer: '12'
      why: 2n is the best case, in which the highest node itself starts.
    - answer: '11'
      why: That counts only the ELECTION messages.
    - answer: '27'
      why: That needs all nodes to start, with the ids in descending order.

- id: ring-smaller-id
  question: In a Chang–Roberts election, node 7 has already sent an ELECTION message. It now receives ELECTION(4). What happens?
  right: Node 7 discards the message.
  why: A participant has already sent an id of at least 7, so id 4 cannot win.
  wrong:
    - answer: Node 7 forwards ELECTION(4).
      why: A node never forwards an id below its own.
    - answer: Node 7 sends ELECTION(7) instead.
      why: Only a node that is not yet a participant replaces the id.
    - answer: Node 7 announces itself as the leader.
      why: A node wins only when its own id returns.
  scenario: ring-election

- id: bully-best-case
  question: Of n nodes that use the bully algorithm, only the highest has crashed. The second highest detects that, and sends nothing to the crashed node. How many messages does the election take?
  right: n − 2
  why: No higher node is left to ask, so it only sends COORDINATOR to the n − 2 lower nodes.
  wrong:
    - answer: 2(n − 2)
      why: The lower nodes do not acknowledge COORDINATOR.
    - answer: 3n − 1
      why: That is the worst case of a ring election with one initiator.
    - answer: n(n − 1) − 2
      why: That is the cost if the lowest node detects the crash.
  scenario: bully-election
  variant: best-case

- id: bully-answerer-crashes
  question: In the bully algorithm, P1 starts an election and gets one ANSWER, from P2. P2 then crashes before it sends anything else. What happens?
  right: P1 times out and starts a new election.
  why: After an ANSWER, a node waits for COORDINATOR with a second timeout.
  wrong:
    - answer: P1 waits for COORDINATOR until P2 restarts.
      why: The wait for COORDINATOR has its own timeout.
    - answer: P1 relies on the ANSWER, and treats P2 as the coordinator.
      why: Only a COORDINATOR message announces the winner.
    - answer: P1 times out and announces itself without an election.
      why: A higher node may be running by now, so P1 must ask again.
  scenario: bully-election
  variant: fixed

- id: bully-partition
  question: Five nodes use the bully algorithm, and P5 is the coordinator. A partition separates P1 and P2 from the others, and P1 starts an election. What happens while the partition lasts?
  right: P2 and P5 both act as the coordinator.
  why: P2 gets no ANSWER, and cannot tell the partition from a crash of all higher nodes.
  wrong:
    - answer: P1 and P2 elect no node, because they are a minority.
      why: The bully algorithm does not count votes.
    - answer: P1 and P5 both act as the coordinator.
      why: P2 answers P1 and takes over the election.
    - answer: P2 becomes the coordinator, and P5 steps down.
      why: No message from P2 reaches P5.
