import { spawnSync } from 'node:child_process'
import { expect, test, type Page } from '@playwright/test'
import { root } from '../scripts/process.mjs'
import { moreOn, openScenario } from './pages/library.ts'
import { heading, laptop, machine, notice, open, openDrawer, phone, ready } from './pages/page.ts'
import { copyLink, linkField, respond, runChecksum, settled, shared } from './pages/share.ts'
import { expectDown, expectUp, kill } from './pages/stage.ts'
import { answers, saying, skipQuestion } from './pages/story.ts'
import { nextEvent, nextStop, now, pauseButton, playButton } from './pages/time.ts'

/** What leaves one machine arrives on another, at the same moment of the same run. */

/** Something that no preset has: S2 crashed at the first event worth telling. */
async function breakSomething(page: Page): Promise<void> {
  await nextEvent(page)
  await kill(page, 'S2')
}

test('a link opens elsewhere with the same four characters, on the command line too', async ({ page, browser }) => {
  test.slow()
  await open(page)
  await breakSomething(page)
  const { link, checksum: characters } = await shared(page)
  expect(characters).toMatch(/^\w{4}$/)
  expect(link.length).toBeLessThanOrEqual(200)

  const other = await machine(browser)
  await open(other, link)
  await expectDown(other, 'S2')
  expect(await now(other)).toBe(await now(page))
  await expect(pauseButton(other)).toHaveCount(0)
  expect((await shared(other)).checksum).toBe(characters)
  await expect(notice(other)).toHaveCount(0)
  // Whoever reads it did nothing yet.
  await expect(saying(other)).toContainText('Done in this run: Crash S2.')
  await nextEvent(other)
  await kill(other, 'S3')
  await expect(saying(other)).toContainText('You killed S3.')
  await other.context().close()

  const { stdout } = spawnSync('npm', ['run', '--silent', 'sim', '--', link, '--json'], {
    cwd: root,
    encoding: 'utf8',
    shell: process.platform === 'win32',
  })
  expect((JSON.parse(stdout) as { checksum: string }).checksum).toBe(characters)
})

test('a link that cannot be opened says why, the page works, and the whole link can be pasted', async ({ page }) => {
  test.slow()
  await open(page)
  await nextEvent(page)
  const { link } = await shared(page)
  const at = await now(page)
  const elsewhere = await page.context().newPage()
  await open(elsewhere, link.slice(0, -5))
  await expect(notice(elsewhere)).toContainText('cut short')
  await respond(elsewhere, 'Paste a link')
  await elsewhere.getByLabel('A link to open').fill(link)
  await elsewhere.getByRole('button', { name: 'Open', exact: true }).click()
  await expect(notice(elsewhere)).toHaveCount(0)
  await expect.poll(() => now(elsewhere)).toBe(at)
})

test('a link opens over work of one’s own, which is one click away @whole', async ({ page }) => {
  await open(page)
  await nextEvent(page)
  const { link } = await shared(page)
  await kill(page, 'S2')
  await expect(page).not.toHaveURL(new RegExp(link))
  await page.evaluate((hash) => {
    location.hash = hash
  }, link)
  await expectUp(page, 'S2')
  await respond(page, 'Go back to it')
  await expectDown(page, 'S2')
})

test('a student plays a lesson on a phone and sends the very moment to a friend, who breaks it otherwise @soak', async ({
  browser,
}) => {
  test.slow()
  const permissions = ['clipboard-read', 'clipboard-write']
  const student = await machine(browser, { ...phone, isMobile: true, permissions })
  await open(student)
  await playButton(student).tap()
  await nextStop(student)
  await answers(student).getByRole('button', { name: 'It is accepted, then lost' }).tap()
  await nextStop(student)
  await expect(saying(student)).toContainText('S1 is back')
  const link = await copyLink(student)
  const characters = await runChecksum(student).textContent()

  const friend = await machine(browser, laptop)
  await friend.goto(link)
  await ready(friend)
  expect(await now(friend)).toBe(await now(student))
  await expect(pauseButton(friend)).toHaveCount(0)
  await expect(friend.getByText(`This is the run that was shared: ${characters}.`)).toBeVisible()
  await kill(friend, 'S3')
  await expectDown(friend, 'S3')
  // What the friend does is the friend's.
  await expectUp(student, 'S3')
  await student.context().close()
  await friend.context().close()
})

test('on a train: the network is cut, the lesson goes on, and what was done is sent when it is back @soak', async ({
  browser,
}) => {
  test.slow()
  const page = await machine(browser, { ...laptop, serviceWorkers: 'allow' })
  await open(page)
  await page.evaluate(async () => void (await navigator.serviceWorker.ready))
  await page.reload()
  await ready(page)
  await expect.poll(() => page.evaluate(() => navigator.serviceWorker.controller !== null)).toBe(true)
  await page.context().setOffline(true)
  await page.reload()
  await ready(page)
  await nextStop(page)
  await skipQuestion(page)
  await kill(page, 'S2')
  await openDrawer(page, 'Share')
  const link = await linkField(page).inputValue()
  const at = await now(page)

  const friend = await machine(browser, laptop)
  await friend.goto(link)
  await ready(friend)
  await expectDown(friend, 'S2')
  expect(await now(friend)).toBe(at)
  await page.context().close()
  await friend.context().close()
})

test('the library opens a scenario mended, too, and a reload stays there @soak', async ({ page }) => {
  await open(page)
  await openScenario(page, 'Split votes')
  await openDrawer(page, 'Library')
  await moreOn(page, 'The spare master').click()
  await page.getByRole('button', { name: 'The spare master: The fix' }).click()
  await expect(heading(page)).toHaveText('The spare master')
  await nextEvent(page)
  await settled(page)
  await page.reload()
  await ready(page)
  await expect(heading(page)).toHaveText('The spare master')
})
