import { expect, test } from 'vitest'
import { loadScenario } from '../../../content/scenario-registry.ts'
import { getUserEdits } from '../../../core/engine/user-edits.ts'
import type { Intervention } from '../../../core/engine/interventions.ts'
import { loadProtocol } from '../../../content/protocol-registry.ts'
import { Run } from '../../../runtime/run.ts'
import { accountOf, type ObservableState } from './observable-state.ts'
import { changeAt } from './change.ts'
import { leadIn, leadOf } from './leadership.ts'
import { openlyOf } from './sentences.ts'
import { stakeOf } from './topics.ts'
import { writesThatAre } from './writes.ts'

const storyOf = async (id: string): Promise<Run> => {
  const scenario = await loadScenario(id)
  return Run.create(scenario, await loadProtocol(scenario.protocol))
}

const toldAtEnd = (run: Run) => {
  run.timeline.advanceTo(run.plan.endsAt)
  return changeAt(run, run.timeline.momentAt(run.plan.endsAt))
}

test('what the story does later is brought forward, and that is one act', async () => {
  const story = await storyOf('E3')
  const run = story.edit(story.plan.script.map((line) => (line.do === 'heal' ? { ...line, atMs: 5150 } : line)))
  expect(
    getUserEdits(run.plan).map(({ intervention: line, isRemoved: isTakenAway }) => [line.do, isTakenAway]),
  ).toEqual([['heal', false]])
  expect(toldAtEnd(run)).toEqual({
    now: 'So none of Ana’s writes is lost.',
    without: 'With that at 8.05 s: S2 also became primary, and ten of Ana’s writes are lost.',
  })
})

test('what comes of a cut is not told of the one that it replaced', async () => {
  const story = await storyOf('G4')
  const [was, ...rest] = story.plan.script
  const sides = [
    ['n1', 'c1'],
    ['n2', 'n3', 'n4', 'n5', 'c2'],
  ]
  const line: Intervention = { atMs: 150, do: 'partition', sides }
  const run = story.edit([line, ...rest])
  expect(getUserEdits(run.plan)).toEqual([{ intervention: line, isRemoved: false, replaced: was }])
  expect(toldAtEnd(run)).toEqual({
    now: 'So Ana’s write gets no OK in time.',
    without: 'With that as in the story: it gets its OK, but it is lost.',
  })
})

test('while the story asks, the act is not blamed for what is so all the same', () => {
  const drones = { is: 'stake', count: 6 } as const
  const standsSo = { speaks: 'nothing', now: [drones], without: [] }
  expect(openlyOf({ speaks: 'nothing', now: [drones], without: [drones] })).toEqual(standsSo)
  expect(openlyOf({ speaks: 'more', now: [drones], without: [{ is: 'stake', count: 5 }] })).toEqual(standsSo)
  const leads = { is: 'leads', who: ['n2'] } as const
  expect(openlyOf({ speaks: 'otherwise', now: [leads, drones], without: [drones] })?.now).toEqual([leads])
})

test('J8: that somebody has read what never was is no difference where two others have', async () => {
  const run = await storyOf('J8')
  const account = accountOf(run, run.timeline.momentAt(0))
  const differ = (stake: number, other: number) =>
    stakeOf({ ...account, stake }, { ...account, stake: other }) !== undefined
  expect([differ(1, 2), differ(0, 1)]).toEqual([false, true])
})

test('of a run that nobody has played yet the same is said', async () => {
  const { plan } = await storyOf('E3')
  const script = [...plan.scenario.script, { atMs: 5060, do: 'crash', node: 'n2' } as const]
  const run = Run.create({ ...plan.scenario, script }, plan.protocol, plan.scenario)
  expect(changeAt(run, { at: 5_060_000, step: 0 })?.now).toBe('Nobody else has noticed yet.')
})

test('after the end what nobody could reach then is told as the panel tells it', async () => {
  const story = await storyOf('E1')
  const run = story.edit([...story.plan.script, { atMs: 1100, do: 'crash', node: 'n2' }]).extend()
  run.timeline.advanceTo(run.plan.endsAt)
  const said = [5, 5.5, 6.25].map((at) => changeAt(run, run.timeline.momentAt(at * 1_000_000))?.now)
  expect(new Set(said)).toEqual(new Set(['So 235 acknowledged writes are out of reach because S1 and S2 are down.']))
})

test('a server that is down is given as the reason only where it is the reason for every write', async () => {
  const story = await storyOf('E1')
  const awayAfter = (...lines: readonly Intervention[]) => {
    const run = story.edit([...story.plan.script, ...lines])
    run.timeline.advanceTo(600_000)
    return writesThatAre('outOfReach', accountOf(run, run.timeline.momentAt(600_000)))
  }
  const kill = { atMs: 600, do: 'crash', node: 'n2' } as const
  expect(awayAfter(kill, { ...kill, node: 'n1' }).on).toEqual(['n1', 'n2'])
  // S2's disk has the older writes; the newer ones are only on their way to it.
  const mixed = awayAfter(kill, { atMs: 600, do: 'wipe', node: 'n1' })
  expect(mixed.writes.length).toBeGreaterThan(10)
  expect(mixed.on).toBeUndefined()
})

test('whoever is elected a moment sooner or later is no other leader', async () => {
  const story = await storyOf('E3')
  const run = story.edit([...story.plan.script, { atMs: 5060, do: 'slowLink', from: 'n2', to: 'n3', delayMs: 30 }])
  const [late, soon] = [run, story].map((each) => {
    each.timeline.advanceTo(5_600_000)
    return accountOf(each, each.timeline.momentAt(5_600_000))
  }) as [ObservableState, ObservableState]
  expect([late, soon].map(leadIn)).toMatchObject([{ who: ['n1'] }, { who: ['n1', 'n2'] }])
  expect([leadOf(late, soon), leadOf(soon, late)]).toEqual([undefined, undefined])
})
