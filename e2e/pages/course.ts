import { expect, type Locator, type Page } from '@playwright/test'

/** Page object for the course pages. */

export const chapterLinks = (page: Page): Locator =>
  page.getByRole('navigation', { name: 'Chapters' }).getByRole('link')
export const scenarioCard = (page: Page, title: string): Locator =>
  page.getByRole('listitem').filter({ has: page.getByRole('heading', { name: title, exact: true }) })

/** Goes from the simulator to the chapter of its scenario, without reloading the page. */
export async function openParentChapter(page: Page): Promise<void> {
  await page.locator('.title-bar > a').click()
  await expect(page.getByRole('link', { name: 'Read the chapter' })).toBeVisible()
}
