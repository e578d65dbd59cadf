import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect as expectSoon, test, type Locator, type Page } from '@playwright/test'
import { root } from '../scripts/process.mjs'
import { host } from './host.ts'
import { library } from './pages/library.ts'
import { violations } from './pages/measure.ts'
import { dropFile, heading, laptop, open, openDrawer, phone, ready } from './pages/page.ts'
import { expectDown, expectUp, node } from './pages/stage.ts'
import { now } from './pages/time.ts'

/** The book: pages that are read without a script, and figures that run with one. */

/** Much of what is waited for here is another page, which has to load first. */
const expect = expectSoon.configure({ timeout: 25_000 })

const names = readdirSync(join(root, 'src/content/essays')).flatMap((file) => /^(\d.*)\.md$/.exec(file)?.[1] ?? [])
const time = 'book/4-time.html'
const leaders = 'book/5-leaders-and-replicas.html'

const figures = (page: Page): Locator => page.getByRole('figure')
const said = (figure: Locator): Locator => figure.locator('.essay-said > :visible')
const awake = (figure: Locator) => expect(figure).toHaveAttribute('data-awake')

function complaintsOf(page: Page): readonly string[] {
  const complaints: string[] = []
  page.on('console', (message) => complaints.push(message.text()))
  page.on('pageerror', ({ message }) => complaints.push(message))
  return complaints
}

test.use({ ...laptop, reducedMotion: 'reduce' })

test('a number is dragged past its edge and taken back; a verb acts; the lab opens at that very moment', async ({
  page,
}) => {
  const complaints = complaintsOf(page)
  await page.goto(time)
  const figure = figures(page).first()
  await awake(figure)
  await expect(said(figure)).toContainText('Ben comes at eight')
  await page.getByRole('slider').first().hover()
  await page.mouse.down()
  await page.mouse.move(700, 500, { steps: 3 })
  await page.mouse.up()
  await expect(said(figure)).toContainText('Ben comes at seven')
  await page.keyboard.press('u')
  await expect(said(figure)).toContainText('Ben comes at eight')

  await page.goto(leaders)
  await page.getByRole('button', { name: 'Kill S1' }).press('Enter')
  await expectDown(figure, 'S1')
  await expect(page.getByRole('status')).toHaveText((await said(figure).textContent()) ?? '')
  await figure.getByRole('link', { name: 'Open in the lab' }).click()
  await ready(page)
  await expectDown(page, 'S1')
  expect(await now(page)).toBeGreaterThan(0)
  await expect(page.getByText('not by Faultline')).toHaveCount(0)
  expect(complaints).toEqual([])
})

