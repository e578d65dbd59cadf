import fc from 'fast-check'
import { expect, test } from 'vitest'
import { msToMicros } from '../engine/protocol.ts'
import type { Intervention } from '../engine/interventions.ts'
import { createPlan } from '../engine/plan.ts'
import { Simulation } from '../engine/simulation.ts'
import { protocol } from '../../content/protocols/primary-backup/protocol.ts'
import { cluster } from '../../content/protocols/testing/cluster.ts'
import { getStableIntervals } from './stable-intervals.ts'

/** Who is left alone is read from the script. The engine is the judge of that: nobody may be blamed for a time in which it could not work. */

type Line<L = Intervention> = L extends unknown ? Omit<L, 'atMs'> : never

const APART_MS = 30

/** By the script, and as the engine has it, after these lines. Writes come all the time, so that a full disk is noticed. */
function after(lines: readonly Line[]) {
  const script = lines.map((line, i) => ({ atMs: APART_MS * (i + 1), ...line }))
  const endMs = APART_MS * (lines.length + 1)
  const workload = [{ op: 'write', key: 'x', every: APART_MS / 2 }]
  const plan = createPlan(cluster(protocol, { nodes: 2, script, workload, endMs }), protocol)
  const simulation = new Simulation(plan, { reducers: [] })
  simulation.runTo(plan.endsAt)
  const { nodes, links } = simulation.world()
  const running = nodes.filter(({ client, state: now }) => !client && now.up === 'up').map(({ state: now }) => now.id)
  return {
    said: getStableIntervals(plan, msToMicros(1)).stretches.at(-1)?.groups,
    seen: links.length > 0 ? [] : [running],
  }
}

const n1 = { node: 'n1' }
const [there, back] = [
  { from: 'n1', to: 'n2' },
  { from: 'n2', to: 'n1' },
]
const ofNodes: readonly Line[] = [
  ...(['crash', 'restart', 'pause', 'resume', 'wipe'] as const).map((kind) => ({ do: kind, ...n1 })),
  { do: 'heal' },
  { do: 'heal', all: true },
]
const ofDisks: readonly Line[] = [true, false].map((on) => ({ do: 'diskFull', ...n1, on }))
const ofLinks: readonly Line[] = [
  { do: 'heal', ...back },
  ...[there, { ...there, oneWay: true }, { ...back, oneWay: true }, { ...there, type: 'ship' }].flatMap((link) =>
    [0, 50].map((pct) => ({ do: 'lossy', ...link, pct }) as const),
  ),
]
const ofOthers: readonly Line[] = [
  { do: 'remove', ...n1 },
  { do: 'crash', node: '@leader' },
]
const scriptsOf = (lines: readonly Line[]) => fc.array(fc.constantFrom(...lines), { maxLength: 6, size: 'max' })

test('of crashes and pauses in any order the script tells who runs', () => {
  fc.assert(
    fc.property(scriptsOf(ofNodes), (lines) => {
      const { said, seen } = after(lines)
      expect(said).toEqual(seen)
    }),
  )
})

test.each([
  ['full disks', [...ofNodes, ...ofDisks, ...ofDisks]],
  ['links', ofLinks],
  ['removals and roles', [...ofNodes, ...ofOthers]],
])('of %s it tells the truth, or nothing', (_, kinds) => {
  fc.assert(
    fc.property(scriptsOf(kinds), (lines) => {
      const { said, seen } = after(lines)
      expect([[], seen]).toContainEqual(said)
    }),
  )
})

test.each<readonly Line[]>([
  [...ofDisks, { do: 'restart', ...n1 }],
  [...ofDisks, { do: 'heal', all: true }],
  [
    { do: 'lossy', ...there, oneWay: true, pct: 50 },
    { do: 'lossy', ...back, pct: 0 },
  ],
  [
    { do: 'cut', ...there, type: 'ship' },
    { do: 'heal', ...back },
  ],
])('what is mended is over: %j %j', (...lines) => {
  expect(after(lines).said).toEqual([['n1', 'n2']])
})

test('a server that a full disk has stopped does not run again because there is room', () => {
  expect(after(ofDisks)).toEqual({ said: [], seen: [['n2']] })
})
