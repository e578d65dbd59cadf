import type { Scenario } from '#engine/simulator/scenario/schema.ts'
import { createPracticeScenario } from '../practice-scenario.ts'
import { formatQuorumSizes, formatReplicaRange, type QuorumCase } from './model.ts'

/** The state of the write before the last read. Unless it is complete, an earlier read has returned its value. */
export type QuorumWriteState = 'complete' | 'in-progress' | 'written-back'

/** Returns the fewest replicas that can have the new value before the last read. */
export const countMinUpdatedReplicas = ({ w }: QuorumCase, state: QuorumWriteState): number =>
  state === 'in-progress' ? 1 : w

/** Returns the settings with which clients contact the replicas directly, without a coordinator. */
export const getDirectQuorumKnobs = ({ r, w }: QuorumCase) => ({
  readQuorum: r,
  writeQuorum: w,
  coordination: 'client',
  versionsFrom: 'own-count',
  quorumTimeoutMs: 900,
  clientTimeoutMs: 2000,
})

/** Returns the worst case: the new value reaches only the first replicas, and the last read only the last ones. */
export function toQuorumScenario(quorums: QuorumCase, state: QuorumWriteState = 'complete'): Scenario {
  const { n, r, w } = quorums
  const holders = countMinUpdatedReplicas(quorums, state)
  const isComplete = state === 'complete'
  const lastReadMs = isComplete ? 70 : 120
  const drop = (atMs: number, from: string, type: string, first: number, last: number) =>
    Array.from({ length: last - first + 1 }, (_, i) => ({ atMs, do: 'drop', from, to: `n${first + i}`, type }) as const)
  const isStale = holders + r <= n
  const ifEarlierRead = <T>(items: readonly T[]) => (isComplete ? [] : items)
  return createPracticeScenario({
    title: `Quorums: ${formatQuorumSizes(quorums)}`,
    protocol: 'quorum',
    knobs: { ...getDirectQuorumKnobs(quorums), repair: state === 'written-back' ? 'before-answer' : 'none' },
    nodes: n,
    clients: 2,
    network: { clientDelayMs: [10, 10] },
    endMs: lastReadMs + (state === 'written-back' ? 50 : 35),
    pace: 10,
    workload: [
      { atMs: 0, client: 'c1', op: 'write', key: 'x', value: 'old' },
      { atMs: 35, client: 'c1', op: 'write', key: 'x', value: 'new' },
      ...[...ifEarlierRead([70]), lastReadMs].map((atMs) => ({ atMs, client: 'c2', op: 'read', key: 'x' })),
    ],
    script: [
      ...drop(34, 'c1', 'put', isComplete ? w + 1 : 2, n),
      ...ifEarlierRead(drop(69, 'c2', 'get', r + 1, n)),
      ...(state === 'written-back' ? drop(69, 'c2', 'put', w + 1, n) : []),
      ...drop(lastReadMs - 1, 'c2', 'get', 1, n - r),
    ],
    beats: [
      { atMs: 0, say: 'First, Ana stores the old value on every replica.' },
      {
        atMs: 35,
        say: isComplete
          ? `Her next write reaches ${formatReplicaRange(1, w)}. With W = ${w}, that completes it.`
          : 'Her next write reaches only S1, so it is still in progress.',
      },
      ...ifEarlierRead([
        {
          atMs: 70,
          say: `Ben reads the new value from S1${state === 'written-back' ? ` and writes it back until it is on ${formatReplicaRange(1, w)}` : ', and the other replicas keep the old value'}.`,
        },
      ]),
      { atMs: lastReadMs, say: `Ben’s ${isComplete ? '' : 'next '}read reaches ${formatReplicaRange(n - r + 1, n)}.` },
      {
        atMs: lastReadMs + 20,
        say: isStale
          ? 'No replica in this read quorum has the new value, so Ben reads the old value.'
          : `Even this read quorum includes S${holders}, so Ben reads the new value.`,
        isBroken: isStale,
      },
    ],
  })
}
