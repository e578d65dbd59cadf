import { describe, expect, onTestFinished, test, vi } from 'vitest'
import { loadScenario } from '../../content/scenario-registry.ts'
import { loadProtocol } from '../../content/protocol-registry.ts'
import { createPlan } from '../../core/engine/plan.ts'
import type { Scenario } from '../../core/engine/scenario.ts'
import type { LinkDocument } from '../../runtime/share-link/document.ts'
import { encodeLinkFormatA } from '../../runtime/share-link/run-link.ts'
import { Run } from '../../runtime/run.ts'
import { readWork } from './file.ts'
import { openText, openWork } from './unpack.ts'
import { openPreset, openSharedLink } from '../../ui/state/workspace.ts'
import { isAbortError } from '../../ui/state/long-task.ts'
import { recordRunWithProgress } from '../../ui/state/time-slicing.ts'
import { useUi } from '../../ui/state/ui-store.ts'
import { extendedBudget, defaultBudget, getStepLimit } from '../../core/engine/budget.ts'
import { packWork } from './pack.ts'
import { createPlayer } from '../../runtime/player/player.ts'

/** A run of years is refused after so many steps, wherever it comes from; nobody waits for its end. */

// A busy machine takes several times as long.
vi.setConfig({ testTimeout: 30_000 })

const YEARS_MS = 1_000_000_000_000
const e3 = await loadScenario('E3')
const { variants: _variants, stops: _stops, lesson: _lesson, ...told } = e3
const bare: Scenario = { ...told, expect: [] }

const link = (document: Partial<LinkDocument>) =>
  encodeLinkFormatA({ base: { preset: 'E3' }, edits: {}, protocolVersion: 1, checksum: 'K7QX', ...document })

const refusal = (open: Promise<unknown>): Promise<string> =>
  open.then(
    () => 'opened',
    (error: Error) => `${error.name}: ${error.message}`,
  )

describe('endless', () => {
  test('a link to a moment years later', async () => {
    const document = { edits: { endMs: YEARS_MS }, moment: { at: YEARS_MS * 1000 } }
    expect(await refusal(openSharedLink(link(document)))).toMatch(
      /^LinkError: The link holds a run that this program cannot play\. At endMs it has 1000000000000, and more than 100000 steps until then; expected a run that is over sooner\./,
    )
  })

  test('a run in which a step may look at a hundred nodes is given up sooner', async () => {
    // With Ana.
    const nodes = Array.from({ length: 99 }, (_, i) => ({ id: `n${i + 1}` }))
    const plan = createPlan({ ...bare, nodes }, await loadProtocol('primary-backup'))
    expect(getStepLimit(plan, defaultBudget)).toBe(20_000)
  })

  const budget = { ...defaultBudget, maxSteps: 5000 }
  const played = async (change: Partial<Scenario>) => {
    const protocol = await loadProtocol('primary-backup')
    const play = async () => recordRunWithProgress(Run.create({ ...bare, ...change }, protocol, undefined, budget))
    return refusal(play())
  }

  test('a run that lasts for years', async () => {
    expect(await played({ endMs: YEARS_MS })).toMatch(/^ScenarioError: .*more than 5000 steps/)
  })

  test.each<[string, Scenario['workload']]>([
    ['a million requests a second', [{ poissonPerSecond: 1_000_000, op: 'write', key: 'x' }]],
    ['a request every microsecond', [{ every: 0.001, op: 'write', key: 'x' }]],
  ])('%s are refused before anything is played', async (_, workload) => {
    expect(await played({ workload })).toMatch(
      /^ScenarioError: workload\[0\]: found \d+ requests up to here; expected at most 6000 in a run/,
    )
  })

  test('saved work, of which a run that is not shown is endless', async () => {
    const seen = { at: YEARS_MS * 1000 }
    const work = {
      faultline: 1,
      origin: 'E3',
      runs: [
        { plays: bare, seen: { at: 0 } },
        { plays: { ...bare, endMs: YEARS_MS }, seen },
      ],
      shown: 0,
      moment: { at: 0 },
    }
    expect(await refusal(openWork(readWork(work, 'a.json'), 'a.json'))).toMatch(/^FileError: .*At runs\[1\]\.endMs/)
  })

  test('saved work, of which a run is of another protocol than what it was made of', async () => {
    const seen = { at: 0 }
    const work = { faultline: 1, origin: 'F1', runs: [{ plays: bare, seen }], shown: 0, moment: seen }
    expect(await refusal(openWork(readWork(work, 'a.json'), 'a.json'))).toMatch(
      /^FileError: .*At runs\[0\]\.plays\.protocol it has "primary-backup"; expected "raft"/,
    )
  })

  test('a run that exceeds its budget can be saved, and opens again in the same browser', async () => {
    const protocol = await loadProtocol('primary-backup')
    const run = Run.create({ ...bare, workload: [], endMs: YEARS_MS }, protocol, undefined, budget)
    const file = packWork({ origin: e3, isPreset: true, protocol, player: createPlayer({ run, at: 7000 }) })
    const { maxSteps } = extendedBudget
    Object.assign(extendedBudget, { maxSteps: 5000 })
    onTestFinished(() => void Object.assign(extendedBudget, { maxSteps }))
    const { player } = await openWork(file, 'Mine', true)
    expect(player.getState().at).toBe(7000)
    expect(player.run().plan.scenario.endMs).toBe(YEARS_MS)
  })

  test('hundreds of nodes that a script adds', async () => {
    const script = Array.from({ length: 200 }, (_, i) => ({ atMs: i, do: 'add', node: `x${i}` }))
    expect(await refusal(openText(JSON.stringify({ ...bare, script }), 'a.json'))).toMatch(
      /At script it has 204 nodes with those that are added; expected at most 128 on a page/,
    )
  })
})

