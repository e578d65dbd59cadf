import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'D17',
  title: 'The Berkeley algorithm',
  question: 'Four machines have no accurate time source, and one has a faulty clock. Which time should they agree on?',
  sources: [
    {
      title: 'The accuracy of the clock synchronization achieved by TEMPO in Berkeley UNIX 4.3BSD, IEEE TSE 15(7)',
      author: 'Riccardo Gusella and Stefano Zatti',
      year: 1989,
      url: 'https://doi.org/10.1109/32.29484',
    },
  ],
  model:
    'Each link has the same delay in both directions, so the coordinator’s estimates are exact. The clocks do not drift, and they are stepped so that the result is visible at once. The real system slews its clocks, and elects a new coordinator if the old one fails.',
  card: {
    minutes: 6,
    needs: ['cristians-algorithm'],
    terms: ['Berkeley algorithm', 'internal synchronization', 'external synchronization', 'clock skew'],
  },
  protocol: 'clock-sync',
  knobs: { algorithm: 'berkeley', toleranceMs: 100, timeoutMs: 150 },
  rulesOff: ['discard-outliers'],
  nodes: [
    { id: 'n1', at: [0.5, 0.1] },
    { id: 'n2', at: [0.1, 0.55], clock: { offsetMs: 30 } },
    { id: 'n3', at: [0.5, 0.88], clock: { offsetMs: -12 } },
    { id: 'n4', at: [0.9, 0.55], clock: { offsetMs: 600 } },
  ],
  clients: 0,
  network: { delayMs: [40, 40] },
  stage: { clocks: true, namesRules: true },
  seed: 1,
  endMs: 300,
  pace: 35,
  workload: [{ atMs: 50, op: 'sync', node: 'n1' }],
  script: [],
  stops: [
    {
      when: 125,
      say: 'S1 is the coordinator, and its clock happens to be correct. From the responses, it will estimate the offsets +30, −12 and +600 ms. In this run, it averages all the clocks.',
      ask: 'S1’s clock is correct, and the others are off by +30, −12 and +600 ms. If no outlier is left out, how far ahead will S1’s clock be after this round?',
      options: [{ say: '0 ms' }, { say: '6 ms' }, { say: '154.5 ms', right: true }, { say: '206 ms' }],
      because:
        'The coordinator’s own clock is one of the four, and it is adjusted like the others. The average is (0 + 30 − 12 + 600)/4 = +154.5 ms.',
    },
    {
      when: { note: 'adjusts', nth: 3 },
      say: 'All four clocks agree, and all are 154.5 ms ahead. Three of them were within 30 ms of the true time, until one faulty clock moved the average.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Three clocks are nearly correct. S4’s clock is 600 ms ahead.' },
    { atMs: 50, say: 'The coordinator S1 asks the other nodes for the time.' },
    { atMs: 90, say: 'Each node responds with the time on its clock.' },
    {
      atMs: 130,
      say: 'S1 sends each node an adjustment. Unlike a time, an adjustment is still right when it arrives.',
    },
    { atMs: 170, say: 'The faulty clock has pulled every clock to 154.5 ms ahead.', isBroken: true },
  ],
  lesson: {
    textbook: 'The Berkeley algorithm (internal synchronization)',
    principle:
      'The Berkeley algorithm moves all clocks to the average of those that nearly agree. The clocks then agree with each other, but not necessarily with the true time.',
    goal: 'Do not change the safety rules. Drop one message so that the average is within 8 ms of the true time.',
    reached: {
      expect: [
        {
          measure: 'averageErrorMs',
          min: -8,
          max: 8,
          missed: 'The average is off by {came} ms.',
          nothing: 'The round did not finish.',
        },
      ],
      faultsMax: 1,
      faultKinds: ['drop'],
      may: {},
    },
    hint: 'After a timeout, the coordinator averages the clocks that it has measured.',
    because: 'The coordinator gets no reading from the faulty clock, so it averages only the other clocks.',
    solution: [{ atMs: 60, do: 'drop', from: 'n4', to: 'n1', type: 'time', nth: 1 }],
    notes:
      'Ask why the coordinator sends adjustments instead of the new time: a time would be out of date by an unknown delay when it arrives. A round takes 3(n − 1) = 9 messages. S4 steps its clock back, so its timestamps can repeat. Set the clock correction to “slew” to avoid that. To reproduce an exercise, enter each reading minus the coordinator’s as that node’s clock offset, and set the tolerance.',
  },
  expect: [
    { check: 'average-near-majority', holds: false },
    { measure: 'averageErrorMs', min: 154.5, max: 154.5 },
    { measure: 'clockSkewMs', max: 0 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'The coordinator leaves outliers out of the average',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 125,
            say: 'The offsets are again 0, +30, −12 and +600 ms. Now S1 averages only the clocks that are within a tolerance of 100 ms of each other.',
            ask: 'The clocks of S1 to S4 are off by 0, +30, −12 and +600 ms, and the tolerance is 100 ms. Where do they end?',
            options: [
              { say: 'All four at the true time' },
              { say: 'All four 6 ms ahead', right: true },
              { say: 'Three 6 ms ahead, and S4 still 600 ms ahead' },
            ],
            because:
              'The average is (0 + 30 − 12)/3 = +6 ms. S4 is left out of the average, but it gets an adjustment too. The adjustments are +6, −24, +18 and −594 ms.',
          },
          {
            when: { note: 'adjusts', nth: 3 },
            say: 'The four clocks agree, and all are 6 ms ahead. This is internal synchronization. External synchronization would need a source of the true time.',
          },
        ],
      },
      expect: [
        { check: 'average-near-majority', holds: true },
        { measure: 'averageErrorMs', min: 6, max: 6 },
        { measure: 'clockSkewMs', max: 0 },
      ],
      price: {
        words: 'The majority decides. If S4 had the only correct clock, it would still be treated as the outlier.',
      },
    },
    {
      id: 'faulty-coordinator',
      title: 'The coordinator has the faulty clock',
      patch: {
        rulesOff: [],
        nodes: [600, 30, -12, 0].map((offsetMs, i) => ({ id: `n${i + 1}`, clock: { offsetMs } })),
        stops: [
          {
            when: { note: 'averages' },
            say: 'The three other clocks are within the tolerance of each other, so S1 leaves its own clock out of the average. It then adjusts its own clock by −594 ms.',
          },
        ],
      },
      expect: [{ measure: 'averageErrorMs', min: 6, max: 6 }],
    },
  ],
}
