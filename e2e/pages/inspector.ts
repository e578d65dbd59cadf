import type { Locator, Page } from '@playwright/test'

/** What is beside and below the stage: the panel with its three tabs, and the strips over time. */

export const inspector = (page: Page): Locator => page.getByRole('complementary', { name: 'Evidence and details' })
const tab = (page: Page, name: string): Locator => inspector(page).getByRole('tab', { name, exact: true })
/** On a phone the panel comes when it is asked for. */
export async function openTab(page: Page, name: string): Promise<void> {
  const why = page.getByRole('button', { name: 'Why?' })
  await tab(page, name).or(why).first().waitFor()
  if (!(await tab(page, name).isVisible())) await why.click()
  await tab(page, name).click()
}
/** Opens what few need, in one of the tabs. */
export async function unfold(page: Page, within: 'Evidence' | 'Inside a node' | 'Script', name: string): Promise<void> {
  await openTab(page, within)
  const summary = inspector(page).locator('summary', { hasText: name })
  if (!(await summary.locator('xpath=..').evaluate((details: HTMLDetailsElement) => details.open))) {
    await summary.click()
  }
}
export const tabs = (page: Page): Locator => inspector(page).getByRole('tab')

/** What became of a write. */
export const ledger = (page: Page, write: string): Locator =>
  inspector(page).getByRole('list', { name: /told$/ }).getByRole('listitem').filter({ hasText: write })
/** Pressed while it is selected, here and wherever else it is drawn. */
export const writeButton = (page: Page, write: string): Locator => ledger(page, write).getByRole('button').first()

/** Among the promises. */
export const promiseOf = (page: Page, name: string): Locator =>
  inspector(page).getByRole('listitem').filter({ hasText: name })

/** Other views of the time, by key: in the place of the lanes, on a phone over the stage. */
export const strips = { h: 'Calls', t: 'Messages', g: 'Charts' } as const
export const history = (page: Page): Locator => page.getByRole('group', { name: /^History/ })
export const call = (page: Page, name: RegExp): Locator => history(page).getByRole('button', { name })
export const diagram = (page: Page): Locator => page.getByRole('group', { name: /^Space-time/ })
export const happening = (page: Page, name: RegExp): Locator =>
  diagram(page).getByRole('list').getByRole('button', { name })
export const charts = (page: Page): Locator => page.getByRole('group', { name: /^Charts/ })
export const dot = (page: Page, name: RegExp): Locator =>
  charts(page)
    .getByRole('list', { name: /^Latency/ })
    .getByRole('button', { name })
/** The part of a strip on which time runs from left to right. */
export const lane = (strip: Locator): Locator => strip.locator('.chart-lane')

/** What can be done to the node that is seen from inside. */
export const nodeAct = (page: Page, name: string | RegExp): Locator => inspector(page).getByRole('button', { name })

/** What every node holds, aligned. */
export const logs = (page: Page): Locator => inspector(page).getByRole('grid', { name: 'Log' })
export const rollback = (page: Page): Locator => inspector(page).getByRole('grid', { name: /^Rollback/ })
export const store = (page: Page): Locator => inspector(page).getByRole('grid', { name: 'Store' })

/** The lines of the script that were added or came with the scenario. */
export const deleteButtons = (page: Page): Locator => inspector(page).getByRole('button', { name: /^Delete/ })
/** When a line of the script happens, in ms. */
export const timeOf = (page: Page, what: string): Locator => inspector(page).getByLabel(new RegExp(`^Time of: ${what}`))

/** What each of several acts has changed by itself. */
export const eachAct = (page: Page): Locator =>
  inspector(page)
    .locator('section', { has: page.getByRole('heading', { name: 'What each act changed by itself' }) })
    .getByRole('listitem')
