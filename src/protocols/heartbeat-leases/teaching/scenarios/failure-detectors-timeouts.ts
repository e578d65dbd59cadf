import type { Scenario } from '#kit'

const pause: Scenario['script'] = [
  { atMs: 10_105, do: 'pause', node: 'n2' },
  { atMs: 16_105, do: 'resume', node: 'n2' },
]

export const scenario: Scenario = {
  v: 1,
  id: 'C3',
  title: 'Failure detectors: timeouts',
  question: 'A server has not responded for five seconds. Has it crashed?',
  sources: [
    {
      title: 'Unreliable Failure Detectors for Reliable Distributed Systems, JACM 43(2)',
      author: 'Tushar Deepak Chandra and Sam Toueg',
      year: 1996,
      url: 'https://doi.org/10.1145/226643.226647',
    },
    {
      title: 'The network is reliable, “Long GC pauses and IO”',
      author: 'Kyle Kingsbury and Peter Bailis',
      year: 2013,
      url: 'https://github.com/aphyr/partitions-post',
    },
  ],
  model:
    'Three servers send heartbeats once a second. One server pauses for six seconds and then resumes, as a program can during garbage collection. Bailis and Kingsbury describe clusters that elected a second leader during such a pause.',
  card: {
    minutes: 6,
    needs: ['failure-detectors'],
    terms: ['heartbeat', 'timeout', 'failure detector', 'crash'],
  },
  protocol: 'heartbeat',
  knobs: { beatMs: 1000, timeoutMs: 5000, helpers: 0 },
  nodes: [
    { id: 'n1', at: [0.5, 0.24] },
    { id: 'n2', at: [0.26, 0.72] },
    { id: 'n3', at: [0.74, 0.72] },
  ],
  clients: 0,
  network: { delayMs: [10, 10] },
  seed: 1,
  endMs: 40_000,
  pace: 1000,
  script: [...pause, { atMs: 30_105, do: 'crash', node: 'n3' }],
  stops: [
    {
      when: 15_000,
      say: 'S1 and S3 last received a heartbeat from S2 five seconds ago. They are about to decide whether it is dead.',
      ask: 'Has S2 crashed?',
      options: [
        { say: 'Yes, because five heartbeats in a row are missing' },
        { say: 'No, because the server would have reported a crash' },
        { say: 'It can be determined with the right timeout' },
        { say: 'S1 and S3 cannot tell', right: true },
      ],
      because:
        'No heartbeats arrive from a crashed server, but none arrive from a paused or disconnected server either. However long the timeout is, a heartbeat might arrive one second later.',
    },
    {
      when: 16_115,
      say: 'S2 had not crashed. It was paused for six seconds and does not know that it was declared dead. This is a false suspicion.',
    },
  ],
  beats: [
    { atMs: 1010, say: 'Three servers send each other heartbeats once a second.' },
    { atMs: 10_105, say: 'S2 stops sending heartbeats.', hides: ['n2'] },
    { atMs: 15_000, say: 'No heartbeat has arrived from S2 for five seconds.' },
    { atMs: 15_010, say: 'The five-second timeout expires. S1 and S3 declare S2 dead.' },
    { atMs: 16_115, say: 'S2 was only paused. It resumes and is marked alive again.' },
    { atMs: 30_105, say: 'S3 crashes. To the others, this looks just like the pause.' },
    { atMs: 35_010, say: 'After five seconds, S3 is declared dead, this time correctly.' },
  ],
  stakes: {
    measure: 'falseSuspicions',
    now: [
      'no live server was declared dead',
      'one live server was declared dead',
      'live servers were declared dead {count} times',
    ],
  },
  lesson: {
    textbook: 'Unreliable failure detectors',
    principle:
      'A timeout cannot prove that a server has crashed. A shorter timeout detects crashes sooner but causes more false suspicions.',
    goal: 'Detect the crash within 5.5 s without any false suspicion. You may change the timeout and the time of the crash.',
    reached: {
      expect: [
        { measure: 'falseSuspicions', max: 0, missed: 'False suspicions: {came}.' },
        {
          measure: 'crashDetectedMs',
          nothing: 'No server detected the crash.',
          max: 5500,
          missed: 'The crash was detected after {came} ms.',
        },
      ],
      faultsMax: 0,
      settings: { timeoutMs: null },
      may: { move: ['crash'] },
    },
    hint: 'The timeout must be a little longer than the pause of 6 s: try 6.3 s. It is measured from the last heartbeat, so move the crash to just before the next heartbeat. They are sent every full second.',
    because:
      'The timeout outlasts the pause, so there is no false suspicion. It counts from the last heartbeat, so part of it has already passed at the crash.',
    solution: [
      { atMs: 5, do: 'set', knob: 'timeoutMs', value: 6150 },
      ...pause,
      { atMs: 30_990, do: 'crash', node: 'n3' },
    ],
    notes:
      'Ask the class to suggest timeouts, and for each one ask what happens if you double or halve it. No value is always right: a shorter timeout detects crashes sooner but causes more false suspicions, and a longer one does the opposite. You can only choose which mistake is cheaper. If a false suspicion is cheap, as with a second copy of a web page, use a short timeout. If it could lead to two leaders accepting writes, do not rely on a timeout alone.',
  },
  expect: [
    { measure: 'falseSuspicions', min: 2, max: 2 },
    { measure: 'crashDetectedMs', min: 4905, max: 4905 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'An eight-second timeout',
      patch: {
        knobs: { timeoutMs: 8000 },
        stops: [
          {
            when: 16_115,
            say: 'S2 resumes after the same six-second pause. The timeout has not expired, so no server has declared it dead.',
          },
        ],
      },
      expect: [{ measure: 'falseSuspicions', max: 0 }],
      price: { measure: 'crashDetectedMs', says: 'A crash is detected after 7.9 s instead of 4.9 s.' },
    },
  ],
}