test('a link to a long run is opened on a machine a hundred times as slow, in turns with the page', async () => {
  // Sixty-four steps take a tenth of a second.
  let now = 0
  vi.spyOn(performance, 'now').mockImplementation(() => (now += 100))
  const seen: number[] = []
  const stop = useUi.subscribe(
    ({ longTask: waiting }) => waiting?.progress !== undefined && seen.push(waiting.progress),
  )
  const { player } = await openSharedLink(link({ edits: { endMs: 60_000 } }))
  stop()
  vi.restoreAllMocks()
  expect(player.run().plan.endsAt).toBe(60_000_000)
  expect(seen.length).toBeGreaterThan(20)
  expect(seen).toEqual(seen.toSorted((a, b) => a - b))
  expect(useUi.getState().longTask).toBeNull()
})

test('whoever stops it, or opens something else, waits no longer', async () => {
  const endless = link({ edits: { endMs: YEARS_MS } })
  const stopped = openSharedLink(endless)
  const stop = useUi.subscribe(({ longTask: waiting }) => waiting?.progress && waiting.cancel())
  await expect(stopped).rejects.toSatisfy(isAbortError)
  stop()
  const left = openSharedLink(endless)
  await vi.waitFor(() => expect(useUi.getState().longTask).not.toBeNull())
  await Promise.all([expect(left).rejects.toSatisfy(isAbortError), openSharedLink(link({}))])
})

test('a moment after the end of a run is its end', async () => {
  const { player } = await openSharedLink(link({ moment: { at: YEARS_MS * 1000 } }))
  expect(player.getState().at).toBe(player.run().plan.endsAt)
})

test('a run is recorded to its end, so that no jump in it plays for long, and its characters are those that it has anyway', async () => {
  const played = Run.create(bare, await loadProtocol('primary-backup'))
  await recordRunWithProgress(played)
  expect(played.timeline.advanceStep()).toBeUndefined()
  const checksum = played.timeline.checksum()
  expect(checksum).toBe(Run.create(bare, await loadProtocol('primary-backup')).timeline.checksum())
  expect(checksum).not.toBe((await openPreset('E1')).player.run().timeline.checksum())
})
