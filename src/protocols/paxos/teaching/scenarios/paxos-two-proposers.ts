import type { Scenario } from '#kit'
import type { NoteName } from '../../protocol.ts'

/** Cuts the link between the two proposers, so that only S2 receives messages from both. */
const cut: Scenario['script'][number] = { atMs: 50, do: 'cut', from: 'n1', to: 'n3' }
const proposal = (atMs: number, client: string, value: string, to: string) => ({
  atMs,
  client,
  op: 'propose',
  value,
  to,
})

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'F7',
  title: 'Paxos: two proposers',
  question:
    'A proposer has the highest proposal number but learns that another value was already accepted. What should it propose?',
  sources: [
    {
      title: 'Paxos Made Simple, §2.2',
      author: 'Leslie Lamport',
      year: 2001,
      url: 'https://lamport.azurewebsites.net/pubs/paxos-simple.pdf',
    },
  ],
  model:
    'This is single-decree Paxos: a value is chosen when a majority accepts the same numbered proposal. A proposer first needs promises from a majority, and no two proposers use the same number. Each server is a proposer, an acceptor and a learner. A proposer that times out retries with a higher number. If the promises report several accepted values, it uses the one with the highest proposal number.',
  card: {
    minutes: 8,
    needs: ['split-brain-and-majorities', 'paxos-normal-operation'],
    terms: ['majority', 'quorum', 'Paxos'],
  },
  protocol: 'paxos',
  rulesOff: ['adopt-accepted'],
  nodes: [
    { id: 'n1', at: [0.3, 0.34] },
    { id: 'n2', at: [0.52, 0.7] },
    { id: 'n3', at: [0.74, 0.34] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.09, 0.34] },
    { id: 'c2', name: 'Ben', at: [0.91, 0.7] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 800,
  pace: 12,
  workload: [proposal(100, 'c1', 'red', 'n1'), proposal(300, 'c2', 'blue', 'n3')],
  script: [cut],
  stage: { diagram: 'causal', clientLanes: false },
  stops: [
    {
      when: 321,
      say: 'Ben wants blue, so S3 has sent Prepare(3). S2 promises not to accept lower-numbered proposals. Its Promise also reports that it has already accepted red in proposal 1.',
      ask: 'Only one value may ever be chosen. What must S3 propose now?',
      options: [
        { say: 'The value blue, because S3 has the highest proposal number' },
        { say: 'Red', right: true },
        { say: 'No value, because the proposal is too late' },
      ],
      because:
        'S3 cannot reach S1, so it does not know whether red was chosen. Red may have been chosen, so S3 must adopt it as its own value. That safety rule is turned off in this run.',
      verdictAtMs: 0,
    },
    {
      when: 350,
      say: 'One majority (S1 and S2) accepted red, and another (S2 and S3) has accepted blue. S2 is in both majorities and reported red, but S3 ignored that.',
    },
  ],
  beats: [
    { atMs: 102, say: 'Ana wants red, so S1 sends Prepare(1).' },
    { atMs: 132, say: 'S1 and S2, a majority, have accepted proposal 1, so red is chosen.' },
    { atMs: 302, say: 'Ben wants blue, so S3 sends Prepare(3).' },
    { atMs: 312, say: 'S2 sends a Promise and reports that it has accepted red.' },
    { atMs: 322, say: 'With the safety rule off, S3 ignores red and proposes blue.' },
    { atMs: 332, say: 'S2 accepts blue, so two values are chosen.', isBroken: true },
  ],
  lesson: {
    textbook: 'Paxos (adopting the accepted value)',
    principle:
      'If any promise reports an accepted proposal, the proposer must use the value of the highest-numbered one instead of its own.',
    goal: 'Turn the safety rule back on. Let S1 receive Ana’s request first. Then add one fault so that blue is chosen instead of red.',
    reached: {
      expect: [
        {
          measure: 'chosenWish',
          nothing: 'No server has learned a chosen value.',
          min: 2,
          missed: 'The first request that reached a server was chosen. Red must arrive first, and blue must be chosen.',
        },
        { check: 'one-value', holds: true, missed: 'Two values were chosen.' },
      ],
      faultsMax: 1,
      settings: { 'adopt-accepted': true },
      may: {},
    },
    hint: 'Red is chosen as soon as S2 accepts it. Until then, another value can still be chosen. Stop the first proposer just after it has received Ana’s request.',
    because:
      'A proposer must adopt a value only if a promise reports it. No promise in one majority reported red, so the proposer was free to propose blue.',
    solution: [{ atMs: 10, do: 'set', rule: 'adopt-accepted', on: true }, cut, { atMs: 115, do: 'crash', node: 'n1' }],
    notes:
      'Ask what purpose a higher proposal number serves if it does not determine the value. It determines which proposer may proceed. Then show the variant “Dueling proposers”. Neither proposer makes progress: both retry too soon, and each Prepare invalidates the promises made to the other proposer. This livelock occurs only with short retry timeouts. With a random backoff, one proposer can finish.',
  },
  expect: [{ check: 'one-value', holds: false }],
  variants: [
    {
      id: 'fixed',
      title: 'The proposer adopts the accepted value',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 350,
            say: 'S3 has proposed red instead of blue. Ben asked for blue but learns that red was chosen, so he and Ana agree on the value.',
          },
        ],
      },
      expect: [{ check: 'one-value', holds: true }],
      price: { words: 'Ben proposes blue but gets red.' },
    },
    {
      id: 'duel',
      title: 'Dueling proposers',
      patch: {
        rulesOff: [],
        knobs: { retryMs: [30, 30] },
        script: [],
        workload: [proposal(100, 'c1', 'red', 'n1'), proposal(110, 'c2', 'blue', 'n3')],
        stops: [
          {
            when: 400,
            say: 'Each proposer sends a higher-numbered Prepare just before the other can get its proposal accepted. The proposal numbers keep rising, but no proposal is accepted by a majority. This is a livelock, even though every server is healthy and follows the protocol.',
          },
        ],
      },
      expect: [
        { check: 'one-value', holds: true },
        { measure: 'attempts', min: 40 },
        { measure: 'ok', max: 0 },
      ],
    },
    {
      id: 'low-promise',
      title: 'Accepting does not raise the promise',
      patch: {
        rulesOff: ['accept-raises-promise'],
        knobs: { retryMs: [150, 150] },
        workload: [proposal(100, 'c1', 'red', 'n1'), proposal(115, 'c2', 'blue', 'n3')],
        script: [
          cut,
          { atMs: 100, do: 'hold', from: 'n2', to: 'n1', type: 'promise', forMs: 60 },
          { atMs: 130, do: 'heal', from: 'n1', to: 'n3' },
          { atMs: 130, do: 'drop', from: 'n3', to: 'n2', type: 'accept' },
          { atMs: 150, do: 'crash', node: 'n3' },
        ],
        stops: [
          {
            when: { note: 'keepsLowPromise' },
            say: 'S3 and S1 have accepted blue in proposal 3, so blue is chosen. S1 missed Prepare(3), and accepting does not raise its promise in this run. Its promise is still 1.',
          },
          {
            when: { note: 'replacesHigher' },
            say: 'S2’s delayed Promise(1) has arrived, so S1 accepts its own proposal 1 and forgets blue. Its next proposal will find only red.',
          },
        ],
      },
      expect: [{ check: 'one-value', holds: false }],
    },
    {
      id: 'reused-number',
      title: 'A proposal number is reused after a restart',
      patch: {
        rulesOff: ['number-is-durable'],
        knobs: { retryMs: [100, 100] },
        workload: [proposal(100, 'c1', 'red', 'n1'), proposal(250, 'c2', 'blue', 'n1')],
        script: [
          { atMs: 115, do: 'hold', from: 'n1', to: 'n2', type: 'accept', forMs: 190 },
          { atMs: 115, do: 'drop', from: 'n1', to: 'n3', type: 'accept' },
          { atMs: 200, do: 'drop', from: 'n1', to: 'n2', type: 'prepare' },
          { atMs: 200, do: 'drop', from: 'n1', to: 'n3', type: 'prepare' },
          { atMs: 220, do: 'crash', node: 'n1' },
          { atMs: 230, do: 'restart', node: 'n1' },
        ],
        stops: [
          {
            when: { note: 'reusesNumber' },
            say: 'S1 accepted red in proposal 1, retried with 4, and crashed. Now it uses 1 again, for blue. Its own acceptor has promised 4 and rejects that, but S2 and S3 have promised only 1.',
          },
          {
            when: 323,
            say: 'S2 and S3 accepted (1, blue). Then the delayed Accept(1, red) reached S2, so S1 and S2 have accepted (1, red). Two values are chosen with the same number.',
          },
        ],
      },
      expect: [{ check: 'one-value', holds: false }],
    },
    {
      id: 'repeated-vote',
      title: 'A duplicated Accepted is counted twice',
      patch: {
        rulesOff: ['count-votes-once'],
        workload: [proposal(100, 'c1', 'red', 'n1'), proposal(105, 'c2', 'blue', 'n3')],
        script: [
          { atMs: 50, do: 'cut', from: 'n2', to: 'n3' },
          { atMs: 100, do: 'duplicate', from: 'n2', to: 'n1', type: 'accepted' },
        ],
        stops: [
          {
            when: { note: 'miscounts' },
            say: 'Only S2 has accepted red, but the network duplicated its reply. S1 counts two replies and announces red, although S1 and S3 have accepted blue.',
          },
        ],
      },
      expect: [{ check: 'one-value', holds: false }],
    },
  ],
}
