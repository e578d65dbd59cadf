import { expect, test, type Locator, type Page } from '@playwright/test'
import { drawer, open } from './pages/page.ts'
import { deleteButtons, inspector, ledger, openTab, rollback, timeOf, unfold } from './pages/inspector.ts'
import { crack, expectDown, expectUp, freeze, heal, kill, node, restart } from './pages/stage.ts'
import { answers, skipQuestion, undoButton } from './pages/story.ts'
import { nextEvent, nextStop, now, runs, step, stepUntil, toEnd, toStart } from './pages/time.ts'
import { openFaults } from './pages/tools.ts'

/** The cluster of the first page without its scripted faults. */
async function openCalm(page: Page): Promise<void> {
  await open(page)
  await openTab(page, 'Script')
  for (const lines of [2, 1]) {
    await expect(deleteButtons(page)).toHaveCount(lines)
    await deleteButtons(page).first().click()
  }
  await expect(deleteButtons(page)).toHaveCount(0)
  await openTab(page, 'Evidence')
}

const says = (place: Locator, words: string) => place.filter({ hasText: words }).isVisible()

const leads = async (page: Page, name: string): Promise<boolean> =>
  (await node(page, name).getAttribute('aria-label'))?.includes('primary') === true

/** By ticking who is to be on its own side, in the drawer of faults. */
async function partition(page: Page, ...names: readonly string[]): Promise<void> {
  const faults = await openFaults(page)
  for (const name of names) await faults.getByRole('checkbox', { name }).check()
  await faults.getByRole('button', { name: 'Apply' }).click()
  await expect(crack(page)).toBeVisible()
}
const closeFaults = (page: Page) => drawer(page, 'Faults').getByRole('button', { name: 'Close Faults' }).click()

test('kill the leader, see the failover, cut it off, see a stale leader take a write that is later lost', async ({
  page,
}) => {
  test.slow()
  await openCalm(page)
  // Who is elected depends on when S1 dies: for these 800 ms it is S2.
  while ((await now(page)) < 2300) await step(page)
  await expect(ledger(page, 'x = 1')).toContainText('on 3 of 3')

  await kill(page, 'S1')
  await expectDown(page, 'S1')
  await stepUntil(page, () => leads(page, 'S2'))
  await restart(page, 'S1')

  await partition(page, 'S2', 'Ben')
  await closeFaults(page)
  const write = ledger(page, 'x = 7')
  await stepUntil(page, () => says(write, 'at risk'))
  await expect(write).toContainText('on S2 only')
  await stepUntil(page, async () => (await leads(page, 'S1')) || leads(page, 'S3'))
  await expect(node(page, 'S2')).toHaveAccessibleName(/has taken over/)

  await heal(page, 'S2')
  await stepUntil(page, () => says(write, 'OK, then lost'))
  await unfold(page, 'Evidence', 'Entry by entry')
  await expect(rollback(page)).toBeVisible()
})

test('step back, and the crash is undone before one’s eyes; undo takes the act itself back; an act in the past starts run B @whole', async ({
  page,
}) => {
  await openCalm(page)
  await nextEvent(page)
  await kill(page, 'S1')
  const at = await now(page)
  await step(page)
  await page.keyboard.press('ArrowLeft')
  expect(await now(page)).toBe(at)
  await page.keyboard.press('ArrowLeft')
  await expectUp(page, 'S1')
  await step(page)
  await expectDown(page, 'S1')

  await openTab(page, 'Script')
  await expect(inspector(page).getByText('Crash S1')).toBeVisible()
  await inspector(page).getByRole('button', { name: 'Undo' }).click()
  await expectUp(page, 'S1')
  await expect(inspector(page).getByText('Crash S1')).toHaveCount(0)
  await inspector(page).getByRole('button', { name: 'Redo' }).click()
  await expectDown(page, 'S1')

  await nextEvent(page, 2)
  await toStart(page)
  await nextEvent(page)
  await freeze(page, 'S3')
  await expect(page.getByText('Run B begins here; the others are kept.')).toBeVisible()
  await expect((await runs(page)).getByRole('radio', { name: 'Run B' })).toBeChecked()
  await expect(node(page, 'S3')).toHaveAccessibleName(/paused/i)
  await (await runs(page)).getByText('Run A').click()
  await expect(node(page, 'S3')).not.toHaveAccessibleName(/paused/i)
  await (await runs(page)).locator('label').filter({ hasText: 'B' }).click()
  await expect(node(page, 'S3')).toHaveAccessibleName(/paused/i)
})

test('the script lists every act, moves it and takes it away; a knob is a line of it, but at the beginning', async ({
  page,
}) => {
  await open(page)
  await openTab(page, 'Script')
  const patience = inspector(page).getByRole('spinbutton', {
    name: 'A replica gives up on its primary after',
  })
  await patience.fill('900')
  await patience.press('Enter')
  await openTab(page, 'Script')
  await expect(timeOf(page, 'Heal the network')).toHaveValue('8550')
  await expect(inspector(page).getByText(/^Set /)).toHaveCount(0)
  await timeOf(page, 'Heal the network').fill('5000')
  await timeOf(page, 'Heal the network').press('Enter')
  await expect(timeOf(page, 'Heal the network')).toHaveValue('5000')
  await inspector(page)
    .getByRole('button', { name: /^Delete: Partition/ })
    .click()
  await expect(inspector(page).getByRole('listitem')).toHaveCount(1)

  await nextEvent(page)
  await expect(patience).toHaveValue('900')
  await patience.fill('1200')
  await patience.press('Enter')
  await openTab(page, 'Script')
  await expect(inspector(page).getByText(/^Set “A replica gives up on its primary after” to 1200 ms/)).toBeVisible()
})

test('faults without aiming: a partition by ticking, a message dropped from the list @whole', async ({ page }) => {
  await openCalm(page)
  await partition(page, 'S1')
  await drawer(page, 'Faults').getByRole('button', { name: 'Heal the network' }).click()
  await expect(crack(page)).toBeHidden()
  await closeFaults(page)

  await unfold(page, 'Evidence', 'Messages on their way')
  const drops = inspector(page).getByRole('button', { name: /^Drop/ })
  for (let events = 0; events < 20 && (await drops.count()) === 0; events++) await step(page)
  const name = (await drops.first().getAttribute('aria-label')) ?? ''
  const drop = inspector(page).getByRole('button', { name, exact: true })
  await drop.click()
  await expect(drop).toHaveCount(0)
  await undoButton(page).click()
  await expect(drop).toHaveCount(1)
})

test('A8: all 84 trios are there once the question is answered, and any of them is played by a click @whole', async ({
  page,
}) => {
  await open(page, '?scenario=A8')
  const ways = inspector(page).getByRole('radio')
  await nextStop(page)
  await expect(answers(page)).toBeVisible()
  await expect(ways).toHaveCount(0)
  await skipQuestion(page)
  await toEnd(page)
  await expect(ways).toHaveCount(84)
  const lostPart = page.locator('.stage .tie[data-missing="true"]')
  await expect(lostPart).toHaveCount(1)
  await inspector(page)
    .getByRole('radio', { name: /^S2, S5 and S8/ })
    .check()
  await expectDown(page, 'S8')
  await expectUp(page, 'S3')
  await expect(lostPart).toHaveCount(0)
})
