import { expect, type Locator, type Page } from '@playwright/test'
import { drawer, openDrawer } from './app-shell.ts'

/** Page object for the "Many runs" drawer, which runs one scenario under many seeds. */

export const batchPanel = (page: Page): Locator => drawer(page, 'Many runs')
export const startButton = (page: Page): Locator =>
  batchPanel(page).getByRole('button', { name: /^Start [\d,]+ runs?$/ })
export const batchProgress = (page: Page): Locator =>
  batchPanel(page).getByRole('progressbar', { name: 'Runs completed' })
/** The row of a guarantee that some runs violate. Clicking it opens the first such run. */
export const violationButton = (page: Page, guarantee: string): Locator =>
  batchPanel(page).getByRole('button', { name: new RegExp(`^${guarantee}.*current setup.* violated in`, 'i') })

export async function runBatch(page: Page, count: '100' | '1,000', { isVaried = false } = {}): Promise<void> {
  if (!(await batchPanel(page).isVisible())) await openDrawer(page, 'Many runs')
  if (isVaried) await batchPanel(page).getByLabel('Randomize delays:').check()
  await batchPanel(page).getByText(count, { exact: true }).click()
  await startButton(page).click()
  await expect(batchPanel(page).locator('output')).toHaveText(`${count} runs`)
}

/** Sweeps the width of Raft's election timeout range from 0 to 100 ms, with 50 runs for each step. */
export async function sweepTimeoutWidth(page: Page, steps: number): Promise<void> {
  await openDrawer(page, 'Many runs')
  await batchPanel(page).getByLabel('Parameter sweep').selectOption('electionTimeoutMs.width')
  await batchPanel(page).getByLabel('range width: To').fill('100')
  await batchPanel(page).getByLabel('range width: Steps').fill(String(steps))
  await batchPanel(page).getByText('50', { exact: true }).click()
  await startButton(page).click()
  await expect(batchPanel(page).locator('output')).toHaveText(`${50 * steps} runs`)
}
