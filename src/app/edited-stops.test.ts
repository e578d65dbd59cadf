import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Stop } from '../core/engine/scenario.ts'
import { decodeRunLink } from '../runtime/share-link/run-link.ts'
import { MAX_CONVENIENT_LINK_LENGTH } from '../runtime/share-link/share-run.ts'
import { toStandaloneScenario } from '../core/engine/parse-scenario.ts'
import { toPortableRun } from '../runtime/player/stops.ts'
import { openLecturePart } from '../features/lecture/open-part.ts'
import { changeSetting } from '../features/inspector/settings/change-setting.ts'
import { serializeWorkspace } from '../features/saved-work/serialize.ts'
import { openFileContent, restoreWorkspace } from '../features/saved-work/deserialize.ts'
import { createWorkspaceLink } from '../features/share/workspace-link.ts'
import { openPreset, openSharedLink, type Workspace } from '../ui/state/workspace.ts'
import { addFixRun } from '../features/lesson/compare-fix.tsx'
import { listStops } from '../features/stop-editor/stops.ts'
import { createRewoundWorkspace, getWorkspaceTitle } from '../ui/state/workspace-helpers.ts'

/** A demo goes wherever a scenario goes, and nothing of it is lost. */

const stops: readonly Stop[] = [
  { when: 500, say: 'S1 answers OK and ships its log every 100 ms.', note: 'Draw the batch.' },
  {
    when: 1500,
    say: 'Now the spare dies.',
    ask: 'Who notices?',
    options: [{ say: 'Nobody', right: true }, { say: 'Ana' }],
    because: 'S1 waits for nobody.',
  },
  { when: { note: 'promoted' }, say: 'And here is what is left.' },
]
const title = 'Two deaths on a Tuesday'

async function demo(): Promise<Workspace> {
  const work = await openPreset('E1')
  work.player.seek(1_000_000)
  work.player.intervene({ do: 'crash', node: 'n2' })
  work.player.annotate({ title })
  work.player.annotate({ stops })
  return work
}

const toldBy = (work: Workspace) => ({ title: getWorkspaceTitle(work), stops: work.player.run().plan.scenario.stops })

test('its link names the scenario that it was made of, and is short enough for a mail', async () => {
  const link = await createWorkspaceLink(await demo())
  expect(decodeRunLink(link).base).toEqual({ preset: 'E1' })
  expect(link.length).toBeLessThan(MAX_CONVENIENT_LINK_LENGTH / 2)
  expect(toldBy(await openSharedLink(link))).toEqual({ title, stops })
})

test('what the browser keeps of it has the title and the stops', async () => {
  const kept = serializeWorkspace(await demo())
  expect(toldBy(await restoreWorkspace(kept, 'slot'))).toEqual({ title, stops })
})

test('so has a scenario file', async () => {
  const { player } = await demo()
  const opened = await openFileContent(JSON.stringify(player.run().plan.scenario), 'demo.json')
  expect(toldBy(opened)).toEqual({ title, stops })
  expect(opened.player.run().timeline.checksum()).toBe(player.run().timeline.checksum())
})

test('an act in the past starts a run that has the stops too, and what is told there then is its own', async () => {
  const work = await demo()
  const { player } = work
  player.seekToEnd()
  player.seek(700_000)
  player.intervene({ do: 'crash', node: 'n1' })
  expect(player.getState().runs).toHaveLength(2)
  expect(toldBy(work)).toEqual({ title, stops })
  player.annotate({ title: 'B', stops: [] })
  player.show(0)
  expect(toldBy(work)).toEqual({ title, stops })
})

/** What a lecturer does between one stop and the next. Each leaves them on a run that is theirs. */
const doings: Readonly<Record<string, (work: Workspace, ms: number) => void>> = {
  'an act': ({ player }, ms) => {
    player.seek(ms * 1000)
    player.intervene({ do: 'cut', from: 'n1', to: 'n2' })
  },
  'another act right there': ({ player }) => player.intervene({ do: 'heal' }),
  'a setting from the start on': ({ player }) => {
    player.seekToStart()
    changeSetting(player, { do: 'set', knob: 'detectMs', value: 700 })
  },
  'a line of the script is deleted': ({ player }) => player.editScript(player.run().plan.script.slice(1)),
  'undo and redo': ({ player }) => {
    player.undo()
    player.redo()
  },
  'play on past the end': ({ player }) => {
    player.seekToEnd()
    player.seekToEnd()
    player.play()
    player.pause()
  },
  'the fix is looked at': (work) => {
    const { player } = work
    const { shown } = player.getState()
    addFixRun(work)
    player.compare(null)
    player.show(shown)
  },
}

