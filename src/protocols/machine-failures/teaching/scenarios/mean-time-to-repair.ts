import type { Scenario } from '#kit'

export const scenario: Scenario = {
  v: 1,
  id: 'C6',
  title: 'Mean time to repair',
  question:
    'Among 1,000 services, one fails every 35 minutes. Nearly half of the failures end within five minutes. Which failures cause the most downtime?',
  sources: [
    {
      title: 'Understanding Network Failures in Data Centers, SIGCOMM 2011',
      author: 'Phillipa Gill, Navendu Jain and Nachiappan Nagappan',
      year: 2011,
      url: 'https://doi.org/10.1145/2018436.2018477',
    },
  ],
  model:
    'The run lasts one week and is measured in days. The cited study counted link failures in a large network. There were 41 per day. Half of them ended within five minutes, and a few lasted a week. Here, services fail at the same rate and for the same durations. They fail independently at random, whereas real failures are correlated.',
  card: {
    minutes: 7,
    needs: ['availability-mttf-and-mttr'],
    terms: ['availability', 'MTTR', 'redundancy', 'correlated failure'],
  },
  protocol: 'fleet',
  knobs: { services: 200, machines: 1, afrPct: 1490, ttrHours: 1.85, repairs: 'uneven' },
  nodes: [
    { id: 'h1', name: 'Room 1', at: [0.16, 0.26] },
    { id: 'h2', name: 'Room 2', at: [0.5, 0.26] },
    { id: 'h3', name: 'Room 3', at: [0.84, 0.26] },
    { id: 'h4', name: 'Room 4', at: [0.33, 0.72] },
    { id: 'h5', name: 'Room 5', at: [0.67, 0.72] },
  ],
  clients: 0,
  network: { topology: [] },
  seed: 10,
  endMs: 7000,
  pace: 350,
  script: [],
  stops: [
    {
      when: 5000,
      say: 'Five server rooms run 1,000 services, and one service fails every 35 minutes. Nearly half of the failures end within five minutes, but the mean time to repair (MTTR) is about an hour and a half.',
      ask: 'How much downtime would be avoided by preventing the short outages?',
      options: [{ say: 'About half' }, { say: 'About a tenth' }, { say: 'Almost none', right: true }],
      because:
        'Short failures are common, but each lasts only minutes, whereas the mean duration of a failure is about an hour and a half. This week, short failures account for only 5 of the 437 hours of downtime. Long failures cause most of the downtime. One service in Room 5 has already been down for two days.',
    },
    {
      when: 6995,
      say: 'There were 276 failures this week. Nearly half ended within five minutes, but the MTTR was 1.6 hours. One failure in six lasted longer than an hour, and those failures caused nearly 90% of the downtime.',
    },
  ],
  beats: [
    { atMs: 0, say: 'Five server rooms run 1,000 services, each on one machine.' },
    { atMs: 700, say: 'A service fails every 35 minutes. Most failed services recover within an hour.' },
    {
      atMs: 2793,
      say: 'A service in Room 5 fails and will take a week to repair.',
      eye: { nodes: ['h5'], marks: ['h5'] },
    },
    { atMs: 4000, say: 'Other services fail and recover, but this service stays down.' },
    { atMs: 6900, say: 'A few long outages caused nearly all of the downtime.' },
  ],
  stakes: {
    measure: 'servicesDown',
    now: ['every service is up', 'one service is down', '{count} services are down'],
  },
  lesson: {
    textbook: 'Mean and median time to repair',
    principle:
      'When repair times vary widely, a few long failures cause most of the downtime. Downtime depends on the mean time to repair, not the median.',
    goal: 'Change one setting to cut the total downtime by at least 40%. The failure rate must stay the same.',
    reached: {
      expect: [
        {
          measure: 'failures',
          min: 250,
          missed: 'Machine failures: {came}. Services must fail as often as in the original run.',
        },
        {
          measure: 'downHours',
          max: 262.39,
          missed: 'The total downtime was {came} hours. It must be at most 262.39 hours.',
        },
      ],
      faultsMax: 0,
      settingsMax: 1,
      settings: { machines: null, ttrHours: null, repairs: null, failoverSeconds: null },
      may: {},
    },
    hint: 'Downtime is the number of failures times the mean time to repair. Rehearsed repairs take less time.',
    because:
      'Machines still fail, but a failure now causes less downtime on average. Faster repairs and spare machines both have that effect.',
    solution: [{ atMs: 5, do: 'set', knob: 'ttrHours', value: 0.7 }],
    notes:
      'Tell the class that half of all failures end within five minutes, and have them guess how many services are down at any moment. Expect many students to treat the median as the mean. A repair takes 1.85 hours on average and 41 repairs start each day, so about three services are down at any time. When a report gives the median, ask for the mean and the maximum too. With a second machine for each service, a failure usually causes only 30 seconds of downtime. In the network that was studied, redundant links helped less than that. They reduced the median impact of a failure by at most 40%.',
  },
  expect: [
    { measure: 'failures', min: 276, max: 276 },
    { measure: 'downHours', min: 437, max: 438 },
    { measure: 'servicesDown', over: { seeds: 40, mean: [2, 4.2] } },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Each service has a spare machine',
      patch: {
        knobs: { machines: 2 },
        stops: [
          {
            when: 5000,
            say: 'Machines fail as often as before, but each service now fails over to its spare in 30 seconds.',
          },
        ],
      },
      expect: [{ measure: 'downHours', max: 10 }],
      price: {
        measure: 'serverHoursPerYear',
        says: 'Each service needs two machines at all times instead of one.',
      },
    },
  ],
}
