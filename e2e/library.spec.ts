import { readdirSync } from 'node:fs'
import { expect, test, type Page } from '@playwright/test'
import { library, moreOn, scenarioEntry, search, smallPictures, titles } from './pages/library.ts'
import { heading, open, openDrawer, press, tabTo, voice } from './pages/page.ts'
import { saying } from './pages/story.ts'
import { nextEvent, now } from './pages/time.ts'

/** The library: found by term, fault, protocol and topic; what is done; ready paths. */

/** One file each. */
const all = readdirSync(new URL('../src/content/scenarios', import.meta.url)).filter((file) =>
  /^[a-z]+\d+-[^.]+\.ts$/.test(file),
).length

async function openLibrary(page: Page): Promise<void> {
  await open(page)
  await openDrawer(page, 'Library')
  await expect(titles(page)).toHaveCount(all)
}

test('finds as one types, says when there is nothing; a path leads through what is there', async ({ page }) => {
  await openLibrary(page)
  await expect(smallPictures(page)).toHaveCount(all)
  await library(page)
    .getByRole('button', { name: /^6 · Consensus/ })
    .click()
  await expect(titles(page).filter({ hasText: 'Split votes' })).toBeInViewport()
  // Which words find what is tested without a page.
  await search(page).fill('figure 8')
  await expect(titles(page)).toHaveText(['Figure 8'])
  await search(page).fill('view change')
  await expect(library(page)).toContainText('view change: how the other servers replace a leader')
  await expect(library(page)).toContainText('No scenario is called that. These come nearest')
  await search(page).fill('quantum')
  await expect(library(page)).toContainText('No scenario is about that yet.')
  await search(page).fill('')
  await expect(titles(page)).toHaveCount(all)

  const steps = library(page).getByRole('list', { name: 'Exam revision' }).getByRole('listitem')
  await expect(steps).toHaveCount(9)
  await steps.getByRole('button', { name: 'Logs that disagree' }).click()
  await expect(heading(page)).toHaveText('Logs that disagree')
  await expect(library(page)).toHaveCount(0)
})

test('filters by course, and leaves out what is done, until that is forgotten @whole', async ({ page }) => {
  await page.addInitScript(() => {
    const scenarios = { F2: { seen: true, answers: { ':0': 2 }, reached: true }, F3: { seen: true } }
    localStorage.setItem('faultline.progress', JSON.stringify({ scenarios, telling: 'fading' }))
  })
  await openLibrary(page)
  const filter = (name: string) => library(page).getByRole('button', { name }).click()
  await filter('UW CSE 452')
  await expect(titles(page).filter({ hasText: 'Token 33' })).toHaveCount(0)
  const taught = await titles(page).allTextContents()
  expect(taught).toEqual(expect.arrayContaining(['The spare master', 'Logs that disagree', 'Figure 8']))
  await expect(library(page)).toContainText(`${taught.length} scenarios`)
  await filter('Cambridge')
  for (const name of ['Cambridge', 'UW CSE 452'])
    await expect(library(page).getByRole('heading', { name, exact: true })).toBeVisible()
  await filter('Cambridge')
  await filter('Not done yet')
  await expect(titles(page)).toHaveText(taught.filter((title) => title !== 'Logs that disagree'))
  await filter('Not done yet')
  await expect(scenarioEntry(page, 'Logs that disagree')).toContainText('Goal reached')
  await filter('UW CSE 452')
  await filter('Forget it')
  await expect(scenarioEntry(page, 'Logs that disagree')).not.toContainText('Goal reached')
})

test('by keyboard alone: search, walk, look closer, open; Escape leaves the run as it was @whole', async ({ page }) => {
  await open(page)
  await nextEvent(page)
  await expect(voice(page)).not.toBeEmpty()
  const at = await now(page)
  const card = (title: string) => titles(page).getByRole('button', { name: title, exact: true })
  await openDrawer(page, 'Library', 'Enter')
  await expect(library(page)).toBeFocused()
  await press(page, 'ArrowDown')
  await expect(
    library(page)
      .getByRole('link', { name: /Read the essay/ })
      .first(),
  ).toBeFocused()
  await press(page, 'ArrowRight')
  await expect(card('The buried command centre')).toBeFocused()
  await press(page, 'ArrowRight', 'ArrowDown')
  await expect(card('How often times how long')).toBeFocused()
  await press(page, 'Escape')
  await expect(library(page)).toHaveCount(0)
  expect(await now(page)).toBe(at)

  await openDrawer(page, 'Library', 'Enter')
  await press(page, '/')
  await expect(search(page)).toBeFocused()
  await page.keyboard.type('lag')
  await expect(titles(page)).toHaveText(['The spare master', 'Out of date and in charge', 'It works with one'])
  await press(page, 'ArrowDown', 'Tab')
  await expect(moreOn(page, 'The spare master')).toBeFocused()
  await press(page, 'Enter')
  await expect(library(page)).toContainText('Our model: The log is shipped in batches')
  await expect(library(page).getByRole('link', { name: /^Configuring Semisynchronous/ })).toHaveAttribute(
    'href',
    /^https:\/\/dev\.mysql\.com/,
  )
  await press(page, 'Shift+Tab', 'Enter')
  await expect(heading(page)).toHaveText('The spare master')
  // What was said of the last run is not so of this one.
  await expect(voice(page)).toBeEmpty()
})

test('a chapter ends in a grid: each answer opens the run that gave it, and leads back by keyboard @whole', async ({
  page,
}) => {
  await open(page)
  await openDrawer(page, 'Library')
  await library(page).getByText('Every anomaly at every isolation level').click()
  await library(page).getByRole('button', { name: 'Yes: Lost update, Read uncommitted (MySQL)' }).click()
  await expect(heading(page)).toHaveText('Two likes, one counted · Read uncommitted (MySQL)')
  await press(page, 'End')
  await expect(saying(page)).toContainText('Lost update: Ana and Ben both read likes as 10')

  await openDrawer(page, 'Library', 'Enter')
  await expect(library(page).getByText('Every anomaly at every isolation level')).toBeFocused()
  await tabTo(page, /^No: Lost update, Serializable/)
  await press(page, 'Enter')
  await expect(heading(page)).toHaveText('Two likes, one counted · Serializable (PostgreSQL)')
  await press(page, 'End')
  await expect(saying(page)).toContainText('writes likes = 12')
})
