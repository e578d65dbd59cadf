import { describe, expect, it } from 'vitest'
import { loadProtocol, protocolIds } from './protocol-registry.ts'
import type { Protocol } from '../core/engine/protocol.ts'
import type { Intervention } from '../core/engine/interventions.ts'
import { runTestScenario } from '../core/engine/testing/test-run.ts'
import { clusterScenario } from './protocols/testing/scenario-builders.ts'
import { createRandomScenario } from './protocols/testing/random-faults.ts'
import type { KeyedRng } from '../core/engine/keyed-rng.ts'
import { testFaultTolerance } from './protocols/testing/fault-tolerance-suite.ts'

/** Servers that are plugged in while the others are at work: n8 and n9, in every protocol, with all rules on. */

const protocols = await Promise.all(protocolIds.map(loadProtocol))

const coming: readonly Intervention[] = [
  { atMs: 1, do: 'add', node: 'n8' },
  { atMs: 300, do: 'add', node: 'n9' },
  { atMs: 600, do: 'crash', node: 'n9' },
  { atMs: 700, do: 'restart', node: 'n9' },
  { atMs: 900, do: 'cut', from: 'n1', to: 'n8' },
  { atMs: 1500, do: 'remove', node: 'n8' },
  { atMs: 1800, do: 'add', node: 'n8' },
]

describe.each(protocols.map((protocol) => [protocol.id, protocol] as const))('%s', (_id, protocol) => {
  // Where a server can join of its own accord, that is what it does.
  it.skipIf(protocol.takesIn === 'all')('whoever is added changes nothing for those who were there', () => {
    for (let seed = 1; seed <= 4; seed++) {
      const [without, withThem] = [[], coming].map((script) => ended(protocol, seed, script))
      expect(withThem, `seed ${seed}`).toEqual(without)
    }
  })

  it.skipIf(protocol.takesIn === 'all')('whoever is new under an old name has nothing, and says so', () => {
    const script: readonly Intervention[] = [
      { atMs: 500, do: 'remove', node: 'n2' },
      { atMs: 1000, do: 'add', node: 'n2' },
    ]
    const { state: now } = runTestScenario(clusterScenario(protocol, { script }), protocol).node('n2')
    expect(protocol.view(now).label).toBe('in no cluster yet')
    const has: readonly unknown[] = [
      protocol.visuals?.(now),
      protocol.replica(now),
      protocol.pendingPeers?.(now),
      ...protocol.operations.map(({ serverArgument: names }) => names?.candidates?.(now)),
    ]
    expect(has.flat().filter((thing) => thing !== undefined)).toEqual([])
    expect([protocol.isReplica?.(now), protocol.replicationFactor?.(now, 'x') ?? 0]).toEqual([false, 0])
  })

  testFaultTolerance('no promise breaks, whoever comes, goes and comes back', {
    protocol,
    seedFraction: 0.3,
    overrides: (dice) => ({ nodes: 3, script: [...coming, ...comingAndGoing(protocol, dice)] }),
  })
})

/** One of the old servers goes for good, or is replaced; clients ask whoever is new; where an operator names the members, they change. */
function comingAndGoing({ operations }: Protocol, { integer, pick: one }: KeyedRng): readonly Intervention[] {
  const node = `n${integer('who goes', 1, 3)}`
  const goesMs = integer('goes', 100, 1700)
  const op = operations.find(({ by }) => by === 'client')?.op ?? ''
  const hasMembers = operations.some(({ serverArgument: names }) => names?.label === 'Members')
  const lines: readonly Intervention[] = [
    { atMs: goesMs, do: 'remove', node },
    ...one<readonly Intervention[]>('comes back', [[], [{ atMs: goesMs + 200, do: 'add', node }]]),
    ...Array.from({ length: 6 }, (_, i): Intervention => ({
      atMs: integer(`asks ${i}`, 301, 1999),
      do: 'op',
      client: 'c1',
      to: 'n9',
      op,
    })),
    ...['n1 n2 n3 n8 n9', 'n1 n2 n9', 'n1 n2 n3 n8'].flatMap((value, i): readonly Intervention[] =>
      hasMembers ? [{ atMs: 350 + 500 * i, do: 'op', node: '@leader', op: 'reconfigure', value }] : [],
    ),
  ]
  return lines.toSorted((a, b) => a.atMs - b.atMs)
}

/** What clients were told and when, and what the old servers are in the end. */
function ended(protocol: Protocol, seed: number, script: readonly Intervention[]) {
  const { nodes, operations } = runTestScenario(
    createRandomScenario(protocol, seed, () => ({ script })),
    protocol,
  ).worldAt(4000)
  return {
    nodes: nodes.flatMap(({ state: now }) => (['n8', 'n9'].includes(now.id) ? [] : [now])),
    operations: operations.map(({ callId: _call, returnId: _ret, ...told }) => told),
  }
}
