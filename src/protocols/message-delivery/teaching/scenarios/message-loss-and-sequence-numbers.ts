import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'B1',
  title: 'Message loss and sequence numbers',
  question: 'Ana sends Ben three messages, and the second one is lost. Who notices?',
  sources: [
    {
      title: 'RFC 9293, Transmission Control Protocol, §3.4 and §3.8',
      author: 'Wesley Eddy (editor)',
      year: 2022,
      url: 'https://www.rfc-editor.org/rfc/rfc9293',
    },
    {
      title: 'Distributed Systems, lecture notes, §2.3 (network behaviour)',
      author: 'Martin Kleppmann',
      year: 2025,
      url: 'https://github.com/ept/dist-sys',
    },
  ],
  model:
    'This network loses messages but never reorders them. On a network that reorders messages, a gap means “lost or late”, so Ben would know only that a message has not arrived yet. TCP uses the same idea, but it numbers bytes instead of messages and adapts its retransmission timeout.',
  card: {
    minutes: 5,
    needs: [],
    terms: ['message loss', 'sequence number', 'acknowledgement', 'retransmission', 'buffer'],
  },
  protocol: 'channel',
  knobs: { resendMs: 100 },
  rulesOff: ['numbers'],
  nodes: [{ id: 'n1', name: 'Ben', at: [0.76, 0.4], upright: [0.72, 0.62] }],
  clients: [{ id: 'c1', name: 'Ana', at: [0.24, 0.4], upright: [0.18, 0.2] }],
  network: { clientDelayMs: [10, 10] },
  seed: 1,
  endMs: 500,
  quietMs: 100,
  pace: 12,
  workload: [
    { atMs: 0, client: 'c1', op: 'send', value: 'm1' },
    { atMs: 20, client: 'c1', op: 'send', value: 'm2' },
    { atMs: 40, client: 'c1', op: 'send', value: 'm3' },
  ],
  script: [{ atMs: 0, do: 'drop', from: 'c1', to: 'n1', nth: 2 }],
  stops: [
    {
      when: 45,
      say: 'Ana has sent three messages. We call them m1, m2 and m3, but Ben does not see these names. The network has lost m2, and m3 is about to arrive.',
      ask: 'What does Ben know about m2 once m3 has arrived?',
      options: [
        { say: 'He knows that it is missing' },
        { say: 'Nothing at all', right: true },
        { say: 'That Ana’s computer failed to send it' },
        { say: 'That the message is delayed' },
      ],
      because:
        'The receiver is not told when a message is lost. To Ben, it looks as if Ana sent only two messages. A counter in each message, called a sequence number, would reveal the gap. But in this run, the safety rule “Messages carry sequence numbers” is off.',
    },
    {
      when: 60,
      say: 'Ben sees m1 and m3 and has no reason to suspect a loss. Neither does Ana. She gets no acknowledgements, so a lost message looks the same to her as a delivered one.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Ana sends Ben three messages in a row.' },
    { atMs: 20, say: 'The network loses m2.' },
    { atMs: 50, say: 'The messages are not numbered, so Ben sees no gap.' },
    { atMs: 60, say: 'Ana gets no acknowledgements, so she does not notice the loss.' },
  ],
  lesson: {
    textbook: 'Sequence numbers',
    principle: 'Sequence numbers let a receiver detect a missing message, but only once a later message arrives.',
    goal: 'Turn on sequence numbers and change no other setting. Then drop two of the three messages so that Ben detects only one of the two losses.',
    reached: {
      expect: [
        {
          measure: 'delivered',
          min: 1,
          max: 1,
          missed: 'Messages that reached Ben: {came}. You must drop exactly two of the three.',
        },
        { measure: 'gapsSeen', min: 1, max: 1, missed: 'Lost messages that Ben detected: {came}.' },
      ],
      faultsMax: 1,
      faultKinds: ['drop'],
      settings: { numbers: true },
      may: { change: ['drop'] },
    },
    hint: 'Ben detects a lost message only when a later message arrives. Which message is sent last?',
    because:
      'A receiver detects a gap only when a higher sequence number arrives. Nothing follows the last message, so Ben cannot detect its loss.',
    solution: [
      { atMs: 0, do: 'drop', from: 'c1', to: 'n1', nth: 1 },
      { atMs: 0, do: 'drop', from: 'c1', to: 'n1', nth: 3 },
      { atMs: 5, do: 'set', rule: 'numbers', on: true },
    ],
    notes:
      'Before you introduce sequence numbers, ask the class how Ben could detect a lost message. Then drop the last message in the run with sequence numbers. The loss goes undetected, because a sequence number reveals a gap only when a later message arrives. That is why the receiver must send acknowledgements. In the variant with acknowledgements, m3 arrives at 50 ms but is not delivered until 130 ms. This wait for m2 is the cost of in-order delivery.',
  },
  expect: [
    { check: 'no-silent-gaps', holds: false },
    { measure: 'delivered', min: 2, max: 2 },
    { measure: 'gapsSeen', max: 0 },
    { measure: 'lastDeliveredAtMs', min: 50, max: 50 },
    { measure: 'messages', min: 3, max: 3 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Sequence numbers, acknowledgements and retransmission',
      patch: {
        rulesOff: [],
        knobs: { acks: true, early: 'wait' },
        stops: [
          {
            when: { note: 'heldBack' },
            say: 'm3 arrives with sequence number 3. So far, only message 1 has arrived, so Ben’s computer buffers m3 instead of delivering it.',
          },
          {
            when: { note: 'resent' },
            say: 'After 100 ms without an acknowledgement for m2, Ana retransmits it.',
          },
          {
            when: { note: 'gapFilled' },
            say: 'm2 arrives, so Ben’s computer delivers both m2 and m3. It had buffered m3 for 80 ms.',
          },
        ],
      },
      expect: [
        { check: 'no-silent-gaps', holds: true },
        { check: 'shown-in-order', holds: true },
        { check: 'no-duplicate-effects', holds: true },
        { measure: 'delivered', min: 3, max: 3 },
        { measure: 'lastDeliveredAtMs', min: 130, max: 130 },
        { measure: 'messages', min: 7, max: 7 },
      ],
      price: {
        measure: 'lastDeliveredAtMs',
        says: 'Ben sees the last message after 130 ms instead of 50 ms, and 7 messages are sent instead of 3.',
      },
    },
    {
      id: 'numbered',
      title: 'Sequence numbers only',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 45,
            say: 'Each message now carries a sequence number. Ben has received number 1. Number 2 is lost, but Ben cannot know that until a later message arrives.',
          },
          {
            when: { note: 'gapSeen' },
            say: 'Number 3 arrives right after number 1. Ben now knows that number 2 is missing, but he has no way to get it.',
          },
        ],
      },
      expect: [
        { check: 'no-silent-gaps', holds: true },
        { measure: 'delivered', min: 2, max: 2 },
        { measure: 'gapsSeen', min: 1, max: 1 },
      ],
    },
    {
      id: 'last',
      title: 'Sequence numbers, but the last message is lost',
      patch: {
        rulesOff: [],
        script: [{ atMs: 0, do: 'drop', from: 'c1', to: 'n1', nth: 3 }],
        stops: [
          {
            when: 60,
            say: 'This time, message 3 is lost. Messages 1 and 2 have arrived, but no later message reveals the gap, so Ben cannot detect the loss.',
          },
        ],
      },
      expect: [
        { check: 'no-silent-gaps', holds: true },
        { measure: 'delivered', min: 2, max: 2 },
        { measure: 'gapsSeen', max: 0 },
      ],
    },
    {
      id: 'lossy',
      title: 'Acknowledgements on a network with 30% message loss',
      patch: {
        rulesOff: [],
        knobs: { acks: true, early: 'wait' },
        network: { lossPct: 30 },
        script: [],
        stops: null,
      },
      expect: [
        { check: 'no-silent-gaps', holds: true },
        { check: 'shown-in-order', holds: true },
        {
          measure: 'delivered',
          min: 3,
          over: {
            seeds: 500,
            share: [0.98, 1],
            published: {
              value: 0.993,
              says: '(1 − 0.3⁵)³, because each message can be sent up to five times in this run',
            },
          },
        },
      ],
      price: { measure: 'messages' },
    },
  ],
}
