- id: leaving-the-tree-early
  question: >-
    In Dijkstra–Scholten termination detection, only the initiator is active and in the tree at first. Only active
    nodes send basic messages, and only such a message activates a node. A node’s deficit counts the basic messages
    that it has sent and that are not yet acknowledged. A node outside the tree joins it on a basic message, with the
    sender as its parent. It acknowledges that message and leaves when it is passive with deficit 0. Other basic
    messages are acknowledged at once. The initiator announces termination when it is passive with deficit 0. There
    are no faults. Show what breaks if the other nodes acknowledge and leave as soon as they are passive. Explain why
    the original rule prevents this in every run.
  answer:
    - >-
      The initiator A sends work to B and becomes passive. B sends work to C, becomes passive and acknowledges to A,
      although its own deficit is 1. A is now passive with deficit 0, so it announces termination while C is still
      active. This violates safety.
    - >-
      With the original rule, every active node is in the tree. So is the sender of every basic message in flight,
      because its deficit is positive. A parent also has a positive deficit until all its children have left, so it
      stays in the tree. Each parent joined before its child, so a chain of parents leads from every tree node to the
      initiator.
    - >-
      If the initiator has deficit 0, it is the only tree node, and no basic message is in flight. If it is also
      passive, the computation has terminated.
  points:
    - In the execution, a node acknowledges to its parent while its own deficit is positive.
    - The initiator announces termination while a node is active or a basic message is in flight.
    - With the original rule, active nodes and the senders of messages in flight are in the tree.
    - A parent cannot leave before its children, so any other tree node keeps the initiator’s deficit positive.
