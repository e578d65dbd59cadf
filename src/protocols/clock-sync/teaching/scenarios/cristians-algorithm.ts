import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const withDelays = (requestMs: number, responseMs: number): Scenario['network'] => ({
  delayMs: [responseMs, responseMs],
  links: [{ from: 'n2', to: 'n1', delayMs: [requestMs, requestMs] }],
})

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D15',
  title: 'Cristian’s algorithm',
  question:
    'A client asks a time server for the time, but the response takes time too. How accurate can its clock get?',
  sources: [
    {
      title: 'Probabilistic clock synchronization, Distributed Computing 3(3)',
      author: 'Flaviu Cristian',
      year: 1989,
      url: 'https://doi.org/10.1007/BF01784024',
    },
  ],
  model:
    'The server’s clock is correct, the clocks do not drift, and the delays never change. The client uses every response. In the paper, it rejects a response whose round trip was too long for the precision that it needs, and tries again.',
  card: {
    minutes: 5,
    needs: ['last-write-wins-clock-skew'],
    terms: ['clock skew', 'round-trip time', 'Cristian’s algorithm'],
  },
  protocol: 'clock-sync',
  knobs: { algorithm: 'cristian', pollMs: 200 },
  nodes: [
    { id: 'n1', name: 'Server', at: [0.85, 0.2] },
    { id: 'n2', name: 'Laptop', at: [0.15, 0.75], clock: { offsetMs: -90 } },
  ],
  clients: 0,
  network: withDelays(10, 90),
  stage: { diagram: true, spanMs: 450, clocks: true, roles: { server: '' } },
  seed: 1,
  endMs: 1050,
  pace: 60,
  workload: [{ atMs: 100, op: 'sync', node: 'n2' }],
  script: [],
  stops: [
    {
      when: { note: 'corrects' },
      say: 'The response said 110, and the round trip took 100 ms. The laptop assumes that the response took half of that, so it sets its clock to 110 + 50 = 160. This is Cristian’s algorithm. But the response took 90 ms, so the true time is 200.',
      ask: 'With delays of 10 and 90 ms, one synchronization leaves the laptop 40 ms behind. How far behind is it after 100?',
      options: [
        { say: 'Almost 0 ms, because each one halves the error' },
        { say: '4 ms, because the errors average out' },
        { say: 'Still 40 ms', right: true },
        { say: '4 s, because the errors add up' },
      ],
      because:
        'Every synchronization makes the same error, (10 − 90)/2 = −40 ms. The laptop can measure only the sum of the two delays. A clock that is 40 ms behind with delays of 10 and 90 ms produces the same timestamps as a correct clock with 50 ms each way.',
    },
    {
      when: { note: 'corrects', nth: 5 },
      say: 'After five synchronizations, the laptop is still 40 ms behind. It cannot know its error, but it knows a bound: the response took between 0 and 100 ms, so the error is at most RTT/2 = 50 ms.',
    },
  ],
  beats: [
    { atMs: 0, say: 'The laptop’s clock is 90 ms behind the time server’s.' },
    { atMs: 100, say: 'The laptop asks for the time. The request takes 10 ms.' },
    { atMs: 110, say: 'The server responds with its time, 110. The response takes 90 ms.' },
    { atMs: 200, say: 'The laptop adds half the round-trip time and sets its clock to 160.' },
    { atMs: 400, say: 'The second sample gives an offset of 0, so the laptop changes nothing.' },
    { atMs: 1000, say: 'The laptop is still 40 ms behind, which is within its bound of 50 ms.' },
  ],
  lesson: {
    textbook: 'Cristian’s algorithm',
    principle:
      'A client that sets its clock to the server’s time plus RTT/2 is wrong by half the difference between the two delays. It cannot measure that error, but the error is at most RTT/2 minus the minimum delay.',
    goal: 'Slow down a link so that the laptop’s clock ends within 5 ms of the server’s.',
    reached: {
      expect: [
        {
          measure: 'clockErrorMs',
          min: -5,
          max: 5,
          missed: 'The laptop’s error is {came} ms.',
          nothing: 'The laptop never synchronized its clock.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['slowLink'],
      may: {},
    },
    hint: 'The error depends only on the difference between the two delays. You can slow down a link in one direction. Make the request as slow as the response.',
    because:
      'Cristian’s algorithm assumes that the request and the response take equally long. Its error is half the difference between the two delays.',
    solution: [{ atMs: 50, do: 'slowLink', from: 'n2', to: 'n1', oneWay: true, delayMs: 80 }],
    notes:
      'Draw the exchange twice: with delays of 10 and 90 ms and a clock that is 40 ms behind, and with 50 ms each way and a correct clock. Ask the class for a timestamp that differs. There is none. In the goal, the error falls to 0 while the bound rises to 90 ms, which shows that the two are different things. To reproduce an exercise, make each delay RTT/2 and enter the known minimum delay, or the two minimum delays if they differ.',
  },
  expect: [
    { check: 'error-within-bound', holds: true },
    { measure: 'clockErrorMs', min: -40, max: -40 },
    { measure: 'errorBoundMs', min: 50, max: 50 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A nearer time server: delays of 1 and 9 ms',
      patch: {
        network: withDelays(1, 9),
        endMs: 150,
        pace: 15,
        stops: [
          {
            when: { note: 'corrects' },
            say: 'The response still takes nine times as long as the request. But the round trip is only 10 ms, so the laptop is 4 ms behind, and its error bound is 5 ms.',
          },
        ],
      },
      expect: [
        { check: 'error-within-bound', holds: true },
        { measure: 'clockErrorMs', min: -4, max: -4 },
        { measure: 'errorBoundMs', min: 5, max: 5 },
      ],
      price: { words: 'Every site needs its own time server with an accurate clock, such as a GPS receiver.' },
    },
    {
      id: 'hundred',
      title: '100 synchronizations',
      patch: {
        endMs: 20_050,
        pace: 1500,
        stops: [
          {
            when: { note: 'corrects', nth: 100 },
            say: 'After 100 synchronizations, the laptop is still 40 ms behind.',
          },
        ],
      },
      expect: [
        { measure: 'synchronizations', min: 100, max: 100 },
        { measure: 'clockErrorMs', min: -40, max: -40 },
      ],
    },
    {
      id: 'minimum-delays',
      title: 'Known minimum delays of 10 and 40 ms',
      patch: {
        knobs: { minDelays: 'different', minDelayMs: 10, minResponseDelayMs: 40 },
        endMs: 250,
        stops: [
          {
            when: { note: 'corrects' },
            say: 'The laptop knows that a request takes at least 10 ms and a response at least 40 ms. So the response took between 40 and 90 ms. The laptop adds the midpoint, 65 ms, and its error is at most 25 ms.',
          },
        ],
      },
      expect: [
        { check: 'error-within-bound', holds: true },
        { measure: 'clockErrorMs', min: -25, max: -25 },
        { measure: 'errorBoundMs', min: 25, max: 25 },
      ],
    },
    {
      id: 'no-round-trip',
      title: 'Without adding half the round trip',
      patch: {
        rulesOff: ['half-round-trip'],
        endMs: 250,
        stops: [
          {
            when: { note: 'corrects' },
            say: 'The laptop takes the time in the response as it is. That time is 90 ms old, so the laptop stays 90 ms behind, outside its bound of 50 ms.',
          },
        ],
      },
      expect: [
        { check: 'error-within-bound', holds: false },
        { measure: 'clockErrorMs', min: -90, max: -90 },
      ],
    },
  ],
}
