import { expect, test, type Page } from '@playwright/test'
import { comparison, detail, done, inDetail, openBeside, price, side, sides } from './pages/compare.ts'
import { openScenario } from './pages/library.ts'
import { expectWithinReach, violations } from './pages/measure.ts'
import { laptop, machine, notice, open, phone, press } from './pages/page.ts'
import { shared } from './pages/share.ts'
import { disc, expectDown, expectUp, kill, node } from './pages/stage.ts'
import { saying } from './pages/story.ts'
import { nextStop, now, play, playToTheEnd, runs, toStart, tryTheFix } from './pages/time.ts'

test.use(laptop)

/** E3 to its end, and the fix beside it, to its end too: it has a lesson of its own. */
async function openWithFix(page: Page): Promise<void> {
  await open(page)
  await playToTheEnd(page)
  await tryTheFix(page)
  await expect(side(page, 'With the fix')).toBeVisible()
  for (let stops = 0; stops < 6; stops++) await nextStop(page)
}

test('the fix stands beside the story, under one playhead: it wins, and what it costs is said; any other link can stand there, too', async ({
  page,
}) => {
  test.slow()
  await open(page)
  await openScenario(page, 'Split votes')
  await nextStop(page)
  const other = await shared(page)

  await page.goto('about:blank')
  await openWithFix(page)
  await expect(node(side(page, 'As told'), 'S1')).toBeVisible()
  await expect(side(page, 'As told')).toContainText('Ana’s x = 2 is lost.')
  await expect(side(page, 'As told')).toContainText(/Broken: .*Acknowledged writes survive/)
  await expect(side(page, 'With the fix')).toContainText('OK only once a majority has it')
  await expect(side(page, 'With the fix')).toContainText('Ana’s x = 2 gets no OK in time.')
  await expect(price(page)).toContainText('now takes 800 ms, not 400 ms.')
  await inDetail(page)
  await expect(comparison(page, 'Acknowledged writes survive')).toHaveText([/broken since/, /holds/])
  await expect(comparison(page, 'Median time until a write is OK, ms')).toHaveText(['400', '800'])
  await toStart(page)
  await expect(detail(page)).toContainText('Nowhere: all nodes are in the same state.')
  await price(page)
    .getByRole('button', { name: /Show where they part/ })
    .click()
  expect(await now(page)).toBeGreaterThan(0)

  await openBeside(page, other.link)
  await expect(side(page, 'From a link')).toHaveAttribute('data-shown', 'true')
  await expect(comparison(page, 'Scenario').last()).toContainText('Split votes')
  expect((await shared(page)).checksum).toBe(other.checksum)
  await inDetail(page)
  await openBeside(page, 'nonsense')
  await expect(notice(page)).toBeVisible()
  await expect(detail(page).getByLabel('Link or code')).toHaveValue('nonsense')
})

test('whoever has seen the fix can try to break it @whole', async ({ page }) => {
  await open(page)
  await playToTheEnd(page)
  await tryTheFix(page)
  await price(page).getByRole('button', { name: 'Try to break the fix' }).click()
  await expect(page.getByText(/^With the fix:/)).toBeVisible()
  expect(await now(page)).toBe(0)
  await kill(page, 'S1')
  await expect(saying(page)).toContainText('You killed S1.')
})

test('X compares two runs: where they differ is marked and told, and the side that is touched is acted on @whole', async ({
  page,
}) => {
  await open(page)
  await press(page, 'x')
  await expect(page.getByText('There is one run only.')).toBeVisible()
  await playToTheEnd(page)
  await toStart(page)
  await kill(page, 'S3')
  await press(page, 'x')
  await expect(side(page, 'Run B')).toHaveAttribute('data-shown', 'true')
  for (const run of ['As told', 'Run B']) {
    await expect(node(side(page, run), 'S3')).toHaveAccessibleDescription('in a different state in the other run')
  }
  await inDetail(page)
  const states = detail(page).getByRole('table', { name: 'State of S3' })
  await expect(states.getByRole('row', { name: /State/ }).getByRole('cell')).toHaveText(['replica E1', 'down'])
  await expect(comparison(page, 'At 0.00 s')).toHaveText(['–', 'Crash S3'])

  await play(page)
  await disc(side(page, 'As told'), 'S2').click()
  await expect(side(page, 'As told')).toHaveAttribute('data-shown', 'true')
  await expect((await runs(page)).getByRole('radio', { name: 'As told' })).toBeChecked()
  await expectDown(side(page, 'Run B'), 'S3')
  await expectUp(side(page, 'As told'), 'S3')
  // It plays on.
  const before = await now(page)
  await expect.poll(() => now(page)).toBeGreaterThan(before)
  await press(page, 'x')
  await expect(sides(page)).toHaveCount(0)
  await expect(saying(page)).toBeVisible()
})

test('on a phone there is one stage, and a switch; nothing is wider than the page @soak', async ({ browser }) => {
  const page = await machine(browser, phone)
  await openWithFix(page)
  const box = await side(page, 'With the fix').boundingBox()
  expect(box!.width).toBeCloseTo(390, 0)
  await expect(sides(page)).toHaveCount(1)
  await page.getByRole('button', { name: 'As told' }).tap()
  await expect(side(page, 'As told')).toContainText('Ana’s x = 2 is lost.')
  await expectWithinReach(page, 'comparing')
  expect(await violations(page)).toEqual([])
  await done(page).tap()
  await expect(sides(page)).toHaveCount(0)
  await page.context().close()
})
