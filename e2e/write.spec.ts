import { readFileSync } from 'node:fs'
import { expect, test, type Page } from '@playwright/test'
import { dropFile, heading, laptop, newIsolatedPage, openApp, phone, waitUntilReady } from './pages/app-shell.ts'
import { findAxeViolations } from './pages/layout-checks.ts'
import { getShareLink } from './pages/share.ts'

/** Writing a module in the page. */

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click()

const myRing = readFileSync('docs/examples/token-ring.mjs', 'utf8').replace("'Token ring'", "'My ring'")

test.use(laptop)

test('a lecturer repairs a module, returns to it and shares it @journey', async ({ page, browser }) => {
  await openApp(page, 'algorithms/')

  await test.step('a dropped file with an error opens at its line', async () => {
    await dropFile(page, 'ring.mjs', `\n)\n${myRing}`)
    await click(page, 'Run the algorithm')
    await expect(page.getByRole('alert')).toContainText('Line 2')
    await page.getByRole('textbox', { name: 'Algorithm code' }).press('Delete')
    await click(page, 'Apply and run')
    await expect(heading(page)).toHaveText('My ring')
    expect(await findAxeViolations(page)).toEqual([])
  })

  await test.step('a starter does not replace the module', async () => {
    await click(page, 'Open')
    await page.getByRole('menuitem', { name: 'Reliable broadcast' }).click()
    await expect(page.getByText('A short version of Reliable broadcast')).toBeVisible()
    await page.getByRole('link', { name: 'Algorithms' }).click()
    await page.getByRole('link', { name: 'Write your own' }).click()
    await expect(heading(page)).toHaveText('My ring')
  })

  await test.step('the link asks for consent, and the run is marked', async () => {
    const { link } = await getShareLink(page)
    const other = await newIsolatedPage(browser, phone)
    await other.goto(new URL(link, page.url()).href)
    await click(other, 'Run the algorithm')
    await waitUntilReady(other)
    await expect(heading(other)).toHaveText('My ring')
    await expect(other.getByRole('main').getByText('User-created')).toBeVisible()
    await other.context().close()
  })
})
