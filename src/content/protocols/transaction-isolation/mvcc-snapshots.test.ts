import { expect, test } from 'vitest'
import { runScenarioHeadless } from '../../../runtime/verdicts.ts'
import { protocol } from './protocol.ts'
import type { DatabaseIsolationLevel } from './definitions.ts'
import { IsolationTestRun, isolationTestScenario } from './testing/harness.ts'
import { runTestScenario } from '../../../core/engine/testing/test-run.ts'

/** Berenson et al. 1995, H2: r1[x=50] r2[x=50] w2[x=10] r2[y=50] w2[y=90] c2 r1[y=90] c1. */
const h2 = (level: DatabaseIsolationLevel) =>
  isolationTestScenario({
    nodes: [{ id: 'n1', disk: { rows: { x: 50, y: 50 } } }],
    knobs: { level },
    workload: [
      {
        atMs: 100,
        client: 'c1',
        op: 'txn',
        txn: [
          { do: 'read', key: 'x' },
          { do: 'read', key: 'y', atMs: 300 },
          { do: 'read', key: 'x' },
          { do: 'commit', atMs: 500 },
        ],
      },
      {
        atMs: 200,
        client: 'c2',
        op: 'txn',
        txn: [
          { do: 'write', key: 'x', value: ['+', -40] },
          { do: 'write', key: 'y', value: ['+', 40] },
        ],
      },
      // A single read is not a `txn` operation, so `seenTotal` ignores it.
      { atMs: 600, client: 'c2', op: 'read', key: 'x' },
    ],
  })

const levels: readonly (readonly [DatabaseIsolationLevel, seen: number, versions: number])[] = [
  ['read committed', 140, 2],
  ['repeatable read', 100, 4],
  ['snapshot', 100, 4],
  ['serializable', 100, 4],
]

test.each(levels)(
  'H2 at %s: T1 sees a total of %i, and %i versions are kept while it runs',
  (level, seen, versions) => {
    const { seenTotal, total } = runScenarioHeadless(h2(level), protocol).measures
    expect([seenTotal, total]).toEqual([seen, 100])
    const { versions: rows } = new IsolationTestRun(runTestScenario(h2(level), protocol).timeline).server(400)
    expect(Object.values(rows).flat()).toHaveLength(versions)
  },
)
