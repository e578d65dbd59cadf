import { expect, test } from 'vitest'
import { isAuthoredRun } from '../../../core/engine/user-edits.ts'
import type { Lecture } from '../../../runtime/lecture/lecture.ts'
import { createPlayer } from '../../../runtime/player/player.ts'
import { useUi } from '../../../ui/state/ui-store.ts'
import { openPreset, type Workspace } from '../../../ui/state/workspace.ts'
import { createRewoundWorkspace } from '../../../ui/state/workspace-helpers.ts'
import { linkTo } from '../../share/linkTo.ts'
import { toggleCompare } from '../../runs/compare/pair.ts'
import { addFix } from '../../lesson/fix.tsx'
import { openIn } from '../open-part.ts'
import { useLecturePosition } from '../../../ui/state/lecture-position.ts'
import { standAgain, course } from './sync.ts'
import { follow } from './follow.ts'
import { goToPart, turn } from './navigate.ts'

const lecture: Lecture = {
  lecture: 1,
  title: 'Tuesday',
  parts: [{ scenario: 'A1' }, { scenario: 'C1', from: 1, to: 1 }],
}

/** What is asked or told, when, and beside what. */
function seen({ origin, player }: Workspace): string {
  const { at, stop, beside, status } = player.getState()
  const said = stop?.at === at ? (stop.stop.ask ?? stop.stop.say) : status
  const run = isAuthoredRun(player.run().plan) ? 'as told' : 'changed'
  return [origin.id, at, said, stop?.answer ?? 'open', run, beside ? 'with the fix' : 'alone'].join(' · ')
}

/** A window, in which one piece of work takes the place of another. */
class Page {
  work: Workspace | undefined
  private let: () => void = () => undefined
  readonly put = (work: Workspace): void => {
    this.let()
    this.work = work
    this.let = follow(work)
  }

  get player() {
    if (!this.work) throw new Error('nothing is shown yet')
    return this.work.player
  }

  get seen() {
    return this.work ? seen(this.work) : ''
  }

  async press(by: 1 | -1 = 1): Promise<void> {
    if (this.work) await turn(this.work, this.put, by)
  }
}

async function begin(): Promise<Page> {
  const page = new Page()
  useUi.setState({ toast: null })
  await goToPart(lecture, 0, page.put)
  return page
}

test('a clicker leads from the first question to the last, says that it is over, and back through the same', async () => {
  const page = await begin()
  const pressOn = async (by: 1 | -1) => {
    const all: string[] = []
    useUi.setState({ toast: null })
    while (!useUi.getState().toast && all.length < 50) {
      // Whoever does not want to watch presses again.
      if (page.player.getState().status !== 'playing') all.push(page.seen)
      await page.press(by)
    }
    return all
  }
  const forth = await pressOn(1)
  expect(useUi.getState().toast?.text).toBe('This is the end of the lecture.')
  expect(forth.filter((scene) => scene.includes('with the fix'))).not.toEqual([])
  expect(forth.at(-1)).toMatch(/^C1 .* skip/)
  expect(await pressOn(-1)).toEqual(forth.toReversed())
  expect(useUi.getState().toast?.text).toBe('This is the beginning of the lecture.')
})

/** To the end of what is shown; what is asked on the way is passed by. */
function watch({ player }: Page): void {
  while (player.getState().status !== 'ended') {
    player.seekToEnd()
    player.continueFromStop()
  }
}

const detours: Readonly<Record<string, (page: Page) => unknown>> = {
  'an act': (page) => page.player.intervene({ do: 'crash', node: 'd2' }),
  'an act that is watched for long': (page) => {
    page.player.intervene({ do: 'crash', node: 'd2' })
    watch(page)
  },
  'a step back': (page) => page.player.stepEvent(-1),
  'a look at the beginning': (page) => page.player.seekToStart(),
  'the fix': (page) => page.work && addFix(page.work),
  'two runs side by side': (page) => {
    page.player.seekToStart()
    page.player.intervene({ do: 'crash', node: 'd2' })
    toggleCompare(page.player)
    page.player.seekToEnd()
  },
  'another scenario': async (page) => {
    page.put(await openPreset('E3'))
    watch(page)
  },
}

test.each(Object.entries(detours))('after %s the lecture goes on where it stood', async (_, go) => {
  const page = await begin()
  for (let scene = 0; scene < 4; scene++) {
    await page.press()
    if (page.player.getState().status === 'playing') await page.press()
    const stood = page.seen
    await go(page)
    expect(page.seen).not.toBe(stood)
    await page.press()
    expect(page.seen).toBe(stood)
  }
})

test('once the fix was seen to its end and put away, a press leads to the next part, not into the fix again', async () => {
  const page = await begin()
  for (let presses = 0; presses < 50 && !page.player.getState().beside; presses++) await page.press()
  expect(page.seen).toMatch(/^A1 .* with the fix$/)
  watch(page)
  toggleCompare(page.player)
  expect(page.seen).toMatch(/^A1 .* alone$/)
  await page.press()
  expect(page.seen).toMatch(/^C1 · /)
})

test.each(['as told', 'with an act of one’s own on the page'])(
  'a page that is loaded again, %s, shows what it showed, and the lecture goes on',
  async (how) => {
    const page = await begin()
    for (let scene = 0; scene < 6; scene++) {
      await page.press()
      if (page.player.getState().status === 'playing') await page.press()
      const stood = page.seen
      const isChanged = how !== 'as told'
      if (isChanged) page.player.intervene({ do: 'crash', node: 'd2' })
      const { work } = page
      const kept: unknown = work && JSON.parse(JSON.stringify(course.of(work)))
      // What was kept of one's own, or what the address names.
      const run = page.player.run()
      const { runs } = page.player.getState()
      const loaded =
        isChanged && work ? { ...work, player: createPlayer({ run, runs, at: 0 }) } : await openIn(lecture, 0)
      useLecturePosition.setState({ lecture: null, part: 0, slide: null, answers: [] })
      await standAgain(loaded, kept)
      page.put(loaded)
      if (isChanged) await page.press()
      expect(page.seen).toBe(stood)
    }
  },
)

test('a demo of one’s own is given to its end and goes on after a detour, though something was done in it after its words were written', async () => {
  const work = await openPreset('E3')
  const { player } = work
  player.seek(3_000_000)
  player.intervene({ do: 'crash', node: 'n2' })
  player.annotate({ stops: [{ when: 4000, say: 'Now there are two.', ask: 'Who leads?' }] })
  player.seek(6_000_000)
  player.continueFromStop()
  player.seek(6_000_000)
  player.intervene({ do: 'crash', node: 'n3' })
  const run = await linkTo(createRewoundWorkspace(work))
  const page = new Page()
  await goToPart({ lecture: 1, title: '', parts: [{ run }, { scenario: 'F1' }] }, 0, page.put)
  await page.press()
  await page.press()
  expect(page.seen).toMatch(/^E3 · 4000000 · Who leads/)
  const stood = page.seen
  page.player.intervene({ do: 'crash', node: 'n1' })
  watch(page)
  await page.press()
  expect(page.seen).toBe(stood)
  for (let presses = 0; presses < 12 && page.seen.startsWith('E3'); presses++) await page.press()
  expect(page.seen).toMatch(/^F1 · 0/)
})