const listed = ({ player }: Workspace) => listStops(player.run()).map(({ stop }) => stop)

/** Wherever a run can be taken to. */
const carriers: Readonly<Record<string, (work: Workspace) => Promise<Workspace>>> = {
  'its link': async (work) => openSharedLink(await createWorkspaceLink(work)),
  'a lecture': async (work) => openLecturePart({ run: await createWorkspaceLink(createRewoundWorkspace(work)) }),
  'saved work': (work) => restoreWorkspace(serializeWorkspace(work), 'slot'),
  'a scenario file': ({ player, isPreset }) =>
    openFileContent(JSON.stringify(toStandaloneScenario(toPortableRun(player.run()), isPreset)), 'demo.json'),
}

test('whatever is done after a stop was written, it stays, and goes along wherever the run goes', async () => {
  const doing = fc.tuple(fc.constantFrom(...Object.keys(doings)), fc.integer({ min: 1, max: 4000 }))
  const ways = fc.constantFrom(...Object.keys(carriers))
  await fc.assert(
    fc.asyncProperty(fc.array(doing, { minLength: 1, maxLength: 4 }), ways, async (done, way) => {
      const work = await demo()
      for (const [name, ms] of done) doings[name]?.(work, ms)
      const said = listed(work).map(({ say }) => say)
      expect(said.toSorted()).toEqual(stops.map(({ say }) => say).toSorted())
      const opened = await carriers[way]?.(work)
      expect(opened && listed(opened)).toEqual(listed(work))
    }),
    { numRuns: 8 },
  )
})

test('cut, ask, heal: whoever opens the link is asked', async () => {
  const work = await openPreset('F2')
  const { player } = work
  player.seek(330_000)
  player.intervene({ do: 'crash', node: 'n3' })
  player.annotate({ stops: [{ when: 330, say: 'S3 is dead.', ask: 'Who leads now?' }] })
  // At that very moment it comes after the question, which is asked before anybody sees it.
  player.intervene({ do: 'heal' })
  player.seek(400_000)
  player.intervene({ do: 'restart', node: 'n3' })
  const opened = await openSharedLink(await createWorkspaceLink(createRewoundWorkspace(work)))
  opened.player.seekToEnd()
  expect(opened.player.getState()).toMatchObject({ status: 'asking', at: 330_000 })
  expect(opened.player.world().sides).not.toEqual([])
  expect(listed(opened)).toEqual([{ when: 330, say: 'S3 is dead.', ask: 'Who leads now?' }])
})

test('what was written for a moment after a change may be untrue, and says so until somebody has looked', async () => {
  const work = await demo()
  const { player } = work
  player.seek(700_000)
  player.intervene({ do: 'pause', node: 'n1' })
  const doubts = (of: Workspace) => listed(of).map((stop) => stop.mayBeUntrue === true)
  expect(doubts(work)).toEqual([false, true, true])
  const opened = await openSharedLink(await createWorkspaceLink(work))
  expect(doubts(opened)).toEqual([false, true, true])
  player.annotate({ stops })
  expect(doubts(work)).toEqual([false, false, false])
})

test('of a run that was changed, the scenario’s own stops are gone, and those of the lecturer stay', async () => {
  const work = await openPreset('E1')
  const { player, origin } = work
  const own = { when: 500, say: 'Look at S2.' }
  player.annotate({ stops: [...(origin.stops ?? []), own] })
  expect(listed(work)).toHaveLength(3)
  player.seek(600_000)
  player.intervene({ do: 'crash', node: 'n2' })
  expect(listed(work)).toEqual([own])
  player.seekToStart()
  player.seekToEnd()
  expect(player.getState()).toMatchObject({ status: 'asking', at: 500_000 })
  expect(listed(await openSharedLink(await createWorkspaceLink(work)))).toEqual([own])
})
