import type { Intervention } from '../../../../core/engine/interventions.ts'

const kill = (node: string, atMs: number): Intervention => ({ atMs, do: 'crash', node })
const start = (node: string, atMs: number): Intervention => ({ atMs, do: 'restart', node })
const pause = (node: string, atMs: number): Intervention => ({ atMs, do: 'pause', node })
const fill = (node: string, atMs: number): Intervention => ({ atMs, do: 'diskFull', node, on: true })
const skew = (node: string, atMs: number): Intervention => ({ atMs, do: 'skew', node, offsetMs: 5000 })
const cut = (from: string, to: string, atMs: number): Intervention => ({ atMs, do: 'cut', from, to })
const drop = (from: string, to: string, atMs: number): Intervention => ({
  atMs,
  do: 'drop',
  from,
  to,
  nth: 1,
})
const heal = (atMs: number): Intervention => ({ atMs, do: 'heal' })
const healAll = (atMs: number): Intervention => ({ atMs, do: 'heal', all: true })
const split = (atMs: number, ...sides: [string[], string[]]): Intervention => ({
  atMs,
  do: 'partition',
  sides,
})
const slowed: Omit<Extract<Intervention, { do: 'slowLink' }>, 'atMs'> = {
  do: 'slowLink',
  from: 'n1',
  to: 'n2',
  delayMs: 5,
}
const ask = (client: string, atMs: number, what: object): Intervention =>
  ({ atMs, do: 'op', client, ...what }) as Intervention

/** What people have found wanting once: the scenario, or its variant; their acts, the last of which is told; and when, in seconds. */
export const cases: Readonly<
  Record<string, readonly (readonly [story: string, acts: readonly Intervention[], ...at: number[]])[]>
> = {
  'Clocks that only count seconds may show any time, but logs are dated by them': [
    ['E11', [skew('n1', 500)], 20],
    ['L2', [skew('n2', 500)], 4.3],
    ['D2', [skew('c1', 1000)], 2],
    ['D2 client-clock', [skew('c1', 1000)], 2],
  ],
  'A request is dropped, and the bank takes the money a second later': [
    ['B2', [drop('c1', 'n1', 100)], 0.1, 0.2, 1.2, 2.5],
  ],
  'A slow bank has yet to take the money again when the run ends': [
    ['B2', [{ atMs: 500, do: 'slow', node: 'n1', delayMs: 1500 }], 2.5],
  ],
  'The primary is killed at the question': [
    ['E3', [kill('n1', 5060)], 5.06, 5.4, 7, 11],
    ['E3', [kill('n1', 4960)], 5.6],
  ],
  'One stroke cuts S1 from both others before the story does': [
    ['E3 opening', [cut('n1', 'n2', 600), cut('n1', 'n3', 600)], 0.6, 2, 5.25, 8.07, 12],
  ],
  'Whoever was refused waits for no OK': [
    ['E3 opening', [kill('n3', 3500)], 11.99],
    ['E3 opening', [fill('n3', 3500)], 11.99],
    ['E3 opening', [{ atMs: 3901, do: 'hold', from: 'n1', to: 'c1', type: 'response', forMs: 5000 }], 12],
    ['E3 opening', [pause('n3', 4600)], 12],
  ],
  'Nobody can take over, and who waits for an answer is not alone with that': [
    ['E1', [kill('n2', 1000)], 1, 1.5, 2.45, 5],
    ['E1', [kill('n1', 2200)], 2.6, 5],
    ['E9', [kill('n5', 230)], 1],
  ],
  'A kill at the very beginning: nothing was so before': [
    ['E3', [kill('n1', 0)], 11],
    ['J3', [kill('n1', 0)], 1],
    ['B2', [kill('n1', 0)], 0],
  ],
  'Who leads in both runs does not lead by the act: that nobody else does is its doing': [
    ['H2', [kill('n1', 3000)], 3, 9.5],
    ['E4', [kill('n2', 4900)], 10.3],
    ['F5', [split(1600, ['n1'], ['n2', 'n3', 'n4', 'n5']), healAll(2000)], 2.25],
    ['E3 opening', [fill('n3', 2000), ask('c1', 5500, { op: 'write', key: 'x', value: 5 })], 11.99],
  ],
  'Another one takes over': [
    ['E3', [kill('n2', 5060), start('n2', 5100)], 11],
    ['H2', [heal(1300), split(2000, ['n1', 'c1'], ['n2', 'c2'])], 6.4],
    ['E3 opening', [kill('n2', 6000)], 12],
  ],
  'Where both runs have some, both numbers are said': [
    ['K2', [kill('s1', 2200)], 3, 8],
    ['L1', [kill('n1', 130)], 20],
  ],
  'A write is lost when its last disk is gone, not when the last server stops that had it': [
    ['C8', [kill('n3', 8000)], 16],
    ['A3', [kill('S1', 7000), kill('S2', 7001)], 7.5, 9],
    ['E3', [kill('n1', 7000)], 9],
    ['E6', [kill('n2', 9400)], 9.6, 10.09],
    ['E1', [start('n1', 3550)], 3.6, 3.9],
    ['G4', [kill('n1', 2000)], 3.24, 3.25],
  ],
  'Money that was asked for is no harm, and money on its way is not gone': [
    ['B6', [kill('n1', 10_000)], 25],
    ['I6', [kill('n2', 900)], 38],
    ['I6', [start('n1', 3000)], 4.4],
    ['D11', [drop('n1', 'n2', 950)], 2, 4],
  ],
  'What the story does all the same is not blamed on the act': [
    ['J3', [kill('n1', 2000)], 2.5, 2.8],
    ['I6', [kill('n1', 1200)], 1.25, 6, 38],
    ['C1', [cut('monitor', 'w1', 900)], 22],
    ['F6', [{ atMs: 600, do: 'op', node: 'S3', op: 'reconfigure', value: ['S1', 'S2', 'S3', 'S4', 'S5'] }], 1.2],
  ],
  'A server that stands still, or is back, is one copy less, or more': [
    ['E3', [pause('n2', 3000)], 4],
    ['F2', [kill('n2', 450), start('n2', 600)], 3.5],
    ['G2', [kill('n1', 1620)], 2.8],
    ['E3', [{ atMs: 3000, do: 'wipe', node: 'n2' }], 3.01, 3.2],
    ['E3', [kill('n2', 3000), healAll(3500)], 3.5],
    ['J4', [cut('n1', 'n2', 1100)], 6.5],
  ],
  'Whoever sets what is set so already changes nothing, also in the same instant': [
    ['E3', [heal(6500), heal(6500)], 6.6],
    [
      'E3',
      [
        { ...slowed, atMs: 2000 },
        { ...slowed, atMs: 3000 },
      ],
      3.5,
    ],
    ['D2', [skew('S1', 1500)], 4.5],
  ],
  'What became of one’s own request, whoever is asked': [
    ['B2', [ask('c1', 1500, { op: 'charge', key: 'ana', value: 50 })], 2.49],
    ['L1', [ask('c1', 19_100, { op: 'add', key: 'x', value: 93 })], 19.8],
    ['K12', [ask('c1', 2403, { op: 'find', key: 'Summertime', to: 'S1' })], 8],
  ],
  'In the middle of a transaction only those that are over can be compared': [
    ['I3', [drop('c2', 'n1', 1505)], 2.2],
    ['I1', [{ atMs: 1505, do: 'hold', from: 'c2', to: 'n1', type: 'statement', nth: 1, forMs: 3000 }], 9],
  ],
  'What nobody can judge any more is neither kept nor broken': [['E11', [pause('c2', 16_032)], 20]],
}
