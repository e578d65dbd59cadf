import { readFileSync } from 'node:fs'
import { expect, test, type Page } from '@playwright/test'
import { openScenario, titles } from './pages/library.ts'
import { violations } from './pages/measure.ts'
import { drawer, dropFile, machine, notice, open, openDrawer, ready } from './pages/page.ts'
import {
  dismiss,
  letters,
  openFile,
  openSaved,
  openSavedWork,
  respond,
  save,
  saveAs,
  settled,
  shared,
} from './pages/share.ts'
import { expectDown, expectUp, kill, restart } from './pages/stage.ts'
import { answer, question, saying } from './pages/story.ts'
import { lastEvent, lastStop, nextEvent, nextStop, now, runs, toEnd, toStart } from './pages/time.ts'

/** What is done on the page is kept in this browser: from moment to moment, and under names. */

/** An act behind what was shown already: a second run begins. */
async function killInThePast(page: Page, name: string): Promise<void> {
  await nextEvent(page, 3)
  await lastEvent(page)
  await kill(page, name)
  await expect(await runs(page)).toBeVisible()
}

test('a reload keeps all runs, which of them is shown, the moment, and what was answered', async ({ page }) => {
  await open(page)
  await nextStop(page)
  await answer(page, 'It commits')
  await toStart(page)
  await kill(page, 'S2')
  const kept = ['As told', 'Run B, shown']
  await expect.poll(() => letters(page)).toEqual(kept)
  const at = await now(page)
  await settled(page)
  await page.reload()
  await ready(page)
  await expectDown(page, 'S2')
  expect(await now(page)).toBe(at)
  await expect.poll(() => letters(page)).toEqual(kept)
  await expect(notice(page)).toHaveCount(0)

  await (await runs(page)).getByText('Run A').click()
  // There nobody has killed it.
  await expectUp(page, 'S2')
  await toEnd(page)
  await expect(saying(page)).toContainText('The rule')
  await expect(question(page)).toHaveCount(0)
  await lastStop(page)
  await lastStop(page)
  await expect(saying(page)).toContainText('No. The right answer is “It is accepted, then lost”')
})

test('a lesson that was only answered asks nothing when something else is opened @whole', async ({ page }) => {
  await open(page)
  await nextStop(page)
  await answer(page, 'It commits')
  await openScenario(page, 'Split votes')
  await expect(notice(page)).toHaveCount(0)
})

test('two tabs each keep their own, and what a closed one had is offered to the next @whole', async ({
  page,
  context,
}) => {
  test.slow()
  await open(page)
  await killInThePast(page, 'S2')
  const other = await context.newPage()
  await open(other)
  await expect(notice(other)).toHaveCount(0)
  await killInThePast(other, 'S3')
  await settled(other)
  await Promise.all([page.reload(), other.reload()])
  await Promise.all([ready(page), ready(other)])
  await expectDown(page, 'S2')
  await expectUp(page, 'S3')
  await expectDown(other, 'S3')
  await expectUp(other, 'S2')

  await other.close()
  const next = await context.newPage()
  await open(next)
  await expect(notice(next)).toContainText('as you left it')
  await respond(next, 'Go on with it')
  await expectDown(next, 'S3')
  await expect(await runs(next)).toBeVisible()
  await next.close()
  // Once is enough; the drawer has it for ever.
  const last = await context.newPage()
  await open(last)
  await openSaved(last, 'The primary is cut off')
  await expectDown(last, 'S3')
})

test('work under a name opens in another tab; a change in both loses neither @soak', async ({ page, context }) => {
  test.slow()
  await open(page)
  await killInThePast(page, 'S2')
  await saveAs(page, 'Mine')
  expect(await violations(page, 'dialog')).toEqual([])

  const other = await context.newPage()
  await open(other)
  await openSaved(other, 'Mine')
  await expectDown(other, 'S2')
  await expect.poll(() => letters(other)).toEqual(await letters(page))

  await restart(other, 'S2')
  await saveAs(other, 'Mine')
  await page.bringToFront()
  const saved = drawer(page, 'Saved work')
  await saved.getByRole('button', { name: 'Save', exact: true }).click()
  await expect(page.getByText('both are kept')).toBeVisible()
  await expect(saved.getByRole('listitem')).toHaveCount(2)

  await saved.getByRole('button', { name: 'Rename “Mine (2)”' }).click()
  await page.getByRole('textbox', { name: 'Name of “Mine (2)”' }).fill('Yours')
  await page.keyboard.press('Enter')
  await saved.getByRole('button', { name: 'Delete “Yours”' }).click()
  await expect(saved.getByRole('listitem')).toHaveCount(1)
  await page.getByRole('button', { name: 'Undo' }).last().click()
  await expect(saved.getByRole('button', { name: 'Open “Yours”' })).toBeVisible()
})

test('a file brings the same runs to another browser, chosen or dropped @soak', async ({ page, browser }) => {
  test.slow()
  await open(page)
  await killInThePast(page, 'S2')
  const { checksum } = await shared(page)
  await openSavedWork(page)
  const file = await (await save(page, 'Save as a file')).path()

  const other = await machine(browser)
  await open(other)
  await openFile(other, file)
  await expectDown(other, 'S2')
  await expect.poll(() => letters(other)).toEqual(await letters(page))
  expect((await shared(other)).checksum).toBe(checksum)

  await restart(other, 'S2')
  const text = readFileSync(file, 'utf8')
  await dropFile(other, 'cut.json', text.replace('"shown": 1', '"shown": 7'))
  await expect(notice(other)).toContainText('“cut.json” cannot be opened. At shown it has 7')
  await dropFile(other, 'mine.json', text)
  await expectDown(other, 'S2')
  // What was left for it is not lost.
  await respond(other, 'Go back to it')
  await expectUp(other, 'S2')
  await other.context().close()
})

for (const [what, refusal, says, tag] of [
  ['full', 'QuotaExceededError', /has no room left/, ' @whole'],
  ['forbidden', 'SecurityError', /does not let the page keep anything/, ' @soak'],
] as const) {
  test(`storage that is ${what} is told in words, and the page goes on without${tag}`, async ({ page }) => {
    await page.addInitScript((name) => {
      const refuse = () => {
        throw new DOMException('', name)
      }
      if (name === 'SecurityError') IDBFactory.prototype.open = refuse
      else IDBObjectStore.prototype.put = refuse
    }, refusal)
    await open(page)
    await expect(notice(page)).toHaveCount(0)
    await killInThePast(page, 'S2')
    await expect(notice(page)).toContainText(says)
    await dismiss(page)
    await nextEvent(page)
    await settled(page)
    await expect(notice(page)).toHaveCount(0)
    await expect(await runs(page)).toBeVisible()
    await page.keyboard.press('Escape')

    // What would be lost is asked about.
    await openDrawer(page, 'Library')
    await titles(page).getByRole('button', { name: 'Charged twice', exact: true }).click()
    await expect(notice(page)).toContainText('would take the place')
    await respond(page, 'Keep mine')
    await expectDown(page, 'S2')
  })
}

test('what a newer program has kept is left alone, and that is told @soak', async ({ page }) => {
  await page.goto('/icon.svg')
  await page.evaluate(
    () =>
      new Promise<void>((done) => {
        const request = indexedDB.open('faultline', 99)
        request.addEventListener('success', () => {
          request.result.close()
          done()
        })
      }),
  )
  await open(page)
  await killInThePast(page, 'S2')
  await expect(notice(page)).toContainText('A newer Faultline has kept work in this browser')
})
