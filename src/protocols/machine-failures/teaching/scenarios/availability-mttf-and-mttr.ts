import type { Scenario } from '#kit'
import type { NoteName } from '../../rack.ts'

const YEAR_MS = 365_250

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'A6',
  title: 'Availability: MTTF and MTTR',
  question:
    'Servers fail at a rate of 5% per year and take two weeks to rebuild. How long is a server down per year, on average?',
  sources: [
    {
      title: 'Why do we need distributed systems?',
      author: 'Marc Brooker',
      year: 2020,
      url: 'https://brooker.co.za/blog/2020/01/02/why-distributed.html',
    },
    {
      title: 'Why Do Computers Stop and What Can Be Done About It?',
      author: 'Jim Gray',
      year: 1985,
      url: 'http://www.hpl.hp.com/techreports/tandem/TR-85.7.pdf',
    },
  ],
  model:
    'The run lasts one year and is measured in days. The annual failure rate (AFR) is defined as it is for disks: 5% means one failure per twenty years of operation, and a failure is equally likely on any day. The rate applies during the service life and does not mean that a server lasts twenty years. The time to repair (TTR) is constant, and machines fail independently. Real failures are correlated and are mostly caused by people and software.',
  card: {
    minutes: 8,
    needs: [],
    terms: [
      'AFR',
      'TTR',
      'MTTR',
      'MTBF',
      'availability',
      'nines',
      'failover',
      'standby',
      'redundancy',
      'correlated failure',
    ],
  },
  protocol: 'fleet',
  knobs: { services: 20, machines: 1, afrPct: 5, ttrHours: 336, failoverSeconds: 30 },
  nodes: [
    { id: 'r1', name: 'Rack 1', at: [0.16, 0.26] },
    { id: 'r2', name: 'Rack 2', at: [0.5, 0.26] },
    { id: 'r3', name: 'Rack 3', at: [0.84, 0.26] },
    { id: 'r4', name: 'Rack 4', at: [0.33, 0.72] },
    { id: 'r5', name: 'Rack 5', at: [0.67, 0.72] },
  ],
  clients: 0,
  network: { topology: [] },
  seed: 122,
  endMs: YEAR_MS,
  pace: 10_000,
  script: [],
  stops: [
    {
      when: { note: 'goesDown' },
      say: 'Five racks host 100 services, each on its own server. On average, 5% of the servers fail each year. The first failure is in Rack 1 on day 59. Rebuilding the server takes two weeks because the team has never practiced the procedure.',
      ask: 'On average, how much downtime does each service have per year?',
      options: [
        { say: 'A few seconds' },
        { say: 'About an hour' },
        { say: 'About 17 hours', right: true },
        { say: 'Two weeks' },
      ],
      because:
        'Downtime is the failure rate times the time to repair: 0.05 failures per year × 336 hours = 16.8 hours per year. Failures are rare, but each one lasts a long time.',
      verdictAtMs: 365_000,
    },
    {
      when: { note: 'isBack' },
      say: 'On day 73, the server has been rebuilt. This one failure caused 336 hours of downtime. Even averaged over 100 services, that is 3.4 hours each. An availability of 99.99% allows only 53 minutes per year.',
    },
    {
      when: YEAR_MS - 5,
      say: 'The year is over. Five of the 100 servers failed, about as many as expected. The total downtime was 1,680 hours, an average of 16.8 hours per service. That is an availability of 99.81%.',
    },
  ],
  beats: [
    { atMs: 0, say: 'There are 100 services, each on its own server, in five racks.' },
    {
      atMs: 59000,
      say: 'A server fails. It has no spare, and the rebuild takes two weeks.',
      eye: { nodes: ['r1'], marks: ['r1'] },
    },
    { atMs: 73000, say: 'The server has been rebuilt. Its service was down for 336 hours.' },
    {
      atMs: 336000,
      say: 'This is the fifth failure this year. Each one lasts two weeks.',
      eye: { marks: ['r1', 'r2', 'r3', 'r4', 'r5'] },
    },
    {
      atMs: 365000,
      say: 'Averaged over all services, the five two-week outages amount to 16.8 hours of downtime per service.',
      eye: { marks: ['headline', 'r1', 'r2', 'r3', 'r4', 'r5'] },
    },
  ],
  stakes: {
    measure: 'servicesDown',
    now: ['every service is up', 'one service is down', '{count} services are down'],
  },
  lesson: {
    textbook: 'Availability = MTTF ÷ (MTTF + MTTR)',
    principle:
      'Expected downtime is the failure rate times the time to repair. Rehearsing repairs reduces downtime even if failures are just as frequent.',
    goal: 'Change one setting to reach 99.99% availability. Do not change the failure rate or add spare servers.',
    reached: {
      expect: [
        { measure: 'upPct', min: 99.99, missed: 'The availability was {came}%.' },
        {
          measure: 'failures',
          min: 5,
          max: 5,
          missed: 'Machine failures: {came}. The servers must fail as often as in the original run.',
        },
        { measure: 'serverHoursPerYear', max: 8766, missed: 'You must not add spare servers.' },
      ],
      faultsMax: 0,
      settingsMax: 1,
      settings: { ttrHours: null, repairs: null, failoverSeconds: null },
      may: {},
    },
    hint: 'An availability of 99.99% allows 0.877 hours of downtime per year. Divide that by the failure rate of 0.05 per year.',
    because:
      'Downtime is the number of failures times the time to repair. The server fails just as often, but each outage is shorter.',
    solution: [{ atMs: 5, do: 'set', knob: 'ttrHours', value: 17 }],
    notes:
      'Have the class guess before you show the calculation, and expect guesses that are far too low. Both factors matter equally: nine times as many failures is as bad as repairs that take nine times as long. But the best and worst servers differ by a factor of nine, while half an hour and two weeks differ by a factor of 672. Infrastructure as code and containers shorten the rebuild by automating it. A spare masks only one failure at a time. During a two-week rebuild, the other machine may also fail, which adds 116 s per year to the 1.5 s of failover time. You will not see that in this run, because it happens to a pair of machines once in 5,000 years. A variant does show a rack that loses power with both machines in it.',
  },
  expect: [
    { measure: 'failures', min: 5, max: 5 },
    { measure: 'downHoursPerYear', min: 16.79, max: 16.81 },
    { measure: 'upPct', min: 99.8, max: 99.82 },
    {
      measure: 'downHoursPerYear',
      over: {
        seeds: 200,
        mean: [14.9, 18.4],
        published: { value: 16.8, says: 'AFR × TTR: 5% of 336 h' },
      },
    },
    {
      measure: 'failures',
      min: 1,
      over: {
        seeds: 200,
        share: [0.97, 1],
        published: {
          value: 0.9933,
          says: '1 − e⁻⁵: the probability that at least one of 100 servers fails at an AFR of 5%',
        },
      },
    },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Each service has a spare server, and failover takes 30 seconds',
      patch: {
        knobs: { machines: 2 },
        stops: [
          {
            when: { note: 'moves' },
            say: 'The same server in Rack 1 fails on the same day. This time, the service moves to a spare. This is called failover. It takes 30 seconds, which is too short to see at this playback speed.',
          },
          {
            when: YEAR_MS - 5,
            say: 'Five services failed over, taking 30 seconds each. That is 1.5 seconds of downtime per service instead of 16.8 hours. A rebuild still takes two weeks, but users rarely have to wait for it. The cost is a second server that is always running.',
          },
        ],
      },
      expect: [
        { check: 'every-breakdown-is-noticed', holds: true },
        { check: 'no-idle-spare', holds: true },
        { measure: 'downHoursPerYear', max: 0.001 },
        { measure: 'failoverSecondsPerYear', min: 1.49, max: 1.51 },
        { measure: 'waitingHoursPerYear', max: 0 },
        {
          measure: 'failoverSecondsPerYear',
          over: {
            seeds: 200,
            mean: [1.35, 1.65],
            published: { value: 1.5, says: 'AFR × 30 s' },
          },
        },
      ],
      price: { measure: 'serverHoursPerYear', says: 'Each service needs two servers all year instead of one.' },
    },
    {
      id: 'a-day',
      title: 'No spares, but a rebuild takes one day',
      patch: {
        knobs: { ttrHours: 24 },
        stops: [
          {
            when: { note: 'isBack' },
            say: 'The same server fails, but it is running again the next day because the team has practiced rebuilding it.',
          },
        ],
      },
      expect: [
        { measure: 'failures', min: 5, max: 5 },
        { measure: 'downHoursPerYear', min: 1.19, max: 1.21 },
        {
          measure: 'downHoursPerYear',
          over: {
            seeds: 200,
            mean: [1.07, 1.33],
            published: { value: 1.2, says: 'AFR × TTR: 5% of 24 h' },
          },
        },
      ],
      price: { words: 'The team must rehearse the rebuild regularly.' },
    },
    {
      id: 'half-an-hour',
      title: 'No spares, but a rebuild takes half an hour',
      patch: {
        knobs: { ttrHours: 0.5 },
        stops: [
          {
            when: YEAR_MS - 5,
            say: 'There were as many failures as before, but only 1.5 minutes of downtime per service. That is over 99.999% availability (five nines) without any spare servers.',
          },
        ],
      },
      expect: [
        { measure: 'failures', min: 5, max: 5 },
        { measure: 'downHoursPerYear', min: 0.0249, max: 0.0251 },
        { measure: 'upPct', min: 99.999 },
      ],
      price: { words: 'The rebuild must be automated, and the server’s data must be stored elsewhere.' },
    },
    {
      id: 'same-rack',
      title: 'The spares are in the same rack, which loses power for a day',
      patch: {
        knobs: { machines: 2 },
        script: [
          { atMs: 200_005, do: 'crash', node: 'r3' },
          { atMs: 201_005, do: 'restart', node: 'r3' },
        ],
        stops: [
          {
            when: 200_505,
            say: 'Rack 3 has lost power. Each of its 20 services has two servers, but both are in this rack. The formula assumes independent failures, and these failures are correlated.',
          },
          {
            when: YEAR_MS - 5,
            say: 'One day without power caused more downtime than all of the year’s machine failures: 4.8 hours per service, averaged over all 100. The spares prevented none of it.',
          },
        ],
      },
      expect: [{ measure: 'downHoursPerYear', min: 4.8, max: 4.81 }],
      price: { measure: 'downHoursPerYear' },
    },
    {
      id: 'unwatched',
      title: 'Twenty years with unmonitored spares',
      patch: {
        knobs: { machines: 2 },
        rulesOff: ['spares-are-watched'],
        endMs: 20 * YEAR_MS,
        pace: 200_000,
        stops: [
          {
            when: { note: 'spareBreaksUnseen' },
            say: 'A spare fails. The safety rule “Spares are monitored and rebuilt when they fail” is off. The service is still up, so no alert fires and the spare is not rebuilt.',
          },
          {
            when: { note: 'losesAll' },
            say: 'The active machine fails too, and the team discovers that the service has had no working spare for a long time.',
          },
        ],
      },
      expect: [
        { check: 'every-breakdown-is-noticed', holds: false },
        { measure: 'waitingHoursPerYear', min: 2 },
      ],
    },
  ],
}
