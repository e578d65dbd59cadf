- id: cause
  question: Which assumption makes the Two Generals problem unsolvable?
  right: Any message may be lost on the way.
  why: The sender of the last message cannot know whether it arrived.
  wrong:
    - answer: One general may be a traitor.
      why: Both generals are loyal. Traitors belong to the Byzantine generals problem.
    - answer: One general may crash.
      why: The problem is unsolvable even if no node fails.
    - answer: The generals’ clocks may differ.
      why: The problem is unsolvable even with perfect clocks.

- id: last-message-lost
  question: Ana and Ben exchange four messages in turn, starting with Ana, each in response to the one before. A general attacks only after receiving both expected messages. What happens if only the fourth message is lost?
  right: Ben attacks alone.
  why: Ben has received messages 1 and 3, but Ana is missing message 4.
  wrong:
    - answer: Ana attacks alone.
      why: Ana is the one who is missing a message.
    - answer: Neither general attacks.
      why: Ben cannot tell that his last message was lost.
    - answer: Both generals attack.
      why: Ana has received only one of her two messages.
  scenario: two-generals

- id: one-more-ack
  question: Two generals acknowledge each other’s messages in turn over a lossy link, and each attacks only if all expected messages arrive. What happens if they use 101 messages instead of 4?
  right: Losing the last message still makes one attack alone.
  why: The sender of the last message decides without knowing whether it arrived.
  wrong:
    - answer: The plan becomes common knowledge if all 101 arrive.
      why: Each message adds only one level of knowledge, and common knowledge needs all levels.
    - answer: They agree whenever a majority of the messages arrive.
      why: They disagree if exactly the first 100 arrive.
    - answer: They become more likely to attack together.
      why: More messages must all arrive, so a joint attack does not become more likely.
  scenario: two-generals
  variant: five-messages

- id: proof-step
  question: In the impossibility proof for the Two Generals problem, the last delivered message is dropped from a run in which both attack. Why does its sender still attack?
  right: It receives the same messages in both runs.
  why: A deterministic node makes the same decision in runs that it cannot distinguish.
  wrong:
    - answer: It detects the loss with a timeout.
      why: No response to the last message arrives in either run.
    - answer: Validity requires an attack in every run.
      why: Validity requires an attack only if no message is lost.
    - answer: It has common knowledge of the plan.
      why: Messages over a lossy link cannot create common knowledge.

- id: many-copies
  question: Ana always attacks, and sends Ben three copies of the plan. Ben attacks if any copy arrives. Each copy is lost independently with probability 0.1. What is the probability that Ana attacks alone?
  right: '0.001'
  why: All three copies must be lost, which has probability 0.1³.
  wrong:
    - answer: '0'
      why: Repetition makes disagreement unlikely, but not impossible.
    - answer: '0.1'
      why: That is the probability with a single copy.
    - answer: '0.271'
      why: That is the probability that at least one copy is lost, but one arrival is enough.
