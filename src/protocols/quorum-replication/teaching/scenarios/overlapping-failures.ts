import type { Scenario } from '#kit'

const outageHours = [3, 9, 14, 20, 6, 14, 11]
const outages = (startHours: readonly number[]): Scenario['script'] =>
  startHours
    .flatMap((hour, i): Scenario['script'] => [
      { atMs: hour * 1000 + 5, do: 'pause', node: `n${i + 1}` },
      { atMs: hour * 1000 + 1005, do: 'resume', node: `n${i + 1}` },
    ])
    .toSorted((a, b) => a.atMs - b.atMs)

export const scenario: Scenario = {
  v: 1,
  id: 'C7',
  title: 'Overlapping failures',
  question: 'Each of seven servers crashes for one random hour a day. How often do two outages overlap?',
  sources: [
    {
      title: 'How Complex Systems Fail',
      author: 'Richard I. Cook',
      year: 1998,
      url: 'https://how.complexsystems.fail/',
    },
  ],
  model:
    'The run compresses a day into 24 seconds. Each server independently picks one of the 24 hours. On 62% of days, at least two of the seven servers pick the same hour. If an outage can start at any minute, outages overlap on 87% of days.',
  card: {
    minutes: 7,
    needs: ['availability-mttf-and-mttr'],
    terms: ['quorum', 'redundancy', 'replica'],
  },
  protocol: 'quorum',
  knobs: { coordination: 'client', clientTimeoutMs: 400, readQuorum: 2, writeQuorum: 6 },
  nodes: outageHours.map((_, i) => ({ id: `n${i + 1}` })),
  clients: [{ id: 'c1', name: 'Ana' }],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  seed: 1,
  endMs: 25_000,
  pace: 1000,
  workload: [{ atMs: 50, every: 100, untilMs: 24_000, client: 'c1', op: 'write', key: 'x' }],
  script: outages(outageHours),
  stops: [
    {
      when: 13_900,
      say: 'Every write needs a quorum of six of the seven servers. So far, four servers have crashed for an hour, one at a time, and no write was affected.',
      ask: 'If each server picks its hour at random, how often do two servers crash in the same hour?',
      options: [
        { say: 'Rarely: seven outages are spread over 24 hours' },
        { say: 'About one day in three' },
        { say: 'On most days', right: true },
      ],
      because:
        'Seven servers form 21 pairs, and each pair overlaps with probability 1/24. That is 0.9 overlaps per day on average, and 62% of days have at least one. This is the birthday problem: among 23 people, two probably share a birthday.',
    },
    {
      when: 14_870,
      say: 'Two servers have crashed, so only five are left for a write quorum of six. Nothing unexpected has happened: each of the two servers crashes for an hour every day.',
    },
  ],
  beats: [
    { atMs: 58, say: 'Ana sends writes all day. Each write requires a quorum of six of the seven servers.' },
    { atMs: 3005, say: 'Each server crashes for one hour a day (one second in this run).' },
    { atMs: 9005, say: 'With one crashed server, the other six still form a quorum.' },
    { atMs: 14_005, say: 'At 2 p.m., S3 and S6 both crash.' },
    { atMs: 14_254, say: 'Only five servers respond, so Ana’s write is not acknowledged.' },
    { atMs: 15_005, say: 'An hour later, both servers are back up.' },
  ],
  stakes: {
    measure: 'unknown',
    op: 'write',
    now: ['no write timed out', 'one write timed out', '{count} writes timed out'],
  },
  lesson: {
    textbook: 'The birthday problem',
    principle:
      'If components fail independently, the chance that two outages overlap depends on the number of pairs of components, which grows quadratically as components are added.',
    goal: 'Keep the write quorum at six. Move one server’s outage to a different hour so that every write is acknowledged.',
    reached: {
      expect: [
        { measure: 'unknown', max: 0, missed: 'Writes that timed out: {came}.' },
        { measure: 'ok', min: 240, missed: 'Acknowledged writes: {came} of 240.' },
        {
          measure: 'pausedMs',
          min: 6500,
          missed: 'The outages lasted {came} ms in total. They must last about 7,000 ms (seven hours).',
        },
      ],
      faultsMax: 0,
      may: { move: ['pause', 'resume'] },
    },
    hint: 'Move the pause and the resume of S3 or S6 to an hour in which no other server is paused.',
    because: 'A write needs six replicas. The outages no longer overlap at any write, so six replicas always respond.',
    solution: outages([3, 9, 14, 20, 6, 17, 11]),
    notes:
      'If the class has more than 23 students, start by looking for a shared birthday. Then turn to the servers. Expect students to say that overlaps are rare, since each outage takes only 4% of the day. With ten servers, outages overlap on 89% of days. The components between the servers add even more pairs, and so more unexpected overlaps. Either schedule the outages so that they never overlap, as in the exercise, or design the system to tolerate two at once.',
  },
  expect: [
    { measure: 'ok', min: 236, max: 236 },
    { measure: 'unknown', min: 4, max: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'A write quorum of five',
      patch: {
        knobs: { writeQuorum: 5, readQuorum: 3 },
        stops: [
          { when: 14_870, say: 'The same two servers have crashed, but the remaining five now form a write quorum.' },
        ],
      },
      expect: [
        { measure: 'ok', min: 240, max: 240 },
        { measure: 'unknown', max: 0 },
      ],
      price: { words: 'Each read must wait for three servers instead of two.' },
    },
    {
      id: 'drawn',
      title: 'Outages at random times that vary from run to run',
      patch: {
        script: outageHours.flatMap((_, i) => [
          { atMs: 0, withinMs: 23_000, do: 'pause', node: `n${i + 1}` },
          { atMs: 1000, withinMs: 23_000, do: 'resume', node: `n${i + 1}` },
        ]),
        stops: [
          {
            when: 24_500,
            say: 'This run was one random day. Use “Many runs” to simulate a hundred days. On most of them, two outages overlap and at least one write is not acknowledged.',
          },
        ],
      },
      expect: [{ measure: 'unknown', min: 1, over: { seeds: 100, share: [0.75, 0.95] } }],
    },
  ],
}
