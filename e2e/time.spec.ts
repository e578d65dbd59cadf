import { expect, test, type Page } from '@playwright/test'
import { machine, open, phone, press, tabTo, toast, voice } from './pages/page.ts'
import { side } from './pages/compare.ts'
import { inspector, promiseOf } from './pages/inspector.ts'
import { disc, node } from './pages/stage.ts'
import { answers, question, skipQuestion } from './pages/story.ts'
import {
  lastEvent,
  lastStop,
  nextEvent,
  nextStop,
  now,
  playToTheEnd,
  runs,
  timeButton,
  timeTools,
  tree,
} from './pages/time.ts'

/** Going about in time: steps of every length, run until, loops, and the tree of runs. */

const told = (page: Page, text: RegExp) => expect(toast(page).getByText(text)).toBeVisible()
/** Nothing of the page has the focus, so that letters are keys. */
const letGo = (page: Page) => page.evaluate(() => (document.activeElement as HTMLElement | null)?.blur())
const timeTool = (page: Page, name: string) => timeTools(page).getByRole('button', { name }).click()

/** Past the question of the first page, paused. */
async function openAnswered(page: Page): Promise<void> {
  await open(page)
  await nextStop(page)
  await skipQuestion(page)
  await letGo(page)
}

test('run until something breaks, past no question; until somebody leads, or it is quiet', async ({ page }) => {
  await open(page)
  await press(page, 'v')
  await expect(question(page)).toBeVisible()
  await expect(answers(page)).toContainText('4.00 s, stopped')
  await press(page, 'v')
  await told(page, /question comes first/)
  await skipQuestion(page)
  await letGo(page)

  await press(page, 'v')
  await expect(promiseOf(page, 'One writer at a time')).toContainText('broken at')
  const at = await now(page)
  await press(page, 'ArrowLeft')
  await expect(inspector(page)).not.toContainText('broken at')
  await press(page, 'v')
  expect(await now(page)).toBe(at)

  await lastStop(page)
  await timeButton(page).click()
  await timeTool(page, 'somebody leads')
  await expect(node(page, 'S2')).toHaveAccessibleName(/primary/)
  await timeTool(page, 'somebody leads')
  await told(page, /Nobody else begins to lead/)
  const before = await now(page)
  await timeTool(page, 'it is quiet')
  expect(await now(page)).toBeGreaterThanOrEqual(before)
})

test('by message, by node, and again and again through a loop that the scrubber shows @soak', async ({ page }) => {
  await openAnswered(page)
  // The first tells of what was played before, too.
  await press(page, 'm')
  for (let messages = 0; messages < 3; messages++) {
    await press(page, 'm')
    await expect(voice(page)).toContainText(/receives|The cut stops/)
  }
  const back = await now(page)
  await press(page, 'm', 'Shift+M')
  expect(await now(page)).toBe(back)
  await press(page, 'n')
  await told(page, /Select a node first/)
  await disc(page, 'S2').click()
  await press(page, 'n')
  await expect(voice(page)).toContainText('S2')

  await nextEvent(page)
  await press(page, '[')
  const from = await now(page)
  await nextEvent(page, 2)
  await press(page, ']')
  const to = await now(page)
  expect(to).toBeGreaterThan(from)
  await expect(timeButton(page)).toHaveAccessibleName(/a loop is on$/)
  await lastEvent(page)
  await letGo(page)
  await press(page, 'Space')
  let before = -1
  const seen: number[] = []
  // It waits until what is told on the way was read.
  await expect
    .poll(
      async () => {
        const at = await now(page)
        seen.push(at)
        const isBack = at < before
        before = at
        return isBack
      },
      { timeout: 15_000 },
    )
    .toBe(true)
  expect(Math.min(...seen)).toBeGreaterThanOrEqual(from)
  expect(Math.max(...seen)).toBeLessThanOrEqual(to)
  await press(page, '\\')
  await expect(timeButton(page)).toHaveAccessibleName(/^Time tools, speed \S+$/)
})

test('the tools of time do not cover two runs that were set beside each other in them @whole', async ({ page }) => {
  await open(page)
  await timeButton(page).click()
  await timeTool(page, 'See the fix')
  await expect(side(page, 'With the fix')).toBeVisible()
  await expect(timeTools(page)).toBeHidden()
})

test('the tree of runs by keyboard: fork, name, compare, prune, undo, restore @whole', async ({ page }) => {
  await open(page)
  await playToTheEnd(page)
  await letGo(page)
  await press(page, 'Home', 'v', 'k', '1')
  await told(page, /Run B begins here/)
  await press(page, 'r')
  await expect(tree(page)).toBeFocused()
  await expect(tree(page)).toContainText(/Crash S1, at /)
  await expect(tree(page)).toContainText('2 promises broken')

  await tabTo(page, /^Rename run B/)
  await press(page, 'Enter')
  await page.keyboard.type('thrown away')
  await press(page, 'Escape')
  await expect(tree(page).getByRole('textbox')).toHaveCount(0)
  await expect(page.getByRole('button', { name: 'Rename run B' })).toBeFocused()
  await press(page, 'Enter')
  await page.keyboard.type('the old leader dies')
  await press(page, 'Enter')
  await expect((await runs(page)).getByRole('radio', { name: /the old leader dies/ })).toBeChecked()

  await tabTo(page, /^Prune run B/)
  await press(page, 'Enter')
  await told(page, /Run B is out of sight/)
  await expect((await runs(page)).getByRole('radio')).toHaveCount(1)
  await press(page, 'Control+z')
  await expect((await runs(page)).getByRole('radio')).toHaveCount(2)
  await press(page, 'Control+Shift+Z')
  await expect((await runs(page)).getByRole('radio')).toHaveCount(1)
  await tabTo(page, /^1 pruned run/)
  await press(page, 'Enter')
  await tabTo(page, /^Restore run B/)
  await press(page, 'Enter')
  await expect((await runs(page)).getByRole('radio')).toHaveCount(2)

  await tree(page).getByText('as it was opened').click()
  await expect(tree(page).getByRole('radio', { name: 'As told' })).toBeChecked()
  const compare = tree(page).getByRole('button', { name: 'Compare run B with the shown one' })
  await compare.click()
  await expect(compare).toHaveAttribute('aria-pressed', 'true')
  await compare.click()
  await expect(compare).toHaveAttribute('aria-pressed', 'false')
  await press(page, 'Escape')
  await expect(tree(page)).toBeHidden()
})

test('on a phone, by touch: the same in a sheet from below @soak', async ({ browser }) => {
  const page = await machine(browser, phone)
  await openAnswered(page)
  await timeButton(page).tap()
  const sheet = await timeTools(page).boundingBox()
  expect(Math.round((sheet?.y ?? 0) + (sheet?.height ?? 0))).toBe(844)
  await timeTool(page, 'something breaks')
  await expect(voice(page)).toContainText('Broken: ')
  const at = await now(page)
  await timeTool(page, 'Previous: Significant event')
  expect(await now(page)).toBeLessThan(at)
  await timeTool(page, 'From here')
  await expect(timeTools(page).locator('output')).toContainText('12.00 s')
  await timeTool(page, 'Clear')
  await expect(timeTools(page).locator('output')).toHaveText('')
  await page.context().close()
})