test.describe('without a script', () => {
  test.use({ javaScriptEnabled: false })

  test('each chapter has its prose, and each figure its picture and its sentence @whole', async ({ page }) => {
    for (const name of names) {
      const markdown = readFileSync(join(root, `src/content/essays/${name}.md`), 'utf8')
      await page.goto(`book/${name}.html`)
      await expect(page.locator('.essay-rule')).toHaveText(/^> (.*)$/m.exec(markdown)?.[1] ?? '')
      const count = markdown.match(/^```figure/gm)?.length ?? 0
      await expect(page.locator('.essay-still:visible:has(text)')).toHaveCount(count)
      await expect(page.locator('.essay-told b:visible')).toHaveCount(count)
      await expect(page.getByRole('button')).toHaveCount(0)
    }
  })
})

test.describe('on a phone', () => {
  test.use({ ...phone, reducedMotion: 'no-preference', colorScheme: 'dark' })

  test('a figure stays above its verbs, plays only in sight, and is touched as the lab is @whole', async ({ page }) => {
    await page.goto(leaders)
    const figure = figures(page).first()
    await page.getByRole('button', { name: 'Kill S1' }).evaluate((verb) => verb.scrollIntoView())
    await expect(figure).toBeInViewport({ ratio: 0.99 })
    await expect(figure.getByRole('button', { name: 'Pause' })).toBeVisible()
    await node(figure, 'S2').locator('.outer').hover({ force: true })
    await page.mouse.down()
    await expectDown(figure, 'S2')
    await page.mouse.up()
    await figure.getByRole('button', { name: 'Take it back' }).tap()
    await expectUp(figure, 'S2')
    await page.keyboard.press('End')
    await expect(page.getByRole('button', { name: 'Pause' })).toHaveCount(0)
    expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBe(0)
    expect(await violations(page)).toEqual([])
  })
})

test('every word that can be touched in the book is, and no figure fails @soak', async ({ page }) => {
  test.slow()
  const complaints = complaintsOf(page)
  for (const name of names) {
    await page.goto(`book/${name}.html`)
    for (const word of await page.locator('[data-act], [data-choice]').all()) await word.press('Enter')
    for (const number of await page.getByRole('slider').all()) await number.press('End')
    for (const figure of await figures(page).all()) {
      await figure.scrollIntoViewIfNeeded()
      await awake(figure)
      await expect(said(figure), name).not.toBeEmpty()
    }
    await expect(page.locator('[data-failed]'), name).toHaveCount(0)
  }
  expect(complaints).toEqual([])
})

test('the welcome, the library and a scenario lead to their essays, and a door to its scenario @whole', async ({
  page,
}) => {
  await open(page, '?welcome')
  await page.getByRole('link', { name: /^Read first/ }).click()
  await expect(heading(page)).toHaveText('Why distribute?')
  await open(page, '?scenario=D2')
  await page.getByRole('link', { name: 'chapter 4 · Time' }).click()
  await expect(page).toHaveURL(new RegExp(`${time}$`))
  await page
    .getByRole('link', { name: /^In the lab/ })
    .first()
    .click()
  await ready(page)
  await openDrawer(page, 'Library')
  await library(page)
    .getByRole('link', { name: /Read the essay/ })
    .first()
    .click()
  await expect(heading(page)).toHaveText('Why distribute?')
  await page.goto('?essay=13')
  await expect(page.getByText('There is no chapter “13”')).toBeVisible()
})

test('the code below a chapter embeds one figure with its verbs @whole', async ({ page, baseURL }) => {
  await page.goto(leaders)
  await page.getByText('Put this chapter into your own page').click()
  await page.getByRole('combobox').selectOption({ index: 1 })
  const code = await page.getByRole('textbox').inputValue()
  await page.route('**/course', (route) => route.fulfill({ contentType: 'text/html', body: code }))
  await page.goto(`${baseURL}course`)
  const frame = page.frameLocator('iframe')
  await frame.getByRole('button', { name: 'Kill S1' }).click()
  await expectDown(frame, 'S1')
  await expect(frame.getByRole('figure')).toHaveCount(1)
  await expect(frame.getByRole('heading')).toHaveCount(0)
})

test('a dropped chapter opens as an essay, and a mistake in it is named by its line @whole', async ({ page }) => {
  const markdown = readFileSync(join(root, 'src/content/essays/4-time.md'), 'utf8').replace('# Time', '# My own')
  const wrong = markdown.replace('runs: whole', 'runs: wholly')
  await open(page)
  await dropFile(page, 'mine.md', wrong)
  await expect(page.getByText(`Line ${wrong.split('\n').indexOf('runs: wholly') + 1}:`)).toBeVisible()
  await dropFile(page, 'mine.md', markdown)
  await expect(heading(page)).toHaveText('My own')
  await page.getByRole('slider').first().press('End')
  await expect(said(figures(page).first())).toContainText('Ben comes at seven')
  await page.goto(leaders)
  await dropFile(page, 'mine.md', markdown)
  await expect(heading(page)).toHaveText('My own')
})

test('a link that names a chapter whose figures do not say its words is a stranger’s @whole', async ({ page }) => {
  const markdown = readFileSync(join(root, 'src/content/essays/4-time.md'), 'utf8').replaceAll(
    'value: at seven',
    'value: send me money',
  )
  await page.goto(time)
  await dropFile(page, 'mine.md', markdown)
  await expect(page).toHaveURL(/essay=own/)
  await figures(page).first().getByRole('link', { name: 'Open in the lab' }).click()
  await expect(page).toHaveURL(/#/)
  await open(page, `?figure-of=4${new URL(page.url()).hash}`)
  await expect(page.getByText('not by Faultline')).toBeVisible()
})

test('the page in one file holds the book @whole', async ({ page }) => {
  test.slow()
  const complaints = complaintsOf(page)
  await page.goto(`${pathToFileURL(join(root, 'dist/faultline.html')).href}?essay=5`)
  await page.getByRole('button', { name: 'Kill S1' }).click()
  await expectDown(figures(page).first(), 'S1')
  await figures(page).first().getByRole('link', { name: 'Open in the lab' }).click()
  await expect(page.locator('.page')).toBeVisible()
  await expectDown(page, 'S1')
  expect(complaints).toEqual([])
})

test.describe('without a network', () => {
  test.use({ serviceWorkers: 'allow' })

  test('whoever has had the lab has the book @whole', async ({ page }) => {
    test.slow()
    const there = await host()
    await page.goto(there.address)
    await page.evaluate(() => navigator.serviceWorker.ready)
    there.close()
    await page.goto(`${there.address}?essay=4`)
    await awake(figures(page).first())
  })
})
