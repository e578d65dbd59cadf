import { expect } from 'vitest'
import type { Intervention } from '../../../core/engine/interventions.ts'
import type { KeyedRng } from '../../../core/engine/keyed-rng.ts'
import type { Weather } from '../testing/random-faults.ts'
import { survives } from '../testing/survives.ts'
import type { Survived } from '../testing/survives.ts'
import { nothing, union } from './causality.ts'
import { protocol } from './protocol.ts'
import type { Server } from './definitions.ts'
import { pastOf } from './versions.ts'

const FAULTS_UNTIL_MS = 3000

/** Two writers at two to four servers; in the end all is well. */
const weather = ({ pick: one }: KeyedRng): Weather => {
  const servers = ['n1', 'n2', 'n3', 'n4'].slice(0, one('size', [2, 3, 3, 4]))
  const every = { untilMs: FAULTS_UNTIL_MS, key: 'x' }
  return {
    nodes: servers.length,
    faults: 16,
    untilMs: FAULTS_UNTIL_MS,
    endMs: FAULTS_UNTIL_MS + 600,
    network: { delayMs: [1, 20], tail: { pct: 5, delayMs: [50, 150] }, lossPct: 2, duplicatePct: 5 },
    knobs: { maxAheadMs: one('maxAheadMs', [0, 0, 1000]), syncEveryMs: 40, clientTimeoutMs: 200 },
    workload: ['c1', 'c2'].flatMap((client) => [
      ...servers.map((to) => ({ ...every, client, poissonPerSecond: 5, op: 'write', to })),
      { ...every, client, poissonPerSecond: 4, op: 'read' },
    ]),
    script: [
      { atMs: FAULTS_UNTIL_MS, do: 'heal', all: true },
      // A server whose disk was full answers nobody until it is started again.
      ...servers.flatMap((node): Intervention[] => [
        { atMs: FAULTS_UNTIL_MS + 1, do: 'crash', node },
        { atMs: FAULTS_UNTIL_MS + 2, do: 'restart', node },
      ]),
    ],
  }
}

/**
 * What waits on a narrow link is through by then. Clients whose writes are refused for long, since a clock is wrong, have requests left
 * over: they go first, so that the servers have ten syncs to themselves.
 */
const settled = (knobs: Readonly<Record<string, unknown>>) => (dice: KeyedRng) => {
  const usual = weather(dice)
  return {
    ...usual,
    knobs: { ...usual.knobs, syncEveryMs: 200, ...knobs },
    script: [
      ...(usual.script ?? []),
      ...['c1', 'c2'].map((node) => ({ atMs: FAULTS_UNTIL_MS + 6000, do: 'crash', node }) as const),
    ],
    endMs: FAULTS_UNTIL_MS + 8000,
  }
}

const storesOf = ({ world }: Survived) =>
  world.nodes.filter(({ client }) => !client).map(({ state: now }) => (now.context as Server).disk.store['x'] ?? [])

survives('the invariants hold under whatever is tolerated', { protocol, weather })

survives('after the storm all servers hold the same, whatever puts writes in order', {
  protocol,
  weather: (dice) => settled({ ties: dice.pick('tie', ['value', 'lot']) })(dice),
  pinned: { 520083: 'a client was still writing when the servers were compared' },
  and(run) {
    const [first = [], ...others] = storesOf(run).map((store) => store.map(({ op }) => op))
    expect(first).not.toEqual([])
    for (const other of others) expect(other).toEqual(first)
  },
})

survives('with vectors no write of a server is missing: it is there, or was seen by who replaced it', {
  protocol,
  weather: settled({ order: 'version vector', after: 'client' }),
  and(run) {
    const known = (storesOf(run)[0] ?? []).map(pastOf).reduce(union, nothing)
    const stamps = run
      .replay()
      .events('note')
      .filter(({ note }) => note === 'stamps')
    const vector: Record<string, number> = {}
    for (const { node } of stamps) vector[node] = (vector[node] ?? 0) + 1
    expect(Object.keys(vector).length).toBeGreaterThan(1)
    expect(known).toEqual({ vector, dots: [] })
  },
})
