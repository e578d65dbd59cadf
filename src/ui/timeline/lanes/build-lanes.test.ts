import { expect, test } from 'vitest'
import { loadScenario } from '../../../content/scenario-registry.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { applyVariant } from '../../../core/engine/parse-scenario.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { Run } from '../../../runtime/run.ts'
import { createPlayer } from '../../../runtime/player/player.ts'
import { getHiddenNodes } from '../../../runtime/player/spoilers.ts'
import { getRunStatus } from '../../../view-model/narration/run-status.ts'
import { withoutAt } from '../counterfactual/lane-diff.ts'
import { lanesOf, type RunInLanes } from './build-lanes.ts'

async function opened(id: string): Promise<Run> {
  const scenario = await loadScenario(id)
  return Run.create(scenario, await loadProtocol(scenario.protocol))
}

function at(run: Run, ms: number, isVeiled = false): RunInLanes {
  run.timeline.advanceTo(ms * 1000)
  return lanesOf(run, run.timeline.momentAt(ms * 1000), isVeiled)
}

const lane = ({ lanes }: RunInLanes, name: string) => lanes.find((each) => each.name === name)
const told = (lanes: RunInLanes, name: string) => {
  const counts: Record<string, number> = {}
  for (const call of lane(lanes, name)?.calls ?? []) counts[call.told] = (counts[call.told] ?? 0) + 1
  return counts
}

test('E3: clients stand above servers; a cut, two primaries at once, and ten writes that are lost', async () => {
  const run = await opened('E3')
  const seen = at(run, 8200)
  expect(seen.lanes.map(({ name }) => name)).toEqual(['Ana', 'S1', 'S2', 'S3'])
  expect(seen.cracks.map(({ from, to }) => [from, to])).toEqual([[5_050_000, 8_050_000]])
  expect(lane(seen, 'S3')?.bands.map(({ role }) => role)).toEqual(['up'])
  expect(told(seen, 'Ana')).toEqual({ ok: 52, bad: 10, none: 20, waits: 1 })
  expect(seen.breaks).toEqual([
    { at: 5_571_105, node: 'n2', feud: { with: 'n1', to: 6_022_000 } },
    { at: 8_101_105, node: 'c1' },
  ])
})

/** Storage dies with Ben’s write on its disk; and somebody wipes that disk later on. */
const crash: Intervention = { atMs: 0, do: 'crash', node: 'n2' }
const wipe: Intervention = { atMs: 0, do: 'wipe', node: 'n2' }

test.each([
  ['what a message still brings', 'G4', [], 3247],
  ['what a dead disk has, and gives up when it returns', 'E1', [], 5000],
  [
    'what a dead disk has until it is wiped',
    'E11',
    [
      [12_000, crash],
      [14_000, wipe],
    ],
    14_000,
  ],
] as const)('a loss has one date, when nothing was left to bring it back: %s', async (_what, id, acts, lostAtMs) => {
  let run = await opened(id)
  for (const [ms, line] of acts) {
    run.timeline.advanceTo(ms * 1000)
    run = run.intervene(run.timeline.momentAt(ms * 1000), line)
  }
  const { endsAt } = run.plan
  run.timeline.advanceTo(endsAt)
  const isLost = ({ check }: { readonly check: string }) => check === 'acked-writes-survive'
  const said = (us: number) => getRunStatus(run, run.timeline.momentAt(us)).violated.find(isLost)
  expect(said(endsAt)?.since).toBe(lostAtMs * 1000)
  expect(said(lostAtMs * 1000 - 1)).toBeUndefined()
  expect(said(lostAtMs * 1000)).toBeDefined()
  // One for each client that has lost something.
  expect(new Set(at(run, endsAt / 1000).breaks.map((each) => each.at))).toEqual(new Set([lostAtMs * 1000]))
})

test('a write that one server alone keeps is red only once a copy would have been there and back', async () => {
  const run = await opened('E3')
  expect(told(at(run, 5005), 'Ana')).toEqual({ ok: 51 })
  expect(told(at(run, 5105), 'Ana')).toEqual({ ok: 52 })
  expect(told(at(run, 5180), 'Ana')).toEqual({ ok: 51, bad: 1 })
})

test.each([
  ['G2', 2800, 'Ana', { ok: 3 }],
  ['G2', 2800, 'Ben', { bad: 1, ok: 2 }],
  // The nine rows that fell into the hole, and the first read that found nothing.
  ['D3', 8500, 'Ana', { bad: 10, ok: 12 }],
])(
  '%s at %i ms: of what a broken promise names, only the answer that broke it is red: %s',
  async (id, ms, who, counts) => {
    expect(told(at(await opened(id), ms), who)).toEqual(counts)
  },
)

