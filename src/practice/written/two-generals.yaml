- id: impossibility-proof
  question: >-
    Two generals communicate over a link that may lose any message. Each runs a deterministic protocol from a fixed
    initial state, sends finitely many messages, and decides at dawn whether to attack. Prove that no protocol has
    all three properties: (1) the generals always make the same decision, (2) both attack if no message is lost, and
    (3) neither attacks if no message arrives.
  answer:
    - >-
      Suppose that such a protocol exists. By property 2, there is a run in which both generals attack. Among all
      such runs, take one in which the fewest messages arrive before dawn. By property 3, at least one message
      arrives. Let m be the last message that arrives.
    - >-
      Build a second run that is the same until m would arrive. In this run, m is lost, and so is every message that
      is still in flight or sent later. The sender of m receives the same messages at the same times in both runs.
      It is deterministic, so it still attacks. By property 1, the other general attacks too.
    - So both attack in a run in which fewer messages arrive. This contradicts the choice of the first run.
  points:
    - The proof starts from a run in which both attack, which exists by property 2.
    - It builds a second run in which the last message to arrive is lost.
    - The sender of that message cannot distinguish the runs, so it still attacks.
    - By property 1, the receiver also attacks.
    - Property 3 gives a contradiction, by repeating the step or by starting from a minimal run.
  run: scenario:two-generals?variant=five-messages
  shows: >-
    The last of five messages is lost and its sender still attacks, but the receiver does not, so this protocol
    violates property 1.
