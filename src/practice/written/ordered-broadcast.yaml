- id: causal-versus-total
  question: >-
    A group of nodes broadcasts messages. No node fails, and every node delivers every message. Define causal order
    and total order of delivery. Show with two executions that neither implies the other. The messages are
    deterministic updates that need not commute, and all replicas start in the same state. Explain which of the two
    orders guarantees that they also end in the same state.
  answer:
    - >-
      Causal order: if the broadcast of m happened before the broadcast of m′, every node delivers m before m′.
      Total order: if one node delivers m before m′, every node does.
    - >-
      P1 broadcasts a while P2 concurrently broadcasts b. P1 delivers a and then b, and P2 delivers b and then a.
      Causal order holds, because it does not constrain concurrent messages, but total order does not.
    - >-
      P1 broadcasts a and then b, and every node delivers b and then a. Total order holds, but causal order does not.
    - >-
      Total order guarantees equal states, because all replicas apply the same sequence of deterministic updates.
      With causal order, they can apply concurrent updates, such as “add 100” and “add 10%”, in different orders and
      diverge.
  points:
    - Causal order means that deliveries respect happened-before between the broadcasts.
    - Total order means that all nodes deliver in the same order.
    - In one execution, causal order holds, but nodes deliver concurrent messages in different orders.
    - In the other execution, all nodes deliver in one order, which contradicts happened-before.
    - Total order keeps the replicas equal, because they apply the same sequence of updates.
  run: scenario:causal-and-total-order
  shows: >-
    Causal order holds, but two nodes deliver “add 100” and “add 10%” in opposite orders, and their balances differ
    by 10.
- id: prove-isis-order
  question: >-
    In the ISIS algorithm, a node that receives a message proposes a priority above any that it has proposed or seen
    agreed. Node IDs make priorities unique. The sender announces the highest of all nodes’ proposals as the agreed
    priority. Each node sorts its queue, lowest first, by the agreed priority if it knows it, and otherwise by its
    own proposal. It delivers only the head, and only once it knows the head’s agreed priority. No node fails, and
    links are reliable. Prove that no two nodes deliver two messages in opposite orders.
  answer:
    - >-
      Suppose that a node delivers m, with the agreed priority p, and delivers m′ later. We show that the agreed
      priority of m′ is above p. An agreed priority is the maximum of all proposals, so it is never below this
      node’s proposal.
    - >-
      If m′ is in the queue when m is delivered, it is behind the head m. So its current priority is above p. That
      priority is either already agreed, or a proposal, which the agreed priority can only equal or exceed.
    - >-
      If m′ has not arrived yet, the node will propose a priority above p for it, because it has seen p agreed.
      Again, the agreed priority is above p.
    - >-
      So every node delivers in increasing order of agreed priority. These priorities are unique and the same at all
      nodes, so the orders are the same.
  points:
    - An agreed priority is at least as high as each node’s proposal for that message.
    - A message that is queued behind a delivered message gets a higher agreed priority.
    - A message that arrives after the delivery gets a higher proposal, and so a higher agreed priority.
    - Every node delivers in the order of the agreed priorities, which are the same at all nodes.
  run: scenario:isis-total-order?variant=fixed
  shows: >-
    Two messages are first queued in different orders, but all three nodes deliver them in the order of their agreed
    priorities, 2.2 and 2.3.
- id: half-the-delivery-test
  question: >-
    In causal broadcast, V[k] counts the messages from node k that a node has delivered. A sender increments its own
    entry, attaches a copy W of its vector, and delivers its message at once. A receiver holds back a message from j
    until (1) W[j] = V[j] + 1 and (2) W[k] ≤ V[k] for all k ≠ j. Links are reliable, and no node fails. A programmer
    removes condition 2. Give an execution, with vectors, that violates causal order. Which order still holds, and
    why? Would FIFO links restore causal order?
  answer:
    - >-
      P1 broadcasts a with W = [1,0,0], and its copy to P3 is slow. P2 delivers a and then broadcasts b with W =
      [1,1,0]. So the broadcast of a happened before the broadcast of b.
    - >-
      P3 receives b first, while V = [0,0,0]. Condition 1 holds, because P2’s entry in W is 1 = 0 + 1. So P3
      delivers b before a, which violates causal order.
    - FIFO order still holds. W[j] numbers the messages of sender j, and condition 1 accepts only the next number.
    - >-
      FIFO links would not restore causal order. Messages a and b reach P3 on different links, and no message
      overtakes another on the same link.
  points:
    - A node delivers one message and then broadcasts another, which reaches a third node first.
    - The vectors show that the later message passes condition 1 and is delivered before its cause.
    - FIFO order still holds, because condition 1 accepts each sender’s messages only in sequence.
    - FIFO links do not help, because the two messages arrive on different links.
  run: scenario:fifo-and-causal-order
  shows: >-
    The nodes check only each sender’s message numbers, as condition 1 does, so the third node, here called C,
    delivers the reply “Yes” before the question “Lunch?”.