test('a late answer stands on the lane when it comes, beside the wait that was given up', async () => {
  const run = await opened('B6')
  const third = lane(at(run, 13_000), 'Ana')?.calls.filter(({ op }) => op === 'c1@9000')
  expect(third?.map(({ from, to, told: how }) => [from / 1000, to / 1000, how])).toEqual([
    [9000, 11_000, 'none'],
    [12_240, 12_240, 'ok'],
  ])
})

test('who never waits for an answer gives up nothing', async () => {
  const fixed = applyVariant(await loadScenario('B1'), 'fixed')
  expect(told(at(Run.create(fixed, await loadProtocol('channel')), 400), 'Ana')).toEqual({ ok: 3 })
})

test('nothing is red as long as a question is open', async () => {
  const run = await opened('E3')
  const seen = at(run, 8200, true)
  expect(seen.breaks).toEqual([])
  expect(told(seen, 'Ana')).toEqual({ ok: 62, none: 20, waits: 1 })
})

test('nothing from later is on it, however far the run has been played', async () => {
  const run = await opened('E3')
  at(run, 9000)
  const seen = at(run, 3000)
  expect(seen.cracks).toEqual([])
  expect(lane(seen, 'S1')?.bands).toEqual([{ from: 0, to: Infinity, role: 'leads' }])
})

test('what somebody did is told from what the story does', async () => {
  const run = await opened('E3')
  run.timeline.advanceTo(2_000_000)
  const kill: Intervention = { atMs: 0, do: 'crash', node: 'n2' }
  const seen = at(run.intervene(run.timeline.momentAt(2_000_000), kill), 6000)
  expect(seen.deeds.map(({ isOwn, nodes, line }) => [line.do, isOwn, nodes])).toEqual([['crash', true, ['n2']]])
  expect(lane(seen, 'S2')?.bands.map(({ role }) => role)).toEqual(['up', 'down'])
})

test('the story slows nobody who is down', async () => {
  const run = await opened('E4')
  run.timeline.advanceTo(1_700_000)
  const deedsOf = (played: Run) => at(played, 10_000).deeds.map(({ line, nodes }) => `${line.do} ${nodes.join()}`)
  expect(deedsOf(run)).toContain('slow n2')
  const killed = run.intervene(run.timeline.momentAt(1_700_000), { atMs: 0, do: 'crash', node: 'n2' })
  expect(deedsOf(killed)).toEqual(['crash n2', 'slow n1', 'slow n1', 'slow n1'])
})

test('without the last act: only lanes that differ, from the act on, and never beyond an open question', async () => {
  const run = await opened('E3')
  run.timeline.advanceTo(5_300_000)
  const acted = run.intervene(run.timeline.momentAt(5_300_000), { atMs: 0, do: 'crash', node: 'n2' })
  acted.timeline.advanceTo(9_000_000)
  const without = withoutAt(acted, 9_000_000, [])
  expect(without?.lanes.map(({ name }) => name)).toEqual(['Ana', 'S1', 'S2', 'S3'])
  expect(without?.lanes[2]?.bands.map(({ role }) => role)).toEqual(['up', 'stands', 'leads'])
  expect(without?.breaks.map(({ node }) => node)).toEqual(['n2', 'c1'])
  expect(Math.min(...(without?.lanes ?? []).flatMap(({ bands }) => bands.map(({ from }) => from)))).toBe(5_300_000)

  const open = run.plan.scenario.stops?.filter(({ ask }) => ask !== undefined) ?? []
  expect(withoutAt(acted, 9_000_000, open)).toBeUndefined()
  expect(withoutAt(run, 5_000_000, [])).toBeUndefined()
})

test('E1: a clock that nobody reads parts no lane, also while the story still asks and tells nothing in red', async () => {
  const run = await opened('E1')
  const acted = run.edit([...run.plan.script, { atMs: 100, do: 'skew', node: 'n1', offsetMs: 5000 }])
  acted.timeline.advanceTo(5_000_000)
  const open = run.plan.scenario.stops?.filter(({ ask }) => ask !== undefined) ?? []
  expect(withoutAt(acted, 5_000_000, open)).toBeUndefined()
  expect(withoutAt(acted, 5_000_000, [])).toBeUndefined()
})

test('C1: until its question is answered, the lanes do not tell who is dead, who asleep and who cut off', async () => {
  const run = await opened('C1')
  const player = createPlayer({ run, at: 6_000_000 })
  const seen = () => lanesOf(run, player.getState().moment, true, getHiddenNodes(player))
  const workers = ['W1', 'W2', 'W3'].map((name) => lane(seen(), name)?.bands.map(({ role }) => role))
  expect([seen().cracks, seen().deeds, ...workers]).toEqual([[], [], ['up'], ['up'], ['up']])
  player.seek(6_990_000)
  player.answer(2)
  expect(seen().deeds).not.toEqual([])
  expect(lane(seen(), 'W1')?.bands.map(({ role }) => role)).toEqual(['up', 'down'])
})
