import { expect, type Locator, type Page } from '@playwright/test'
import { drawer, heading, openDrawer } from './page.ts'

export const library = (page: Page): Locator => drawer(page, 'Library')
export const titles = (page: Page): Locator => library(page).getByRole('heading', { level: 3 })
/** One on each card. */
export const smallPictures = (page: Page): Locator => library(page).locator('li:has(h3) svg.small-picture:has(.node)')
export const search = (page: Page): Locator => library(page).getByRole('searchbox', { name: 'Search' })
export const scenarioEntry = (page: Page, title: string): Locator =>
  library(page)
    .getByRole('listitem')
    .filter({ has: page.getByRole('heading', { name: title }) })
/** Its other runs, its sources, where it is taught. */
export const moreOn = (page: Page, title: string): Locator =>
  library(page).getByRole('button', { name: `More on ${title}` })

export async function openScenario(page: Page, title: string): Promise<void> {
  await openDrawer(page, 'Library')
  await titles(page).getByRole('button', { name: title, exact: true }).click()
  await expect(heading(page)).toHaveText(title)
  await expect(library(page)).toHaveCount(0)
}

/** A history, to be checked; it takes the run's place for a while. */
export async function checkFile(
  page: Page,
  file: string | { name: string; mimeType: string; buffer: Buffer },
): Promise<void> {
  await openDrawer(page, 'Library')
  await page.getByLabel('History file').setInputFiles(file)
}
export const checkView = (page: Page): Locator => page.getByRole('dialog', { name: /^Check of/ })
/** A log with vector clocks. */
export const traceView = (page: Page): Locator => page.getByRole('dialog', { name: /^Trace of/ })
export const checkVerdict = (page: Page): Locator => checkView(page).getByRole('heading', { level: 2 }).first()
/** Where the file has several. */
export const histories = (page: Page): Locator => checkView(page).getByRole('region', { name: 'Histories of the file' })
