import type { Scenario } from '#kit'
import type { NoteName } from '../../spec.ts'

const partition = (sideA: string[], sideB: string[]) =>
  ({ atMs: 1005, do: 'partition', sides: [sideA, sideB] }) as const
const heal = { atMs: 3005, do: 'heal' } as const

export const scenario: Scenario<NoteName> = {
  v: 1,
  id: 'G4',
  title: 'Sloppy quorums',
  question:
    'A write succeeds once any two reachable servers store it. Can both sides of a partition acknowledge writes?',
  sources: [
    {
      title: 'Dynamo: Amazon’s Highly Available Key-value Store, §4.6, SOSP 2007',
      author: 'Giuseppe DeCandia and others',
      year: 2007,
      url: 'https://www.allthingsdistributed.com/files/amazon-dynamo-sosp2007.pdf',
    },
  ],
  model:
    'Dynamo assigns each key to three servers and uses substitutes for any that are unreachable. In effect, any two servers form a quorum, which we model with five servers. Dynamo keeps both conflicting versions for the client to merge. Here, the write from the server with the higher ID wins.',
  card: {
    minutes: 6,
    needs: ['read-and-write-quorums'],
    terms: ['quorum', 'sloppy quorum', 'hinted handoff', 'overlap', 'last write wins'],
  },
  protocol: 'quorum',
  knobs: { readQuorum: 2, writeQuorum: 2, handoffEveryMs: 300, quorumTimeoutMs: 200 },
  nodes: [
    { id: 'n1', at: [0.26, 0.28] },
    { id: 'n2', at: [0.26, 0.62] },
    { id: 'n3', at: [0.6, 0.2] },
    { id: 'n4', at: [0.78, 0.45] },
    { id: 'n5', at: [0.6, 0.7] },
  ],
  clients: [
    { id: 'c1', name: 'Ana', at: [0.08, 0.45] },
    { id: 'c2', name: 'Ben', at: [0.92, 0.2] },
  ],
  network: { delayMs: [10, 10], clientDelayMs: [2, 2] },
  stage: { figure: 'sets', roles: { replica: '' } },
  seed: 1,
  endMs: 5500,
  pace: 150,
  workload: [
    { atMs: 105, client: 'c1', op: 'write', key: 'x', value: 'old', to: 'n1' },
    { atMs: 1505, client: 'c2', op: 'write', key: 'x', value: 'Ben', to: 'n3' },
    { atMs: 1805, client: 'c1', op: 'write', key: 'x', value: 'Ana', to: 'n1' },
  ],
  script: [partition(['n1', 'n2', 'c1'], ['n3', 'n4', 'n5', 'c2']), heal],
  stops: [
    {
      when: 1806,
      say: 'A partition separates S1 and S2 from the other three servers. A write is acknowledged once any two servers have stored it. Ben has written x on his side and received an OK. Now Ana writes x on her side.',
      ask: 'Can Ana’s write be acknowledged too?',
      options: [
        { say: 'No: two quorums always overlap' },
        { say: 'Yes: two servers are enough', right: true },
        { say: 'No: she is on the minority side' },
      ],
      because:
        'With three servers, any two pairs of servers overlap, but with five they may not. Ana’s write can use S1 and S2 while Ben’s uses S3 and S4. A quorum made of whichever servers are reachable is called a sloppy quorum.',
      verdictAtMs: 1849,
    },
    {
      when: { note: 'handedOff' },
      say: 'The partition has healed, and the servers forward the missed writes (hinted handoff). Both values are version 2 of x, so the higher server ID breaks the tie: S3 beats S1. Ana’s write is lost, although it came later and was acknowledged.',
    },
  ],
  beats: [
    { atMs: 149, say: 'A write is acknowledged once any two of five servers store it.' },
    { atMs: 1005, say: 'A partition separates S1 and S2 from the other three servers.' },
    {
      atMs: 1549,
      say: 'Ben writes x on his side of the partition and gets an OK.',
      eye: { nodes: ['n3', 'n4', 'n5', 'c2'] },
    },
    { atMs: 1849, say: 'Ana writes x on the other side and also gets an OK.', eye: { nodes: ['n1', 'n2', 'c1'] } },
    { atMs: 3005, say: 'The partition heals, so the servers can exchange missed writes.' },
    { atMs: 3247, say: 'Ben’s value overwrites Ana’s, although hers was written later.', isBroken: true },
  ],
  lesson: {
    textbook: 'Sloppy quorum',
    principle:
      'A sloppy quorum can consist of any reachable servers, so two quorums may not overlap. Both sides of a partition can then acknowledge conflicting writes.',
    goal: 'Keep the quorum at two of five. Change the partition so that either Ana’s or Ben’s write is rejected and no acknowledged write is lost.',
    reached: {
      expect: [
        { measure: 'ackedLost', max: 0, missed: 'Acknowledged writes lost: {came}.' },
        { measure: 'failed', min: 1, missed: 'No write was rejected.' },
      ],
      faultsMax: 0,
      may: { alter: ['partition'] },
    },
    hint: 'Can a side with only one server form a quorum of two?',
    solution: [partition(['n1', 'c1'], ['n2', 'n3', 'n4', 'n5', 'c2']), heal],
    notes:
      'Write R + W > N on the board and ask what N is here. The formula is correct, but it assumes that all requests use the same N servers. Once substitutes are allowed, N must include them, and the overlap argument fails. Amazon chose this design for shopping carts, where merging an added item later is better than rejecting it. Ask for applications where that would be the wrong choice.',
  },
  expect: [
    { check: 'acked-writes-survive', holds: false },
    { measure: 'ackedLost', min: 1, max: 1 },
    { measure: 'ok', min: 3, max: 3 },
  ],
  variants: [
    {
      id: 'fixed',
      title: 'Majority quorums: three of five',
      patch: {
        knobs: { readQuorum: 3, writeQuorum: 3 },
        stops: [
          {
            when: { note: 'refuses' },
            say: 'A quorum now needs three servers, and Ana’s side has only two. Her write fails, but she gets an error and can react to it.',
          },
        ],
      },
      expect: [
        { measure: 'ackedLost', max: 0 },
        { measure: 'failed', min: 1, max: 1 },
      ],
      price: {
        measure: 'failed',
        says: 'Ana cannot write during the partition, so 1 of the 3 writes fails, compared with 0 in the original run.',
      },
    },
  ],
}
