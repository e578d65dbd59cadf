import type { Scenario } from '#kit'
import type { NoteName } from '../../protocol.ts'

const droppedPut = { atMs: 1100, do: 'drop', from: 'n1', to: 'n3', type: 'put', nth: 1 } as const

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'K8',
  title: 'GFS record append',
  question: 'A file has three replicas, and every append to it was acknowledged. Are the replicas identical?',
  sources: [
    {
      title: 'The Google File System, SOSP 2003',
      author: 'Sanjay Ghemawat, Howard Gobioff and Shun-Tak Leung',
      year: 2003,
      url: 'https://doi.org/10.1145/945445.945450',
    },
  ],
  model:
    'The file has one chunk with three replicas. In the paper, the primary reports a replica’s failure to the writer. Here, the writer gets no response and retries after one second. Readers can recognize a gap directly, whereas GFS readers use checksums.',
  card: {
    minutes: 6,
    needs: ['retries-and-idempotency'],
    terms: ['at least once', 'record append', 'primary', 'replica'],
  },
  protocol: 'record-append',
  knobs: { clientTimeoutMs: 1000, clientRetries: 3 },
  rulesOff: ['readers-check'],
  nodes: [
    { id: 'n1', at: [0.5, 0.66], upright: [0.5, 0.44] },
    { id: 'n2', at: [0.2, 0.66], upright: [0.2, 0.8] },
    { id: 'n3', at: [0.8, 0.66], upright: [0.8, 0.8] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.1, 0.2], upright: [0.12, 0.12], disk: ['n1'] },
    { id: 'c2', name: 'Eli', at: [0.9, 0.2], upright: [0.88, 0.12], disk: ['n1'] },
  ],
  network: {
    delayMs: [200, 200],
    clientDelayMs: [100, 100],
    topology: [
      ['n1', 'n2'],
      ['n1', 'n3'],
      ['c1', 'n1'],
      ['c2', 'n1'],
      ['c2', 'n3'],
    ],
  },
  seed: 1,
  stage: { table: 'open' },
  endMs: 6000,
  pace: 400,
  workload: [
    { atMs: 200, client: 'c1', op: 'append', value: 'a', to: 'n1' },
    { atMs: 1200, client: 'c1', op: 'append', value: 'b', to: 'n1' },
    { atMs: 3200, client: 'c1', op: 'append', value: 'c', to: 'n1' },
    { atMs: 4300, client: 'c2', op: 'read', to: 'n1' },
    { atMs: 5200, client: 'c2', op: 'read', to: 'n3' },
  ],
  script: [droppedPut],
  stops: [
    {
      when: { note: 'clientAsksAgain' },
      say: 'Ana got no response when she appended record b, so she retries. S1 and S2 already have b, but the message to S3 was lost. S1, the primary, assigns the retry a new offset on every replica.',
      ask: 'Soon all three replicas will have record b, and Ana’s append will be acknowledged. Will the replicas then be identical?',
      options: [
        { say: 'Yes, immediately' },
        { say: 'No, but each replica will have every record', right: true },
        { say: 'No, S3 will be missing a record' },
        { say: 'Yes, once S3 has been repaired' },
      ],
      because:
        'S1 and S2 keep the first b and also store a second one. S3 has b once, after a gap at the offset of the first attempt. An OK means only that every replica has the record at least once. In this run, the safety rule “Readers skip gaps and duplicate records” is off.',
    },
    {
      when: 4501,
      say: 'Eli reads from S1 and finds a, b, b, c. He counts four records, but Ana appended only three.',
    },
    {
      when: 5401,
      say: 'S3 stores record a, then an empty region, then records b and c. Eli counts the empty region as a record, so his count is also four.',
    },
  ],
  beats: [
    { atMs: 300, say: 'Ana appends record a. S1 assigns it the same offset on all replicas.' },
    { atMs: 1300, say: 'Ana appends record b, but the message to S3 is lost.' },
    { atMs: 1700, say: 'S2 acknowledges record b but S3 does not, so Ana gets no response.' },
    { atMs: 2300, say: 'Ana retries, and record b gets a new offset.' },
    { atMs: 2500, say: 'S2 now has record b twice. S3 has it once, after a gap.' },
    { atMs: 2800, say: 'Every replica has b at offset 3, so Ana gets an OK.' },
    {
      atMs: 4500,
      say: 'Eli reads from S1 and counts four records, although Ana appended only three.',
      isBroken: true,
      eye: { nodes: ['n1', 'c2'] },
    },
  ],
  stakes: {
    measure: 'countedWrong',
    now: [
      'the latest record count is correct',
      'the latest record count is off by one',
      'the latest record count has {count} errors',
    ],
  },
  lesson: {
    textbook: 'At-least-once semantics (record append in GFS)',
    principle:
      'With at-least-once appends, a retry can store a record more than once, so readers must remove the duplicates.',
    goal: 'Drop one more message so that one replica stores b three times.',
    reached: {
      expect: [{ measure: 'mostOften', min: 3, missed: 'No replica stores b three times.' }],
      faultsMax: 1,
      faultKinds: ['drop'],
      may: {},
    },
    hint: 'Ana retries whenever she does not get an OK in time.',
    because:
      'Ana retries whenever she gets no OK. Each retry appends b again, even on a replica that already has it: record append is at-least-once.',
    solution: [droppedPut, { atMs: 2400, do: 'drop', from: 'n3', to: 'n1', type: 'stored', nth: 1 }],
    notes:
      'Have the class draw the three replicas before you continue. Then ask what it would take to store b exactly once. S1 would have to remember every record ID that it has ever seen, and it would have to resend the records that S3 missed. In chain replication, the servers do that work. The Google File System leaves it to the readers. Many programs append to one file concurrently, a library skips the gaps, and readers that cannot tolerate duplicates filter them by ID. Also discuss what an OK does guarantee. A variant shows that S3 misses an acknowledged record if the primary does not wait for all replicas.',
  },
  expect: [
    { check: 'counted-once', holds: false },
    { check: 'acknowledged-everywhere', holds: true },
    { measure: 'counted', min: 4, max: 4 },
    { measure: 'mostOften', min: 2, max: 2 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Readers skip gaps and duplicates',
      patch: {
        rulesOff: [],
        stops: [
          {
            when: 4501,
            say: 'S1 has the same four entries as before. But both of Ana’s attempts to append b carry the same record ID. Eli recognizes the duplicate and counts three records.',
          },
          {
            when: 5401,
            say: 'S3’s copy of the file has a gap but no duplicate record. Eli skips the gap and again counts three records.',
          },
        ],
      },
      expect: [
        { check: 'counted-once', holds: true },
        { check: 'acknowledged-everywhere', holds: true },
        { measure: 'counted', min: 3, max: 3 },
        { measure: 'mostOften', min: 2, max: 2 },
      ],
      price: {
        measure: 'idsRemembered',
        says: 'Eli has to keep track of 3 record IDs while he reads, compared with 0 in the original run.',
      },
    },
    {
      id: 'hasty',
      title: 'S1 acknowledges too early, and S3 misses a record',
      patch: {
        rulesOff: ['all-copies-first'],
        stops: [
          {
            when: 1401,
            say: 'The safety rule that makes S1 wait for all replicas is off. Ana gets an OK for b immediately, so she will not retry. The message to S3 is lost.',
          },
          {
            when: 5401,
            say: 'S3 stores record a, a gap and record c. Eli skips gaps and duplicates, but that does not help, because record b is missing from this replica.',
          },
        ],
      },
      expect: [
        { check: 'acknowledged-everywhere', holds: false },
        { check: 'counted-once', holds: false },
        { measure: 'counted', min: 2, max: 2 },
      ],
    },
  ],
}
