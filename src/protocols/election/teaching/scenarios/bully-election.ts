import type { Intervention, Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const crashCoordinator: Intervention = { atMs: 5, do: 'crash', node: 'n5' }
const detectAt = (node: string): Intervention => ({ atMs: 10, do: 'op', node, op: 'detect' })

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'N10',
  title: 'Bully: a crash during the election',
  question:
    'The coordinator crashes. The next highest node takes over the election and then crashes too. Which node is elected?',
  sources: [
    {
      title: 'Elections in a Distributed Computing System, IEEE Transactions on Computers C-31(1)',
      author: 'Hector Garcia-Molina',
      year: 1982,
      url: 'https://doi.org/10.1109/TC.1982.1675885',
    },
    {
      title: 'Distributed Systems: Concepts and Design, 5th edition, §15.3',
      author: 'George Coulouris, Jean Dollimore, Tim Kindberg and Gordon Blair',
      year: 2011,
    },
  ],
  model:
    'This is the textbook form of the algorithm. Every message takes 10 ms, and a node waits 25 ms for an ANSWER. Only P1 detects the first crash, so the other nodes still send ELECTION to P5. A late ELECTION, from an election that has just ended, gets an ANSWER but starts no new election.',
  card: {
    minutes: 6,
    needs: [],
    terms: ['bully algorithm', 'coordinator', 'timeout', 'liveness'],
  },
  protocol: 'election',
  knobs: { algorithm: 'bully', answerTimeoutMs: 25, coordinatorTimeoutMs: 60 },
  rulesOff: ['coordinator-timeout'],
  nodes: [1, 2, 3, 4, 5].map((id) => ({ id: `n${id}`, name: `P${id}` })),
  clients: 0,
  network: { delayMs: [10, 10] },
  seed: 1,
  endMs: 150,
  pace: 8,
  script: [crashCoordinator, detectAt('n1'), { atMs: 35, do: 'crash', node: 'n4' }],
  stage: { diagram: 'causal', colorsByType: true },
  stops: [
    {
      when: 15,
      say: 'P1 has detected that the coordinator, P5, has crashed. It sends ELECTION to the other nodes with a higher id.',
      ask: 'P1 has sent ELECTION to P2, P3 and P4. Which of them will start an election of their own?',
      options: [{ say: 'None' }, { say: 'Only P4, the highest' }, { say: 'P2, P3 and P4', right: true }],
      because:
        'No node knows which higher nodes are running. So each receiver sends ANSWER, which means “I take over”, and then sends ELECTION to the ids above its own.',
      verdictAtMs: 20,
    },
    {
      when: 37,
      say: 'P4 has answered P1, P2 and P3. It crashed while it was waiting for an ANSWER from P5. In this run, a node that gets an ANSWER stops its timer and starts no other.',
      ask: 'P4 sent ANSWER and then crashed. An ANSWER stops a node’s only timer. Which node becomes the coordinator?',
      options: [
        { say: 'P3, the highest running node' },
        { say: 'P1, which started the election' },
        { say: 'No node', right: true },
      ],
      because:
        'P4’s ANSWER is already in flight, so P3 will wait for COORDINATOR, as P1 and P2 do. Only P4 would have sent it. The algorithm needs a second timeout for this wait.',
    },
    {
      when: 45,
      say: 'P1, P2 and P3 are waiting for COORDINATOR. No message is in flight and no timer is running, so they wait forever.',
    },
  ],
  beats: [
    { atMs: 5, say: 'The coordinator, P5, crashes.' },
    { atMs: 10, say: 'P1 detects the crash and starts an election.' },
    { atMs: 20, say: 'P2, P3 and P4 send ANSWER and start their own elections.' },
    { atMs: 35, say: 'P4 has answered every lower node. Then it crashes.' },
    { atMs: 40, say: 'P1, P2 and P3 wait for a COORDINATOR that never comes.', isBroken: true },
  ],
  lesson: {
    textbook: 'The bully algorithm',
    principle:
      'A node that gets no ANSWER from a higher id becomes the coordinator. A node that gets an ANSWER but no COORDINATOR must start the election again, because the higher node may have crashed.',
    goal: 'Remove P4’s crash. Then choose the node that suspects the coordinator so that the election takes only three messages.',
    reached: {
      expect: [
        {
          measure: 'coordinatorMessages',
          min: 3,
          missed: 'COORDINATOR messages: {came}. P1, P2 and P3 each need one.',
        },
        { measure: 'messagesSent', max: 3, missed: 'Messages sent: {came}.' },
        { check: 'one-coordinator', holds: true, missed: 'P5 must crash before it is suspected.' },
      ],
      faultsMax: 0,
      may: { change: ['crash'], ask: ['detect'] },
    },
    hint: 'A node leaves out the coordinator that it suspects. Which node then has no higher id to ask?',
    because:
      'P4 has the highest id apart from the suspected coordinator. It has no node to ask, so it only sends COORDINATOR to the three lower nodes.',
    solution: [crashCoordinator, detectAt('n4')],
    notes:
      'Count the messages in the two variants with a single crash. If the second highest node detects it, the election takes n − 2 messages and one message delay. If the lowest does, it takes n(n − 1) − 2 messages, and four delays if the answer timeout is exactly one round trip. Some courses count n(n − 1)/2 ELECTION messages, because the lowest node also sends one to the crashed coordinator. “Start an election” does that. Then restart P5 to show where the name comes from.',
  },
  expect: [
    { check: 'election-terminates', holds: false },
    { measure: 'messagesSent', min: 15, max: 15 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A second timeout',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'getsNoCoordinator' },
            say: 'P1 has waited 60 ms for COORDINATOR, so it starts the election again. P2 and P3 will do the same.',
          },
          {
            when: { note: 'getsNoAnswer' },
            say: 'This time no higher node answers P3, so P3 becomes the coordinator.',
          },
        ],
      },
      expect: [
        { check: 'election-terminates', holds: true },
        { check: 'highest-id-coordinates', holds: true },
        { measure: 'messagesSent', min: 28, max: 28 },
      ],
      price: {
        measure: 'messagesSent',
        says: 'The nodes wait 60 ms and then repeat the election, which raises the total from 15 to 28 messages.',
      },
    },
    {
      id: 'worst-case',
      title: 'Only P5 crashes, and P1 detects it',
      patch: {
        rulesOff: [],
        script: [crashCoordinator, detectAt('n1')],
        stops: [
          {
            when: 56,
            say: 'P4 is the coordinator after 9 ELECTION, 6 ANSWER and 3 COORDINATOR messages. That is n(n − 1) − 2 = 18.',
          },
        ],
      },
      expect: [{ measure: 'messagesSent', min: 18, max: 18 }],
    },
    {
      id: 'best-case',
      title: 'Only P5 crashes, and P4 detects it',
      patch: {
        rulesOff: [],
        script: [crashCoordinator, detectAt('n4')],
        stops: [
          { when: 21, say: 'P4 had no higher node to ask, so it announced itself at once, with n − 2 = 3 messages.' },
        ],
      },
      expect: [{ measure: 'messagesSent', min: 3, max: 3 }],
    },
  ],
}
