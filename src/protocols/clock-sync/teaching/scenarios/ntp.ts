import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const delayedResponse = { atMs: 1750, do: 'hold', from: 'n1', to: 'n2', type: 'time', nth: 1, forMs: 200 } as const

const switchToSlewing = { atMs: 1700, do: 'set', knob: 'correction', value: 'slew' } as const

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D16',
  title: 'NTP: offset and delay',
  question: 'Two measurements of the same clock disagree by 100 ms. Which one should an NTP client believe?',
  sources: [
    {
      title: 'RFC 5905: Network Time Protocol Version 4, §8 and §10',
      author: 'David Mills and others',
      year: 2010,
      url: 'https://www.rfc-editor.org/rfc/rfc5905',
    },
  ],
  model:
    'The client has one server and corrects its clock after every sample. A real NTP client polls about once a minute or less often, compares several servers, and also corrects its clock’s rate. It slews small offsets and steps only large ones.',
  card: {
    minutes: 6,
    needs: ['cristians-algorithm'],
    terms: ['NTP', 'clock filter', 'slewing'],
  },
  protocol: 'clock-sync',
  knobs: { algorithm: 'ntp', processingMs: 10, slewPpm: 500_000 },
  rulesOff: ['best-sample'],
  nodes: [
    { id: 'n1', name: 'Server', at: [0.85, 0.2] },
    { id: 'n2', name: 'Laptop', at: [0.15, 0.75], clock: { offsetMs: -500 } },
  ],
  clients: 0,
  network: { delayMs: [40, 40] },
  stage: { diagram: true, spanMs: 700, clocks: true, roles: { server: '' } },
  seed: 1,
  endMs: 2200,
  pace: 150,
  workload: [1500, 1800].map((atMs) => ({ atMs, op: 'sync', node: 'n2' })),
  script: [delayedResponse],
  stops: [
    {
      when: { note: 'corrects' },
      say: 'The laptop sent at t1 = 1000 and received at t4 = 1090 on its own clock. The server received at t2 = 1540 and responded at t3 = 1550. The delay is δ = (t4 − t1) − (t3 − t2) = 80 ms. The offset is θ = ((t2 − t1) + (t3 − t4))/2 = +500 ms, with an error of at most δ/2 = 40 ms.',
    },
    {
      when: 2085,
      say: 'The second response was delayed by 200 ms and is about to arrive. Its timestamps will give δ = 280 ms and θ = −100 ms. According to the first sample, with δ = 80 ms, the clock is now correct.',
      ask: 'An older sample (δ = 80 ms) says that the clock is correct. The newest (δ = 280 ms) says that it is 100 ms ahead. What should the laptop do?',
      options: [
        { say: 'Set its clock back by 100 ms, because the newest sample is the best' },
        { say: 'Set its clock back by 50 ms, the average of the two samples' },
        { say: 'Leave its clock unchanged', right: true },
      ],
      because:
        'A sample’s error is at most δ/2. That is 40 ms for the first sample and 140 ms for the second. So NTP’s clock filter keeps the last eight samples and uses the one with the least delay. In this run, the filter is off.',
    },
    {
      when: { note: 'corrects', nth: 2 },
      say: 'The laptop used the newest sample. Its clock was correct, and now it is 100 ms behind. The clock also jumped back, so it will show the same 100 ms twice.',
    },
  ],
  beats: [
    { atMs: 0, say: 'The laptop’s clock is 500 ms behind.' },
    { atMs: 1500, say: 'The laptop sends a request at t1 = 1000.' },
    { atMs: 1540, say: 'The server receives at t2 = 1540 and responds at t3 = 1550.' },
    { atMs: 1590, say: 'At t4 = 1090, the laptop steps its clock by +500 ms.' },
    { atMs: 1800, say: 'The laptop takes a second sample.' },
    { atMs: 1850, say: 'This response is delayed by 200 ms.' },
    { atMs: 2090, say: 'The laptop sets a correct clock back by 100 ms.', isBroken: true },
  ],
  lesson: {
    textbook: 'NTP’s on-wire protocol and clock filter',
    principle:
      'Four timestamps give a delay δ and an offset θ whose error is at most δ/2. So the recent sample with the least delay has the tightest error bound.',
    goal: 'Keep the delayed response, and leave the clock filter off. Change one setting so that the laptop’s clock never jumps back.',
    reached: {
      expect: [
        { check: 'never-backwards', holds: true },
        { measure: 'clockErrorMs', max: -50, missed: 'The laptop must still use the delayed response.' },
      ],
      faultsMax: 0,
      keepsFaults: true,
      settings: { correction: null },
      may: {},
    },
    hint: 'A clock can lose 100 ms without ever running backwards.',
    because:
      'Slewing makes the clock run slower instead of setting it back. The clock never jumps, but it still follows the distorted sample.',
    solution: [switchToSlewing, delayedResponse],
    notes:
      'Have the class compute δ and θ before the first stop. θ is the average of two differences: t2 − t1 is the offset plus the request’s delay, and t3 − t4 is the offset minus the response’s delay. The delays cancel only if they are equal. Slewing runs at 500,000 ppm here so that it is visible. At the usual limit of 500 ppm, a correction of 100 ms takes 200 s. To reproduce an exercise, set the processing time to t3 − t2, each delay to δ/2, the laptop’s clock offset to 0 and the server’s to θ, and synchronize at t1.',
  },
  expect: [
    { check: 'best-sample-accuracy', holds: false },
    { check: 'never-backwards', holds: false },
    { measure: 'clockErrorMs', min: -100, max: -100 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The clock filter uses the sample with the least delay',
      patch: {
        rulesOff: [],
        beats: [
          { atMs: 0, say: 'The laptop’s clock is 500 ms behind the time server’s.' },
          { atMs: 1500, say: 'The laptop takes its first sample.' },
          { atMs: 1590, say: 'The sample has δ = 80 ms and θ = +500 ms, so the laptop steps its clock.' },
          { atMs: 1800, say: 'The laptop takes a second sample, and the response is delayed.' },
          { atMs: 2090, say: 'This sample has δ = 280 ms, so the laptop does not use it.' },
        ],
        stops: [
          {
            when: { note: 'keepsSample' },
            say: 'The first sample has the least delay, so the laptop uses it again. Its offset was +500 ms, and the laptop has already corrected its clock by that much. So the clock stays correct.',
          },
        ],
      },
      expect: [
        { check: 'best-sample-accuracy', holds: true },
        { measure: 'clockErrorMs', min: 0, max: 0 },
      ],
      price: { words: 'The best sample can be seven polls old, so the client notices drift later.' },
    },
    {
      id: 'slew',
      title: 'Slewing instead of stepping',
      patch: {
        script: [switchToSlewing, delayedResponse],
        endMs: 2400,
        stops: [
          {
            when: { note: 'corrects', nth: 2 },
            say: 'The laptop uses the delayed response again, but now it slews its clock. The clock runs at half speed for 200 ms, so it loses 100 ms without showing any time twice.',
          },
        ],
      },
      expect: [
        { check: 'never-backwards', holds: true },
        { measure: 'clockErrorMs', min: -100, max: -100 },
      ],
    },
  ],
}
