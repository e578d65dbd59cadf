import type { Scenario } from '#kit'
import type { NoteName } from '../../protocol.ts'

/** The keys to look up. They are stored on S15, S10, S6 and S3. */
const songs = ['Summertime', 'Africa', 'Photograph', 'Yesterday']

const crash = (atMs: number, ...nodes: readonly string[]): Scenario['script'] =>
  nodes.map((node) => ({ atMs, do: 'crash', node }))

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'K12',
  title: 'Chord',
  question:
    'A million peers form a ring, and each knows only twenty others. How many hops does it take to find any given peer?',
  sources: [
    {
      title: 'Chord: A Scalable Peer-to-peer Lookup Service for Internet Applications, SIGCOMM 2001',
      author: 'Ion Stoica, Robert Morris, David Karger, Frans Kaashoek and Hari Balakrishnan',
      year: 2001,
      url: 'https://doi.org/10.1145/383059.383071',
    },
  ],
  model:
    'The peers are evenly spaced on the ring. In the paper, a hash of each peer’s address determines its position, and lookups take slightly longer. No peer joins during these few seconds, so stabilization does not run. Data storage is not modeled: we assume that the successor of a crashed peer also has its songs.',
  card: {
    minutes: 7,
    needs: ['consistent-hashing'],
    terms: ['peer-to-peer', 'distributed hash table'],
  },
  protocol: 'chord',
  knobs: { stabiliseMs: 60_000, fingersMs: 60_000, answerMs: 600, clientTimeoutMs: 10_000 },
  rulesOff: ['fingers'],
  // The ids match the display names, because Ana's lookups return node ids.
  nodes: Array.from({ length: 16 }, (_, i) => ({ id: `S${i + 1}` })),
  clients: [{ id: 'c1', name: 'Ana' }],
  network: { delayMs: [200, 200], clientDelayMs: [100, 100] },
  seed: 1,
  endMs: 8000,
  pace: 400,
  workload: songs.map((key, i) => ({ atMs: 500 + 1000 * i, client: 'c1', op: 'find', key, to: 'S1' })),
  script: [],
  stops: [
    {
      when: 601,
      say: 'Sixteen peers store all the songs, with no central index. A song’s title hashes to an ID on the ring, and the first peer at or after that ID stores the song. This is a distributed hash table. Here, each peer forwards a lookup to the next peer, its successor.',
      ask: 'Now suppose there are a million peers, and each knows twenty well-chosen others. How many hops does an average lookup take?',
      options: [
        { say: 'Half a million' },
        { say: 'A few thousand' },
        { say: 'About ten', right: true },
        { say: 'One' },
      ],
      because:
        'Each peer knows one peer halfway around the ring, another a quarter of the way around, another an eighth of the way, and so on. This list is its finger table. Each hop at least halves the remaining distance, and twenty halvings reduce a million to one. On average, only half of those hops are needed. In this run, the safety rule “Each peer keeps a finger table” is off.',
      verdictAtMs: 0,
    },
    {
      when: 3501,
      say: 'S15 has the song. Without finger tables, the lookup went from successor to successor and took 14 hops.',
    },
  ],
  beats: [
    { atMs: 600, say: 'S1 does not have Ana’s song, so it forwards the lookup to S2.' },
    { atMs: 800, say: 'S2 does not have the song either and forwards the lookup to S3.' },
    { atMs: 2200, say: 'The lookup has traveled halfway around the ring without finding the song.' },
    { atMs: 3400, say: 'The lookup reaches S15 after 14 hops, although 4 would have been enough.', isBroken: true },
    { atMs: 5400, say: 'The next lookup takes 9 hops.' },
    { atMs: 7300, say: 'The four lookups took 30 hops in total.' },
  ],
  stakes: {
    measure: 'ok',
    atLeast: 4,
    now: ['Ana finds no songs', 'Ana finds one song', 'Ana finds {count} songs'],
  },
  lesson: {
    textbook: 'Distributed hash table (Chord)',
    principle:
      'If each hop halves the remaining distance, a lookup among N peers takes at most about log₂ N hops. That is 20 hops for a million peers.',
    goal: 'Kill three peers other than S1 so that a lookup fails.',
    reached: {
      expect: [
        {
          measure: 'failed',
          min: 1,
          missed: 'No lookup returned an error. Each one either found the requested song or got no response.',
        },
      ],
      faultsMax: 3,
      faultKinds: ['crash'],
      may: {},
    },
    hint: 'Each peer knows its next three successors.',
    solution: crash(700, 'S5', 'S6', 'S7'),
    notes:
      'Act this out with the class in a circle. First pass a question from neighbor to neighbor. Then let each student also contact the students who are a half, a quarter and an eighth of the way around the circle. Averaged over all sixteen peers, a lookup takes 7.5 hops with the first method and 2.7 with the second. The other extreme is to give every node a full map, as in the scenario “Consistent hashing”. A lookup then takes one hop, but every change must reach every node. Dynamo works that way. BitTorrent finds peers by halving the distance with each hop.',
  },
  expect: [
    { check: 'halves-the-way', holds: false },
    { measure: 'meanSteps', min: 7.5, max: 7.5 },
    { measure: 'ok', min: 4 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'With finger tables',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 601,
            say: 'The song has ID 53 on a ring of 64 IDs. S1 knows its successors S2, S3 and S4, and its finger table adds S5 and S9. S9 is the closest of these peers that precedes the song, so S1 forwards the lookup to S9. One hop covers half the ring.',
          },
          {
            when: 801,
            say: 'S9 does the same. Its finger table includes S13, a quarter of the way around the ring. The second hop is half as long as the first.',
          },
          {
            when: 1501,
            say: 'S15 has the song. The lookup took 4 hops instead of 14.',
          },
        ],
      },
      expect: [
        { check: 'halves-the-way', holds: true },
        { measure: 'meanSteps', min: 2.5, max: 2.5 },
        { measure: 'ok', min: 4 },
      ],
      price: { measure: 'peersKnown', says: 'Each peer has to keep track of 5 other peers instead of 3.' },
    },
    {
      id: 'one-dies',
      title: 'A peer crashes, and the lookup routes around it',
      patch: {
        rulesOff: [],
        script: crash(300, 'S14'),
        stops: [
          {
            when: { note: 'passesOver' },
            say: 'S14 has crashed and does not respond to S13. But S13 has a list of three successors, so it forwards the lookup to S15.',
          },
        ],
      },
      expect: [
        { check: 'one-death-parts-nobody', holds: true },
        { measure: 'ok', min: 4 },
      ],
    },
    {
      id: 'one-neighbour',
      title: 'The same crash, but each peer knows only one successor',
      patch: {
        rulesOff: ['several-successors'],
        script: crash(300, 'S14'),
        stops: [
          {
            when: { note: 'isStuck' },
            say: 'The safety rule “Each peer keeps a list of several successors” is off. S14 has crashed, and S13 does not know which peer comes next. S15 is in its finger table, but S13 cannot tell whether another peer lies in between. The lookup fails even though S15 is healthy.',
          },
        ],
      },
      expect: [
        { check: 'one-death-parts-nobody', holds: false },
        { measure: 'failed', min: 1, max: 1 },
      ],
    },
  ],
}
