import type { Intervention, Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const delayMessageToD: Intervention = { atMs: 40, do: 'hold', from: 'n3', to: 'n4', type: 'election', forMs: 100 }

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'N9',
  title: 'Chang–Roberts: a crash during the election',
  question:
    'The node with the highest id sends its id and then crashes. The ring skips it. When does the election end?',
  sources: [
    {
      title:
        'An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of Processes, CACM 22(5)',
      author: 'Ernest Chang and Rosemary Roberts',
      year: 1979,
      url: 'https://doi.org/10.1145/359104.359108',
    },
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.3',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model:
    'The algorithm assumes that no node crashes. Here it is extended: every message is acknowledged, and a node that gets no ACK within 25 ms skips its successor. Every message takes 10 ms.',
  card: {
    minutes: 6,
    needs: ['ring-election'],
    terms: ['ring election', 'liveness', 'false suspicion'],
  },
  protocol: 'election',
  knobs: { algorithm: 'chang-roberts', ids: '2, 4, 1, 5, 3', skipCrashed: true, ackTimeoutMs: 25 },
  nodes: ['A', 'B', 'C', 'D', 'E'].map((name, i) => ({ id: `n${i + 1}`, name })),
  clients: 0,
  stage: { figure: 'cards' },
  network: { delayMs: [10, 10] },
  seed: 1,
  endMs: 230,
  pace: 12,
  workload: [{ atMs: 5, node: 'n4', op: 'elect' }],
  script: [{ atMs: 10, do: 'crash', node: 'n4' }],
  stops: [
    {
      when: 50,
      say: 'D sent its id, 5, and crashed. C has just forwarded that id to D. C will get no ACK, so it will skip D and send to E instead.',
      ask: 'D has crashed, and the ring skips it, but D’s id is still traveling. When does the election end?',
      options: [
        { say: 'After one more round, with B (id 4) as the leader' },
        { say: 'When id 5 reaches E for the second time' },
        { say: 'Never', right: true },
      ],
      because:
        'Every running node has a smaller id than 5, so it forwards the message. Only D would recognize the id as its own and end the election.',
    },
    {
      when: 122,
      say: 'Id 5 reaches E for the third time. No node has elected a wrong leader, so safety holds. But no node ever decides, which violates liveness.',
    },
  ],
  beats: [
    { atMs: 5, say: 'D, which has the highest id, starts an election.' },
    { atMs: 10, say: 'D crashes. Its id travels on.' },
    { atMs: 70, say: 'C skips D. No running node will remove id 5 from the ring.', isBroken: true },
  ],
  lesson: {
    textbook: 'Ring election with failures',
    principle:
      'Chang–Roberts does not tolerate crashes. Restarting the election needs a failure detector, and a false suspicion can then elect two leaders.',
    goal: 'Remove the crash, and turn on “Discard the ids of suspected nodes”. Then delay one message or link so that two nodes are the leader at once.',
    reached: {
      expect: [{ check: 'one-leader', holds: false, missed: 'There were never two leaders at the same time.' }],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      settings: { discardSuspected: true },
      may: { change: ['crash'], break: ['highest-id-leads', 'election-terminates'] },
    },
    hint: 'C cannot distinguish a crashed successor from a slow one. Id 5 must reach D, but only after C has given up.',
    solution: [{ atMs: 0, do: 'set', knob: 'discardSuspected', value: true }, delayMessageToD],
    notes:
      'Ask why the nodes cannot simply discard an id that they see for the second time: they could, but then no election is running, and they must restart it without knowing whether D has crashed. A restarted election is marked, because the other nodes are still participants and would otherwise discard the smaller id.',
  },
  expect: [
    { check: 'election-terminates', holds: false },
    { measure: 'leaders', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Discard the ids of suspected nodes',
      patch: {
        knobs: { discardSuspected: true },
        stops: [
          {
            when: { note: 'restartsRing' },
            say: 'C suspects D, so it discards id 5 and restarts the election with its own id.',
          },
          { when: { note: 'winsRing' }, say: 'B has the highest id of the running nodes and becomes the leader.' },
        ],
      },
      expect: [
        { check: 'election-terminates', holds: true },
        { check: 'highest-id-leads', holds: true },
        { measure: 'leaders', min: 1, max: 1 },
      ],
      price: { words: 'Safety now depends on the timeout. If D is only slow, both B and D can become the leader.' },
    },
    {
      id: 'false-suspicion',
      title: 'D is running, but one message is slow',
      patch: {
        knobs: { discardSuspected: true },
        script: [delayMessageToD],
        stops: [
          {
            when: { note: 'restartsRing' },
            say: 'The message to D is delayed. C wrongly suspects D and restarts the election.',
          },
          {
            when: { note: 'winsRing', nth: 2 },
            say: 'B is already the leader when D gets its own id back. Now there are two leaders.',
          },
        ],
      },
      expect: [{ check: 'one-leader', holds: false }],
    },
  ],
}
