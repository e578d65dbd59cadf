import type { Algorithm, AlgorithmSandbox } from '#protocols/sandbox-kit/definition.ts'
import { click, drop, note, repeat, type Limit } from '#protocols/sandbox-kit/tasks.ts'
import type { NoteName } from '../../protocol.ts'

export const algorithm: Algorithm = {
  name: 'Two Generals problem',
  keywords: 'coordinated attack',
  summary: 'If any message can be lost, no number of acknowledgements guarantees that two nodes act together.',
  scenarios: ['two-generals'],
  aliases: ['two generals', 'two armies', 'two-army problem', 'coordinated attack'],
  terms: {
    'two generals':
      'the Two Generals problem, which shows that two parties cannot guarantee agreement over a link that may lose messages',
  },
}

const beginNight = () => ['n1', 'n2'].map((node) => ({ op: 'nightfall', node }))

const lastMessage: Limit<NoteName> = {
  title: 'Loss of the last message',
  text: 'Drop the last message. Who attacks?',
  setUp: repeat(3, note('acknowledges')),
  steps: [drop({}), note('staysInCamp')],
  violates: 'same-decision',
  answer:
    'No protocol guarantees a joint attack over a lossy link: {node} stays in the camp, and the sender cannot know and attacks alone.',
}

export const sandbox: AlgorithmSandbox<NoteName> = {
  source: 'Akkoyunlu et al., 1975; Gray, 1978',
  figure: { diagram: 'causal' },
  sizes: [2],
  defaultSize: 2,
  setup: () => ({
    protocol: 'two-generals',
    nodes: [
      { id: 'n1', name: 'Ana', at: [0.22, 0.45], upright: [0.3, 0.2] },
      { id: 'n2', name: 'Ben', at: [0.78, 0.45], upright: [0.7, 0.7] },
    ],
    clients: 0,
    // The night is long enough for ten messages.
    knobs: { nightMs: 100 },
    network: { delayMs: [9, 10] },
    pace: 25,
    // Both generals miss a message, so neither attacks. Only the loss of the last message makes them disagree.
    script: [{ atMs: 0, do: 'drop', from: 'n1', to: 'n2', type: 'ack', nth: 1 }],
  }),
  requests: [{ label: 'New night', create: beginNight }],
  // A new night would replace the one whose message was dropped.
  traffic: [(_count, _world, action) => (action?.do === 'drop' ? [] : beginNight())],
  keyEvents: ['proposes', 'acknowledges', 'drop', 'staysInCamp'],
  tasks: [
    {
      text: 'Click New night. Do both generals attack?',
      steps: [click('New night'), note('receivesLast'), note('attacks'), note('attacks')],
      answer: 'Both attack, because no message was lost.',
    },
    lastMessage,
    {
      text: 'Set Number of messages to 5, and drop the last one again. Does that help?',
      knobs: { messages: 5 },
      setUp: repeat(4, note('acknowledges')),
      steps: [drop({}), note('staysInCamp')],
      violates: 'same-decision',
      answer: 'No number of messages is enough, because the last one is never acknowledged.',
    },
  ],
  limits: [lastMessage],
}
