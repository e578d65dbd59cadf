- id: rounds-needed
  question: Ten nodes in a synchronous system must reach consensus despite up to three crashes. How many rounds does the best deterministic algorithm need in the worst case?
  right: '4'
  why: The lower bound is f + 1 rounds, and FloodSet meets it.
  wrong:
    - answer: '3'
      why: Each of three rounds can have a crash.
    - answer: '7'
      why: 2f + 1 is a number of nodes under partial synchrony, not a number of rounds.
    - answer: '2'
      why: A value can be hidden for one round per crash.

- id: chain-of-crashes
  question: Four nodes run FloodSet for two rounds and decide the minimum. S1 has the input 0, and the others have 1. S1 crashes in round 1 and reaches only S2. S2 crashes in round 2 and reaches only S3. What is decided?
  right: S3 decides 0, and S4 decides 1.
  why: No round is left in which S3 could forward the 0.
  wrong:
    - answer: S3 and S4 both decide 0.
      why: S4 never receives the 0.
    - answer: S3 and S4 both decide 1, the majority value.
      why: S3 knows 0, and decides the minimum.
    - answer: Neither decides, because no majority is running.
      why: FloodSet does not wait for a majority.
  scenario: floodset
  variant: two-crashes

- id: late-messages
  question: In FloodSet, no node crashes, but all messages from the only node with the smallest input miss their rounds. What happens?
  right: That node decides differently from the others.
  why: Only that node knows its value. FloodSet’s safety depends on the bound on delays.
  wrong:
    - answer: The others wait for it, and all nodes decide later.
      why: A round ends at a fixed time.
    - answer: All nodes agree, because there are f + 1 rounds.
      why: The slow node spoils every round, and still decides.
    - answer: That node decides nothing.
      why: It finishes its rounds like every other node.
  scenario: floodset
  variant: slow-node

- id: crashes-tolerated
  question: What is the largest number of crashes that FloodSet can be configured to tolerate with seven nodes?
  right: '6'
  why: In a synchronous system, any f < n is possible.
  wrong:
    - answer: '3'
      why: A majority is needed only if a slow node can be mistaken for a crashed one.
    - answer: '2'
      why: n > 3f is the bound for Byzantine faults without signatures.
    - answer: '0'
      why: The FLP result applies to asynchronous systems.

- id: clean-round
  question: Why do the nodes agree after f + 1 rounds of FloodSet?
  right: Some round has no crash, and it makes their sets equal.
  why: Equal sets stay equal in all later rounds.
  wrong:
    - answer: The last round never has a crash.
      why: A node can crash in any round, including the last.
    - answer: Every node has received every other node’s input.
      why: The input of a node that crashes early can be lost.
    - answer: Any two majorities have a node in common.
      why: FloodSet uses no majorities.
