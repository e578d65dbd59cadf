import type { Scenario } from '#kit'
import type { NoteName } from '../../protocol.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D11',
  title: 'Chandy–Lamport snapshots',
  question:
    'Three banks hold 300 euros in total and pay each other all day. Can you count the money without stopping the payments?',
  sources: [
    {
      title: 'Distributed Snapshots: Determining Global States of Distributed Systems, ACM TOCS 3(1)',
      author: 'K. Mani Chandy and Leslie Lamport',
      year: 1985,
      url: 'https://lamport.azurewebsites.net/pubs/chandy.pdf',
    },
  ],
  model:
    'The paper assumes FIFO channels. Here the banks implement them with sequence numbers and buffer any message that arrives out of order. A lost message is resent only after a later message has arrived.',
  card: {
    minutes: 7,
    needs: [],
    terms: ['distributed snapshot'],
  },
  protocol: 'money',
  knobs: { clientTimeoutMs: 10_000 },
  rulesOff: ['markers'],
  nodes: [
    { id: 'n1', name: 'Bank A', at: [0.3, 0.72] },
    { id: 'n2', name: 'Bank B', at: [0.7, 0.72] },
    { id: 'n3', name: 'Bank C', at: [0.5, 0.22] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.12, 0.3] },
    { id: 'c2', name: 'Eli', at: [0.88, 0.3] },
  ],
  network: {
    delayMs: [500, 500],
    clientDelayMs: [100, 100],
    topology: [
      ['n1', 'n2'],
      ['n2', 'n3'],
      ['n1', 'n3'],
      ['c1', 'n1'],
      ['c2', 'n2'],
    ],
  },
  seed: 1,
  endMs: 4000,
  pace: 250,
  workload: [
    { atMs: 900, client: 'c1', op: 'pay', key: 'n2', value: 20, to: 'n1' },
    { atMs: 1105, client: 'c2', op: 'count', to: 'n2' },
  ],
  script: [],
  stage: { diagram: 'causal', colorsByType: true, clientLanes: false },
  stops: [
    {
      when: 1206,
      say: 'Ana has transferred 20 euros from bank A to bank B. Now Eli asks for the total. If you pause the system and add up the balances (80, 100 and 100), you get 280. But the banks started with 300.',
      ask: 'Where are the other 20 euros?',
      options: [
        { say: 'They were stolen' },
        { say: 'In a message between two banks', right: true },
        { say: 'The network lost them' },
        { say: 'At bank B, which has not counted them yet' },
      ],
      because:
        'The 20 euros are in flight: they have left bank A but have not reached bank B. A snapshot that records only the balances misses them. In this run, a safety rule is off, so the banks do not all send markers and payments in flight are not recorded.',
      verdictAtMs: 0,
    },
    {
      when: 2306,
      say: 'Eli’s snapshot totals 280. Bank B recorded its balance of 100 before the payment arrived, and bank A recorded its balance after sending the payment. Neither bank counted the 20 euros.',
    },
  ],
  beats: [
    { atMs: 1000, say: 'Ana transfers 20 euros from bank A to bank B.' },
    { atMs: 1205, say: 'Eli requests a snapshot, so bank B records its 100 euros.' },
    { atMs: 1500, say: 'The 20 euros arrive after bank B has recorded its balance.' },
    { atMs: 1705, say: 'Bank A records its balance, which is now only 80.' },
    { atMs: 2205, say: 'The snapshot totals 280 euros, but the true total is 300.', isBroken: true },
  ],
  stakes: {
    measure: 'counted',
    of: 300,
    now: ['the snapshot accounts for all the money', 'the snapshot misses {count} euros that were in flight'],
  },
  lesson: {
    textbook: 'Distributed snapshot (Chandy–Lamport)',
    principle:
      'The global state of a distributed system consists of the state of every node and the messages in flight between the nodes.',
    goal: 'Do not change the safety rules. Delay one message so that Eli’s snapshot includes all 300 euros. Ana’s payment must still succeed.',
    reached: {
      expect: [
        {
          measure: 'counted',
          nothing: 'Eli’s snapshot did not complete.',
          min: 300,
          max: 300,
          missed: 'Eli’s snapshot totals {came} euros.',
        },
        { measure: 'ok', by: 'c1', min: 1, missed: 'Ana’s payment did not succeed.' },
      ],
      faultsMax: 1,
      faultKinds: ['hold', 'slowLink'],
      may: {},
    },
    hint: 'At what times are there no payments in flight?',
    because:
      'This snapshot omits messages in flight. With your delay, the recorded balances add up anyway, but only because of the timing.',
    solution: [{ atMs: 1100, do: 'hold', from: 'c2', to: 'n2', type: 'request', nth: 1, forMs: 600 }],
    notes:
      'Act it out with three students and coins in envelopes. Expect someone to propose closing the banks for a moment. That is not enough, because the envelopes must be counted too. The paper’s solution is a marker message. Each bank records its balance and immediately sends a marker to every other bank. A payment counts as in flight if it arrives after the receiver has recorded its balance but before the sender’s marker. The snapshot may show a state that never actually occurred, only one that could have occurred, but its total is still 300. The algorithm depends on FIFO channels (see the variant).',
  },
  expect: [
    { check: 'counts-all-money', holds: false },
    { measure: 'counted', min: 280, max: 280 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Every bank sends markers when it records its balance',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: { note: 'countsArrival' },
            say: 'Bank B has recorded its balance and is waiting for bank A’s marker, a message announcing that bank A has also recorded its balance. The 20 euros arrived before that marker, so they are not part of bank A’s recorded balance. Bank B records them as in flight.',
          },
          {
            when: { note: 'finds' },
            say: 'The banks recorded balances of 80, 100 and 100, and 20 euros were in flight. The total is 300, and no bank had to stop.',
          },
        ],
      },
      expect: [
        { check: 'counts-all-money', holds: true },
        { measure: 'counted', min: 300, max: 300 },
      ],
      price: { measure: 'countMessages', says: 'The snapshot takes 8 messages instead of 4.' },
    },
    {
      id: 'overtaken',
      title: 'Without FIFO channels: a marker overtakes the payment',
      patch: {
        rulesOff: ['in-order'],
        script: [{ atMs: 950, do: 'hold', from: 'n1', to: 'n2', type: 'payment', nth: 1, forMs: 1500 }],
        stops: [
          {
            when: { note: 'finds' },
            say: 'The safety rule for FIFO channels is off, and bank A’s marker has overtaken the payment of 20 euros. Bank B has concluded that no more payments are in flight, so the snapshot misses the 20 euros again.',
          },
        ],
      },
      expect: [
        { check: 'counts-all-money', holds: false },
        { measure: 'counted', min: 280, max: 280 },
      ],
    },
  ],
}
