import { expect, type Locator, type Page } from '@playwright/test'
import { drawer, openDrawer } from './page.ts'

/** The same scenario under many seeds. */

export const manyRuns = (page: Page): Locator => drawer(page, 'Many runs')
export const startButton = (page: Page): Locator => manyRuns(page).getByRole('button', { name: /^Run it/ })
export const progress = (page: Page): Locator => manyRuns(page).getByRole('progressbar', { name: 'Runs played' })
/** The line of a promise that some of the runs break; a click opens the first of them. */
export const breaking = (page: Page, promise: string): Locator =>
  manyRuns(page).getByRole('button', { name: new RegExp(`^${promise}.*as it is: broke in`) })

export async function playMany(
  page: Page,
  count: '100' | '1,000',
  { isVaried = false, limitMs = 20_000 } = {},
): Promise<void> {
  if (!(await manyRuns(page).isVisible())) await openDrawer(page, 'Many runs')
  if (isVaried) await manyRuns(page).getByLabel('Let delays vary').check()
  await manyRuns(page).getByText(count, { exact: true }).click()
  await startButton(page).click()
  await expect(manyRuns(page).locator('output')).toHaveText(`${count} runs`, {
    timeout: limitMs,
  })
}
