- id: all-passive
  question: At one instant, every node of a distributed computation is passive. What else must hold for the computation to have terminated?
  right: No basic message is in flight on any of the links.
  why: A message in flight would make its receiver active again.
  wrong:
    - answer: Nothing else is needed.
      why: A passive node becomes active when a basic message arrives.
    - answer: Every node knows that the others are passive.
      why: That concerns detection. Termination can hold before any node knows it.
    - answer: Every node has been active at least once.
      why: A node may never get any work.

- id: second-message
  question: In Dijkstra–Scholten, a node that is already in the tree receives another basic message. What does it do about the acknowledgment?
  right: It sends it at once, and keeps its parent.
  why: Only the message that made the node join the tree stays unacknowledged.
  wrong:
    - answer: It delays it, and makes the sender its new parent.
      why: A node keeps its parent until it leaves the tree. Changing it could create a cycle.
    - answer: It sends it to its parent instead.
      why: An acknowledgment goes to the message’s sender.
    - answer: It never sends one.
      why: The sender’s deficit would never reach 0.

- id: lost-weight
  question: In termination detection by weight throwing, a basic message is lost with its weight. What happens?
  right: Termination is never announced.
  why: The initiator can never get back the whole weight.
  wrong:
    - answer: Termination may be announced, but too early.
      why: An announcement needs the whole weight, so lost weight cannot cause one.
    - answer: Termination is announced as usual.
      why: The initiator’s weight stays below 1.
    - answer: The sender times out, and takes the weight back.
      why: The sender does not know about the loss.

- id: echo-messages
  question: The echo algorithm runs on a connected network with 6 nodes and 9 two-way links. How many messages does it send?
  right: '18'
  why: One message crosses each link in each direction.
  wrong:
    - answer: '10'
      why: That counts only the five links of the tree.
    - answer: '13'
      why: That is flooding without the messages back to the parents.
    - answer: '9'
      why: Each link carries two messages.

- id: corrupted-ring
  question: A transient fault corrupts the values in Dijkstra’s self-stabilizing ring, so three nodes are privileged. No further fault occurs. What happens?
  right: Eventually, exactly one node is privileged at a time.
  why: The ring converges from any state, but mutual exclusion can be violated until then.
  wrong:
    - answer: Three privileges keep circulating forever.
      why: Privileges merge until one remains.
    - answer: Node 0 detects the fault and resets all the other nodes.
      why: No node detects the fault. The ordinary moves repair it.
    - answer: The privileges cancel out, and the ring deadlocks.
      why: At least one node is privileged in every state.
