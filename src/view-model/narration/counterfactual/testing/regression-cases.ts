import type { Intervention } from '#core/engine/faults/interventions.ts'

const crash = (node: string, atMs: number): Intervention => ({ atMs, do: 'crash', node })
const restart = (node: string, atMs: number): Intervention => ({ atMs, do: 'restart', node })
const pause = (node: string, atMs: number): Intervention => ({ atMs, do: 'pause', node })
const fillDisk = (node: string, atMs: number): Intervention => ({ atMs, do: 'diskFull', node, on: true })
const skew = (node: string, atMs: number): Intervention => ({ atMs, do: 'skew', node, offsetMs: 5000 })
const cut = (from: string, to: string, atMs: number): Intervention => ({ atMs, do: 'cut', from, to })
const drop = (from: string, to: string, atMs: number): Intervention => ({ atMs, do: 'drop', from, to, nth: 1 })
const heal = (atMs: number): Intervention => ({ atMs, do: 'heal' })
const healAll = (atMs: number): Intervention => ({ atMs, do: 'heal', all: true })
const partition = (atMs: number, ...sides: [string[], string[]]): Intervention => ({ atMs, do: 'partition', sides })
const slowLink = (atMs: number): Intervention => ({ atMs, do: 'slowLink', from: 'n1', to: 'n2', delayMs: 5 })
const request = (client: string, atMs: number, op: object): Intervention =>
  ({ atMs, do: 'op', client, ...op }) as Intervention

/** User edits whose explanations were once wrong, by topic. Each has a scenario, edits and times in seconds. */
export const regressionCases: Readonly<
  Record<string, readonly (readonly [scenario: string, edits: readonly Intervention[], ...at: number[]])[]>
> = {
  'A clock offset does not affect durations, but it does affect timestamps': [
    ['E11', [skew('n1', 500)], 20],
    ['L2', [skew('n2', 500)], 4.3],
    ['D2', [skew('c1', 1000)], 2],
    ['D2 client-clock', [skew('c1', 1000)], 2],
  ],
  'A request is dropped, and the bank charges the payment a second later': [
    ['B2', [drop('c1', 'n1', 100)], 0.1, 0.2, 1.2, 2.5],
  ],
  'A slow bank has not charged the payment again when the run ends': [
    ['B2', [{ atMs: 500, do: 'slow', node: 'n1', delayMs: 1500 }], 2.5],
  ],
  'The primary is killed at the question': [
    ['E3', [crash('n1', 5060)], 5.06, 5.4, 7, 11],
    ['E3', [crash('n1', 4960)], 5.6],
  ],
  'One edit isolates S1 before the scripted partition does': [
    ['E3 opening', [cut('n1', 'n2', 600), cut('n1', 'n3', 600)], 0.6, 2, 5.25, 8.07, 12],
  ],
  'A client whose request was rejected is not waiting for an OK': [
    ['E3 opening', [crash('n3', 3500)], 11.99],
    ['E3 opening', [fillDisk('n3', 3500)], 11.99],
    ['E3 opening', [{ atMs: 3901, do: 'hold', from: 'n1', to: 'c1', type: 'response', forMs: 5000 }], 12],
    ['E3 opening', [pause('n3', 4600)], 12],
  ],
  'No server can take over, and several clients wait for a response': [
    ['E1', [crash('n2', 1000)], 1, 1.5, 2.45, 5],
    ['E1', [crash('n1', 2200)], 2.6, 5],
    ['E9', [crash('n5', 230)], 1],
  ],
  'A crash at the very beginning has no earlier state to compare with': [
    ['E3', [crash('n1', 0)], 11],
    ['J3', [crash('n1', 0)], 1],
    ['B2', [crash('n1', 0)], 0],
  ],
  'If a node is the leader in both runs, the edit only explains why it is the only leader': [
    ['H2', [crash('n1', 3000)], 3, 9.5],
    ['E4', [crash('n2', 4900)], 10.3],
    ['F5', [partition(1600, ['n1'], ['n2', 'n3', 'n4', 'n5']), healAll(2000)], 2.25],
    ['E3 opening', [fillDisk('n3', 2000), request('c1', 5500, { op: 'write', key: 'x', value: 5 })], 11.99],
  ],
  'Another server takes over': [
    ['E3', [crash('n2', 5060), restart('n2', 5100)], 11],
    ['H2', [heal(1300), partition(2000, ['n1', 'c1'], ['n2', 'c2'])], 6.4],
    ['E3 opening', [crash('n2', 6000)], 12],
  ],
  'If the count is nonzero in both runs, both numbers are stated': [
    ['K2', [crash('s1', 2200)], 3, 8],
    ['L1', [crash('n1', 130)], 20],
  ],
  'A write is lost when its last disk is gone, not when the last server stops that had it': [
    ['C8', [crash('n3', 8000)], 16],
    ['A3', [crash('S1', 7000), crash('S2', 7001)], 7.5, 9],
    ['E3', [crash('n1', 7000)], 9],
    ['E6', [crash('n2', 9400)], 9.6, 10.09],
    ['E1', [restart('n1', 3550)], 3.6, 3.9],
    ['G4', [crash('n1', 2000)], 3.24, 3.25],
  ],
  'A requested payment is not harm, and money in flight is not lost': [
    ['B6', [crash('n1', 10_000)], 25],
    ['I6', [crash('n2', 900)], 38],
    ['I6', [restart('n1', 3000)], 4.4],
    ['D11', [drop('n1', 'n2', 950)], 2, 4],
  ],
  'An outcome of the original run is not blamed on the edit': [
    ['J3', [crash('n1', 2000)], 2.5, 2.8],
    ['I6', [crash('n1', 1200)], 1.25, 6, 38],
    ['C1', [cut('monitor', 'w1', 900)], 22],
    ['F6', [{ atMs: 600, do: 'op', node: 'S3', op: 'reconfigure', value: ['S1', 'S2', 'S3', 'S4', 'S5'] }], 1.2],
  ],
  'Pausing or restarting a server changes the number of copies': [
    ['E3', [pause('n2', 3000)], 4],
    ['F2', [crash('n2', 450), restart('n2', 600)], 3.5],
    ['G2', [crash('n1', 1620)], 2.8],
    ['E3', [{ atMs: 3000, do: 'wipe', node: 'n2' }], 3.01, 3.2],
    ['E3', [crash('n2', 3000), healAll(3500)], 3.5],
    ['J4', [cut('n1', 'n2', 1100)], 6.5],
  ],
  'A redundant edit changes nothing, even at the same instant': [
    ['E3', [heal(6500), heal(6500)], 6.6],
    ['E3', [slowLink(2000), slowLink(3000)], 3.5],
    ['D2', [skew('S1', 1500)], 4.5],
  ],
  'The outcome of the user’s own request, for any recipient': [
    ['B2', [request('c1', 1500, { op: 'charge', key: 'ana', value: 50 })], 2.49],
    ['L1', [request('c1', 19_100, { op: 'add', key: 'x', value: 93 })], 19.8],
    ['K12', [request('c1', 2403, { op: 'find', key: 'Summertime', to: 'S1' })], 8],
  ],
  'During a transaction, only finished transactions are compared': [
    ['I3', [drop('c2', 'n1', 1505)], 2.2],
    ['I1', [{ atMs: 1505, do: 'hold', from: 'c2', to: 'n1', type: 'statement', nth: 1, forMs: 3000 }], 9],
  ],
  'An undecidable guarantee neither holds nor is violated': [['E11', [pause('c2', 16_032)], 20]],
}
